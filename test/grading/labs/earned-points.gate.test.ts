/** A design earns no points by dodging a brief's fault. */
import { describe, expect, test } from "vitest";
import { judgeDesign, simulateService } from "distlab";
import type { ServiceBrief, ServiceDesign, ServiceHandler, ServiceParts } from "distlab";
import { options as orders } from "../../exercises/28-design-a-service/orders.checks";
import { options as sale } from "../../exercises/28-design-a-service/sale.checks";
import { options as shop } from "../../exercises/28-design-a-service/small-shop.checks";
import { options as continents } from "../../exercises/28-design-a-service/two-continents.checks";

const small = { size: "small" } as const;
const stageOf = (brief: ServiceBrief, stage: number, design: ServiceDesign) =>
  judgeDesign({ ...brief, scenes: [brief.scenes[stage - 1]!] }, design, { seeds: 1 }).scenes[0]!;

const cachedView: ServiceHandler = function* ({ key }, { cache, db, within }) {
  const hit = yield* within(20, cache.get(key), "miss");
  if (hit !== "miss") return hit;
  const page = yield* db.read(key);
  if (page !== "busy") yield* within(20, cache.set(key, page));
  return page;
};

describe("Orders destroys a disk that holds stored orders", () => {
  const partsWith = (db: object): ServiceParts => ({
    web: { ...small, count: 2 },
    cache: { ...small, count: 3 },
    db: { ...small, dropExpired: true, ...db },
    queue: {},
    workers: small,
  });
  /** A mark in the cache keeps each order in the queue for this long. */
  const holdingBack = (ttlMs: number, db: object): ServiceDesign => ({
    parts: partsWith(db),
    view: cachedView,
    *save({ key, value }, { cache, queue }) {
      yield* cache.set(key, value, { ttlMs });
      return yield* queue.put({ key, value });
    },
    *job({ key, value }, { cache, db: database }) {
      return (yield* cache.get(key)) === "miss" ? yield* database.write(key, value) : "busy";
    },
  });
  const oneCopy = /was destroyed, along with the only copy of some writes, so the database lacks/;

  test.for([
    { ttlMs: 6000, db: { shards: 2 }, sentence: oneCopy },
    { ttlMs: 28_000, db: {}, sentence: oneCopy },
    { ttlMs: 6000, db: { replicas: 1 }, sentence: /had not received the primary's last writes, so the database lacks/ },
  ])("that are held back for $ttlMs ms, with $db", ({ ttlMs, db, sentence }) => {
    const verdict = stageOf(orders.brief, 2, holdingBack(ttlMs, db));
    expect(verdict).toMatchObject({ passed: false, sentence: expect.stringMatching(sentence) });
    // The users still meet a crash at the usual time.
    const [first, second] = verdict.run.events.filter(({ losesDisk }) => losesDisk);
    expect([first!.atMs < 6001, second!.atMs > ttlMs]).toEqual([true, true]);
  });

  test("whose jobs never end", () => {
    const { passed, sentence } = stageOf(orders.brief, 2, {
      parts: { ...partsWith({ size: "medium" }), cache: { size: "medium" }, workers: small },
      view: cachedView,
      save: (order, { queue }) => queue.put(order),
      *job({ key, value }, { cache, db, within }) {
        if ((yield* cache.get(key)) === "miss" && (yield* within(30, db.write(key, value))) === "ok")
          yield* cache.set(key, value, { ttlMs: 20_000 });
        return "busy";
      },
    });
    expect([passed, sentence]).toEqual([false, expect.stringContaining("the queue still held")]);
  });

  test("only once, if the design stores them without delay", () => {
    const parts = { web: small, db: { ...small, replicas: 2, writeQuorum: 2, dropExpired: true } };
    expect(stageOf(orders.brief, 2, { parts }).run.events.filter(({ losesDisk }) => losesDisk)).toHaveLength(1);
  });

  test("with a fault that must destroy a primary's disk", () => {
    const faults = [{ kind: "crash", what: "db", atMs: 1000, afterWrite: true }] as const;
    expect(() =>
      simulateService({ parts: { machine: small } }, { requests: { view: { perSecond: 1 } }, faults }),
    ).toThrow("afterWrite is true");
  });
});

describe("a stage whose fault hits no machine in use", () => {
  const machine = { size: "huge" } as const;
  const ignoresHits: ServiceHandler = function* ({ key }, { cache, db, within }) {
    yield* within(1, cache.get(key));
    const page = yield* db.read(key);
    if (page !== "busy") yield* within(1, cache.set(key, page));
    return page;
  };

  test.for<[string, ServiceDesign, string]>([
    ["no cache", { parts: { machine } }, "hit none of the design's machines"],
    ["an idle cache", { parts: { machine, cache: small } }, "took almost no reads off the database"],
    ["ignored hits", { parts: { machine, cache: small }, view: ignoresHits }, "took almost no reads off the database"],
  ])("fails the sale with %s", ([, design, words]) => {
    const { passed, sentence, figures } = stageOf(sale.brief, 2, design);
    expect([passed, sentence]).toEqual([false, expect.stringContaining(words)]);
    expect(figures.filter(({ isMet }) => !isMet).map(({ name }) => name)).toEqual(["machines in use failed"]);
  });

  test("fails by default", () => {
    expect(stageOf(continents.brief, 3, { parts: { machine: { size: "medium" } } }).sentence).toContain("hit none");
  });

  test("passes with a warning in a brief that switches `faultMustHit` off", () => {
    const { scenes: scenarios, ...lenient } = { ...sale.brief, faultMustHit: false };
    const { passed, run } = stageOf({ ...lenient, scenes: [{ ...scenarios[1]!, minCacheHits: 0 }] }, 1, {
      parts: { machine },
    });
    expect([passed, run.remarks]).toEqual([true, [expect.stringContaining("had no effect")]]);
  });
});

test.for([1, 100])("the sale does not count a cache whose entries live for %i ms", (ttlMs) => {
  const { passed, sentence } = stageOf(sale.brief, 2, {
    parts: { machine: { size: "huge" }, cache: small },
    *view({ key }, { cache, db, within }) {
      const hit = yield* within(5, cache.get(key), "miss");
      if (hit !== "miss") return hit;
      const page = yield* db.read(key);
      if (page !== "busy") yield* within(5, cache.set(key, page, { ttlMs }));
      return page;
    },
  });
  expect(passed).toBe(false);
  expect(sentence).toMatch(/^A cache answered [\d.]+% of the reads before the fault, .* at least 50%/);
});

describe('an "ok" that no database has confirmed', () => {
  const parts = { machine: { size: "medium" } } as const;
  const hasty: ServiceDesign = {
    parts,
    save: ({ key, value }, { db, within }) => within(1, db.write(key, value), "ok"),
  };
  const words = /handler save reported success \d+ times without an "ok" from the database or the queue/;

  test.for(Object.entries({ shop, sale, orders, continents }))("fails the brief %s", ([, { brief }]) => {
    const { passed, sentence } = stageOf({ ...brief, load: 0.2 }, 1, hasty);
    expect(passed).toBe(false);
    expect(sentence).toMatch(words);
  });

  test("passes in a brief that allows it", () => {
    expect(stageOf({ ...shop.brief, okMustBeConfirmed: false }, 1, hasty).passed).toBe(true);
  });

  test("is not held against a design that waits with a timeout", () => {
    const save: ServiceHandler = ({ key, value }, { db, within }) => within(400, db.write(key, value), "busy");
    expect(stageOf(shop.brief, 1, { parts, save }).passed).toBe(true);
  });
});
