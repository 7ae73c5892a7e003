/** What the judge says about briefs that are not the course's own, compared with the requests of the same run. */
import { describe, expect, test } from "vitest";
import { createRandom, judgeDesign, priceList, simulateService } from "distlab";
import type { ServiceBrief, ServiceDesign, ServiceFault, ServiceHandler, ServiceParts, ServiceScene } from "distlab";
import type { Span } from "../../../lib/load/recording";
import { recordService } from "../../../lib/load/simulate";
import { cached, sum } from "./support";

const small = { size: "small" } as const;
const tiers = { web: small, db: small };
const enqueue: ServiceHandler = (request, { queue }) => queue.put(request);
const fromReplica: ServiceHandler = ({ key }, { db }) => db.read(key, { from: "replica" });
const judge = (design: ServiceDesign, fields: Partial<ServiceBrief>) =>
  judgeDesign(
    { budget: 9999, seconds: 8, requests: { view: { perSecond: 40 } }, scenes: [{ title: "One" }], ...fields },
    design,
    { seeds: 1 },
  ).scenes[0]!;
const uploads = { requests: { upload: { perSecond: 2, writes: true, processMs: 400 } } };

test("slow work is not blamed on an idle machine", () => {
  const { sentence } = judge({ parts: { machine: { size: "huge" } } }, { ...uploads, withinMs: 300 });
  expect(sentence).toContain("own work on the machine (process takes 400 ms on average), so ");
});

test("a write that skips process is told so", () => {
  const { sentence } = judge({ parts: tiers, upload: ({ key, value }, { db }) => db.write(key, value) }, uploads);
  expect(sentence).toContain("yield* process(value)");
});

test("a kind of request that never arrives is refused, unless its rate is 0", () => {
  const judgeAt = (perSecond: number) =>
    judge({ parts: tiers }, { requests: { view: { perSecond: 5 }, report: { perSecond } } });
  expect(() => judgeAt(0.001)).toThrow('no report request arrived in any run of "One"');
  expect(judgeAt(0).passed).toBe(true);
});

test("where faults need not hit, those without an effect are named", () => {
  const faults = [
    { kind: "crash", what: "cache", atMs: 0 },
    { kind: "restart", what: "db", atMs: 0 },
  ] as const;
  const { passed, run } = judge({ parts: tiers }, { faults, faultMustHit: false });
  expect(passed).toBe(true);
  expect(run.remarks.join()).toMatch(/"cache" had no effect.*"restart" on "db" had no effect/);
});

describe("a queue", () => {
  const design = { parts: { web: small, db: { size: "large" }, queue: {}, workers: small }, upload: enqueue } as const;

  test("that grows without end fails, although its worker only waits for the database", () => {
    const { sentence } = judge(design, { requests: { upload: { perSecond: 30, writes: true } }, writeMs: 80 });
    expect(sentence).toMatch(/^The worker was busy for (?:9\d|100)/);
  });

  test("gets all the time that the brief allows, but a run ends even if the jobs never do", () => {
    const fields = { requests: { upload: { perSecond: 10, writes: true, processMs: 3000 } }, maxBusy: 1 };
    expect(judge(design, { ...fields, storedWithinMs: 600_000 }).passed).toBe(true);
    const faults = [{ kind: "crash", what: "worker", atMs: 0 }] as const;
    expect(judge(design, { ...fields, faults, storedWithinMs: 1e15 }).sentence).toContain("the queue still held");
  });
});

test.for<[string, ServiceDesign]>([
  ["The cache answered no call of cache.get.", { parts: { ...tiers, cache: small } }],
  ["never had the value.", { parts: { ...tiers, cache: small }, view: cached(0).view }],
  ["No read went to a replica.", { parts: { web: small, db: { ...small, replicas: 1 } } }],
])("an unused part is named: %s", ([text, design]) => {
  expect(judge(design, { readMs: 40 }).sentence).toContain(text);
});

