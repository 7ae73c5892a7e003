// Notes which replica has the card, and waits for one of the other two to store it.
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Card = { card: string };

const replicas = ["north", "south", "west"];

function* holder(node: SequentialNode, replica: string, card: string): Steps<string[]> {
  return (yield* node.call<boolean>(replica, { kind: "has", card })) ? [replica] : [];
}

export const server = () =>
  sequential({
    requests: {
      *block({ card }: Card, node) {
        yield* node.first(
          2,
          replicas.map((replica) => node.call(replica, { kind: "add", card })),
        );
      },
      *isBlocked({ card }: Card, node) {
        const holders = (yield* node.first(
          2,
          replicas.map((replica) => holder(node, replica, card)),
        )).flat();
        if (holders.length !== 1) return holders.length === 2;
        const others = replicas.filter((replica) => replica !== holders[0]);
        yield* node.first(
          1,
          others.map((replica) => node.call(replica, { kind: "add", card })),
        );
        return true;
      },
    },
  });
