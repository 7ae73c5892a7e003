/** What no-empty-tick.test.ts and no-empty-tick.gate.test.ts both use. */
import { always } from "distlab";
import type { AnyProtocol } from "distlab";

/** A sends B two messages, and B's timer fires once. Handlers are written as in plain JavaScript. */
export const counter = (handlers: object, first: unknown = { count: 0, box: {}, log: [{ count: 7 }] }) =>
  ({
    name: "counter",
    members: ["A", "B"],
    start(self, _saved, out) {
      if (self === "A") for (const by of [1, 2]) out.send("B", { kind: "Add", by });
      else out.setTimer("tick", [50, 50]);
      return structuredClone(first);
    },
    onMessage: (state) => void ((state as State).count += 1),
    onTimer() {},
    ...handlers,
  }) as AnyProtocol;

export type State = { count: number; box: object; log: { count: number }[] };
export type Out = Parameters<AnyProtocol["start"]>[2];
export const isUp = always("B is up", (world) => world.state("B") !== null);
