/** The picture of a service: its sentences agree with the run, its sample is fair, and a shown run can be repeated. */
import { readFileSync } from "node:fs";
import { servicePlayer, simulateService } from "distlab";
import type { ServiceDesign, ServiceResult, ServiceScene } from "distlab";
import { describe, expect, test } from "vitest";
import { markup } from "../../../lib/draw/element";
import { paintChart } from "../../../lib/load/picture/chart";
import { paintDiagram } from "../../../lib/load/picture/diagram";
import { paintDots } from "../../../lib/load/picture/dots";
import { overlap, spanned, type Point } from "../../../lib/load/picture/geometry";
import { headlineAt } from "../../../lib/load/picture/headline-metrics";
import { unpackModel, type ServiceModel } from "../../../lib/load/picture/model";
import { unpackDots } from "../../../lib/load/picture/request-sample";
import { sampleService } from "../../../lib/load/picture/sampler";
import { stageOf, type AnimationStage } from "../../../lib/load/picture/animation";
import { servicePicture } from "../../../lib/load/picture/static-picture";
import { storyOf } from "../../../lib/load/picture/key-moments";
import { shareText } from "../../../lib/load/picture/words";
import { rerunService } from "../../../lib/load/player";
import { falseSentences, forecastsOf, isWrongForecast } from "../../support/service-claims";
import { serviceScenarios } from "../../support/service-scenarios";

type Name = keyof typeof serviceScenarios;
const results: Partial<Record<Name, ServiceResult>> = {};
const resultOf = (name: Name) =>
  (results[name] ??= simulateService(serviceScenarios[name][0], serviceScenarios[name][1]));
const numberIn = (text: string, pattern: RegExp) => Number(pattern.exec(text)?.[1]?.replaceAll(",", ""));
const [shop, day] = serviceScenarios.calm;

function frameOf(model: ServiceModel, second: number): string {
  const stage = stageOf(model, 830);
  const shapes = [
    paintDiagram(stage, second).above,
    paintDots(stage, 1000 * (second + 1)),
    paintChart(stage, second).shape,
  ];
  return shapes.map(markup).join("");
}

