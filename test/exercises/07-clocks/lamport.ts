/**
 * Lamport clocks.
 *
 * `stamp` gets the events of several nodes, in an order in which they may have happened: every message is sent before
 * it is received. It returns the Lamport time of each event, by the rule in "Before, without a clock". Every clock
 * starts at 0, and all three kinds of event count. A message may be received by several nodes, or by none. Each node
 * and each message has a different name: a letter, or a letter and a number, such as "A10".
 *
 * `compare` puts all events in one order, which is the same for everyone: it returns a negative number if `left` comes
 * first, and a positive one if `right` does. An event with a smaller `clock` comes first. Two events of different nodes
 * may have the same `clock`; then order them by the names of their nodes, in any fixed way. `compare` never returns 0
 * for two different events.
 *
 * Try it: `npx distlab check 07-clocks/lamport`, or the Check button on the page.
 */
import type { ClockedEvent, NumberedEvent } from "distlab";

// An event is one of these. `message` is the name of the message, and carries no time.
//   { kind: "local", node: "A" }
//   { kind: "send", node: "A", message: "m1" }
//   { kind: "receive", node: "B", message: "m1" }
export function stamp(events: ClockedEvent[]): number[] {
  void events;
  throw new Error("not written yet"); // Replace these lines with your code.
}

// Here an event is { clock: 3, node: "A" }, where `clock` is its Lamport time.
export function compare(left: NumberedEvent, right: NumberedEvent): number {
  void [left, right];
  throw new Error("not written yet"); // And this one.
}
