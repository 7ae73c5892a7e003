/** A kernel that knows its chapter runs the cached cells in any order, and hides no error. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { courseRoot } from "../../../app/course/paths";
import { KernelClient } from "../../../app/kernel/client/client";
import { CachedChapter, readCodeCells } from "../../../app/kernel/compiler/cached-chapter";
import type { CellCache } from "../../../app/kernel/compiler/cell-cache";

const notebookPath = join(courseRoot(), "notebooks/q-canary.ipynb");
const cells = readCodeCells(notebookPath);
const cache = mkdtempSync(join(tmpdir(), "distlab-cache-"));
const failingCompiler = `--require ${JSON.stringify(join(import.meta.dirname, "failing-compiler.cjs"))}`;

async function start(env = {}): Promise<KernelClient> {
  const kernel = await KernelClient.start({ notebookPath, env: { DISTLAB_CACHE: cache, ...env } });
  onTestFinished(() => kernel.shutdown());
  return kernel;
}

const run = async (kernel: KernelClient, code: string): Promise<string> => {
  const { status, outputs } = await kernel.execute(code);
  return status === "ok" ? "ok" : JSON.stringify(outputs);
};

beforeAll(async () => {
  const kernel = await KernelClient.start({ env: { DISTLAB_CACHE: cache } });
  for (const code of cells) await kernel.execute(code);
  await kernel.shutdown();
});
afterAll(() => rmSync(cache, { recursive: true }));

test("a reader who skips the figure, repeats a cell and rests the pointer on code needs no compiler", async () => {
  const kernel = await start({ NODE_OPTIONS: failingCompiler });
  const [figure, ...others] = cells;
  // What the page runs in place of the skipped cell.
  const imports = 'import { show } from "distlab";';
  for (const code of [imports, ...others, others[0]!, figure!]) expect(await run(kernel, code)).toBe("ok");
  const content = { code: "show", cursor_pos: 4, detail_level: 0, is_hover: true };
  kernel.channels.request("shell", { type: "inspect_request", content });
  expect(await run(kernel, figure!)).toBe("ok");

  const warmUp = { comm_id: "1", target_name: "distlab.warm-up", data: {} };
  const died = new Promise((resolve) => kernel.once("died", ({ stderrTail }) => resolve(stderrTail)));
  kernel.channels.request("shell", { type: "comm_open", content: warmUp });
  expect(await died).toContain("the compiler's thread has failed");
});

test("a name of a skipped cell is unknown, to a cached cell and to a new one, until that cell has run", async () => {
  const kernel = await start();
  expect(await run(kernel, cells.at(-1)!)).toContain("Cannot find name");
  // This import comes from the second half of the chapter, whose other names are then declared too.
  const lateName = /^import \{ (\w+)/m.exec(cells.findLast((code) => code.includes("import {"))!)![1];
  expect(await run(kernel, `import { ${lateName} } from "distlab";`)).toBe("ok");
  expect(await run(kernel, "typeof figure.logs")).toContain("Cannot find name 'figure'");
  expect(await run(kernel, cells[0]!)).toBe("ok");
  expect(await run(kernel, "typeof figure.logs")).toBe("ok");
});

test("a keystroke keeps the chapter, and an edited cell that runs ends it, so a redeclared name has its new type", async () => {
  const kernel = await start();
  const draft = { code: "const mine = 1;", imports: "" };
  kernel.channels.request("shell", {
    type: "comm_open",
    content: { comm_id: "1", target_name: "distlab.objections", data: draft },
  });
  const entries = () => readdirSync(cache, { recursive: true }).length;
  const before = entries();
  // Without the figure above it, this cell would be compiled against other declarations, and stored anew.
  expect(await run(kernel, 'import { show } from "distlab";')).toBe("ok");
  expect(await run(kernel, cells[1]!)).toBe("ok");
  expect(entries()).toBe(before);

  const [, name] = /^function (\w+)/m.exec(cells[1]!)!;
  expect(await run(kernel, `const ${name} = "text";`)).toBe("ok");
  expect(await run(kernel, `${name}.toUpperCase()`)).toBe("ok");
});

/** A notebook whose cells are all cached. Each is given as its code, and the declarations after it. */
function cachedNotebook(...rows: (readonly [code: string, declarations: string])[]): CachedChapter {
  const path = join(cache, "mine.ipynb");
  const stored = rows.map(([source], at) => ({
    cell_type: "code",
    id: `c${at}`,
    metadata: {},
    source,
    outputs: [],
    execution_count: null,
  }));
  writeFileSync(path, JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells: stored }));
  const find = (code: string) => {
    const declared = code.match(/(?<=const |import \{ )\w+/g) ?? [];
    return { kind: "code", declared, declarations: rows.find(([source]) => source === code)![1] };
  };
  return new CachedChapter({ find } as unknown as CellCache, path);
}
const importX = ['import { x } from "distlab";', 'import { x } from "distlab";\n'] as const;

test.each([
  [
    "two names",
    true,
    ["const x = 1", "declare const x = 1;\n"],
    ["const y = 1", "declare const y = 1;\ndeclare const x = 1;\n"],
  ],
  ["an import twice", true, importX, [`${importX[0]} x;`, importX[1]]],
  ["a value twice", false, ["const x = 1", "declare const x = 1;\n"], ['const x = ""', 'declare const x = "";\n']],
  ["an import and a value", false, importX, ["const x = 1", "declare const x = 1;\n"]],
  ["a type twice", false, ["type A = 1", "type A = 1;\n"], ["type A = 2", "type A = 2;\n"]],
  ["the same code twice", false, ["typeof fetch", ""], ["typeof fetch", ""]],
] as const)("a notebook with %s runs in any order from the cache: %s", (_, isWhole, first, second) => {
  expect(cachedNotebook(first, second).isWhole).toBe(isWhole);
});

test("after other code has run, no cell is taken from the cached notebook", () => {
  const chapter = cachedNotebook(importX);
  expect([importX[0], "1", importX[0]].map((code) => chapter.find(code, "") !== undefined)).toEqual([
    true,
    false,
    false,
  ]);
});
