// Writes the card back only if the two replies differ.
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
        const [one, other] = yield* askTwo(node, "has", card);
        if (one !== other) yield* askTwo(node, "add", card);
        return one! || other!;
      },
    },
  });
