/** The model of a service under random faults. */
import { expect, test } from "vitest";
import { createRandom } from "distlab";
import type { ServiceFault } from "distlab";
import { day, db, enqueue, run, web } from "./model-setup";

test("under random faults, each user has one outcome, and all copies' writes are safe", () => {
  const targets = ["zone-1", "zone-2", "db", "db-2", "db-5", "web", "queue", "worker", "proxy"];
  for (let seed = 1; seed <= 60; seed++) {
    const random = createRandom(seed);
    const faults = Array.from({ length: 8 }, (): ServiceFault => ({
      kind: random.pick(["crash", "crash", "pause", "slow", "break", "restart"]),
      what: random.pick(targets),
      atMs: [0, 6000],
      forMs: random.between(0, 6000),
    }));
    const limited = { ...db, shards: 2, replicas: 2, writeQuorum: 3, maxInFlight: 20, dropExpired: random.chance(0.5) };
    const parts = { web: { ...web, maxInFlight: 40 }, db: limited, zones: 3, queue: {}, workers: web };
    const { view, save } = run(
      parts,
      { ...day, seed, faults, tries: 2, seconds: 20 },
      seed % 2 ? { save: enqueue } : {},
    );
    for (const kind of [view, save]) {
      expect(kind.inTime + kind.late + kind.refused + kind.timedOut, `seed ${seed}`).toBe(kind.users);
      expect(kind.bySecond.inTime.at(-1), `seed ${seed}`).toBe(kind.bySecond.users.at(-1));
    }
    expect(save.lostWrites + save.waitingWrites, `seed ${seed}`).toBe(0);
  }
});
