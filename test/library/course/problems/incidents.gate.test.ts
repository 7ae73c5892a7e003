/** The incidents of "On call": what every case must have, what links keep, and answers in a cell. */
import { describe, expect, test } from "vitest";
import { once } from "../../../../lib/draw/drawing";
import {
  chargedTwice,
  complaints,
  hangingTransfers,
  slowShop,
  vanishedChange,
} from "../../../../lib/course/problems/incidents/incident-kinds";
import type { Complaint } from "../../../../lib/course/problems/incidents/incident-kinds";
import { evidenceText } from "../../../../lib/course/problems/incidents/evidence";
import type { Graph, Incident, Panel, Row } from "../../../../lib/course/problems/incidents/incident";
import { nowMs, runHang } from "../../../../lib/course/problems/incidents/logs/hanging-transfers-system";
import { timeOf } from "../../../../lib/course/problems/incidents/logs/machines";
import { runTwice } from "../../../../lib/course/problems/incidents/logs/double-charge-system";
import { runVanished } from "../../../../lib/course/problems/incidents/logs/lost-write-system";
import { openIncident } from "../../../../lib/course/problems/incidents/open";
import { failOver, generalActions, shedLoad, takeOut } from "../../../../lib/course/problems/incidents/shop/actions";
import { firstLook } from "../../../../lib/course/problems/incidents/shop/case";
import { dashboardOf, mean } from "../../../../lib/course/problems/incidents/shop/dashboard";
import { runShop, shopOf, shopSeeds } from "../../../../lib/course/problems/incidents/shop/run";
import { fragmentOf, problemIn } from "../../../../lib/course/problems/link";
import { roundDrawing } from "../../../../lib/course/problems/practise";
import { mark, problemLike, roundOf } from "../../../../lib/course/problems/problem";

const long = { tags: "long" };
/** The shop is costly to run, and its first ten cases have every cause. */
const shopTags = (number: number) => (number <= 10 ? long : { tags: "release" });

const casesOf = (complaint: Complaint) =>
  Array.from(complaint.cases, (_, index) => {
    const problem = { kind: complaint.id, given: { case: index + 1 } };
    return {
      number: index + 1,
      problem,
      cause: complaint.causeOf(problem.given),
      open: once(() => openIncident(problem)),
    };
  });

const open = ({ id }: Complaint, number: number): Incident => openIncident({ kind: id, given: { case: number } });
const rowsOf = (panels: readonly Panel[]): Row[] => panels.flatMap((panel) => ("rows" in panel ? panel.rows : []));
const graphsOf = (panels: readonly Panel[]): Graph[] =>
  panels.flatMap((panel) => ("graph" in panel ? panel.graph : []));

/** The percentage of requests that failed in the last ten seconds. */
function errorRate(panels: readonly Panel[]): number {
  const [requests, errors] = graphsOf(panels).map(({ series }) => series.map(({ values }) => mean(values.slice(-5))));
  return (100 * errors!.reduce((sum, rate) => sum + rate)) / requests![0]!;
}

/** The actions that fix each cause. For logs, no others may. */
const fixes: Record<string, RegExp> = {
  retryStorm: /^Shed.*,Wait/,
  coldCache: /^Shed.*,Wait/,
  badRelease: /^Shed.*,Roll back/,
  hotKey: /^Shed.*,Cache/,
  slowPrimary: /^Fail over/,
  slowServer: /^Take out/,
  blackHole: /^Take out/,
  growth: /^Shed.*,Add \d web servers/,
  spike: /^Wait/,
  failover: /^Acknowledge/,
  clockSkew: /^Order writes/,
  expiredLease: /^Reject writes/,
  staleRead: /^Read pages/,
  noMajority: /^Start/,
  shortTimeout: /^Raise/,
  orphanedLock: /by hand/,
  newKey: /^Save the key/,
  expiredKey: /^Keep keys|^Use the key/,
  overlap: /^Reserve|^Use the key/,
  crash: /^Use the key/,
  earlyCancel: /remember every cancellation/,
};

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

