/**
 * A counter.
 *
 * Every server runs the protocol that `server` returns, and may send to any other. It answers each request of its
 * client within 50 ms, with `{ kind: "ok", id, result }`:
 *
 *   { kind: "add", id, amount }   needs no result. The amount is a whole number above 0.
 *   { kind: "read", id }          result: the total, as far as this server knows it.
 *
 * A total is never more than the sum of all additions. It is at least this server's previous total, plus what this
 * server has acknowledged since. Within 5 s after the last fault, all servers must show the same total, which includes
 * every acknowledged addition.
 *
 * Stage 1: up to five servers, no faults.
 * Stage 2: up to ten servers. Messages between them are lost, duplicated and delayed, or blocked for up to 20 s.
 * Stage 3: servers also pause and crash, even in the middle of a handler, and restart with what they gave to
 *   `out.save`. A server that is paused or down need not answer. An unanswered addition counts at most once.
 * Stage 4: ten servers, 100 ms apart, get 100 requests a second, half of them reads. Par is 0.7 messages between
 *   servers per request, 300 characters of JSON in the longest one, and no total that is more than 1 s out of date.
 *
 * You may add fields, messages and timers. Instead of handlers, you may import and use `sequential`.
 */
import type { ChallengeConfig, Protocol } from "distlab";

type Message =
  | { kind: "add"; id: number; amount: number }
  | { kind: "read"; id: number }
  | { kind: "ok"; id: number; result?: number };
type State = { self: string };

export function server({ servers }: ChallengeConfig): Protocol<State, Message, string> {
  return {
    name: "counter",
    start: (self) => ({ self }),
    onMessage(state, message, from, out) {
      void [servers, state, message, from, out];
    },
  };
}
