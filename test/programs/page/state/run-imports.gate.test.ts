/** Run adds a missing import on a site too: the page's runner, with the kernel of a browser's tab. */
import { afterAll, expect, test, vi } from "vitest";
import { TabCompiler } from "../../../../app/page/client/compiler";
import { TabKernel } from "../../../../app/page/client/tab-kernel";
import { ChapterDocument } from "../../../../app/page/state/chapter/document";
import { Freshness } from "../../../../app/page/state/running/freshness";
import { Runner } from "../../../../app/page/state/running/runner";
import type { KernelFiles } from "../../../../app/page/client/worker";

// A static import would need the types of Node, which the page and its tests do not have.
const { builtFiles } = await vi.importActual<{ builtFiles: KernelFiles }>("../../browser-kernel/workers");

vi.mock("../../../../app/page/state/running/kernel-records", () => ({ storedKernelRecordOf: () => null }));
vi.mock("../../../../app/page/state/storage/namespaced-key", () => ({ namespacedKey: (key: string) => key }));
vi.stubGlobal("localStorage", { getItem: () => null, setItem() {}, removeItem() {} });
const compiler = new TabCompiler(builtFiles);
const kernel = new TabKernel(builtFiles, { compiler });
afterAll(() => {
  kernel.close();
  compiler.close();
});

/** Runs the only cell of a new notebook. */
async function run(code: string) {
  const document = new ChapterDocument();
  document.insertCode("", code);
  const freshness = new Freshness("mine.ipynb", document, kernel);
  const outcomes: string[] = [];
  const runner = new Runner(document, kernel, (finished) => void outcomes.push(finished.run.outcome), freshness);
  await kernel.start();
  await runner.run([document.cells[0]!.id]);
  const outdated = await freshness.findOutdated();
  freshness.close();
  return { document, outcomes, outdated };
}

test("the cell runs with its import, no failure is reported, and one undo takes the import back", async () => {
  const code = "console.log(inSeries(0.5, 0.5));";
  const { document, outcomes, outdated } = await run(code);
  expect(document.cells[0]!.source).toBe(`import { inSeries } from "distlab";\n\n${code}`);
  expect(document.cells[0]!.outputs).toMatchObject([{ text: "0.25\n" }]);
  expect(outcomes).toEqual(["ok"]);
  expect(outdated).toEqual([]);
  document.undo();
  expect(document.cells[0]!.source).toBe(code);
});

test.each(["nowhere;", "inSeries(1); nowhere;"])("%j shows the one error that no import settles", async (code) => {
  const { document } = await run(code);
  const message = expect.stringMatching(/^[\d:]+ - Cannot find name 'nowhere'\.$/);
  expect(document.cells[0]!.outputs).toMatchObject([{ message }]);
});
