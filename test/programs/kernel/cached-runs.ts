/** Importing this gives a test file a cache that holds the cells `first` and `second`, and a way to run notebooks with it. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll } from "vitest";
import { newFolder, root } from "./cache-folders";

/** The user's cache, and a second copy of the course. */
export const [cache, copy] = [newFolder(), newFolder()];
export const first = 'import { createRandom } from "distlab";\nconst seed = 1;';
export const second = 'createRandom(seed, "test").next();';
export const failingCompiler = {
  NODE_OPTIONS: `--require ${JSON.stringify(join(import.meta.dirname, "failing-compiler.cjs"))}`,
};

export function run(
  course: string,
  sources: readonly string[],
  cwd = newFolder(),
  more = {},
  flags: string[] = [],
): string {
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
