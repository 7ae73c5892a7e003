/** What emerges in a service under load, each beside its control run; how handlers wait; and what is refused. */
import { describe, expect, test } from "vitest";
import { priceList, simulateService } from "distlab";
import type { ServiceDesign, ServiceHandler, ServiceScene } from "distlab";
import { cached, machineOf, sum } from "./support";
import { day, db, enqueue, run, web } from "./model-setup";

const crash = (what: string, forMs?: number): ServiceScene => ({
  ...day,
  faults: [{ kind: "crash", what, atMs: 2000, ...(forMs && { forMs }) }],
});
const fromReplica: ServiceHandler = ({ key }, calls) => calls.db.read(key, { from: "replica" });

test("a result is plain data that the seed decides, and every design meets the same users", () => {
  const result = run({ web, db });
  expect(JSON.parse(JSON.stringify(result))).toStrictEqual(run({ web, db }));
  expect(run({ web, db }, { ...day, seed: 2 }).view.meanMs).not.toBe(result.view.meanMs);
  expect(run({ machine: db, cache: db }, day, cached()).view.bySecond.users).toEqual(result.view.bySecond.users);
});

test("the cost is the sum of the price list, in which a core costs more in a larger machine", () => {
  const parts = { web, db: { ...db, replicas: 1, shards: 2 }, zones: 2, queue: {}, workers: web };
  expect(run(parts).cost).toBe(3 * 70 + 20 + 4 * 320 + 15 + 40 + 3 * 70);
  const perCore = Object.values(priceList.sizes).map(({ server, cores }) => server / cores);
  expect(perCore.slice(1).every((price, index) => price > perCore[index]!)).toBe(true);
});

test("a broken server attracts nearly all requests under least loaded, and its share under round robin", () => {
  const faults = [{ kind: "break", what: "web-2", atMs: 0, forMs: 3000 }] as const;
  const scenario = { requests: { view: { perSecond: 300, webMs: 60 } }, seconds: 4, tries: 1, faults };
  const [least, inTurn] = (["least loaded", "round robin"] as const).map((balancer) => {
    const { view } = run({ web: { size: "huge", count: 4, balancer }, db }, scenario);
    expect(view.bySecond.refused[3]).toBe(0);
    return view.refused / sum(view.bySecond.users.slice(0, 3));
  });
  expect(least).toBeGreaterThan(0.8);
  expect(inTurn).toBeCloseTo(0.25, 2);
});

test.for(["proxy", "db"])("a broken %s refuses every user", (what) => {
  const { view } = run({ web, db }, { ...day, faults: [{ kind: "break", what, atMs: 0 }] });
  expect(view.refused).toBe(view.users);
});

test("an overloaded machine has a load above 1, is always busy, and has no p99", () => {
  const result = run({ machine: { size: "small" } });
  const { load, busy, capacityPerSecond } = machineOf(result, "machine");
  expect(Math.min(...load)).toBeGreaterThan(1);
  expect(busy.at(-1)).toBe(1);
  expect(capacityPerSecond! / 87.5).toBeCloseTo(1, 1);
  expect(result.view.p99Ms).toBeNull();
  expect(result.view.longestWaits[0]).toMatchObject({ machine: "machine", reason: "line" });
});

test("a user who gives up during the work has waited for the work, and not in a line", () => {
  const { save } = run({ web, db }, { ...day, requests: { save: { perSecond: 1, writes: true, processMs: 2000 } } });
  expect(save.longestWaits[0]!.reason).toBe("work");
});

