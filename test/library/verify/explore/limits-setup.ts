/** What limits.test.ts and limits.gate.test.ts both use. */
import { always } from "../../../../lib/base/protocol";
import type { Protocol } from "../../../../lib/base/protocol";
import type { Machine } from "./machine";

export type Grid = { x: number; y: number };

/** Endless: from every place one can go right or up. */
export const endless: Machine<Grid> = {
  initial: { x: 0, y: 0 },
  next: ({ x, y }) => [
    { x: x + 1, y },
    { x, y: y + 1 },
  ],
};

export const growing: Protocol<{ n: number }, null, "tick"> = {
  name: "growing",
  members: ["A"],
  start(_self, _saved, out) {
    out.setTimer("tick", [1, 1]);
    return { n: 0 };
  },
  onMessage() {},
  onTimer(state, _timer, out) {
    state.n += 1;
    out.setTimer("tick", [1, 1]);
  },
};

export const invariants = [always<{ n: number }>("it is not negative", (world) => world.state("A")!.n >= 0)];
