/** Stage 1: a saga. The parcel cannot be undone, so it comes last. */
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Order = { order: string; customer: string; amount: number };

/** A repeat gets the same answers from the services, so it takes the same path. */
function* fulfil(node: SequentialNode, { order, amount }: Order): Steps<void> {
  const key = order;
  const held = (yield* node.call<string>("stock", { kind: "reserve", key, order })) === "held";
  const paid = held && (yield* node.call("pay", { kind: "charge", key, order, amount })) === "paid";
  const shipped = paid && (yield* node.call<string>("carrier", { kind: "ship", key, order })) === "shipped";
  if (paid && !shipped) yield* node.call("pay", { kind: "refund", key });
  if (held && !shipped) yield* node.call("stock", { kind: "release", key });
  yield* node.call("mail", { kind: "notify", order, outcome: shipped ? "shipped" : "failed" });
}

export const server = () =>
  sequential({
    retryMs: 200,
    requests: {
      *place({ order, customer, amount }: Order, node) {
        yield* fulfil(node, { order, customer, amount });
        return "accepted";
      },
    },
  });