test("a cache that keeps a replica's old value is named with it", () => {
  const { view, save } = cached();
  const { sentence } = judge(
    {
      parts: { web: small, cache: small, db: { ...small, replicas: 1 } },
      view: (request, calls) =>
        view(request, { ...calls, db: { ...calls.db, read: (key) => calls.db.read(key, { from: "replica" }) } }),
      save,
    },
    { requests: { view: { perSecond: 60 }, save: { perSecond: 3, writes: true } }, items: 5 },
  );
  expect(sentence).toContain("behind the primary, and a cache kept the old values, so ");
});

test.for([
  ["pause", "paused"],
  ["break", "began to reject all work"],
  ["slow", "became 10 times as slow"],
] as const)("a miss after the fault %s names it", ([kind, words]) => {
  const { sentence } = judge({ parts: tiers }, { faults: [{ kind, what: "db", atMs: 2000, forMs: 3000, times: 10 }] });
  expect(sentence).toMatch(new RegExp(`^At 2 s the database ${words}.*, so `));
});

test("a harmless fault is not named beside the one that matters", () => {
  const faults = [
    { kind: "slow", what: "web", atMs: 2000, times: 1.1 },
    { kind: "break", what: "db", atMs: [3000, 3900] },
  ] as const;
  expect(judge({ parts: tiers }, { faults }).sentence).toMatch(/^At 3 s the database began to reject all work, so /);
});

function randomCase(seed: number) {
  const random = createRandom(seed);
  const size = () => random.pick(["small", "small", "medium"] as const);
  const limits = () => random.pick([{}, {}, {}, { dropExpired: true }, { maxInFlight: 3 + random.index(20) }]);
  const replicas = random.index(3);
  const hasCache = random.chance(0.3);
  const hasQueue = random.chance(0.25);
  const parts: ServiceParts = {
    ...(random.chance(0.2)
      ? { machine: { size: size(), ...limits() } }
      : {
          web: { size: size(), count: 1 + random.index(3), ...limits() },
          db: {
            size: size(),
            replicas,
            shards: 1 + random.index(2),
            writeQuorum: 1 + random.index(replicas + 1),
            ...limits(),
          },
        }),
    ...(hasCache && { cache: small }),
    ...(hasQueue && { queue: {}, workers: small }),
    zones: 1 + random.index(3),
  };
  const faults = Array.from({ length: random.index(3) }, (): ServiceFault => ({
    kind: random.pick(["crash", "crash", "pause", "slow", "break"]),
    what: random.pick(["db", "db", "web", "cache", "zone-1"]),
    atMs: [1000, 4000],
    forMs: random.between(500, 4000),
  }));
  const scenario = {
    requests: {
      view: { perSecond: 20 + random.index(40), webMs: random.pick([2, 10, 30]), processMs: 0 },
      save: { perSecond: 3 + random.index(12), webMs: 5, writes: true, processMs: random.pick([0, 0, 0, 150]) },
    },
    readMs: random.pick([4, 15, 40]),
    writeMs: random.pick([10, 30]),
    withinMs: random.pick([200, 1000, 3000]),
    seconds: 10,
    warmUpSeconds: 2,
    faults,
  } satisfies ServiceScene;
  const design: ServiceDesign = {
    parts,
    ...(random.chance(0.3) && { view: fromReplica }),
    ...(hasCache && { view: cached().view }),
    ...(hasQueue && { save: enqueue }),
  };
  return { design, scene: scenario };
}

/** A run's requests, from which the claims are recomputed without the counters that the judge reads. */
function observe({ design, scene: scenario }: ReturnType<typeof randomCase>) {
  const { result, users, writes } = recordService(design, scenario);
  const spans = users.flatMap(({ request, tries }) => {
    const { webMs, processMs } = scenario.requests[request as "view" | "save"];
    const work: Record<string, number> = {
      web: webMs,
      process: processMs,
      "db.read": scenario.readMs,
      "db.write": scenario.writeMs,
    };
    return tries
      .flatMap((one) => [...one.spans, ...one.jobSpans])
      .map((span) => ({ ...span, request, workMs: work[span.name] ?? 0 }));
  });
  const named = (name: string) => {
    const part = /database/i.test(name) ? "db" : /machine|web|cache|worker/.exec(name.toLowerCase())![0];
    const machine = result.machines.find(({ id }) => id === part || id === `${part}-${/\d+/.exec(name)?.[0] ?? 1}`)!;
    return {
      ...machine,
      cores: priceList.sizes[machine.size!].cores,
      spans: spans.filter((span) => span.machine === machine.id),
    };
  };
  return { design, scene: scenario, result, writes, spans, named };
}

