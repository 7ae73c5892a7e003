/** What multi-leader.test.ts and multi-leader.gate.test.ts both use. */
import { always } from "distlab";
import type { LeaderState, MultiLeaderState } from "distlab";

export const write = (value: string, at: string) => ({ kind: "write", value, at }) as const;

/** Where no message is lost, the replicas need not wait for a timer: what has arrived is enough. */
export const arrivedMeansEqual = always<MultiLeaderState>(
  "when every message has arrived, all hold the same",
  (world) => {
    const [one, other] = ["A", "B"].map((node) => (world.state(node) as LeaderState).versions.map(({ tag }) => tag));
    return world.messages.length > 0 || JSON.stringify(one) === JSON.stringify(other);
  },
);
