/** What the incidents of "On call" say, against their runs: named events occur, faults hit, and reasons are true. */
import { describe, expect, test } from "vitest";
import {
  chargedTwice,
  hangingTransfers,
  slowShop,
  vanishedChange,
} from "../../../../lib/course/problems/incidents/incident-kinds";
import type { Complaint } from "../../../../lib/course/problems/incidents/incident-kinds";
import { planText } from "../../../../lib/course/problems/incidents/debrief";
import { evidenceText } from "../../../../lib/course/problems/incidents/evidence";
import { graphSvg, momentText, secondAt } from "../../../../lib/course/problems/incidents/dashboard-chart";
import { runHang } from "../../../../lib/course/problems/incidents/logs/hanging-transfers-system";
import { runTwice } from "../../../../lib/course/problems/incidents/logs/double-charge-system";
import { runVanished } from "../../../../lib/course/problems/incidents/logs/lost-write-system";
import { rollBack, stopRetries } from "../../../../lib/course/problems/incidents/shop/actions";
import { runShop, shopOf, shopSeeds } from "../../../../lib/course/problems/incidents/shop/run";
import { numbersOf, open } from "./incident-cases";
import { falseEvents, graphIn, merged, numbersIn, testEvents, testRetries } from "./incident-sentences";

test("the check of events finds a sentence that belongs to another case", () => {
  const logs = merged(open(hangingTransfers, 7).file.evidence).replace(/.*restarted/, "");
  expect(falseEvents("Since the leader crashed, every election has failed.", logs)).toEqual(["leader crashed"]);
  for (const complaint of [vanishedChange, chargedTwice]) {
    const cases = Object.keys(complaint.causes).map((cause) =>
      open(
        complaint,
        numbersOf(complaint).find((number) => complaint.causeOf({ case: number }) === cause)!,
      ),
    );
    for (const { file, act } of cases) {
      const { why } = act([file.actions[0]!]);
      const fitting = cases.filter((other) => falseEvents(why, merged(other.file.evidence)).length === 0);
      expect(
        fitting.map((other) => other.file.lesson.term),
        why,
      ).toEqual([file.lesson.term]);
    }
  }
});

testEvents((number) => number <= 6);

test("the bank's log adds up to the complaint", () => {
  for (const number of numbersOf(chargedTwice)) {
    const { complaint, evidence } = open(chargedTwice, number).file;
    const sum = (verb: string): number => 30 * (evidenceText(evidence).split(`€30 ${verb}`).length - 1);
    expect(complaint).toContain(`you took €${sum("taken") - sum("refunded")}.`);
  }
});

describe("every fault hits something", () => {
  test("in the cases with logs, and in their control runs", () => {
    const notesOf = <Cause extends string>(
      complaint: Complaint<Cause>,
      run: (cause: Cause | null, number: number) => { notes: readonly string[] },
    ) =>
      numbersOf(complaint).flatMap((number) =>
        [complaint.causeOf({ case: number }), null].flatMap((cause) => run(cause, number).notes),
      );
    expect(notesOf(hangingTransfers, runHang)).toEqual([]);
    expect(notesOf(vanishedChange, (cause, number) => runVanished(cause, `${number}.0`))).toEqual([]);
    expect(notesOf(chargedTwice, (cause, number) => runTwice(cause, `${number}.0`))).toEqual([]);
  });

  test("in the shop", () => {
    const kinds = new Set(["crash", "slow", "break"]);
    for (const number of numbersOf(slowShop)) {
      const shop = shopOf(slowShop.causeOf({ case: number }), shopSeeds[number - 1]!);
      // Few users are enough to see what a fault hits.
      const { result } = runShop({ ...shop, scene: { ...shop.scene, load: 0.02 } }, 60);
      const hits = result.events.filter(({ kind }) => kinds.has(kind));
      expect(hits, `case ${number}`).toHaveLength(shop.steps.filter(({ kind }) => kinds.has(kind)).length);
    }
  });
});

describe("the shop's debrief", () => {
  test.each([
    [1, rollBack.label],
    [6, "Cache the top /stock item"],
  ])("in case %i, the cause's own action is enough at either turn", (number, action) => {
    const { act } = open(slowShop, number);
    expect(act([action, "Wait"])).toMatchObject({
      verdict: "fixed",
      why: expect.stringContaining("removed the cause."),
    });
    expect(act(["Wait", action]).verdict).toBe("fixed");
  });

  testRetries(24, rollBack.label);

  test("each kind of ending has its own reason, with the numbers of the plans that it compares", () => {
    const { act } = open(slowShop, 2);
    const percentOf = (...plan: string[]): number => numbersIn(act(plan).result)[0]!;
    expect(act(["Add 4 web servers", "Wait"]).why).toMatch(
      /^web-4 still gets requests.* without the web server’s fault, 0% /,
    );
    expect(act(["Add 4 web servers", "Take out web-4"]).why).toMatch(
      new RegExp(`^Taking out web-4 removed the cause, .* With no action, ${percentOf("Wait", "Wait")}% `),
    );
    expect(act(["Take out web-4", "Take out web-1"]).why).toMatch(
      new RegExp(`^Taking out web-1 left fewer .* Without that action, ${percentOf("Take out web-4", "Wait")}% `),
    );
    const hard = open(slowShop, 24);
    const [alone] = numbersIn(hard.act([rollBack.label, "Wait"]).result);
    const [late] = numbersIn(hard.act(["Wait", stopRetries.label]).result);
    expect(hard.act([rollBack.label, stopRetries.label]).why).toMatch(
      new RegExp(`You needed both: with only the first, at 60 s, ${alone}% .* second, at 80 s, it is ${late}%`),
    );
  });

  test("the verdict follows from the first number, which a graph shows", () => {
    const { act } = open(slowShop, 2);
    const worse = act([stopRetries.label, "Wait"]);
    const [own, , waiting] = numbersIn(worse.result);
    expect(worse).toMatchObject({ verdict: "worse", result: expect.stringMatching(/^[\d,]+ users got no page/) });
    expect(own).toBeGreaterThan(1.2 * waiting!);
    const [yours, noAction] = worse.unserved!.series.map(({ values }) => values.at(-1)!);
    expect(yours).toBeGreaterThan(noAction!);
    const better = act(["Add 4 web servers", "Wait"]);
    const shown = better.impact!.series[0]!.values.slice(-5).reduce((sum, percent) => sum + percent / 5, 0);
    expect(better).toMatchObject({
      verdict: "not fixed",
      result: expect.stringMatching(`^${Math.round(shown)}% of first tries still fail in the last 10 s`),
    });
  });

  test("both actions are named, and the lines in a graph have labels", () => {
    const outcome = open(slowShop, 1).act([rollBack.label, "Wait"]);
    expect(planText(outcome.plan)).toBe("Roll back the release, then wait");
    expect(graphSvg(graphIn(outcome, "Errors"))).toMatch(/>changes<.*>action 1<.*>action 2</s);
  });

  test("pointing near a change names it, and elsewhere gives the second", () => {
    const graph = graphIn(open(slowShop, 1).file, "Errors");
    const names = Array.from({ length: 263 }, (_, x) => momentText(graph, secondAt(graph, x / 262)));
    expect([names[0], names.at(-1)]).toEqual(["0 s", "60 s"]);
    expect([...new Set(names)].filter((name) => name.includes(":"))).toEqual([
      "27 s: backup and newsletter",
      "28 s: release",
    ]);
  });
});