const numberOf = (text: string): number => Number(text.replaceAll(",", ""));
const isIn = (second: string, ms = Infinity): boolean => Math.floor(ms / 1000) === Number(second);
const queuedMs = ({ arrivedMs, begunMs, endedMs }: Span): number => Math.min(begunMs, endedMs) - arrivedMs;
const machine = String.raw`(the (?:machine|database|worker|\w+ server)|\w+ server \d)`;
const moment = String.raw`at (\d+) s(?:, with [^,]+ down,)? ${machine}`;

/** Each kind of claim, and whether a run bears it out. */
const claims: Record<string, (run: ReturnType<typeof observe>, ...words: string[]) => boolean> = {
  [String.raw`${moment} got (\S+) calls per second but could handle only ([\d.]*\d)`](
    { named, writes, scene: scenario },
    second,
    name,
    calls,
    capacity,
  ) {
    const { id, part, cores, spans, state } = named(name);
    if (numberOf(calls) <= numberOf(capacity)) return false;
    if (part !== "db") {
      // On a machine that runs handlers, a call is a request with all its local work, or comes from a worker.
      const done = spans.filter(({ outcome }) => outcome === "ok");
      const perSecond = (count: number) => (1000 * cores * count) / sum(done.map(({ workMs }) => workMs));
      const requests = done.filter((span) => span.name === "web").length;
      const fromWorkers = done.filter((span) => span.name === "db.write" && named(name).callsFrom.workers).length;
      return Math.abs(perSecond(requests + fromWorkers) / numberOf(capacity) - 1) < 0.01;
    }
    const work = [
      ...spans.filter(({ arrivedMs }) => isIn(second, arrivedMs)).map(({ workMs }) => workMs),
      ...writes
        .filter(({ primary, receivedMs }) => primary !== id && isIn(second, receivedMs[id]))
        .map(() => scenario.writeMs / 2),
    ];
    const expected = (1000 * cores * work.length) / sum(work) / (state[Number(second)] === "slow" ? 4 : 1);
    return work.length === numberOf(calls) && Math.abs(expected / numberOf(capacity) - 1) < 0.01;
  },
  [String.raw`only ([\d.]*\d)[^.]*\. Its queue grew to (\S+) calls, or (\S+) (m?s) of work`]: (
    _,
    capacity,
    calls,
    time,
    unit,
  ) => Math.abs(numberOf(calls) / numberOf(capacity) / (numberOf(time) / (unit === "s" ? 1 : 1000)) - 1) < 0.02,
  [String.raw`${moment} was \d+% busy and work queued`]: ({ named }, second, name) =>
    named(name).spans.some((span) => isIn(second, span.begunMs) && (span.name === "job" || queuedMs(span) > 0)),
  [String.raw`for (\d+) (\w+) requests?, the longest step was the request's own work`]: (
    { spans, scene: scenario },
    users,
    kind,
  ) =>
    spans.filter(
      (span) => span.request === kind && span.endedMs - span.begunMs > Math.max(queuedMs(span), scenario.withinMs / 10),
    ).length >= Number(users),
  [String.raw`${machine} \([^)]+\) rejected (\S+) call`]: ({ named, scene: scenario }, name, calls) =>
    named(name).spans.filter(
      ({ outcome, endedMs }) => ["rejected", "expired"].includes(outcome) && endedMs < 1000 * scenario.seconds,
    ).length === numberOf(calls),
  "reads went to a replica that was behind": ({ spans, writes }) =>
    spans.some(
      ({ name, machine: id, endedMs }) =>
        name === "db.read" && writes.some(({ storedMs, appliedMs }) => storedMs < endedMs && appliedMs[id]! > endedMs),
    ),
  "a replica took over that had not received": ({ writes }) =>
    writes.some(({ user, receivedMs }) => user?.isLost && Object.keys(receivedMs).length === 1),
  [String.raw`(?:paused|as slow|reject all work)[,.].*? (view|save) requests were answered`](
    { design, scene: scenario, result },
    kind,
  ) {
    const faults = scenario.faults.map((fault) => (fault.kind === "crash" ? fault : { ...fault, forMs: 0 }));
    return simulateService(design, { ...scenario, faults }).requests[kind]!.inTime >= result.requests[kind]!.inTime;
  },
};

