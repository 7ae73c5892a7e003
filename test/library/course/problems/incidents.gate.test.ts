/** The incidents of "On call": what every case must have, and how its run judges an action. */
import { describe, expect, test } from "vitest";
import {
  chargedTwice,
  complaints,
  hangingTransfers,
  slowShop,
  vanishedChange,
} from "../../../../lib/course/problems/incidents/incident-kinds";
import type { Panel } from "../../../../lib/course/problems/incidents/incident";
import { nowMs, runHang } from "../../../../lib/course/problems/incidents/logs/hanging-transfers-system";
import { timeOf } from "../../../../lib/course/problems/incidents/logs/machines";
import { runTwice } from "../../../../lib/course/problems/incidents/logs/double-charge-system";
import { runVanished } from "../../../../lib/course/problems/incidents/logs/lost-write-system";
import { shedLoad } from "../../../../lib/course/problems/incidents/shop/actions";
import { mean } from "../../../../lib/course/problems/incidents/shop/dashboard";
import { runShop, shopOf, shopSeeds } from "../../../../lib/course/problems/incidents/shop/run";
import { casesOf, errorRate, isInGate, open, rowsOf, testCases } from "./incident-cases";

/** How often the other cases with the nearest value have the same cause. Ties share the guess. */
function guessRate(cases: readonly { cause: string; value: number }[]): number {
  const hits = cases.map((one) => {
    const others = cases.filter((other) => other !== one);
    const distance = Math.min(...others.map(({ value }) => Math.abs(value - one.value)));
    return mean(
      others
        .filter(({ value }) => Math.abs(value - one.value) === distance)
        .map(({ cause }) => Number(cause === one.cause)),
    );
  });
  return mean(hits);
}

test("the guesser finds a value that gives the cause away", () => {
  expect(guessRate([1, 2, 8, 9].map((value) => ({ value, cause: String(value < 5) })))).toBe(1);
});

// incidents.test.ts has the first case of each complaint.
testCases((complaint, number) => number > 1 && isInGate(complaint, number));

describe.each(complaints)("$title", (complaint) => {
  const cases = casesOf(complaint);
  const causes = Object.keys(complaint.causes);
  const isShop = complaint === slowShop;

  test("the error rate or the number of lines identifies the cause at most twice as often as chance", () => {
    const valueOf = (panels: readonly Panel[]): number => (isShop ? errorRate(panels) : rowsOf(panels).length);
    const rate = guessRate(cases.map((one) => ({ cause: one.cause, value: valueOf(one.open().file.evidence) })));
    expect(rate).toBeLessThanOrEqual(2 / causes.length);
  });
});

describe("the complaint occurs, and disappears without its cause", () => {
  test("vanished changes and double charges", () => {
    for (const { number, problem } of casesOf(vanishedChange))
      expect(
        [vanishedChange.causeOf(problem.given), null].map((cause) => runVanished(cause, `${number}.0`).hasVanished),
      ).toEqual([true, false]);
    for (const { number, problem } of casesOf(chargedTwice))
      expect(
        [chargedTwice.causeOf(problem.given), null].map((cause) => runTwice(cause, `${number}.0`).charges),
      ).toEqual([2, 1]);
  });

  test.each(casesOf(hangingTransfers))(
    "transfers, case $number, where acting leaves the past as it was",
    ({ number, open: opened }) => {
      const { file, act } = opened();
      expect(act(["Wait"]).result).toContain("still hangs");
      expect(runHang(null, number).lines.map(({ text }) => text)).toContain("tx-3 done");
      for (const plan of file.alternatives)
        expect(rowsOf(act(plan).evidence).filter(({ lead }) => lead < timeOf(nowMs))).toEqual(rowsOf(file.evidence));
    },
  );
});

describe("the run judges an action", () => {
  test("a prevention that never comes into play replays the same logs", () => {
    for (const { number, problem } of casesOf(vanishedChange)) {
      const cause = vanishedChange.causeOf(problem.given);
      expect(runVanished(cause, `${number}.0`, cause === "clockSkew" ? "fencing" : "primaryOrders")).toEqual(
        runVanished(cause, `${number}.0`),
      );
    }
    for (const { number, problem } of casesOf(chargedTwice)) {
      const cause = chargedTwice.causeOf(problem.given);
      expect(runTwice(cause, `${number}.0`, cause === "newKey" ? "rememberCancels" : "saveKey")).toEqual(
        runTwice(cause, `${number}.0`),
      );
    }
  });

  test("a prevention that dodges the case's own timing is not a fix", () => {
    const isHarmed = (number: number, timing: number): boolean =>
      runVanished("expiredLease", `${number}.${timing}`, "longLease").hasVanished;
    const lucky = casesOf(vanishedChange).find(
      ({ cause, number }) => cause === "expiredLease" && !isHarmed(number, 0),
    )!;
    const harmed = Array.from({ length: 20 }, (_, timing) => isHarmed(lucky.number, timing)).filter(Boolean).length;
    expect(lucky.open().act(["Double the lease"])).toMatchObject({
      verdict: "not fixed",
      result: expect.stringMatching(`in ${harmed} of 20 replays.*lucky`),
    });
  });

  test("turning off retries does harm if only one server is bad", () => {
    expect(open(slowShop, 10).act(["Turn off retries", "Wait"]).verdict).toBe("worse");
  });

  test("a decision by hand must agree with the other shard", () => {
    expect(open(hangingTransfers, 1).act(["Roll back tx-2 on shard A by hand"]).result).toContain(
      "€30 has disappeared",
    );
    expect(open(hangingTransfers, 3).act(["Commit tx-2 on shard A by hand"]).result).toContain("€30 has been created");
  });

  test("the affected users are those of the run", () => {
    const { act } = open(slowShop, 1);
    const { users } = runShop(shopOf("badRelease", shopSeeds[0]!), 120, shedLoad.steps(80_000));
    const failed = users
      .map(({ tries }) => tries[0]!)
      .filter(({ outcome, endedMs }) => outcome !== "ok" && endedMs >= 60_000 && endedMs < 120_000);
    expect(act(["Wait", shedLoad.label]).result.replace(/(?<=\d)\D(?=\d)/g, "")).toContain(
      `In all, ${failed.length} failed`,
    );
  });
});

test("restarting all web servers includes those that the first action added", () => {
  const { impact } = open(slowShop, 2).act(["Add 4 web servers", "Restart all web servers"]);
  expect(Math.max(...impact!.series[0]!.values)).toBeGreaterThan(95);
});