function marksOf(stage: AnimationStage, atMs: number, glyph: string): readonly Point[] {
  const d = new RegExp(`data-dots="${glyph}" d="([^"]*)"`).exec(markup(paintDots(stage, atMs)))?.[1] ?? "";
  return [...d.matchAll(/M(-?\d+) (-?\d+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));
}

describe.each(Object.keys(serviceScenarios) as Name[])("%s", (name) => {
  test("has a few stops, which name no cause and give their second's share of answers", () => {
    const result = resultOf(name);
    const { stops } = storyOf({ result });
    expect(stops.length).toBeGreaterThan(1);
    expect(stops.length).toBeLessThan(10);
    expect(stops.map(({ text }) => text).join(" ")).not.toMatch(/\b(?:so|because|therefore|NaN|undefined)\b/i);
    for (const { second, text } of stops.slice(0, -1)) {
      const pattern =
        /(?:([\d.]+)% of|All) (\w+) requests (time out|are rejected|are answered late|are answered in time)/;
      const [, share = "100", kind, words] = pattern.exec(text)!;
      const fates = { out: "timedOut", rejected: "refused", late: "late", time: "inTime" } as const;
      const fate = fates[words!.split(" ").at(-1) as keyof typeof fates];
      const kinds = kind === "new" ? Object.values(result.requests) : [result.requests[kind!]!];
      const total = (count: "users" | typeof fate) =>
        kinds.reduce((sum, { bySecond }) => sum + bySecond[count][second]!, 0);
      expect(Math.abs(Number(share) - (100 * total(fate)) / total("users")), text).toBeLessThanOrEqual(0.5);
    }
  });

  test("names only events and counts that its run has", () => {
    expect(falseSentences(resultOf(name))).toEqual([]);
  });
});

test.for([
  "At 3 s, the cache server crashes",
  "At 6 s, web server 2 crashes",
  "At 6 s, a spike brings 3 times as many users",
  "The database gets 9 requests in this second (arrivals are random)",
  "The backlog is 7",
])("the comparison notices a false sentence: %s", (text) => {
  expect(falseSentences(resultOf("cache"), [{ second: 8, text }])).toEqual([text]);
});

test("a forecast of a job's wait holds when workers crash", () => {
  const [design, scenario] = serviceScenarios.queue;
  const faults = [1, 2, 3, 4, 5, 6].map((id) => ({ kind: "crash", what: `worker-${id}`, atMs: 7000 }) as const);
  const forecasts = forecastsOf({ ...design, parts: { ...design.parts, queue: {} } }, { ...scenario, faults });
  expect(forecasts.length).toBeGreaterThan(10);
  expect(forecasts.filter(isWrongForecast)).toEqual([]);
});

test.for([356, 600, 830])("at %i px, jobs wait inside the queue, and users get a reply", (width) => {
  const stage = stageOf(sampleService(...serviceScenarios.queue), width);
  const { area, machines } = stage.boxes.find(({ part }) => part === "queue")!;
  const jobs = marksOf(stage, 9000, "job");
  expect(jobs.length).toBe(Math.ceil(machines[0]!.waiting[8]! / stage.jobsPerMark));
  expect(jobs.filter((job) => !overlap(area, spanned(job, job)))).toEqual([]);
  expect(marksOf(stage, 6000, "received")).not.toEqual([]);
  expect(markup(paintDiagram(stage, 5).above)).toContain("“received”");
});

test("requests end at a dead cache, and reach the database from their web server", () => {
  const stage = stageOf(sampleService(...serviceScenarios.cache), 830);
  const { exit, onward } = stage.boxes.find(({ part }) => part === "cache")!;
  const behind = spanned({ x: exit.x, y: exit.y - 6 }, { x: onward.at(-1)!.x - 6, y: exit.y + 20 });
  const passingFrom = (startMs: number): number =>
    Array.from({ length: 40 }, (_, step) => marksOf(stage, startMs + 50 * step, "request"))
      .flat()
      .filter((dot) => overlap(behind, spanned(dot, dot))).length;
  expect(passingFrom(2000)).toBeGreaterThan(0);
  expect(passingFrom(7500)).toBe(0);
  expect([5900, 8000].map((atMs) => marksOf(stage, atMs, "lost").length > 0)).toEqual([false, true]);
  expect(markup(paintDiagram(stage, 8).above)).toMatch(/>no reply<.*fall back/);
});

test.each(["calm", "overload"] as const)("the marks of finished requests keep apart: %s", (name) => {
  const stage = stageOf(sampleService(serviceScenarios[name][0], serviceScenarios[name][1]), 830);
  const distances = Array.from({ length: 100 }, (_, frame) => {
    const marks = ["done", "abandoned"]
      .flatMap((glyph) => marksOf(stage, 2000 + 70 * frame, glyph))
      .filter(({ x }) => x > stage.boxes.at(-1)!.exit.x);
    return marks.flatMap((one, at) => marks.slice(0, at).map((other) => Math.hypot(one.x - other.x, one.y - other.y)));
  }).flat();
  expect(distances.length).toBeGreaterThan(100);
  expect(Math.min(...distances)).toBeGreaterThan(7);
});

test("the chart has times", () => {
  expect(frameOf({ result: resultOf("calm") }, 3)).toMatch(/>0 s<.*>10 s<.*>20 s</);
});

test("the still picture shows an overload, and the work for users who have given up", () => {
  const player = servicePlayer(...serviceScenarios.overload);
  const { stops, worst } = storyOf(player);
  expect(numberIn(player.toSvg(), />([\d,]+) waiting</)).toBe(player.result.machines[0]!.waiting[stops[worst]!.second]);
  expect(player.toSvg()).toMatch(/data-dots="abandoned".*>too late</);
  expect(JSON.stringify(player.toMimeBundle(), null, 1).length).toBeLessThan(45_000);
});

test.for([8, 40])(
  "with one dot for %i users, each server of a round robin gets its share",

  (usersPerDot) => {
    const { result, sample } = sampleService(...serviceScenarios.uncached, usersPerDot);
    const first = unpackDots(sample!).filter(({ look }) => look === "request");
    expect(Math.abs(first.length - result.requests["view"]!.users / usersPerDot)).toBeLessThan(2);
    const calm = sampleService(serviceScenarios.uncached[0], { requests: { view: { perSecond: 150 } } }, usersPerDot);
    const servers = unpackDots(calm.sample!).map(({ visits }) => visits[0]!.machine);
    for (const id of ["web-1", "web-2", "web-3", "web-4"])
      expect(Math.abs(servers.filter((server) => server === id).length - servers.length / 4)).toBeLessThan(2);
  },
);

test("the chart does not give away a later crash", () => {
  expect(frameOf({ result: resultOf("cache") }, 3)).not.toMatch(/crash|gave up/);
  expect(frameOf({ result: resultOf("cache") }, 10)).toMatch(/gave up.*crash/);
});

test("a queue limit is told as rejections, and a job's answer is explained at most once", () => {
  const [design, scenario] = serviceScenarios.queue;
  const player = servicePlayer(
    design,
    { ...scenario, tries: 1 },
    { before: { ...design, parts: { ...design.parts, queue: {} } } },
  );
  expect(String(player)).toMatch(/Now with a queue limit of 100[^]*upload requests are rejected/);
  expect(String(player)).not.toMatch(/no answer|time out|gave up|“received”[^]*“received”/);
  expect(player.toSvg()).toContain('data-dots="rejected"');
});

test("a hot key and stale reads are seen, and a replica that nobody reads is not named", () => {
  const [{ parts, upload }] = serviceScenarios.queue;
  const player = servicePlayer(
    { parts: { ...parts, db: { size: "small", replicas: 1 } }, upload },
    {
      items: 10,
      requests: { view: { perSecond: 60 }, upload: { perSecond: 20, writes: true, keys: "one", processMs: 100 } },
    },
  );
  expect(player.toSvg()).toMatch(/data-dots="hot".*data-dots="stale".*>stale read</);
  expect(String(player) + player.toSvg()).not.toContain("behind");
});

test("a change that only delays the overload is not shown as a success", () => {
  const scenario = { requests: { view: { perSecond: 260 } }, tries: 1, seconds: 12 };
  const player = servicePlayer({ parts: { machine: { size: "medium" } } }, scenario, { before: shop });
  expect(String(player)).toMatch(/Now with a medium machine.*time out/);
});

test("a design is not compared with itself", () => {
  expect(String(servicePlayer(shop, day, { before: { ...shop } }))).not.toContain("Before");
});

test("an earlier result is shown as it was, after a variable of its handler has changed", () => {
  let delayMs = 2000;
  const design: ServiceDesign = {
    parts: { machine: { size: "small" } },
    *view({ key }, { db, sleep }) {
      yield* sleep(delayMs);
      return yield* db.read(key);
    },
  };
  const scenario = { requests: { view: { perSecond: 10 } }, seconds: 6 };
  const { result } = servicePlayer(design, scenario);
  delayMs = 0;
  const bundle = servicePlayer(design, scenario, { before: result }).toMimeBundle();
  const { before, beforeSample } = unpackModel(bundle["application/vnd.distlab.service+json"]);
  expect(before).toEqual(result);
  expect(beforeSample!.dots.length).toBeGreaterThan(0);
});

test("outputs that release 0.4.0 stored are still drawn", () => {
  const stored = JSON.parse(readFileSync(new URL("../../support/service-outputs-0.4.0.json", import.meta.url), "utf8"));
  const drawn = (cell: string) => servicePicture(unpackModel(stored[cell])).toSvg();
  expect(drawn("replica-run")).toMatch(/>Old primary<.*>3 acknowledged writes lost</);
  expect(frameOf(unpackModel(stored["both-confirm"]), 20)).toContain(">writes wait for a replica<");
});

test("with an earlier run, it shows what a new part fixes and what it brings", () => {
  const player = servicePlayer(...serviceScenarios.cache, { before: resultOf("uncached") });
  expect(String(player)).toMatch(
    /1\. (\(\d s\)) Before: .*\n2\. \1 Now with a small cache server\. The database is \d\d% busy.*\n3\. .*the cache server crashes/,
  );
  expect(String(player)).toContain("€220  a month, was €200");
});

test("a standby is told as replication, crash and failover, and loses the writes that were not copied", () => {
  const scenario: ServiceScene = {
    requests: { order: { perSecond: 50, writes: true } },
    tries: 1,
    faults: [{ kind: "crash", what: "db", atMs: 4000 }],
  };
  const runWith = (replicas: number) =>
    sampleService({ parts: { web: { size: "small" }, db: { size: "large", replicas } } }, scenario);
  const model = { ...runWith(1), before: runWith(0).result };
  const lost = model.result.requests["order"]!.lostWrites;
  expect(storyOf(model).stops.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^Before: .*down.*time out/),
    expect.stringMatching(/^Now with a replica.*replicates it/),
    expect.stringMatching(/the primary crashes/),
    expect.stringContaining(`takes over as primary, and ${lost} acknowledged writes are lost`),
    expect.stringMatching(/^Over the whole/),
  ]);
  expect(numberIn(frameOf(model, 3), /(\d+) writes not yet copied/)).toBe(lost);
  expect(numberIn(frameOf(model, 9), /(\d+) acknowledged writes lost/)).toBe(lost);
});

