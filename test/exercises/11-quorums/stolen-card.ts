/**
 * Repair: the stolen card.
 *
 * A bank keeps its list of blocked cards on three replicas. This program runs on two servers, A and B. The complaint
 * from production: "One till refused a stolen card as blocked. A moment later, the next till accepted it."
 *
 * A card is never unblocked. Once its `block` is answered, or any client has been told that it is blocked, every later
 * `isBlocked` must return true. For a card that no client has asked to block, it returns false.
 *
 * The replicas are `north`, `south` and `west`. One of them can be lost for ever.
 *
 * - `add { card }` stores a card, and returns true.
 * - `has { card }` returns whether the replica has the card.
 *
 * You may change anything in this file. Check it first, and read what happens. When you have settled one complaint, the
 * check brings the next. All the rules are at the end of the file, but you need not read them yet.
 *
 * Try it: `npx distlab check 11-quorums/stolen-card`, or the Check button on the page.
 */
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Card = { card: string };

const replicas = ["north", "south", "west"];

/** Sends a request to all replicas, and returns the first two replies. */
function* askTwo(node: SequentialNode, kind: string, card: string): Steps<boolean[]> {
  const calls = replicas.map((replica) => node.call<boolean>(replica, { kind, card }));
  return yield* node.first(2, calls);
}

export const server = () =>
  sequential({
    requests: {
      *block({ card }: Card, node) {
        yield* askTwo(node, "add", card);
      },
      *isBlocked({ card }: Card, node) {
        const replies = yield* askTwo(node, "has", card);
        return replies.includes(true);
      },
    },
  });

// You need not change anything below this line.

/**
 * #### All the rules
 *
 * A card is never unblocked. Repair the program so that these rules hold:
 *
 * - `isBlocked { card }` returns true if it begins after a `block` of that card was answered, or after any client was
 *   told that the card is blocked.
 * - It returns false if no client has asked to block the card. Otherwise, either reply is right.
 *
 * The services are the replicas `north`, `south` and `west`, which do not talk to each other. `add { card }` stores a
 * card and returns true. `has { card }` returns whether the replica has it.
 *
 * Any one replica can become unreachable for ever, and every request must still be answered.
 *
 * #### What can go wrong
 *
 * - **Messages** can be lost, arrive twice, or be delayed for any time, so they can overtake each other.
 * - **Any node** can pause for any time. A server can crash at any moment, and restarts with only what it has saved.
 * - **A client** repeats its request until it is answered, also at the other server, so your handler can run several
 *   times for one request, even at the same time.
 * - **A service** never loses its state. It applies each request in one atomic step, but may put that off for any time.
 * - **`node.call`** repeats its message every second until the reply arrives. The services recognise such repeats, so
 *   one call takes effect at most once; a second call is a new request. A call can still take effect after you have
 *   given up on it, or after a crash.
 * - **The deadline:** every request must be answered within 30 seconds after the faults end.
 *
 * You may import `sequential` (see docs/sequential-code.md).
 */
