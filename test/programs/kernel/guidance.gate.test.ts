/** A client without widgets, which talks as VS Code does: verdicts on `mine`, and a middle cell that is run first. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { problems } from "distlab";
import { afterAll, expect, test } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { predictionSolutionOf, questionOf } from "../../../app/notebook/prediction";
import { traceback, useKernel } from "./support";

const home = mkdtempSync(join(tmpdir(), "distlab guidance-"));
afterAll(() => rmSync(home, { recursive: true, maxRetries: 3 }));
const kernel = useKernel({ env: { DISTLAB_HOME: home } });
const cellId = `vscode-notebook-cell:${pathToFileURL(join(home, "mine.ipynb")).pathname}#W1sZmlsZQ`;
const run = (code: string, metadata = {}) => kernel().execute(code, { metadata: { cellId, ...metadata } });
const saved = (name: string): unknown[] =>
  Object.values(JSON.parse(readFileSync(join(home, ".distlab", name), "utf8")));

test("a middle cell names the cells that it needs and that have not run", async () => {
  const sources = ["const base = 1;", "const other = 2;", "const twice = 2 * base;", "twice + 1;"];
  expect(traceback(await run(sources[3]!))).toMatch(/^Run the cells above first: none has run/);
  const cells = [
    { cell_type: "markdown", source: "## Sums" },
    ...sources.map((source) => ({ cell_type: "code", source })),
  ];
  writeFileSync(join(home, "mine.ipynb"), JSON.stringify({ cells }));
  const named = async () => traceback(await run(sources[3]!)).match(/const .*;(?= +\(under "Sums"\))/g);
  expect(await named()).toEqual([sources[0], sources[2]]);
  await run(sources[0]!);
  expect(await named()).toEqual([sources[2]]);
  expect(traceback(await run("misspelt + 1;"))).toMatch(/^TypeScript error/);
});

test("a prediction is marked and explained, with or without its metadata, and the first answer is recorded", async () => {
  const path = join(import.meta.dirname, "../../../notebooks/05-two-generals.ipynb");
  const cell = readNotebook(JSON.parse(readFileSync(path, "utf8"))).cells.find((one) => questionOf(one) !== null)!;
  const [{ id, question, choices }, { right, why }] = [questionOf(cell)!, predictionSolutionOf(cell)!];
  const wrong = choices.find((choice) => choice !== right)!;
  const verdictOn = async (mine: string, metadata = {}) => {
    const code = `import { predict } from "distlab";\npredict(${JSON.stringify({ id, question, choices, mine, confidence: 70 })});`;
    const verdict = (await run(code, metadata)).outputs[1];
    return verdict && "data" in verdict ? verdict.data["text/markdown"] : undefined;
  };
  // The course's page does this itself.
  expect(await verdictOn(right, { repeats: null })).toBeUndefined();
  expect(await verdictOn(wrong, cell.metadata)).toContain(`The answer is: **${right}**.\n\n${why}`);
  expect(await verdictOn(right)).toMatch(/That is right.*Your first answer stays on record/s);
  expect(saved("predictions.json")).toMatchObject([{ id, answer: wrong, confidence: 0.7 }]);
});

test("answers to problems are recorded once", async () => {
  const id = "15-raft-log/next-leader";
  const [first, second] = problems.roundOf(problems.kindOf(id), 1);
  const answers = JSON.stringify([problems.mark(first!, []).right, []]);
  const code = `import { practise } from "distlab";\npractise("${id}", { answers: ${answers} });`;
  await run(code);
  await run(code);
  const attempts = saved("practice.json") as { at: string }[];
  expect(attempts.toSorted((a, b) => a.at.localeCompare(b.at))).toMatchObject([
    { id, given: first!.given, isRight: true, isInRound: true },
    { id, given: second!.given, isRight: false, isInRound: true },
  ]);
});
