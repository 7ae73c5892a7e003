/** A counter: each server adds only to its own entry, and all entries are gossiped through one hub. */
import type { ChallengeConfig, Protocol } from "distlab";

type Message =
  | { kind: "add"; id: number; amount: number }
  | { kind: "read"; id: number }
  | { kind: "ok"; id: number; result?: number }
  | { kind: "gossip"; counts: number[] };
type State = { place: number; counts: number[] };

const gossipMs = 300;

export function server({ servers }: ChallengeConfig): Protocol<State, Message, "gossip", number[]> {
  return {
    name: "counter",
    start(self, saved, out) {
      out.setTimer("gossip", [gossipMs, gossipMs]);
      return { place: servers.indexOf(self), counts: servers.map((_, place) => saved?.[place] ?? 0) };
    },
    onMessage(state, message, from, out) {
      if (message.kind === "add") {
        state.counts[state.place]! += message.amount;
        out.save(state.counts);
        out.send(from, { kind: "ok", id: message.id });
      }
      if (message.kind === "gossip") {
        // An entry only grows, so the larger one is the newer one: copies and late messages change nothing.
        state.counts = state.counts.map((count, place) => Math.max(count, message.counts[place]!));
        // The others' entries are saved too, or the total would go down after a crash.
        out.save(state.counts);
      }
      if (message.kind === "read") {
        out.send(from, { kind: "ok", id: message.id, result: state.counts.reduce((sum, count) => sum + count) });
      }
    },
    onTimer(state, _timer, out) {
      // Each round repeats everything, so a lost message needs no retry of its own.
      const neighbours = state.place === 0 ? servers.slice(1) : servers.slice(0, 1);
      for (const to of neighbours) out.send(to, { kind: "gossip", counts: state.counts });
      out.setTimer("gossip", [gossipMs, gossipMs]);
    },
  };
}
