/** The cases of "On call" for the tests of all tiers: `open` opens one, and `testCases` tests what every case must have. */
import { expect, test } from "vitest";
import { complaints, slowShop } from "../../../../lib/course/problems/incidents/incident-kinds";
import type { Complaint } from "../../../../lib/course/problems/incidents/incident-kinds";
import { evidenceText } from "../../../../lib/course/problems/incidents/evidence";
import type { Graph, Incident, Outcome, Panel, Row } from "../../../../lib/course/problems/incidents/incident";
import { openIncident } from "../../../../lib/course/problems/incidents/open";
import { failOver, generalActions, takeOut } from "../../../../lib/course/problems/incidents/shop/actions";
import { firstLook } from "../../../../lib/course/problems/incidents/shop/case";
import { dashboardOf, mean } from "../../../../lib/course/problems/incidents/shop/dashboard";
import { runShop, shopOf, shopSeeds } from "../../../../lib/course/problems/incidents/shop/run";

/** Many tests read the same cases and outcomes, and each takes a run of its simulator. */
const incidents = new Map<string, Incident>();

export const open = ({ id }: Complaint, number: number): Incident =>
  incidents.getOrInsertComputed(`${id} ${number}`, () => {
    const { file, act } = openIncident({ kind: id, given: { case: number } });
    const outcomes = new Map<string, Outcome>();
    return { file, act: (plan) => outcomes.getOrInsertComputed(plan.join(), () => act(plan)) };
  });

export const numbersOf = ({ cases }: Complaint): number[] => Array.from(cases, (_, index) => index + 1);

export const casesOf = (complaint: Complaint) =>
  numbersOf(complaint).map((number) => {
    const problem = { kind: complaint.id, given: { case: number } };
    return { number, problem, cause: complaint.causeOf(problem.given), open: () => open(complaint, number) };
  });

export const rowsOf = (panels: readonly Panel[]): Row[] =>
  panels.flatMap((panel) => ("rows" in panel ? panel.rows : []));
const graphsOf = (panels: readonly Panel[]): Graph[] =>
  panels.flatMap((panel) => ("graph" in panel ? panel.graph : []));

/** The percentage of requests that failed in the last ten seconds. */
export function errorRate(panels: readonly Panel[]): number {
  const [requests, errors] = graphsOf(panels).map(({ series }) => series.map(({ values }) => mean(values.slice(-5))));
  return (100 * errors!.reduce((sum, rate) => sum + rate)) / requests![0]!;
}

/** The actions that fix each cause. For logs, no others may. */
export const fixes: Record<string, RegExp> = {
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

/** The shop is costly to run, and its first ten cases have every cause. */
export const isInGate = (complaint: Complaint, number: number): boolean => complaint !== slowShop || number <= 10;

export function testCases(isChosen: (complaint: Complaint, number: number) => boolean): void {
  for (const complaint of complaints)
    for (const { number, cause, open: opened } of casesOf(complaint).filter((one) => isChosen(complaint, one.number))) {
      test(`${complaint.title}: case ${number} shows only its own cause, which an offered plan fixes`, () => {
        const { file, act } = opened();
        expect(Object.keys(complaint.causes).filter((name) => file.findings[name]!.fits)).toEqual([cause]);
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
      });

      if (complaint === slowShop)
        test(`${complaint.title}: case ${number} has no complaint without its cause, and acting leaves the past as it was`, () => {
          const seed = shopSeeds[number - 1]!;
          const { evidence } = opened().file;
          expect(errorRate(evidence)).toBeGreaterThan(15);
          expect(errorRate(firstLook(null, seed).evidence)).toBeLessThan(1);
          const shop = shopOf(slowShop.causeOf({ case: number }), seed);
          const everything = [...generalActions(shop), takeOut("web-1"), failOver("db-1")].flatMap(({ steps }) =>
            steps(60_000),
          );
          expect(dashboardOf(shop, runShop(shop, 70, everything), 60)).toEqual(evidence);
        });
    }
}
