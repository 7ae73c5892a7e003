/** Stage 3: `place` only notes the order, and a loop does the work. A crash would lose the list. */
import { sequential } from "distlab";
import type { CallRequest, SequentialNode, Steps } from "distlab";

type Order = { order: string; customer: string; amount: number };

/** "unknown" is no answer, so ask again with the same key. */
function* callPay(node: SequentialNode, request: CallRequest): Steps<string> {
  for (;;) {
    const result = yield* node.call<string>("pay", request);
    if (result !== "unknown") return result;
    yield* node.sleep(50);
  }
}

/** A repeat gets the same answers from the services, so it takes the same path. */
function* fulfil(node: SequentialNode, { order, amount }: Order): Steps<void> {
  const key = order;
  const held = (yield* node.call<string>("stock", { kind: "reserve", key, order })) === "held";
  const paid = held && (yield* callPay(node, { kind: "charge", key, order, amount })) === "paid";
  const shipped = paid && (yield* node.call<string>("carrier", { kind: "ship", key, order })) === "shipped";
  if (paid && !shipped) yield* callPay(node, { kind: "refund", key });
  if (held && !shipped) yield* node.call("stock", { kind: "release", key });
  yield* node.call("mail", { kind: "notify", order, outcome: shipped ? "shipped" : "failed" });
}

export const server = () =>
  sequential({
    retryMs: 200,
    state: (): { waiting: Order[] } => ({ waiting: [] }),
    *main(node) {
      for (;;) {
        yield* node.sleep(300);
        for (const body of yield* node.local(({ waiting }) => waiting.splice(0))) yield* fulfil(node, body);
      }
    },
    requests: {
      *place({ order, customer, amount }: Order, node) {
        yield* node.local(({ waiting }) => waiting.push({ order, customer, amount }));
        return "accepted";
      },
    },
  });
