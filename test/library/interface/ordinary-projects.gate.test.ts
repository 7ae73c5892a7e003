/** The built library in other people's projects: their module resolution, declarations, fake timers and old objects. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { always, explore } from "distlab";
import type { Protocol } from "distlab";
import { expect, onTestFinished, test, vi } from "vitest";

const root = join(import.meta.dirname, "../../..");

test("under the condition browser, require gets CommonJS, as Jest with jsdom needs, and a bundler a module", () => {
  // `import.meta.resolve` does not need the module, which only a full build makes.
  const resolved = (resolve: string, type: string) => {
    const script = `for (const name of ["core", "protocols"]) console.log(${resolve}("distlab/" + name))`;
    const flags = ["--conditions=browser", `--input-type=${type}`, "-e", script];
    return execFileSync(process.execPath, flags, { cwd: root, encoding: "utf8" }).match(/\w+$/gm);
  };
  expect(resolved("require.resolve", "commonjs")).toEqual(["js", "js"]);
  expect(resolved("import.meta.resolve", "module")).toEqual(["mjs", "mjs"]);
});

test("the checker's time limit holds under fake timers", () => {
  const counter: Protocol<{ count: number }, null, "tick"> = {
    name: "counter",
    start: (_self, _saved, out) => (out.setTimer("tick", [1, 1]), { count: 0 }),
    onMessage() {},
    onTimer: (state, _timer, out) => void (state.count++, out.setTimer("tick", [1, 1])),
  };
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const properties = [always("true", (world) => world.nodes.length > 0)];
  const limits = { milliseconds: 1, states: 300_000 };
  expect(explore({ protocol: counter, nodes: 3, properties, limits }).stoppedBy).toBe("time");
});

test("a project that writes declarations can export what any function returns", () => {
  const cwd = mkdtempSync(join(tmpdir(), "distlab-project-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const filter = (path: string) => !/\.(?:m?js|map)$/.test(path);
  for (const path of ["package.json", "dist"])
    cpSync(join(root, "lib", path), join(cwd, "node_modules/distlab", path), { recursive: true, filter });
  mkdirSync(join(cwd, "node_modules/@types"));
  symlinkSync(join(root, "node_modules/@types/node"), join(cwd, "node_modules/@types/node"), "junction");
  const errors = ["distlab", "distlab/core", "distlab/protocols"].flatMap((entry) => {
    const functions = Object.entries(createRequire(import.meta.url)(entry))
      .filter(([name, value]) => typeof value === "function" && /^[a-z]/.test(name))
      .map(([name]) => `export const ${name}Result = resultOf(library.${name});`);
    const helper = "declare function resultOf<Call extends (...args: any[]) => unknown>(call: Call): ReturnType<Call>;";
    writeFileSync(join(cwd, "main.mts"), [`import * as library from "${entry}";`, helper, ...functions].join("\n"));
    const flags = "--module nodenext --strict --types node --declaration --emitDeclarationOnly --skipLibCheck main.mts";
    const tsc = join(root, "node_modules/typescript-native/bin/tsc");
    const { stdout } = spawnSync(process.execPath, [tsc, ...flags.split(" ")], { cwd, encoding: "utf8" });
    return stdout.match(/^\S.*/gm)?.map((line) => `${entry}: ${line}`) ?? [];
  });
  expect(errors).toEqual([]);
});
