/**
 * Repair: the stolen card.
 *
 * While a block is in progress, only one replica may have the card, so one quorum sees it and the next does not. A
 * read that answers true therefore first stores the card at two replicas. Every later quorum contains one of them.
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
        const isBlocked = replies.includes(true);
        if (isBlocked) yield* askTwo(node, "add", card);
        return isBlocked;
      },
    },
  });
