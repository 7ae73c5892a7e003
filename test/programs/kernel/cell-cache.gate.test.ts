/** The cache of compiled cells under `distlab run` and `distlab compile`, with real kernels. */
import { spawnSync } from "node:child_process";
import { chmodSync, copyFileSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { courseCacheFolder, entryName, entryText } from "../../../app/kernel/compiler/cell-cache";
import { entries, newFolder, root } from "./cache-folders";
import { cache, copy, failingCompiler, first, run, second } from "./cached-runs";

describe("distlab run", () => {
  test("compiles nothing after distlab compile, also if only a comment of the library has changed since", () => {
    const chapter = join(copy, "notebooks/a.ipynb");
    const folder = newFolder();
    // Nor is anything compiled again in another folder, with another copy of the course.
    expect(run(copy, [first, second], folder, failingCompiler)).toMatch(/^✓ .* 2 cells/);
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
});