describe("web servers", () => {
  test("a proxy skips a crashed one after three seconds; without it, a third of the users stay out", () => {
    const failedLate = (balancer: "none" | "random") =>
      sum(run({ web: { ...web, balancer }, db }, crash("web-2")).view.bySecond.timedOut.slice(5));
    expect(failedLate("random")).toBe(0);
    expect(failedLate("none") / 500).toBeCloseTo(1 / 3, 1);
    expect(sum(run({ web, db }, crash("proxy")).view.bySecond.inTime.slice(2))).toBe(0);
  });

  test("a method that looks at the load avoids a slow one", () => {
    const slow: ServiceScene = { ...day, faults: [{ kind: "slow", what: "web", atMs: 0, times: 15 }] };
    expect(run({ web, db }, slow).view.shareInTime).toBeLessThan(0.8);
    for (const balancer of ["least loaded", "two choices"] as const)
      expect(run({ web: { ...web, balancer }, db }, slow).view.shareInTime).toBe(1);
  });
});

describe("a cache", () => {
  const parts = { web, db, cache: db };

  test("is cold after a restart", () => {
    const scenario = { ...crash("cache", 1000), requests: { view: { perSecond: 100 } } };
    const { misses } = machineOf(run(parts, scenario, cached()), "cache-1").cache!;
    expect(misses[3]).toBeGreaterThan(10 * (misses[1]! + 1));
  });

  test("draws each time to live from a range", () => {
    const { mostStaleMs } = run(parts, day, { view: cached([100, 900]).view }).view;
    expect(mostStaleMs).toBeGreaterThan(600);
    expect(mostStaleMs).toBeLessThanOrEqual(900);
  });

  test("gives stale reads without invalidation, for at most the time to live", () => {
    expect(run(parts, day, cached()).view.staleReads).toBe(0);
    const { staleReads, mostStaleMs } = run(parts, day, { view: cached(500).view }).view;
    expect(staleReads).toBeGreaterThan(50);
    expect(mostStaleMs).toBeLessThanOrEqual(500);
  });
});

describe("a database", () => {
  const copies = (replicas: number, writeQuorum: number) => ({
    web,
    zones: 3,
    db: { ...db, replicas, writeQuorum },
  });

  test("loses confirmed writes at a failover, unless a second copy confirmed them", () => {
    const { save, events } = run(copies(2, 1), crash("zone-1", 5000));
    expect(save.lostWrites).toBeGreaterThan(0);
    expect(events).toContainEqual({ kind: "failover", what: "db-2", atMs: 5000, lostWrites: save.lostWrites });
    expect(run(copies(2, 2), crash("zone-1", 5000)).save.lostWrites).toBe(0);
    expect(run(copies(2, 1), crash("db", 1000)).save.lostWrites).toBe(0);
  });

  test("confirms nothing while too few copies are up", () => {
    const { answers } = run(copies(1, 2), crash("db-2", 3000)).save.bySecond;
    expect(sum(answers.slice(3, 5))).toBe(0);
    expect(answers.at(-1)).toBeGreaterThan(20);
  });

  test("has a replica that falls behind when writes come faster than one core applies them", () => {
    const staleMs = (writeMs: number, confirmed = 1) =>
      run(copies(1, confirmed), { ...day, writeMs }, { view: fromReplica }).view.mostStaleMs;
    expect(staleMs(10)).toBeLessThan(200);
    expect(staleMs(70)).toBeGreaterThan(1500);
    expect(staleMs(10, 2)).toBe(0);
  });

  test("has a hot shard only if some keys are popular", () => {
    const unevenness = (keys: "any" | "popular") => {
      const { machines } = run({ web, db: { ...db, shards: 8 } }, { requests: { view: { perSecond: 200, keys } } });
      const loads = machines.filter(({ part }) => part === "db").map(({ load }) => sum(load));
      return (8 * Math.max(...loads)) / sum(loads);
    };
    expect(unevenness("any")).toBeLessThan(1.3);
    expect(unevenness("popular")).toBeGreaterThan(1.5);
  });

  test("is fast or fresh for overseas users", () => {
    const scenario = { ...day, overseas: { share: 1, roundTripMs: 150 } };
    const far = run({ web, db }, scenario).view;
    const near = run({ web, db, overseas: { web, replicas: 1 } }, scenario, { view: fromReplica }).view;
    expect([far.medianMs! > 150, far.staleReads > 0]).toEqual([true, false]);
    expect([near.medianMs! > 150, near.staleReads > 0]).toEqual([false, true]);
  });
});

