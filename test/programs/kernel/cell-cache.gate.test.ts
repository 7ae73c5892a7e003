/** The cache of compiled cells under `distlab run` and `distlab compile`, with real kernels. */
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  copyFileSync,
  cpSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { courseCacheFolder, entryName, entryText } from "../../../app/kernel/compiler/cell-cache";
import { entries, newFolder, root } from "./cache-folders";

describe("distlab run", () => {
  const [cache, copy] = [newFolder(), newFolder()];
  const first = 'import { createRandom } from "distlab";\nconst seed = 1;';
  const second = 'createRandom(seed, "test").next();';
  const failingCompiler = {
    NODE_OPTIONS: `--require ${JSON.stringify(join(import.meta.dirname, "failing-compiler.cjs"))}`,
  };

  function run(course: string, sources: readonly string[], cwd = newFolder(), more = {}, flags: string[] = []): string {
    const cells = sources.map((source, at) => ({
      cell_type: "code",
      id: `c${at}`,
      metadata: {},
      source,
      outputs: [],
      execution_count: null,
    }));
    writeFileSync(join(cwd, "a.ipynb"), JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells }));
    const env = { ...process.env, DISTLAB_CACHE: cache, NO_COLOR: "1", FORCE_COLOR: undefined, ...more };
    const args = [join(course, "app/dist/cli/main.js"), "run", "a.ipynb", ...flags];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: "utf8" });
    return stdout + stderr;
  }

  beforeAll(() => {
    const built = ["chunks", "cli", "kernel", "counted-protocols.json"].map((name) => `app/dist/${name}`);
    for (const path of ["package.json", "lib/package.json", "lib/dist", ...built]) {
      cpSync(join(root, path), join(copy, path), { recursive: true });
    }
    symlinkSync(join(root, "node_modules"), join(copy, "node_modules"), "junction");
    mkdirSync(join(copy, "notebooks"));
    run(root, [first, second]);
  });

  test("compiles nothing again in another folder, with another copy of the course", () => {
    expect(run(copy, [first, second], newFolder(), failingCompiler)).toMatch(/^✓ .* 2 cells/);
  });

  test("compiles nothing after distlab compile, also if only a comment of the library has changed since", () => {
    const chapter = join(copy, "notebooks/a.ipynb");
    const folder = newFolder();
    run(root, [first, second], folder);
    copyFileSync(join(folder, "a.ipynb"), chapter);
    const stale = join(courseCacheFolder(copy), entryName("old", "", ""));
    mkdirSync(courseCacheFolder(copy), { mode: 0o700 });
    writeFileSync(stale, "");
    chmodSync(chapter, 0o640);
    const types = join(copy, "lib/dist/sim/random.d.ts");
    onTestFinished(() => [chapter, courseCacheFolder(copy)].forEach((path) => rmSync(path, { recursive: true })));

    const env = { ...process.env, DISTLAB_CACHE: newFolder() };
    const command = [join(copy, "app/dist/cli/main.js"), "compile"];
    const { stdout, stderr } = spawnSync(process.execPath, command, { cwd: copy, env, encoding: "utf8" });
    expect(stdout + stderr).toMatch(/^2 compiled cells in .*\.compiled-cells\n$/);
    expect(entries(courseCacheFolder(copy))).not.toContain(stale);
    const modes = [courseCacheFolder(copy), ...entries(courseCacheFolder(copy))].map(
      (path) => statSync(path).mode & 0o777,
    );
    if (process.platform !== "win32") expect(modes).toEqual([0o755, 0o640, 0o640, 0o640]);

    // A cache that others could write to is not adopted.
    const planted = entries(courseCacheFolder(copy))[0]!;
    writeFileSync(planted, entryText(basename(planted), { kind: "commands", commands: ["planted"] }));
    chmodSync(courseCacheFolder(copy), 0o777);
    spawnSync(process.execPath, command, { cwd: copy, env: { ...env, DISTLAB_CACHE: cache } });
    if (process.platform !== "win32") expect(readFileSync(planted, "utf8")).not.toContain("planted");

    writeFileSync(types, `/** A new comment. */\n${readFileSync(types, "utf8")}`);
    const reader = { ...failingCompiler, DISTLAB_CACHE: newFolder() };
    expect(run(copy, [first, second], newFolder(), reader)).toMatch(/^✓ .* 2 cells/);
  });

  test("reports that the compiler's thread has died, instead of waiting for it", () => {
    expect(run(root, [first, "seed + 1"], newFolder(), failingCompiler)).toContain("the compiler's thread has failed");
  });

  test("reports the type error in a cached cell after an earlier cell has changed", () => {
    expect(run(root, [first.replace("1", "true"), second])).toContain("Argument of type 'boolean' is not assignable");
  });

  test("reports the type error in a cached cell after a type of the library has changed", () => {
    const path = join(copy, "lib/dist/sim/random.d.ts");
    const types = readFileSync(path, "utf8");
    onTestFinished(() => writeFileSync(path, types));
    writeFileSync(path, types.replace(/function createRandom\([^,]+/, "function createRandom(seed: symbol"));
    expect(run(copy, [first, second])).toContain("not assignable to parameter of type 'symbol'");
  });

  test("sees an edit of an imported file, also if a cached cell has left the folder before the compiler loads", () => {
    const folder = newFolder();
    const cells = ['process.chdir("..");', 'import { word } from "./mine";', 'throw new Error("word: " + word);'];
    for (const word of ["old", "new"]) {
      writeFileSync(join(folder, "mine.ts"), `export const word: string = "${word}";`);
      expect(run(root, cells, folder)).toContain(`word: ${word}`);
    }
  });
});
