/**
 * A checkout
 *
 * Write the worker of a shop. It accepts orders, reserves the goods, charges the customer, ships a parcel, and
 * mails the outcome. No customer may be charged twice, or pay for nothing. Chapter 26 has the rules and the stages.
 *
 * Call a service like this: `yield* node.call("stock", { kind: "reserve", key, order })`. With
 * `node: CheckoutNode`, the editor completes and checks requests and replies.
 *
 *   stock    reserve { key, order }          "held", "refused" or "conflict"
 *            release { key }                 "released" or "not found"
 *   pay      charge { key, order, amount }   "paid", "refused", "conflict", "unknown" or "pending"
 *            refund { key }                  "refunded", "not found" or "unknown"
 *   carrier  ship { key, order }             "shipped", "refused" or "conflict"
 *   mail     notify { order, outcome }       null; the outcome is "shipped" or "failed"
 *   db       get { key }                     the value, or null
 *            scan { prefix }                 a list of [key, value]
 *            commit { expect, set }          true or false
 *   queue    publish { body }                null; a worker then gets the request job { body }
 */
import { sequential } from "distlab";
import type { CheckoutNode } from "distlab";

type Order = { order: string; customer: string; amount: number };

export const server = () =>
  sequential({
    retryMs: 200,
    requests: {
      *place({ order }: Order, node: CheckoutNode) {
        yield* node.call("stock", { kind: "reserve", key: order, order });
        return "accepted";
      },
    },
  });
