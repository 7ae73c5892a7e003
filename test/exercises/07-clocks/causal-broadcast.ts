/**
 * Causal broadcast.
 *
 * In a chat, every member sends each line directly to all others. No message is lost, but messages overtake each other.
 * Make sure that no member sees a line before it has seen every line that the speaker had seen when speaking:
 *
 * - `broadcast`: this member says `text`. Send `{ kind: "ChatLine", text, clock }` to every other member, and let the
 *   speaker see the line at once.
 * - `receive`: `{ from, line }` has arrived. No line arrives twice. Either this member sees it now, or it waits in
 *   `state.buffer` until this member may see it.
 *
 * To let this member see a line, call `deliverLine(state, { from, line })`, which you may import from `distlab`. It
 * appends the line to `state.seen` and counts it in `state.delivered`: how many lines of each member this member has
 * seen. A member without an entry there counts as 0.
 *
 * What `clock` contains is up to you. Unrelated lines must not wait for each other. Two lines may have the same text.
 * `config.members` lists all members.
 *
 * You may also import `compareVectors`.
 *
 * Try it: `npx distlab check 07-clocks/causal-broadcast`, or the Check button on the page.
 */
import type { CausalBroadcastConfig, CausalBroadcastOut, CausalBroadcastState, Received } from "distlab";

export function broadcast(
  state: CausalBroadcastState,
  text: string,
  out: CausalBroadcastOut,
  config: CausalBroadcastConfig,
): void {
  void [state, text, out, config]; // Replace this line with your code.
}

export function receive(
  state: CausalBroadcastState,
  received: Received,
  out: CausalBroadcastOut,
  config: CausalBroadcastConfig,
): void {
  void [state, received, out, config]; // And this one.
}
