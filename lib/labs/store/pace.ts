/** Measures how long a learner's store takes to replace a leader, so that test scripts can scale their waits. */
import type { World } from "../../protocol";
import { crash, simulate } from "../../sim";
import type { LiveRun } from "../../sim";
import type { StoreSystem } from "./system";
import type { StoreConfig, StoreView } from "./types";

/** The failover time with timeouts of 150 to 300 ms, for which the scripts' times are written. */
const typicalFailoverMs = 220;
const maxSlowdown = 8;
const slowdownCache = new WeakMap<StoreSystem, number>();

/** The factor for a script's waits: 1 for a store that is about as quick as usual, or quicker. */
export function paceOf(system: StoreSystem, config: StoreConfig): number {
  if (config.servers.length === 1) return 1;
  if (!slowdownCache.has(system)) {
    const times = [1, 2, 3, 4, 5].map((seed) => measureFailoverMs(system, config, seed)).toSorted((a, b) => a - b);
    const slowdown = times[2]! / typicalFailoverMs;
    slowdownCache.set(system, slowdown < 1.4 ? 1 : Math.min(maxSlowdown, slowdown));
  }
  return slowdownCache.get(system)!;
}

/** Measures the time from a leader's crash to the next leader; 0 if there is no second leader. */
function measureFailoverMs(system: StoreSystem, { servers }: StoreConfig, seed: number): number {
  let liveRun!: LiveRun;
  let crashMs: number | undefined;
  let elapsedMs = 0;
  const until = (world: World): boolean => {
    const leader = servers.find((server) => {
      const state = world.state(server);
      return state !== null && typeof (system.viewOf(state) as StoreView | undefined)?.leads === "number";
    });
    if (leader === undefined) return false;
    crashMs ??= liveRun.inject(crash(leader, { atMs: liveRun.nowMs + 30 })).atMs!;
    elapsedMs = Math.max(0, liveRun.nowMs - crashMs);
    return elapsedMs > 0;
  };
  simulate({
    protocol: Object.fromEntries(servers.map((name) => [name, system.protocol])),
    network: { latencyMs: [1, 15] },
    seed,
    untilMs: 10_000,
    maxEvents: 3000,
    trace: false,
    onFailure: "report",
    faults: (run) => void (liveRun = run),
    until,
  });
  return elapsedMs;
}
