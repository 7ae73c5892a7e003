/** Broadcast: values travel in batches over a star, and each batch is sent again until it is acknowledged. */
import type { ChallengeConfig, Protocol } from "distlab";

type Message =
  | { kind: "broadcast"; id: number; value: number }
  | { kind: "read"; id: number }
  | { kind: "ok"; id: number; result?: number[] }
  | { kind: "batch"; start: number; values: number[] }
  | { kind: "ack"; end: number };

/** How much of this server's list a neighbour has been sent, and how much of it the neighbour has acknowledged. */
type Link = { to: string; sent: number; acknowledged: number; waited: number };
type State = { values: number[]; has: { [value: string]: true }; links: Link[] };

const batchMs = 100;
/** In batches: longer than a round trip. */
const patience = 4;

function learn(state: State, value: number): void {
  if (state.has[value]) return;
  state.has[value] = true;
  state.values.push(value);
}

export function server({ servers }: ChallengeConfig): Protocol<State, Message, "batch"> {
  return {
    name: "broadcast",
    start(self, _saved, out) {
      // A star has no more links than any other tree, and no path in it has more than two hops.
      const neighbours = self === servers[0] ? servers.slice(1) : servers.slice(0, 1);
      out.setTimer("batch", [batchMs, batchMs]);
      return { values: [], has: {}, links: neighbours.map((to) => ({ to, sent: 0, acknowledged: 0, waited: 0 })) };
    },
    onMessage(state, message, from, out) {
      const link = state.links.find(({ to }) => to === from);
      if (message.kind === "read") out.send(from, { kind: "ok", id: message.id, result: state.values });
      if (message.kind === "broadcast") {
        learn(state, message.value);
        out.send(from, { kind: "ok", id: message.id });
      }
      if (message.kind === "batch") {
        for (const value of message.values) learn(state, value);
        out.send(from, { kind: "ack", end: message.start + message.values.length });
      }
      if (message.kind === "ack" && link && message.end > link.acknowledged) {
        link.acknowledged = message.end;
        link.waited = 0;
      }
    },
    onTimer(state, _timer, out) {
      out.setTimer("batch", [batchMs, batchMs]);
      for (const link of state.links) {
        if (link.acknowledged === state.values.length) continue;
        link.waited += 1;
        if (link.sent === state.values.length && link.waited < patience) continue;
        // A batch has all that is not acknowledged, so its acknowledgement also covers any batch that was lost.
        const start = link.acknowledged;
        out.send(link.to, { kind: "batch", start, values: state.values.slice(start) });
        link.sent = state.values.length;
        link.waited = 0;
      }
    },
  };
}
