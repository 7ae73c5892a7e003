/** What pbft.test.ts and pbft.gate.test.ts both use. */
import { explore } from "distlab";
import type { Data, Exploration, ExploreOptions, NodeId, Protocol, World } from "distlab";
import { pbft, sameOrder, somethingIsExecuted } from "../../../lib/protocols/byzantine/pbft";
import type { PbftMessage, PbftState } from "../../../lib/protocols/byzantine/pbft";

/** A traitor that leads view 0, says to each replica what is in `words`, and is silent ever after. */
export function silentAfter(
  words: readonly (readonly [to: NodeId, kind: "PrePrepare" | "Commit", requests: readonly Data[]])[],
) {
  const traitor: Protocol<{ hasHeard: boolean }, PbftMessage> = {
    name: "silent traitor",
    start(_self, _saved, out) {
      for (const [to, kind, requests] of words) {
        out.send(to, { kind, view: 0, sequence: 1, request: out.choose(requests) });
      }
      return { hasHeard: false };
    },
    onMessage(state) {
      state.hasHeard = true;
    },
  };
  const honest = pbft({ patienceMs: 100 });
  return { A: traitor, B: honest, C: honest, D: honest };
}

/** What reaches the silent traitor changes nothing, so that it need not reach it. */
export function upToView(last: number) {
  return (world: World): boolean =>
    world.nodes.every((node) => {
      const state = world.state(node) as PbftState | { hasHeard: boolean };
      return "view" in state ? state.view <= last : !state.hasHeard;
    });
}

export function everything(options: ExploreOptions): Exploration {
  return explore({
    properties: [sameOrder, somethingIsExecuted],
    time: "asynchronous",
    network: "ordered",
    ...options,
  });
}