test("the capacities and causes that it states agree with the runs of random briefs", () => {
  const tested = new Set<string>();
  for (let seed = 1; seed <= 120; seed++) {
    const given = randomCase(seed);
    const verdict = judge(given.design, { ...given.scene, minInTime: 0.9 });
    if (!verdict.cause) continue;
    const sentence = verdict.sentence.replaceAll(/in the first second/gi, "at 0 s");
    const run = observe(given);
    expect(sentence).not.toMatch(/NaN|undefined|∞|–/);
    for (const [pattern, holds] of Object.entries(claims))
      for (const [claim, ...words] of sentence.matchAll(new RegExp(pattern, "gi"))) {
        tested.add(pattern);
        expect.soft(holds(run, ...words), `seed ${seed}: "${claim}" in "${sentence}"`).toBe(true);
      }
  }
  expect(tested).toEqual(new Set(Object.keys(claims)));
});

test("a design must pass five seeds by default", () => {
  const design = { parts: { machine: small } };
  const briefs = [88, 89, 90].map((perSecond) => ({
    budget: 999,
    requests: { view: { perSecond } },
    withinMs: 300,
    scenes: [{ title: "Noon" }],
  }));
  const passes = (options?: { seeds: number }) => briefs.map((brief) => judgeDesign(brief, design, options).passed);
  expect(passes()).toEqual(passes({ seeds: 5 }));
  expect(passes()).not.toEqual(passes({ seeds: 1 }));
});

test("a fault on a numbered machine that the design lacks is a miss, even beside a fault that hits", () => {
  const slow = (what: string) => ({ kind: "slow", what, atMs: 2000, forMs: 100 }) as const;
  expect(judge({ parts: tiers }, { faults: [slow("db"), slow("cache")] }).passed).toBe(true);
  expect(judge({ parts: tiers }, { faults: [slow("db"), slow("web-2")] })).toMatchObject({
    passed: false,
    sentence: expect.stringContaining('The fault on "web-2" hit none'),
  });
});

test.for(["proxy", "web-2", "db", "db-2", "queue", "worker", "zone-1"])("a fault on %s hits a part in use", (what) => {
  const parts = { web: { ...small, count: 2 }, db: { ...small, replicas: 1 }, queue: {}, workers: small };
  const faults = [{ kind: "slow", what, atMs: 2000, forMs: 100 }] as const;
  expect(judge({ parts, upload: enqueue }, { ...uploads, faults }).sentence).toContain("meets every target");
});

test("a handler that the brief never calls is refused if a kind of request has none", () => {
  expect(() => judge({ parts: tiers, read: fromReplica }, {})).toThrow(/handler "read", .* none for "view"/);
  expect(judge({ parts: tiers, view: fromReplica, upload: enqueue }, {}).passed).toBe(true);
});

test("a handler that keeps data in an outer variable is refused, and one that only counts there is judged", () => {
  const seen = new Map();
  let count = 0;
  const remembers: ServiceHandler = function* ({ key }, { db }) {
    if (!seen.has(key)) seen.set(key, yield* db.read(key));
    return seen.get(key);
  };
  const counts: ServiceHandler = function* ({ key }, { db }) {
    count++;
    return yield* db.read(key);
  };
  expect(() => judge({ parts: tiers, view: remembers }, {})).toThrow("keeps data in the outer variable `seen`");
  expect(judge({ parts: tiers, view: counts }, {}).passed).toBe(true);
  expect(count).toBeGreaterThan(0);
});
