/** A kernel that knows its chapter runs the cached cells in any order, and hides no error. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { courseRoot } from "../../../app/course/paths";
import { KernelClient } from "../../../app/kernel/client/client";
import { readCodeCells } from "../../../app/kernel/compiler/cached-chapter";

const notebookPath = "notebooks/q-canary.ipynb";
const cells = readCodeCells(join(courseRoot(), notebookPath));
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