test("two designs that differ only after a crash are each repeated with their own code", () => {
  const parts = { ...shop.parts, cache: { size: "small" } } as const;
  const patient: ServiceDesign = {
    parts,
    *view({ key }, { cache, db }) {
      yield* cache.get(key);
      return yield* db.read(key);
    },
  };
  const careful: ServiceDesign = {
    parts,
    *view({ key }, { cache, db, within }) {
      yield* within(20, cache.get(key));
      return yield* db.read(key);
    },
  };
  const shares = [patient, careful]
    .map((design) => servicePlayer(design, day).toMimeBundle()["application/vnd.distlab.run+json"] as { name: string })
    .map(
      ({ name }) =>
        rerunService(name, [{ kind: "crash", what: "cache-1", atMs: 0 }])!.result.requests["view"]!.shareInTime,
    );
  expect(shares).toEqual([0, 1]);
  expect(rerunService("never shown", [])).toBeUndefined();
});

test.for([
  { requests: { view: { perSecond: 0 } } },
  { ...day, seconds: 1, faults: [{ kind: "crash", what: "machine", atMs: 0 }] },
  { requests: { view: { perSecond: 0.2 } }, seconds: 3600 },
] satisfies ServiceScene[])("an extreme scene is drawn: %j", (scenario) => {
  const player = servicePlayer(shop, scenario, { title: "<b>&", before: resultOf("overload") });
  expect(player.toSvg()).not.toMatch(/NaN|undefined|Infinity|<b>/);
  expect(player.toSvg().length).toBeLessThan(20_000);
});

test("a share reads 100% or 0% only if it is", () => {
  expect([1, 0.99999, 0.734, 0.0004, 0].map(shareText)).toEqual(["100%", "99.9%", "73%", "0.04%", "0%"]);
});

test("wrong options are refused with what is allowed", () => {
  expect(() => servicePlayer(shop, day, { before: day as never })).toThrow(/before .*a result of simulateService/);
  expect(() => servicePlayer(shop, day, { begin: "end" as never })).toThrow(/begin .*start.*worst/);
});

test("while the only machine is down, a request that is in time is said to have needed a retry", () => {
  const result = simulateService(
    { parts: { machine: { size: "medium" } } },
    {
      requests: { view: { perSecond: 20, webMs: 8 } },
      seconds: 10,
      withinMs: 3000,
      faults: [{ kind: "crash", what: "db", atMs: 3000, forMs: 2500 }],
    },
  );
  const names = [1, 4].map((second) => headlineAt(result, second)[0]!.name);
  expect(names).toEqual(["answered in time now", "in time, after a retry"]);
});
