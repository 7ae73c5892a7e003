// Charges first, and never waits for a pending charge: its webhook finishes the order before it is acknowledged.
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

function* decide(node: SequentialNode, key: string, reply: string): Steps<string> {
  yield* node.call("db", { kind: "commit", expect: { [key]: null }, set: { [key]: reply } });
  return yield* node.call<string>("db", { kind: "get", key });
}

function* ship(node: SequentialNode, order: string): Steps<boolean> {
  if ((yield* decide(node, order, "too late")) === "cancelled") return false;
  if ((yield* node.call("stock", { kind: "reserve", key: order, order })) !== "held") return false;
  if ((yield* node.call("carrier", { kind: "ship", key: order, order })) === "shipped") return true;
  yield* node.call("stock", { kind: "release", key: order });
  return false;
}

function* finish(node: SequentialNode, order: string, status: string): Steps<void> {
  if (status !== "paid" && status !== "refused") return;
  const shipped = status === "paid" && (yield* ship(node, order));
  yield* node.call("mail", { kind: "notify", order, outcome: shipped ? "shipped" : "failed" });
  if (shipped) return;
  while ((yield* node.call("pay", { kind: "refund", key: order })) === "unknown") yield* node.sleep(100);
}

export const server = () =>
  sequential({
    retryMs: 300,
    *main(node) {
      for (;;) {
        yield* node.sleep(250);
        for (const [row, amount] of yield* node.call<[string, number][]>("db", { kind: "scan", prefix: "new/" })) {
          const order = row.slice("new/".length);
          const status = yield* node.call<string>("pay", { kind: "charge", key: order, order, amount });
          yield* finish(node, order, status);
          if (status !== "unknown") yield* node.call("db", { kind: "commit", set: { [row]: null } });
        }
      }
    },
    requests: {
      *place({ order, amount }: { order: string; amount: number }, node) {
        yield* node.call("db", { kind: "commit", set: { [`new/${order}`]: amount } });
        return "accepted";
      },
      cancel: ({ order }: { order: string }, node) => decide(node, order, "cancelled"),
      webhook: ({ order, status }: { order: string; status: string }, node) => finish(node, order, status),
    },
  });
