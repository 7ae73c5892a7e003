/** Every step can be repeated with the same key, by either worker. Only one thing needs a decision: ship or cancel. */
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

/** The result of a pending charge reaches either worker at any time, so it is passed on through db. */
function* charge(node: SequentialNode, key: string, order: string, amount: number): Steps<string> {
  let status = yield* callPay(node, { kind: "charge", key, order, amount });
  while (status === "pending") {
    yield* node.sleep(200);
    status = (yield* node.call<string | null>("db", { kind: "get", key: `payment/${key}` })) ?? "pending";
  }
  return status;
}

/** The first proposal wins, and every later caller learns it. */
function* decide(node: SequentialNode, order: string, proposal: "ship" | "cancel"): Steps<string> {
  const key = `decision/${order}`;
  yield* node.call("db", { kind: "commit", expect: { [key]: null }, set: { [key]: proposal } });
  return yield* node.call<string>("db", { kind: "get", key });
}

/** False if the order was cancelled before any worker began it. No request can then be on its way, and none follows. */
function* begin(node: SequentialNode, order: string): Steps<boolean> {
  const begun = `begun/${order}`;
  const expect = { [`decision/${order}`]: null };
  if (yield* node.call<boolean>("db", { kind: "commit", expect, set: { [begun]: true } })) return true;
  return (yield* node.call("db", { kind: "get", key: begun })) !== null;
}

/** A repeat gets the same answers from the services, so it takes the same path. */
function* fulfil(node: SequentialNode, { order, amount }: Order): Steps<void> {
  if (!(yield* begin(node, order))) return;
  const key = order;
  const held = (yield* node.call<string>("stock", { kind: "reserve", key, order })) === "held";
  const paid = held && (yield* charge(node, key, order, amount)) === "paid";
  const mayShip = paid && (yield* decide(node, order, "ship")) === "ship";
  const shipped = mayShip && (yield* node.call<string>("carrier", { kind: "ship", key, order })) === "shipped";
  if (paid && !shipped) yield* callPay(node, { kind: "refund", key });
  if (held && !shipped) yield* node.call("stock", { kind: "release", key });
  yield* node.call("mail", { kind: "notify", order, outcome: shipped ? "shipped" : "failed" });
}

export const server = () =>
  sequential({
    retryMs: 200,
    // The relay of the outbox. A crash between its two calls publishes a job twice, which is harmless.
    *main(node) {
      for (;;) {
        yield* node.sleep([200, 400]);
        for (const [key, body] of yield* node.call<[string, Order][]>("db", { kind: "scan", prefix: "outbox/" })) {
          yield* node.call("queue", { kind: "publish", body });
          yield* node.call("db", { kind: "commit", set: { [key]: null } });
        }
      }
    },
    requests: {
      *place({ order, customer, amount }: Order, node) {
        const body = { order, customer, amount };
        const set = { [`order/${order}`]: body, [`outbox/${order}`]: body };
        yield* node.call("db", { kind: "commit", expect: { [`order/${order}`]: null }, set });
        return "accepted";
      },
      *job({ body }: { body: Order }, node) {
        yield* fulfil(node, body);
      },
      *cancel({ order }: { order: string }, node) {
        return (yield* decide(node, order, "cancel")) === "cancel" ? "cancelled" : "too late";
      },
      *webhook({ key, status }: { key: string; status: string }, node) {
        // A charge has only one of these two results, so their order and their copies do not matter.
        if (status !== "paid" && status !== "refused") return;
        yield* node.call("db", { kind: "commit", set: { [`payment/${key}`]: status } });
      },
    },
  });