describe("a fault", () => {
  test("can hit the busiest server", () => {
    const parts = { web, db, cache: web };
    const crashed = (what: string) => run(parts, crash(what), cached()).events[0]!.what;
    const hits = run(parts, day, cached()).machines.map(({ id, cache }) => ({ id, count: sum(cache?.hits ?? []) }));
    expect(hits.toSorted((left, right) => right.count - left.count)[0]!.id).toBe("cache-2");
    expect([crashed("cache"), crashed("busiest-cache")]).toEqual(["cache-1", "cache-2"]);
  });

  test.for(["db-1", "web-1", "busiest-web"])("of %s hits a single machine", (what) => {
    expect(machineOf(run({ machine: db }, crash(what)), "machine").state.at(-1)).toBe("down");
  });

  test.for([
    ["db", "zone-1"],
    ["zone-1", "db"],
    ["db", "db"],
  ])("of %s does not end that of %s", ([first, second]) => {
    const faults = [...crash(first!, 2000).faults!, { kind: "crash", what: second!, atMs: 3000, forMs: 4500 } as const];
    const { state } = machineOf(run({ web, db }, { ...day, faults }), "db-1");
    expect([state.indexOf("down"), state.indexOf("up", 2)]).toEqual([2, 7]);
  });

  test.for([undefined, 1000, 5000])("that destroys a disk for %s ms loses the writes that had one copy", (forMs) => {
    const scenario = { ...day, faults: [{ ...crash("db", forMs).faults![0]!, losesDisk: true }] };
    const { save } = run({ web, db }, scenario);
    expect(save.lostWrites).toBe(sum(save.bySecond.answers.slice(0, 2)));
    expect(run({ web, db: { ...db, replicas: 1, writeQuorum: 2 } }, scenario).save.lostWrites).toBe(0);
  });
});

test("a read of a new key asks for the latest write, which a replica may lack", () => {
  const requests = {
    view: { perSecond: 20, keys: "latest" },
    save: { perSecond: 20, writes: true, keys: "new" },
  } as const;
  const parts = { web, db: { ...db, replicas: 1 } };
  expect(run(parts, { ...day, requests }).view.staleReads).toBe(0);
  expect(run(parts, { ...day, requests }, { view: fromReplica }).view.staleReads).toBeGreaterThan(100);
});

test('a read of "new" keys is refused, and a read of unused keys is never stale', () => {
  const resultWith = (keys: "new" | "latest" | "unused") => {
    const requests = { view: { perSecond: 20, keys }, save: { perSecond: 20, writes: true, keys: "unused" } } as const;
    return simulateService({ parts: { web, db: { ...db, replicas: 1 } }, view: fromReplica }, { ...day, requests });
  };
  expect(() => resultWith("new")).toThrow(/view\.keys is "new"; it must be "latest" .* or "unused"/);
  const [latest, unused] = [resultWith("latest"), resultWith("unused")];
  expect([latest, unused].map(({ requests }) => requests["view"]!.staleReads > 0)).toEqual([true, false]);
});

describe("a queue", () => {
  const scenario = { ...crash("worker"), requests: { save: { perSecond: 40, writes: true, processMs: 200 } } };
  const parts = { web, db, queue: {}, workers: web };

  test("loses no job with a worker, and a limit trades waiting for refusals", () => {
    const long = run(parts, scenario, { save: enqueue }).save;
    const short = run({ ...parts, queue: { maxLength: 10 } }, scenario, { save: enqueue }).save;
    expect(long).toMatchObject({ shareInTime: 1, lostWrites: 0, waitingWrites: 0 });
    expect(short.refused).toBeGreaterThan(100);
    expect(short.longestUntilStoredMs).toBeLessThan(long.longestUntilStoredMs);
  });

  test("a job that skips the slow work loses its write", () => {
    const { save } = run(parts, scenario, {
      save: enqueue,
      job: ({ key, value }, calls) => calls.db.write(key, value),
    });
    expect(save.lostWrites).toBe(save.users);
  });
});

