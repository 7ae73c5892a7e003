/** Unique ids: each server has its own numbers, and reserves them on its disk a block at a time. */
import type { ChallengeConfig, Protocol } from "distlab";

type Message = { kind: "generate"; id: number } | { kind: "ok"; id: number; result: number };
type State = { place: number; next: number; reserved: number };

/** A larger block means fewer saves, and more numbers that a crash leaves unused. */
const block = 50;

export function server({ servers }: ChallengeConfig): Protocol<State, Message, never, number> {
  return {
    name: "unique ids",
    start(self, saved) {
      // Any number of the reserved block may have been handed out, so the rest of the block is skipped.
      return { place: servers.indexOf(self), next: saved ?? 0, reserved: saved ?? 0 };
    },
    onMessage(state, message, from, out) {
      // Of n servers, each takes every nth number. That needs no messages, so no partition can stop it.
      const result = state.next * servers.length + state.place;
      if (state.next === state.reserved) {
        state.reserved += block;
        out.save(state.reserved);
      }
      state.next += 1;
      out.send(from, { kind: "ok", id: message.id, result });
    },
  };
}
