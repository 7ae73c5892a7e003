/**
 * Leader election in a ring.
 *
 * Nodes form a ring, and each one sends messages only to the next node. Each node has a different whole number, 0 or
 * higher. All nodes begin at the same time. They must find the highest number, and every node must learn it. Messages
 * may take any amount of time and may overtake each other, but none is lost. In a ring with one node, that node sends
 * to itself.
 *
 * `createNode(number)` returns one node:
 * - `begin()`: called once, before any message arrives. Return the messages for the next node, in order.
 * - `receive(message)`: called for each message that arrives. Return the messages for the next node, in order.
 * - `leader()`: return the leader's number, or `null` until the announcement has reached this node. The winner may
 *   return its own number earlier, as soon as it knows that it has won.
 *
 * There are two kinds of messages: `{ kind: "Candidate", number }`, and `{ kind: "Elected", number }` to announce the
 * leader. The messages must come to an end. With n nodes, n(n + 1)/2 messages are enough to find the leader, and n more
 * to announce it. You may use no more than that.
 *
 * Try it: `npx distlab check 12-leader-election/chang-roberts`, or the Check button on the page.
 */
import type { RingNode } from "distlab";

export function createNode(number: number): RingNode {
  return {
    begin() {
      void number;
      throw new Error("not written yet"); // Your answer goes here, instead of these lines.
    },
    receive(message) {
      void message;
      throw new Error("not written yet"); // And here.
    },
    leader: () => null,
  };
}
