/**
 * The next step of a saga.
 *
 * An order goes through four services, in this order: create, reserve, charge, ship. `next` takes the state of each
 * step and returns what to do now.
 *
 * A step is `unknown` (never asked for), `asked` (no answer yet), `done`, `refused`, `undoing` (asked to undo it, no
 * answer yet) or `undone`. `impatient` is true if the orchestrator has waited for too long. Ignore it if no answer is
 * missing.
 *
 * Return `{ requests, ended }`. `requests` lists what to ask the services for, such as `{ kind: "Do", step: "reserve"
 * }` or `{ kind: "Undo", step: "create" }`; it may be empty while you wait. `ended` is "done" when all four steps are
 * done, "compensated" when the order has turned back and nothing is left to undo, and `null` until then.
 *
 * - Forward: ask for a step when all steps before it are done.
 * - A refusal turns the order back: undo every step that was done or may have been done, one by one or all at once, in
 *   any order.
 * - A missing answer turns the order back too: the service may have done its step. But shipping is the pivot, which
 *   cannot be undone. If its answer is missing, ask again. It may still refuse.
 * - An order that has turned back never goes forward again.
 * - A service does a step only once, however often you ask. While the order goes forward, you may repeat the request
 *   whose answer is missing, but not one that was answered.
 * - A step that was refused needs no undoing. A request to undo may be lost: ask again when `impatient` is true.
 *
 * Try it: `npx distlab check 18-sagas/order-saga`, or the Check button on the page.
 */
import type { OrderStanding, SagaNext } from "distlab";

export function next(order: OrderStanding, impatient: boolean): SagaNext {
  void [order, impatient]; // order: { create, reserve, charge, ship }
  throw new Error("not written yet"); // Your answer goes here, instead of these lines.
}
