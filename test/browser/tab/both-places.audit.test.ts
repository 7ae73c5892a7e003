/** Seeds and some answers to exercises give the same results in a browser's tab as in the terminal. */
import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { HeadlessKernel } from "../../../app/browser-kernel/headless";
import { answersOf, inTab, inTerminal, openTab, root } from "../support/both-places";

let kernel: HeadlessKernel;

beforeAll(async () => void (kernel = await openTab()));
afterAll(() => kernel?.shutdown());

const ids = ["05-two-generals/idempotent-receiver", "07-clocks/lamport", "13-paxos/forgetful-acceptor"];

test("solutions and wrong answers are judged alike in a tab and in the terminal", async () => {
  for (const answer of answersOf(ids, 6, 1)) {
    expect({ answer, ...(await inTab(kernel, answer)) }).toEqual({ answer, ...(await inTerminal(answer)) });
  }
});

test("a tab tells the story of a wrong answer, which may import its chapter's helper", async () => {
  const source = `import { compareBallots } from "distlab";
export const proposal = (p) => p.promises.filter((one) => compareBallots(one.ballot, p.ballot) === 0).length < 2 ? null : { value: p.own };`;
  const given = JSON.stringify({ root: "/course", id: "13-paxos/proposer", source, types: false });
  const { outputs } = await kernel.execute(`import { grading } from "distlab";
const { harm } = await grading.checkFile(${given});
console.log(harm?.sentence, harm?.mark?.text, Object.keys(harm?.bundle ?? {}));`);
  expect(JSON.stringify(outputs)).toMatch(/sold twice.*Correct code proposes.*distlab\.player/);
});

const drawing = `
import { createRandom, latency, logNormalTail, outagesInAYear, sampler } from "distlab";
const kinds = [latency.exponential(10), latency.normal(10, 2), latency.logNormal(10, 1), latency.pareto(10, 2)];
const times = kinds.flatMap((kind) => Array.from({ length: 200 }, sampler(kind, createRandom(7))));
const tails = Array.from({ length: 200 }, (_, at) => logNormalTail(at / 10 - 5));
console.log(JSON.stringify({ times, tails, outages: outagesInAYear({ daysBetweenFailures: 5, repairHours: 7 }) }));`;

test("a seed draws the same times in a tab as in Node, to the last digit", async () => {
  const inNode = execFileSync(process.execPath, ["--input-type=module", "-e", drawing], {
    cwd: root,
    encoding: "utf8",
  });
  const { outputs } = await kernel.execute(drawing);
  expect(JSON.parse(outputs.flatMap((output) => (output as { text: string }).text).join(""))).toEqual(
    JSON.parse(inNode),
  );
});