describe.each(complaints)("$title", (complaint) => {
  const cases = casesOf(complaint);
  const causes = Object.keys(complaint.causes);
  const isShop = complaint === slowShop;

  for (const { number, cause, open: opened } of cases)
    test(
      `case ${number} shows only its own cause, which an offered plan fixes`,
      isShop ? shopTags(number) : long,
      () => {
        const { file, act } = opened();
        expect(causes.filter((name) => file.findings[name]!.fits)).toEqual([cause]);
        const shown = [file.complaint, file.setting, evidenceText(file.evidence), ...file.actions].join("\n");
        expect(shown).not.toContain(file.lesson.term);
        expect(shown + JSON.stringify(file.findings)).not.toMatch(/undefined|NaN|Infinity/);
        // Each number in a finding is on the screen, or is a level or a step of a graph that the finding marks.
        for (const { text, marks } of Object.values(file.findings)) {
          const marked = marks.map(({ panel }) => file.evidence.find(({ title }) => title === panel)!);
          expect(marked.length).toBeGreaterThan(0);
          for (const [index, { row }] of marks.entries())
            if (row !== undefined) expect(rowsOf([marked[index]!])[row]).toBeDefined();
          const numbers = text.match(/(?<![\w-])\d+(?:[:.]\d+)*/g) ?? [];
          const graphs = graphsOf(marked);
          const rows = evidenceText(file.evidence.filter((panel) => "rows" in panel));
          const known = [
            ...`${file.setting} ${rows}`.match(/\d+(?:[:.]\d+)*/g)!,
            ...graphs.flatMap(readingsOf),
            String(rows.split("query db").length - 1),
          ];
          expect(known, text).toEqual(expect.arrayContaining(numbers));
        }
        const plans = file.alternatives.filter((plan) => fixes[cause]!.test(plan.join()));
        const verdicts = plans.map((plan) => act(plan).verdict);
        expect(new Set(verdicts)).toEqual(new Set(cause === "orphanedLock" ? ["fixed", "worse"] : ["fixed"]));
      },
    );

  if (!isShop)
    test.each(cases)("case $number is fixed by no other action", { tags: "release" }, ({ cause, open: opened }) => {
      const { file, act } = opened();
      const others = file.actions.filter((action) => !fixes[cause]!.test(action));
      expect(others.filter((action) => act([action]).verdict === "fixed")).toEqual([]);
    });

  test("no single action fixes all causes", { tags: "release" }, () => {
    for (const action of new Set(cases.flatMap((one) => one.open().file.actions))) {
      const offering = cases.map((one) => one.open()).filter(({ file }) => file.actions.includes(action));
      expect(
        offering.every(({ act }) => act(isShop ? [action, "Wait"] : [action]).verdict === "fixed"),
        action,
      ).toBe(false);
    }
  });

  test("the error rate or the number of lines identifies the cause at most twice as often as chance", long, () => {
    const valueOf = (panels: readonly Panel[]): number => (isShop ? errorRate(panels) : rowsOf(panels).length);
    const rate = guessRate(cases.map((one) => ({ cause: one.cause, value: valueOf(one.open().file.evidence) })));
    expect(rate).toBeLessThanOrEqual(2 / causes.length);
  });

  test("two rounds have every cause, and any cause can come at any place of a sheet, or in the review", () => {
    const all = new Set(Object.values(complaint.causes));
    const causesIn = (problems: ReturnType<typeof roundOf>) =>
      new Set(problems.flatMap((problem) => mark(problem, []).right));
    const seeds = Array.from({ length: 80 }, (_, seed) => `seed ${seed}`);
    expect(causesIn([...roundOf(complaint, 1), ...roundOf(complaint, 2)])).toEqual(all);
    for (let place = 0; place < complaint.roundLength; place++)
      expect(causesIn(seeds.map((seed) => roundOf(complaint, seed)[place]!))).toEqual(all);
    expect(causesIn(seeds.map((seed) => problemLike(cases[0]!.problem, [], seed)))).toEqual(all);
  });
});

/** What can be read off a graph: the first and the latest level, the peak, the steepest fall, and the level in a backup. */
function readingsOf({ series, events, seconds }: Graph): string[] {
  const latest = series.map(({ values }) => Math.round(mean(values.slice(-3))));
  const levels = series.flatMap(({ values }) => [
    mean(values.slice(0, 10)),
    Math.max(...values),
    Math.max(...values.slice(1).map((value, index) => values[index]! - value)),
    ...events.map(({ second }) => mean(values.slice(Math.ceil(second / 2)).slice(0, 4))),
    seconds / values.length,
  ]);
  const withoutHighest = mean(latest.toSorted((left, right) => right - left).slice(1));
  return [...latest, ...levels, withoutHighest].map((value) => String(Math.round(value)));
}

