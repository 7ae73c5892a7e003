/** Seeds and some answers to exercises give the same results in a browser's tab as in the terminal. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { answersOf, inTab, inTerminal, openTab, root } from "../support/both-places";

const ids = ["05-two-generals/idempotent-receiver", "07-clocks/lamport", "13-paxos/forgetful-acceptor"];

test("solutions and wrong answers are judged alike in a tab and in the terminal", async () => {
  const kernel = await openTab();
  try {
    for (const answer of answersOf(ids, 6, 1)) {
      expect({ answer, ...(await inTab(kernel, answer)) }).toEqual({ answer, ...(await inTerminal(answer)) });
    }
  } finally {
    await kernel.shutdown();
  }
});

test("a tab tells the story of a wrong answer, which may import its chapter's helper", async () => {
  const source = `import { compareBallots } from "distlab";
export const proposal = (p) => p.promises.filter((one) => compareBallots(one.ballot, p.ballot) === 0).length < 2 ? null : { value: p.own };`;
  const given = JSON.stringify({ root: "/course", id: "13-paxos/proposer", source, types: false });
  const kernel = await openTab();
  try {
    const { outputs } = await kernel.execute(`import { grading } from "distlab";
const { harm } = await grading.checkFile(${given});
console.log(harm?.sentence, harm?.mark?.text, Object.keys(harm?.bundle ?? {}));`);
    expect(JSON.stringify(outputs)).toMatch(/sold twice.*Correct code proposes.*distlab\.player/);
  } finally {
    await kernel.shutdown();
  }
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
  const kernel = await openTab();
  try {
    const { outputs } = await kernel.execute(drawing);
    expect(JSON.parse(outputs.flatMap((output) => (output as { text: string }).text).join(""))).toEqual(
      JSON.parse(inNode),
    );
  } finally {
    await kernel.shutdown();
  }
});

test("PostgreSQL in a tab keeps a prepared transaction across a restart", async () => {
  const kernel = await openTab();
  try {
    const { outputs } = await kernel.execute(`import { openPostgres } from "distlab";
const before = await openPostgres("/tmp/bank");
for (const sql of ["begin", "create table account (id int)", "prepare transaction 'deposit'"]) await before!.query(sql);
await before!.close();
const after = await openPostgres("/tmp/bank");
console.log("prepared:", (await after!.query("select gid from pg_prepared_xacts"))[0]!["gid"]);`);
    expect(JSON.stringify(outputs)).toContain("prepared: deposit");
  } finally {
    await kernel.shutdown();
  }
});
