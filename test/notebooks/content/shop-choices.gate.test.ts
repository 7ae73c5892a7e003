/** What chapters 01, 03 and 04 say about each change to the shop is true of its run. */
import { readFileSync } from "node:fs";
import { servicePlayer, simulateService } from "distlab";
import type { ServiceParts } from "distlab";
import { describe, expect, test } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { warningsOf } from "../../../lib/course/designs/warnings";
import { fromFile, grading, root } from "../../grading/answers/both-ways";
import { falseSentences, forecastsOf, isWrongForecast } from "../../support/service-claims";
import {
  blocks,
  endsHealthy,
  growth,
  overload,
  run,
  shownBy,
  steps,
  sum,
  workingByPrice,
  type Shown,
} from "./shop-choices";

const withParts = (shown: Shown, parts: ServiceParts): Shown => ({
  ...shown,
  design: { ...shown.design, parts: { ...shown.design.parts, ...parts } },
});

/** The pictures of chapter 03 in which a box repairs the shop, and those that show a failure or a limit. */
const repairs = ["proxy-run", "slow-run", "cached-run", "christmas-run"];
const failures = ["balancer-run", "short-fault-run", "shard-run", "queue-run"];

describe.each(steps)("$chapter $cell", (step) => {
  const { chapter, cell, working, meetsGoal = endsHealthy } = step;

  test("the changes that the text names work, and no others", () => expect(workingByPrice(step, [1])).toEqual(working));

  test("it opens on the failing shop", () => {
    expect(meetsGoal(run(shownBy(chapter, cell)))).toBe(false);
  });
});

test.for([...steps, ...[...repairs, ...failures].map((cell) => ({ chapter: blocks, cell }))])(
  "$chapter $cell: with every option, each fault hits, and the sentences agree with the run",
  ({ chapter, cell }) => {
    const { labels } = shownBy(chapter, cell);
    for (const label of labels.length > 0 ? labels : [undefined]) {
      const shown = shownBy(chapter, cell, label);
      const result = run(shown);
      expect([...warningsOf(result, shown.scenario), ...falseSentences(result)], label).toEqual([]);
    }
  },
);

test.for([80, 150])("01: with the slider at %i, the sentences agree with the run", (perSecond) => {
  const result = run(shownBy(growth, "open-for-business"), { load: perSecond / 40 });
  expect(falseSentences(result)).toEqual([]);
});

test.for([
  { chapter: blocks, cell: "queue-run", option: undefined },
  ...["Nothing yet", "Workers", "At most 40 jobs"].map((option) => ({ chapter: overload, cell: "burst-run", option })),
])("$cell, $option: a new job waits as long as the picture says", ({ chapter, cell, option }) => {
  const { design, scenario } = shownBy(chapter, cell, option);
  const forecasts = forecastsOf(design, scenario);
  expect(forecasts.length).toBeGreaterThan(4);
  expect(forecasts.filter(isWrongForecast)).toEqual([]);
});

describe(growth, () => {
  test("an overloaded machine serves far more customers if it skips those who have gone", () => {
    const shown = shownBy(growth, "open-for-business");
    const servedShare = (dropExpired: boolean): number =>
      run(withParts(shown, { machine: { size: "small", dropExpired } }), { load: 2.5 }).requests["view"]!.shareInTime;
    expect(servedShare(true)).toBeGreaterThan(2 * servedShare(false));
  });

  test("the slider's run has a lower p99 than the same run over ten minutes", () => {
    const p99Ms = (seconds: number): number =>
      run(shownBy(growth, "open-for-business"), { load: 1.5, seconds }).requests["view"]!.p99Ms!;
    expect(p99Ms(20)).toBeLessThan(p99Ms(600));
  });

  test("waiting for the only replica stops the orders only after a crash", () => {
    expect(endsHealthy(run(shownBy(growth, "replica-run", "Wait for"), { faults: [] }))).toBe(true);
  });
});

