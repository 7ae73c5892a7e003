/**
 * Build a store.
 *
 * A replicated key-value store, in six stages. Chapter 24 has the specification of each stage; begin with stage 1, one
 * server that applies each command exactly once, through retries and crashes.
 *
 * The design is yours. Keep the two exports, `server` and `view`, and change the types below as your store grows.
 */
import type { Protocol, StoreConfig, StoreReply, StoreRequest, StoreView } from "distlab";

/** What a server has in its memory. A crash erases it. */
type State = { data: Record<string, string> };
/** What a server passes to `out.save`, and what `start` gets back after a crash. */
type Saved = null;
type Message = StoreRequest | StoreReply;
/** The names of your timers, for example `"election" | "heartbeat"`. */
type Timer = never;

export function server(config: StoreConfig): Protocol<State, Message, Timer, Saved> {
  return {
    name: "store",
    start(self, saved, out) {
      void [config, self, saved, out];
      return { data: {} };
    },
    onMessage(state, message, from, out) {
      void [state, message, from, out];
    },
  };
}

/** What the judge sees of a server. It matters from stage 2 on. */
export function view(state: State): StoreView {
  void [state];
  return { leads: null, compacted: 0, committed: [] };
}
