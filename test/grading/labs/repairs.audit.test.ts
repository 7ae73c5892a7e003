/** More of the repairs' reports and hints, and of their results on two cores. */
import { expect, test } from "vitest";
import { grading } from "../answers/both-ways";
import {
  checked,
  dish,
  failureOfEdited,
  medicine,
  offices,
  taxis,
  testHint,
  testTwoCores,
  topUp,
  totals,
  voucher,
} from "./repair-answers";

test("in wrong-gate, a single swap in place of a set loses no tick", async () => {
  const id = "03-building-blocks/wrong-gate";
  for (const name of ["overwrites", "check-then-set", "one-swap"])
    expect(grading.ladderOf(await checked(id, name, { drawings: "smallest" }))?.current).toBe(2);
});

test("an office that sells a seat after a timeout at its own book gets a hint", async () => {
  const report = await failureOfEdited(offices, "doubts-its-own-book", 'return "try later"', "return seat");
  expect(report).toMatch(/Hint: . stopped waiting for its own book, and sold the seat/);
});

test("the story of a seat that is sold twice tells only of its two customers", async () => {
  const report = grading.explainResult(await checked(offices, "falls-back"));
  const customers = [...report.matchAll(/is asked to sell (\w+)/g)].map(([, name]) => name);
  expect(customers.toSorted()).toEqual(/sold to both (\w+) and (\w+)/.exec(report)!.slice(1).toSorted());
});

test("a livelock is not blamed on a call that nobody waits for", async () => {
  const { hint, evidence } = (await checked(taxis, "no-wait")).checks[1]!;
  expect(hint).toMatch(/each outbids another/);
  expect(JSON.stringify(evidence)).not.toMatch(/no reply ever comes|never gets this reply/);
});

testTwoCores(topUp, "solution", 10);
testTwoCores(totals, "expects-only-the-total", 2);

for (const [id, name, hint] of [
  [offices, "doubts-its-own-book", /stopped waiting for its own book/],
  [offices, "seats-in-memory", /before its crash/],
  [taxis, "stateless-ballots", /Two claims wrote with the token/],
  [taxis, "three-attempts", /refused again and again, and then it answered/],
  [taxis, "keeps-adopted-name", /write of Ann was refused. It then heard of Cy/],
  [dish, "joins-a-running-sync", /never saw risotto/],
  [topUp, "repeat-gets-last-number", /ran two handlers for one request/],
  [medicine, "adds-up-denials", /came from east and west\. .* a repeated reply/],
  [voucher, "applies-every-copy", /in the log twice/],
] as const)
  testHint(id, name, hint);
