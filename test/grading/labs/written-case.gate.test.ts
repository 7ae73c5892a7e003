/** The failing run that a lab shows, and its case as code. */
import { readFileSync } from "node:fs";
import { grading } from "distlab";
import { expect, onTestFinished, test, vi } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { check, load, gateSample, solutionOf, testShownRun } from "./shown-runs";
import { root } from "./stores";

const runCase = (code: string, answer: object): void => new Function("answer", "grading", code)(answer, grading);

for (const [id, name] of Object.entries(gateSample)) testShownRun(id, name);

test("the nodes of a written case share no variables, as in the check", async () => {
  const id = "25-four-challenges/unique-ids";
  const source = `let last = 0;
export const server = () => ({ start: () => ({}), onMessage: (_, { id }, from, out) => out.send(from, { kind: "ok", id, result: ++last }) });`;
  const { caseCode, checks } = await check(id, source);
  const wrong = await load(id, source);
  expect(() => runCase(caseCode!, wrong)).toThrow(checks.find(({ passed }) => !passed)!.message);
  runCase(caseCode!, await load(id, solutionOf(id)));
});

test("a design's case shows what its handlers print", async () => {
  const id = "28-design-a-service/sale";
  const source = solutionOf(id).replace(/function\*[^]*?\{\n/, '$& console.log("here"); throw new Error("mine");');
  const { caseCode } = await check(id, source);
  const log = vi.spyOn(console, "log").mockReturnValue();
  onTestFinished(() => log.mockRestore());
  const wrong = await load(id, source);
  expect(() => runCase(caseCode!, wrong)).toThrow("mine");
  expect(log).toHaveBeenCalledWith("here");
});

test("a case keeps the seeds of the check that found it", async () => {
  const id = "28-design-a-service/sale";
  const source = readFileSync(grading.exerciseFiles(root, id).stub, "utf8");
  const { caseCode } = await grading.checkFile({ root, id, source, types: false, isQuick: true, seedOffset: 7 });
  expect(caseCode).toContain("seedOffset: 7");
});

test("a request that waits for an unreachable replica is told by itself", async () => {
  const id = "11-quorums/stolen-card";
  const report = grading.explainResult(await check(id, readMutant(root, id, "asks-all").source));
  expect(report).toMatch(/(?:north|south|west)\s+has\s+become\s+unreachable/);
  expect(report.match(/is asked to/g)).toHaveLength(1);
});
