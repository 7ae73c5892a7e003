/** A link holds every cell that makes its receiver's result the sender's, and no other. */
import { expect, test } from "vitest";
import type { Notebook } from "../../../app/notebook/notebook";
import { encodeLink, decodeLink } from "../../../app/page/model/share-link";
import { parseLinkAddress } from "../../../app/page/model/link-address";
import { codeCellsOf } from "../../../app/page/model/cell-code";
import {
  buildLinkPayload,
  unshareableDependencies,
  rebuildNotebook,
  sourceVersionsOf,
} from "../../../app/page/model/shared-cells";
import { emptyKernelValues, planOf } from "../../../app/notebook/dependencies/analysis";

const notebookOf = (code: Record<string, string>): Notebook => ({
  cells: Object.entries(code).map(([id, source]) => {
    return { id, kind: "code", source, metadata: {}, outputs: [], executionCount: null };
  }),
  metadata: {},
  formatMinor: 5,
});

const [seed, twice, other, shown] = ["let seed = 3;", "seed *= 2;", "const other = 1;", "result(seed);"];
const course = notebookOf({ seed, twice, other, shown });

/** What the receiver's cells hand to `result`, and the code that the link has brought. */
async function received(chapter: Notebook | null, mine: Notebook, id: string) {
  const linked = await decodeLink(parseLinkAddress(await encodeLink(buildLinkPayload(chapter, mine, id)))!, (one) =>
    sourceVersionsOf(chapter, one),
  );
  const { notebook, id: target } = rebuildNotebook(chapter, linked);
  const { cells } = planOf(codeCellsOf(notebook), emptyKernelValues, [target]);
  const code = notebook.cells.flatMap((cell) => (cells.includes(cell.id) ? cell.source : []));
  let result: unknown;
  new Function("result", code.join("\n"))((value: unknown) => (result = value));
  return { result, brought: linked.cells.flatMap(({ original, source }) => (source === original ? [] : source)) };
}

test.each([
  ["nothing is changed", { seed, twice, other, shown }, 6, []],
  ["a needed cell is changed", { seed: "let seed = 11;", twice, other, shown }, 22, ["let seed = 11;"]],
  ["another cell is changed", { seed, twice, other: "const secret = 2;", shown }, 6, []],
  ["two cells are added", { seed, a: "seed += 1;", b: "seed *= 10;", twice, shown }, 80, ["seed += 1;", "seed *= 10;"]],
  ["a needed cell is deleted", { seed, other, shown }, 3, [seed, shown]],
  ["a needed cell is moved", { seed, shown, twice }, 3, [seed, shown]],
])("the receiver gets the sender's result where %s", async (_, mine, result, brought) => {
  expect(await received(course, notebookOf(mine), "shown")).toEqual({ result, brought });
});

test("a notebook of one's own travels without its other cells", async () => {
  expect(await received(null, course, "shown")).toEqual({ result: 6, brought: [seed, twice, shown] });
});

test.each([
  ["const seed = 3;", []],
  ["const seed = Math.random();", ["the numbers that Math.random has drawn"]],
  ["const seed = Date.now();", ["the time of day"]],
  ['import { seed } from "./mine";', ["files or programs on your computer"]],
  ['const seed = await check("05-two-generals/x");', ["your answer to an exercise"]],
])("of %s a link cannot carry %j", (first, missing) => {
  expect(unshareableDependencies(notebookOf({ first, unused: "const now = new Date();", shown }), "shown")).toEqual(
    missing,
  );
});