describe("a handler", () => {
  const instant = { requests: { view: { perSecond: 20, webMs: 0 } }, readMs: 0, seconds: 2 };
  const withView = (view: ServiceHandler) => run({ web, db }, instant, { view });

  test("waits with sleep, all and within, and an abandoned branch runs its finally block", () => {
    let cleanUps = 0;
    const { view } = withView(function* ({ key }, calls) {
      function* slow() {
        try {
          yield* calls.sleep(500);
        } finally {
          yield* calls.sleep(1);
          cleanUps += 1;
        }
      }
      const [, timeout, page] = yield* calls.all([
        calls.sleep([5, 20]),
        calls.within(30, slow(), "late"),
        calls.db.read(key),
      ]);
      return timeout === "late" ? page : "busy";
    });
    expect([view.medianMs, view.p99Ms, cleanUps]).toEqual([30, 30, view.users]);
  });

  test("cannot invent a value", () => {
    const { view, remarks } = withView(function* (_, { sleep }) {
      yield* sleep(1);
      return { key: 0 };
    });
    expect(view.wrong).toBe(view.users);
    expect(remarks).toEqual(['view returned {"key":0}; it must return the item\'s value or "busy".']);
  });

  test("that retries without end is stopped, with a remark", () => {
    const { view, remarks } = withView(function* (_, { sleep, within }) {
      for (;;) yield* within(1, sleep(2));
    });
    expect(view.refused).toBe(view.users);
    expect(remarks[0]).toContain("limit of 50 calls");
  });

  test.each<[string, ServiceHandler]>([
    [
      "created but not run",
      function* mistaken({ key }, calls) {
        calls.sleep(1);
        return yield* calls.db.read(key);
      },
    ],
    [
      "limit of 50 calls",
      function* mistaken({ key }, calls) {
        for (;;) yield* calls.db.read(key);
      },
    ],
    [
      "parts has no cache",
      function* mistaken({ key }, { cache }) {
        return yield* cache.get(key);
      },
    ],
    [
      "the value of db.write is undefined",
      function* mistaken({ key, value }, calls) {
        yield* calls.db.write(key, value);
      },
    ],
  ])("is reported at its line: %s", (message, view) => {
    expect(() => withView(view)).toThrow(
      expect.objectContaining({
        message: expect.stringContaining(message),
        stack: expect.stringContaining("at mistaken"),
      }),
    );
  });
});

test.each<[object, object, string]>([
  [{ parts: { web, db, cach: db } }, {}, "did you mean `parts.cache`?"],
  [{ parts: { web, db: { size: "tiny" } } }, {}, 'parts.db.size is "tiny"; it must be "small" or'],
  [{ parts: { web: { ...web, count: -1 }, db } }, {}, "parts.web.count is -1; it must be a whole number from 1 to 64"],
  [{ parts: { web, db: { ...db, shards: 40, replicas: 1 } } }, {}, "machines is 83; it must be at most 64"],
  [{ parts: { web, db: { ...db, writeQuorum: 2 } } }, {}, "writeQuorum is 2; it must be at most 1"],
  [{ parts: { web } }, {}, "parts.db is undefined"],
  [{ parts: { web, db }, veiw: fromReplica }, {}, 'name is "veiw"; it must be one of view, save, job'],
  [{ parts: { web, db } }, { load: 1000 }, "is 2800000; it must be at most 500000"],
  [{ parts: { web, db } }, { faults: [{ kind: "crash", what: "disk", atMs: 0 }] }, 'scene.faults[0].what is "disk"'],
])("%j with %j is refused", (design, scenario, message) => {
  expect(() => simulateService(design as ServiceDesign, { ...day, ...scenario })).toThrow(message);
});
