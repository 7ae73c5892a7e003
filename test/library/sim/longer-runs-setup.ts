/** What longer-runs.test.ts and longer-runs.gate.test.ts both use. */
import { adversary, always } from "distlab";
import type { Protocol, SimulateOptions } from "distlab";

export type State = { beats: number; hasExpired: boolean };

/** A sends a heartbeat every second. B's lease expires after `leaseMs`, and a second timer may come before it. */
export const lease = (leaseMs: number, { isRenewed = false, firstMs = 0 } = {}): Protocol<State, null, string> => ({
  name: "lease",
  members: ["A", "B"],
  start(self, _saved, out) {
    if (self === "A") out.setTimer("beat", [1000, 1000]);
    else out.setTimer(firstMs > 0 ? "first" : "lease", firstMs > 0 ? [firstMs, firstMs] : [leaseMs, leaseMs]);
    return { beats: 0, hasExpired: false };
  },
  onTimer(state, timer, out) {
    if (timer === "lease") state.hasExpired = true;
    if (timer === "first") out.setTimer("lease", [leaseMs, leaseMs]);
    if (timer !== "beat") return;
    out.send("B", null);
    out.setTimer("beat", [1000, 1000]);
  },
  onMessage(state, _message, _from, out) {
    state.beats += 1;
    if (isRenewed) out.setTimer("lease", [leaseMs, leaseMs]);
  },
});
export const properties = [always<State>("never expires", (world) => world.state("B")?.hasExpired !== true)];

type Lock = { token: number; writes: number; staleWrites: number };

/** A writes under a lease, which each write renews. Without `isFenced`, B accepts a write after the lease has expired. */
export function writer(renewMs: number, leaseMs: number, isFenced: boolean): SimulateOptions {
  const protocol: Protocol<Lock, number, "renew" | "lease"> = {
    name: "writer",
    members: ["A", "B"],
    start(self, _saved, out) {
      if (self === "A") out.setTimer("renew", [renewMs, renewMs]);
      return { token: 1, writes: 0, staleWrites: 0 };
    },
    onTimer(state, timer, out) {
      if (timer === "lease") return void (state.token += 1);
      out.send("B", state.token);
      out.setTimer("renew", [renewMs, renewMs]);
    },
    onMessage(state, token, _from, out) {
      if (token < state.token) return void (state.staleWrites += isFenced ? 0 : 1);
      state.writes += 1;
      out.setTimer("lease", [leaseMs, leaseMs]);
    },
  };
  const isFresh = always<Lock>("no stale write", (world) => !world.state("B")?.staleWrites);
  return { protocol, properties: [isFresh], faults: adversary() };
}

/** Sets one timer again and again. `delayMs` gives its length after so many firings. */
export const ticker = (delayMs: (ticks: number) => number): Protocol<{ ticks: number }, null, "tick"> => ({
  name: "ticker",
  members: ["A"],
  start(_self, _saved, out) {
    out.setTimer("tick", [delayMs(0), delayMs(0)]);
    return { ticks: 0 };
  },
  onMessage() {},
  onTimer(state, _timer, out) {
    const ms = delayMs(++state.ticks);
    out.setTimer("tick", [ms, ms]);
  },
});
export const below = (max: number) =>
  always<{ ticks: number }>("in time", (world) => (world.state("A")?.ticks ?? 0) < max);
