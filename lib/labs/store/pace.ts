/** Measures how long a store takes to replace a leader, so that scripts wait for its timeouts and not for ours. */
import type { World } from "../../protocol";
import { crash, simulate } from "../../sim";
import type { LiveRun } from "../../sim";
import type { StoreSystem } from "./system";
import type { StoreConfig, StoreView } from "./types";

/** The failover time with timeouts of 150 to 300 ms, for which the scripts' times are written. */
const usualMs = 220;
const paceMax = 8;
const paces = new WeakMap<StoreSystem, number>();

/** The factor for a script's waits: 1 for a store that is about as quick as usual, or quicker. */
export function paceOf(system: StoreSystem, config: StoreConfig): number {
  if (config.servers.length === 1) return 1;
  if (!paces.has(system)) {
    const times = [1, 2, 3, 4, 5].map((seed) => failoverMs(system, config, seed)).toSorted((one, other) => one - other);
    const pace = times[2]! / usualMs;
    paces.set(system, pace < 1.4 ? 1 : Math.min(paceMax, pace));
  }
  return paces.get(system)!;
}

/** Measures the time from a leader's crash to the next leader; 0 if there is no second leader. */
function failoverMs(system: StoreSystem, { servers }: StoreConfig, seed: number): number {
  let live!: LiveRun;
  let crashMs: number | undefined;
  let tookMs = 0;
  const until = (world: World): boolean => {
    const leader = servers.find((server) => {
      const state = world.state(server);
      return state !== null && typeof (system.viewOf(state) as StoreView | undefined)?.leads === "number";
    });
    if (leader === undefined) return false;
    crashMs ??= live.inject(crash(leader, { atMs: live.nowMs + 30 })).atMs!;
    tookMs = Math.max(0, live.nowMs - crashMs);
    return tookMs > 0;
  };
  simulate({
    protocol: Object.fromEntries(servers.map((name) => [name, system.protocol])),
    network: { latencyMs: [1, 15] },
    seed,
    untilMs: 10_000,
    maxEvents: 3000,
    trace: false,
    onFailure: "report",
    faults: (run) => void (live = run),
    until,
  });
  return tookMs;
}
