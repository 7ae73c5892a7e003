/** What the judge says about briefs that are not the course's own, compared with the requests of the same run. */
import { describe, expect, test } from "vitest";
import { judgeDesign } from "distlab";
import type { ServiceDesign, ServiceHandler } from "distlab";
import { cached } from "./support";
import { enqueue, fromReplica, judge, small } from "./judge-setup";

const tiers = { web: small, db: small };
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
