/** Notebooks whose answer is not, or not only, in the tagged cell get the points that their code earns. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { gradeBatch } from "../../../../app/classroom/batch";
import { lazy } from "../../../support/lazy";
import { handedIn, root } from "./class";

const id = "01-why-distribute/availability";
const stub = readFileSync(join(root, `test/exercises/${id}.ts`), "utf8");
const right = readFileSync(join(root, `solutions/${id}.ts`), "utf8");
const twoOfThree = `const series = (parts) => parts.reduce((all, part) => all * part, 1);
const parallel = (parts) => 1 - series(parts.map((part) => 1 - part));`;

const cell = (source: string, tags: readonly string[] = []) => ({
  cell_type: "code",
  metadata: { tags },
  execution_count: null,
  outputs: [],
  source,
});
const check = cell(`await grading.notebookPoints("${id}")`);
const notebook = (...cells: readonly object[]): string =>
  JSON.stringify({ nbformat: 4, nbformat_minor: 4, metadata: {}, cells });

const submissions = {
  "new-cell/final.ipynb": notebook(cell(stub, [id]), cell(right), check),
  "broken-draft/final.ipynb": notebook(cell(twoOfThree, [id]), cell("const kOfN = later();"), check),
  "draft-and-file/final.ipynb": notebook(cell(stub, [id]), cell(twoOfThree)),
  "draft-and-file/mine.ts": right,
  "below-the-check/final.ipynb": notebook(cell(stub), check, cell(right)),
  "deleted-cell/final.ipynb": notebook(cell(twoOfThree), check),
  "text-cell/final.ipynb": notebook({ cell_type: "markdown", metadata: { tags: [id] }, source: right }, check),
};

const batch = lazy(() => {
  const out = handedIn({});
  return gradeBatch({
    root,
    paths: [handedIn(submissions)],
    out,
    exercises: [id],
    jobs: 1,
    allowWeakSandbox: true,
    mutantsOf: () => join(out, "none"),
  });
});

const resultOf = async (name: string) => (await batch()).results.find(({ learner }) => learner === name)!;

test("a right answer in a new cell gets all points, and the report names the cell", async () => {
  const { score, maxScore, remarks } = await resultOf("new-cell");
  expect(score).toBe(maxScore);
  expect(remarks![0]).toMatch(/has series, parallel, kOfN.* from cell 2$/);
});

test("a draft that does not load leaves the tagged cell's points", async () => {
  const { score, remarks } = await resultOf("broken-draft");
  expect(score).toBeGreaterThan(0);
  expect(remarks![1]).toMatch(/count instead.*: series, parallel from cell 1$/);
});

test("a draft beside the stub does not displace an answer's file", async () => {
  const { score, maxScore } = await resultOf("draft-and-file");
  expect(score).toBe(maxScore);
});

test("without tags, a right answer below the check counts", async () => {
  const { score, maxScore } = await resultOf("below-the-check");
  expect(score).toBe(maxScore);
});

test("a part of an answer counts if its tagged cell was deleted", async () => {
  expect((await resultOf("deleted-cell")).score).toBeGreaterThan(0);
});

test("an answer in a text cell is reported as that", async () => {
  const { remarks } = await resultOf("text-cell");
  expect(remarks).toEqual([`Cell 1 of final.ipynb has the tag ${id}, but is a text cell; only code cells count`]);
});
