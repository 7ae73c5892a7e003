/**
 * Broadcast.
 *
 * Every server runs the protocol that `server` returns, and may send to any other. It answers each request of its
 * client within 50 ms, with `{ kind: "ok", id, result }`:
 *
 *   { kind: "broadcast", id, value }   needs no result. Each value is a number that is broadcast only once.
 *   { kind: "read", id }               result: the values that this server has, each once, in any order.
 *
 * A read lists every value that this server has acknowledged or listed before. Within 5 s after the last fault, every
 * server must list every acknowledged value. Servers do not crash.
 *
 * Stage 1: up to five servers, no faults.
 * Stage 2: up to 25 servers. Messages between them are lost, duplicated and delayed, or blocked for up to 20 s.
 * Stage 3: 25 servers, 100 ms apart, get 100 requests a second, half of them reads. They may send each other 20
 *   messages per request. A value must reach all servers in a median of 1 s, and in 2 s at most.
 * Stage 4: the same, with a par of 400 ms (median), 600 ms (maximum) and 1,500 characters of JSON per request.
 *
 * You may add fields, messages and timers. Instead of handlers, you may import and use `sequential`.
 */
import type { ChallengeConfig, Protocol } from "distlab";

type Message =
  | { kind: "broadcast"; id: number; value: number }
  | { kind: "read"; id: number }
  | { kind: "ok"; id: number; result?: number[] };
type State = { self: string };

export function server({ servers }: ChallengeConfig): Protocol<State, Message, string> {
  return {
    name: "broadcast",
    start: (self) => ({ self }),
    onMessage(state, message, from, out) {
      void [servers, state, message, from, out];
    },
  };
}