describe("the complaint occurs, and disappears without its cause", () => {
  for (const { number, open: opened } of casesOf(slowShop))
    test(`shop, case ${number}, where acting leaves the past as it was`, shopTags(number), () => {
      const cause = slowShop.causeOf({ case: number });
      const seed = shopSeeds[number - 1]!;
      const { evidence } = opened().file;
      expect(errorRate(evidence)).toBeGreaterThan(15);
      expect(errorRate(firstLook(null, seed).evidence)).toBeLessThan(1);
      const shop = shopOf(cause, seed);
      const everything = [...generalActions(shop), takeOut("web-1"), failOver("db-1")].flatMap(({ steps }) =>
        steps(60_000),
      );
      expect(dashboardOf(shop, runShop(shop, 70, everything), 60)).toEqual(evidence);
    });

  test("vanished changes and double charges", long, () => {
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
    long,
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
  test("a prevention that never comes into play replays the same logs", long, () => {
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

  test("a prevention that dodges the case's own timing is not a fix", long, () => {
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

  test("turning off retries does harm if only one server is bad", long, () => {
    expect(open(slowShop, 10).act(["Turn off retries", "Wait"]).verdict).toBe("worse");
  });

  test("a decision by hand must agree with the other shard", long, () => {
    expect(open(hangingTransfers, 1).act(["Roll back tx-2 on shard A by hand"]).result).toContain(
      "€30 has disappeared",
    );
    expect(open(hangingTransfers, 3).act(["Commit tx-2 on shard A by hand"]).result).toContain("€30 has been created");
  });

  test("the affected users are those of the run", long, () => {
    const { act } = open(slowShop, 1);
    const { users } = runShop(shopOf("badRelease", shopSeeds[0]!), 120, shedLoad.steps(80_000));
    const failed = users
      .map(({ tries }) => tries[0]!)
      .filter(({ outcome, endedMs }) => outcome !== "ok" && endedMs >= 60_000 && endedMs < 120_000);
    expect(act(["Wait", shedLoad.label]).result.replace(/(?<=\d)\D(?=\d)/g, "")).toContain(
      `In all, ${failed.length} failed`,
    );
  });

  test.each(casesOf(slowShop))(
    "shop, case $number: waiting is enough only after a spike",
    { tags: "release" },
    ({ cause, open: opened }) => {
      expect(opened().act(["Wait", "Wait"]).verdict).toBe(cause === "spike" ? "fixed" : "not fixed");
    },
  );
});

test.each(complaints)("$title: asking for another case goes through all cases", ({ id, cases }) => {
  const asked = [problemLike({ kind: id, given: { case: 1 } }, [], "link")];
  while (asked.length < cases.length) asked.push(problemLike(asked.at(-1)!, [], "link"));
  expect(new Set(asked.map(fragmentOf)).size).toBe(cases.length);
});

test("restarting all web servers includes those that the first action added", long, () => {
  const { impact } = open(slowShop, 2).act(["Add 4 web servers", "Restart all web servers"]);
  expect(Math.max(...impact!.series[0]!.values)).toBeGreaterThan(95);
});

test("a link keeps its complaint, its cause and its choices", () => {
  // Readers have these links. The list may grow, but nothing in it may change.
  const pinned: Record<string, Record<string, number[]>> = {
    "on-call/slow-shop": {
      "The databases were slow for a moment": [3, 13, 23],
      "The cache lost its contents": [7, 9, 19],
      "The release does more work per page": [1, 12, 24],
      "One product is in great demand": [6, 18, 26],
      "One database has become slow": [4, 15, 21],
      "One web server has become slow": [10, 17, 27],
      "One web server fails instantly": [2, 16, 22],
      "Traffic has risen, and stays high": [8, 14, 25],
      "Traffic rose, and is already falling": [5, 11, 20],
    },
    "on-call/vanished-change": {
      "It was lost in the failover": [2, 7, 11, 14],
      "It lost to an earlier write’s timestamp": [5, 6, 12, 16],
      "A former lease holder overwrote it": [1, 4, 10, 13],
      "It is safe, but the page was out of date": [3, 8, 9, 15],
    },
    "on-call/hanging-transfers": {
      "Too few servers are running": [4, 5, 9, 12],
      "Elections time out before the votes arrive": [2, 6, 7, 11],
      "An unfinished transaction holds a lock": [1, 3, 8, 10],
    },
    "on-call/charged-twice": {
      "The phone retried with a different key": [2, 9, 13, 19],
      "The key was deleted before the last retry": [6, 7, 15, 18],
      "A retry ran while an attempt was in progress": [4, 10, 11, 20],
      "A server crashed before it stored the key": [1, 8, 12, 17],
      "A cancellation arrived before its charge": [3, 5, 14, 16],
    },
  };
  for (const [kind, casesByChoice] of Object.entries(pinned))
    for (const [choice, numbers] of Object.entries(casesByChoice))
      for (const number of numbers) {
        const link = `problem-1-${Buffer.from(`{"kind":"${kind}","given":{"case":${number}}}`).toString("base64url")}`;
        expect(fragmentOf(problemIn(link))).toBe(link);
        expect(mark(problemIn(link), [choice]).isRight).toBe(true);
        expect(complaints.find(({ id }) => id === kind)!.choices({ case: number })).toEqual(Object.keys(casesByChoice));
      }
  expect(Object.values(pinned).flatMap(Object.values).flat()).toHaveLength(complaints.flatMap(casesOf).length);
});

describe("in a cell", () => {
  const { id } = vanishedChange;
  const saved = "application/vnd.distlab.answers+json";

  test("the marking and the term come only after the action, and then the next case", long, () => {
    expect(String(roundDrawing(id, {}))).toMatch(/Case 1 of 5[^]*lease 2 expired[^]*1\. It was lost in the failover/);
    const diagnosed = roundDrawing(id, { answers: [[1]] });
    expect(String(diagnosed)).toContain("1. Double the lease");
    expect(String(diagnosed)).not.toMatch(/Not quite|Fencing|look here/);
    expect(diagnosed.toMimeBundle()[saved]).toMatchObject([
      { given: { case: 1 }, answer: ["It was lost in the failover"], isRight: false },
    ]);
    expect(String(roundDrawing(id, { answers: [[1]], actions: [["Reject writes under an older lease"]] }))).toMatch(
      /^Not quite[^]*older lease: fixed[^]*Why: [^]*look here[^]*Why not “It was lost[^]*Fencing token[^]*Case 2 of 5/,
    );
  });

  test("a debrief without a fix folds what would give it away", long, () => {
    const drawing = roundDrawing(id, { case: 1, answers: [[1]], actions: [["Double the lease"]] });
    expect(String(drawing)).not.toMatch(/Fencing|older lease/);
    expect(drawing.toMimeBundle()["text/html"]).toMatch(/<summary>Show what fixes it[^]*Fencing[^]*older lease: fixed/);
  });

  test("the shop is shown again between the actions, and a single case is not saved", long, () => {
    const drawing = roundDrawing(slowShop.id, { case: 2, answers: [[1]], actions: [[2]] });
    expect(String(drawing)).toMatch(/ (?:at|to) 79 s[^]*What do you do next/);
    expect(drawing.toMimeBundle()).not.toHaveProperty([saved]);
  });

  test.each([
    [{ case: 17 }, /case is 17; .* from 1 to 16/],
    [{ answers: [["gremlins"]] }, /answers\[0\]\[0\] is "gremlins"; .*1 \("It was lost/],
    [{ answers: [[1, 2]] }, /answers\[0\]/],
    [{ answers: [[1]], actions: [[7]] }, /actions\[0\]\[0\] is 7; .*1 \("Double the lease/],
    [{ answers: [[1]], actions: [[1, 2]] }, /actions\[0\]/],
    [{ actions: [[1]] }, /for each diagnosis/],
  ])("%j is refused", (options, message) => expect(() => roundDrawing(id, options)).toThrow(message));

  test("an unknown complaint, action or linked case is refused", () => {
    expect(() => roundDrawing("on-call/fire", {})).toThrow(id);
    expect(() => roundDrawing("15-raft-log/next-leader", { case: 1 })).toThrow("not an incident");
    expect(() => open(vanishedChange, 1).act(["Panic"])).toThrow(/"Panic".*Double the lease/);
    expect(() => problemIn(fragmentOf({ kind: id, given: { case: 99 } }))).toThrow("no problem that this version");
  });
});
