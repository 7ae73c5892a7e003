/**
 * Unique ids.
 *
 * Every server runs the protocol that `server` returns. A client sends `{ kind: "generate", id }`, and its server
 * answers `{ kind: "ok", id, result }` within 50 ms. `id` only matches the reply to its request. `result` is the new
 * id: a whole number from 0 to 2^53 − 1 that no server has handed out before.
 *
 * Stage 1: up to twelve servers, no faults.
 * Stage 2: messages between servers are lost, duplicated, delayed, or blocked for a time.
 * Stage 3: servers also pause and crash, even in the middle of a handler, and restart with what they gave to
 *   `out.save`. Their clocks may be set back. A server that is paused or down need not answer.
 * Stage 4: three servers hand out about 500 ids each, and each crashes twice. Par is 3 saves per 100 ids, with a
 *   largest id of at most 1.5 times the number of ids.
 *
 * You may add fields, messages and timers. Instead of handlers, you may import and use `sequential`.
 */
import type { ChallengeConfig, Protocol } from "distlab";

type Message = { kind: "generate"; id: number } | { kind: "ok"; id: number; result: number };
type State = { self: string };

export function server({ servers }: ChallengeConfig): Protocol<State, Message> {
  return {
    name: "unique ids",
    start: (self) => ({ self }),
    onMessage(state, message, from, out) {
      void [servers, state, message, from, out];
    },
  };
}