describe(blocks, () => {
  test("more web servers do not speed up an invoice", () => {
    const { scenario } = shownBy(blocks, "queue-run");
    const parts = { web: { size: "huge", count: 10 }, db: { size: "medium" } } as const;
    expect(simulateService({ parts }, scenario).requests["invoice"]!.shareInTime).toBeLessThan(0.8);
  });

  test.for(repairs)("%s: the shop ends healthy with the change, and not without it", (cell) => {
    const shown = shownBy(blocks, cell);
    expect(endsHealthy(run(shown))).toBe(true);
    expect(endsHealthy(run({ ...shown, design: shown.before! }))).toBe(false);
  });

  test("two cache servers survive a crash at 600 requests per second, but not at 700", () => {
    const twoCaches = shownBy(blocks, "replica-run", "Two cache servers");
    expect(endsHealthy(run(twoCaches, { seconds: 30 }))).toBe(true);
    expect(endsHealthy(run(twoCaches, { seconds: 30, load: 700 / 600 }))).toBe(false);
  });

  test("the printed handlers pass the sale when they are pasted after its solution's parts and exports", async () => {
    const sale = "28-design-a-service/sale";
    const { cells } = readNotebook(JSON.parse(readFileSync(`${root}/notebooks/${blocks}.ipynb`, "utf8")));
    const [parts] = readFileSync(grading.exerciseFiles(root, sale).solution, "utf8").split("export function*");
    const handlers = cells.find(({ id }) => id === "with-a-cache")!.source.replaceAll(/^function/gm, "export $&");
    const { checks } = await fromFile(grading.loadExercise(root, sale), `${parts}${handlers}`);
    expect(checks.map(({ passed, message }) => passed || message)).toEqual([true, true, true]);
  });

  test("a cache that restarts empty keeps the shop open", () => {
    const faults = [{ kind: "crash", what: "cache", atMs: 6000, forMs: 50 }] as const;
    expect(run(shownBy(blocks, "cached-run"), { faults }).requests["view"]!.shareInTime).toBeGreaterThan(0.99);
  });

  test("most of the replica's stale pages come from the cache", () => {
    const { stale } = run(shownBy(blocks, "replica-run", "Read from")).requests["view"]!.bySecond;
    expect(sum(stale.slice(-6))).toBeLessThan(sum(stale.slice(0, 6)) / 2);
  });

  test("at Christmas, the replicas of the shards keep up", () => {
    const { machines } = run(shownBy(blocks, "christmas-run"));
    expect(Math.max(...machines.flatMap(({ db }) => db?.lagMs ?? []))).toBeLessThan(300);
  });

  test.for([2, 8])("with %i shards, the bargain's orders still time out", (shards) => {
    const shown = withParts(shownBy(blocks, "shard-run"), { db: { size: "medium", replicas: 1, shards } });
    expect(run(shown).requests["bargain"]!.bySecond.inTime.at(-1)).toBe(0);
  });

  test("four shards carry the bargain's orders only if they are spread over all keys", () => {
    const shown = shownBy(blocks, "shard-run");
    const { requests } = shown.scenario;
    const spread = { ...requests, bargain: { ...requests["bargain"]!, keys: "any" as const } };
    expect(endsHealthy(run(shown))).toBe(false);
    expect(endsHealthy(run(shown, { requests: spread }))).toBe(true);
  });

  test("a broken server attracts most requests, and a third with round robin", () => {
    const rejectedShare = (shown: Shown): number => {
      const { bySecond } = run(shown).requests["view"]!;
      return sum(bySecond.refused.slice(-4)) / sum(bySecond.users.slice(-4));
    };
    const shown = shownBy(blocks, "balancer-run");
    expect(rejectedShare(shown)).toBeGreaterThan(0.6);
    expect(rejectedShare(withParts(shown, { web: { size: "large", count: 3 } }))).toBeCloseTo(1 / 3, 1);
  });
});

test("04: the backlog drains by itself, except with half of the workers", () => {
  const backlogOf = (shown: Shown): number =>
    run(shown)
      .machines.find(({ id }) => id === "queue")!
      .waiting.at(-1)!;
  const shown = shownBy(overload, "burst-run");
  expect(backlogOf(shown)).toBeLessThan(10);
  expect(backlogOf(withParts(shown, { workers: { size: "medium", count: 2 } }))).toBeGreaterThan(300);
});

test.for([
  { forMs: 500, recovers: true },
  { forMs: 1500, recovers: false },
])("04: after a stall of $forMs ms, the search recovers: $recovers", ({ forMs, recovers }) => {
  const faults = [{ kind: "pause", what: "db", atMs: 2000, forMs }] as const;
  expect(endsHealthy(run(shownBy(overload, "stall-run"), { faults, seconds: 12 }))).toBe(recovers);
});

test("04: a limit that does not end the storm is shown long after the stall", () => {
  const { design, scenario, before } = shownBy(overload, "short-line", "At most 2,000");
  expect(String(servicePlayer(design, scenario, { before: before! }))).toMatch(/^2\. \(23 s\) /m);
});

test("04: at 90% utilisation, a job on eight cores with one queue takes 1.9 times as long as its work", () => {
  const parts = { web: { size: "huge" }, db: { size: "small" } } as const;
  const scenario = { requests: { view: { perSecond: 7200, webMs: 1 } }, readMs: 0, seconds: 30, tries: 1 };
  expect(simulateService({ parts }, scenario).requests["view"]!.meanMs).toBeCloseTo(1.9, 1);
});
