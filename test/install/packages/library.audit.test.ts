/** The library by itself: packed, installed into an empty folder, and used in Node and in a browser. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { beforeAll, expect, test } from "vitest";
import { launch } from "../../browser/support/harness";
import { pack, repository, run, temporaryFolder } from "./support";

const top = temporaryFolder();
const project = join(top, "project");
let tarball = "";

const program = `
import { canAlwaysReach, explore, simulate } from "distlab/core";
const ping = {
  name: "ping",
  start(self, _saved, out) {
    if (self === "A") out.send("B", "ping");
    return { answered: false };
  },
  onMessage(state, message, from, out) {
    if (message === "ping") out.send(from, "pong");
    else state.answered = true;
  },
};
const answered = canAlwaysReach("A is answered", (world) => world.state("A").answered);
const { holds } = explore({ protocol: ping, nodes: 2, properties: [answered], faults: { drops: 1 } });
globalThis.found = JSON.stringify([simulate({ protocol: ping, nodes: 2 }).states.A, holds]);
console.log(globalThis.found);`;
const expected = '[{"answered":true},false]';

function node(name: string, code: string): string {
  writeFileSync(join(project, name), code);
  return run(project, process.execPath, name).trim();
}

beforeAll(() => {
  tarball = pack(join(repository, "lib"), top);
  mkdirSync(project);
  writeFileSync(join(project, "package.json"), '{ "private": true }');
  run(project, "npm", "install", "--no-audit", "--no-fund", tarball);
});

test("it takes at most 10 MB, and brings one other package", { tags: "sample" }, () => {
  const packages = join(project, "node_modules");
  const files = readdirSync(packages, { recursive: true, encoding: "utf8" }).map((file) =>
    statSync(join(packages, file)),
  );
  expect(files.reduce((sum, file) => sum + (file.isFile() ? file.size : 0), 0)).toBeLessThan(10e6);
  expect(readdirSync(packages).filter((name) => !name.startsWith("."))).toEqual(["distlab", "seedrandom"]);
});

test("it has the course's licence, and a README whose example runs", { tags: "sample" }, () => {
  const read = (name: string) => readFileSync(join(project, "node_modules/distlab", name), "utf8");
  expect(read("LICENSE")).toBe(readFileSync(join(repository, "LICENSE"), "utf8"));
  expect(node("readme.mjs", /```ts([^]*?)```/.exec(read("README.md"))![1]!)).toBe("false");
});

test("a program with simulate and explore runs in Node", { tags: "sample" }, () => {
  expect(node("program.mjs", program)).toBe(expected);
});

test("the same program runs in Chromium, from a bundle of at most 225 kB", { tags: "sample" }, async () => {
  const stdin = { contents: program, resolveDir: project };
  const [bundle] = (await build({ stdin, bundle: true, minify: true, write: false, tsconfigRaw: {} })).outputFiles;
  expect(bundle!.contents.length).toBeLessThan(225_000);
  const browser = await launch();
  try {
    const page = await browser.newPage();
    await page.addScriptTag({ content: bundle!.text });
    expect(await page.evaluate("found")).toBe(expected);
  } finally {
    await browser.close();
  }
});

test("every way in leads to one instance", () => {
  const code = `
    import { createRequire } from "node:module";
    import * as whole from "distlab";
    import * as core from "distlab/core";
    import * as protocols from "distlab/protocols";
    const require = createRequire(import.meta.url);
    const parts = [core, protocols, require("distlab/core")];
    const named = parts.flatMap((part) => Object.entries(part)).filter(([name]) => !["default", "module.exports"].includes(name));
    console.log(named.length > 100, named.filter(([name, value]) => whole[name] !== value).map(([name]) => name));`;
  expect(node("instance.mjs", code)).toBe("true []");
});

test("a chart and a player say which packages they need", () => {
  const code = `
    const { chart, player, simulate, twoGenerals } = require("distlab");
    const drawings = [() => chart.line([{ x: 1, y: 2 }], { x: "x", y: "y" }), () => player(simulate({ protocol: twoGenerals({ acknowledgements: 1 }) }))];
    for (const drawing of drawings) try { drawing().toMimeBundle(); } catch (error) { console.log(error.message); }`;
  expect(node("drawings.cjs", code).split("\n")).toEqual([
    "the package vega is not installed; the picture of a chart needs it: npm install vega vega-lite",
    "the package esbuild is not installed; a player needs it: npm install esbuild",
  ]);
});

test("it installs beside the oldest esbuild that it accepts, and bundles a player with it", { tags: "sample" }, () => {
  const code = `
    const { player, simulate, twoGenerals } = require("distlab");
    console.log(player(simulate({ protocol: twoGenerals({ acknowledgements: 1 }) })).toMimeBundle()["text/html"]);`;
  run(project, "npm", "install", "--no-audit", "--no-fund", "--save-exact", "esbuild@0.21.0");
  expect(node("player.cjs", code)).toContain("addEventListener");
});

test.each([
  ["vega@5", "vega-lite@5", "vega-interpreter@1"],
  ["vega@6", "vega-lite@6", "vega-interpreter@2"],
])("with %s installed, it draws charts as the course does", (...packages) => {
  const code = `
    const { chart, show } = require("distlab");
    const values = [{ x: 1, y: 2 }, { x: 2, y: 3 }];
    console.log(chart.line(values, { x: "x", y: "y" }).toSvg());
    show({ data: { values }, mark: "bar", encoding: { x: { field: "x" } } });`;
  run(project, "npm", "uninstall", "--no-audit", "--no-fund", "vega", "vega-lite", "vega-interpreter");
  run(project, "npm", "install", "--no-audit", "--no-fund", ...packages);
  expect(node("chart.cjs", code)).toBe(run(repository, process.execPath, "--input-type=commonjs", "-e", code).trim());
});

test("the three import paths have types, also for a compiler that ignores `exports`", () => {
  const imports = [
    '{ explore } from "distlab"',
    '{ simulate } from "distlab/core"',
    '{ raft } from "distlab/protocols"',
  ];
  writeFileSync(
    join(project, "paths.ts"),
    `${imports.map((names) => `import ${names};\n`).join("")}export const all: Function[] = [explore, simulate, raft];`,
  );
  const tsc = join(repository, "node_modules/typescript/bin/tsc");
  const flags = "--noEmit --strict --skipLibCheck --target es2022 --moduleResolution node10 --ignoreDeprecations 6.0";
  expect(run(project, process.execPath, tsc, ...flags.split(" "), "paths.ts")).toBe("");
});

test("publint and attw find nothing", () => {
  const tool = (name: string, ...args: string[]): string =>
    run(top, "npm", "exec", "--yes", "--package", name, "--", ...args);
  expect(tool("publint@0.3", "publint", "run", tarball, "--strict")).toContain("All good");
  const entries = ["--entrypoints", ".", "./core", "./protocols"];
  expect(tool("@arethetypeswrong/cli@0.18", "attw", tarball, ...entries)).toContain("No problems found");
});
