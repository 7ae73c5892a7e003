/**
 * An orchestrator that survives crashes.
 *
 * Write lines 1 to 6 of the chapter's summary as three handlers, for one order. It must end with all four steps in
 * effect, or with none. The last step, ship, is the pivot.
 *
 * Ask a service with `out.send(serviceOf(step), { kind: "perform" })` or `{ kind: "compensate" }`. The services follow
 * lines 8 and 9, and answer with their record.
 *
 * - `woke`: the orchestrator starts, with `{ direction: "forward", step: 0 }` or, after a crash, with what it saved.
 * - `heard`: a service answers. The answer may be late or repeated, and belong to an earlier request.
 * - `waited`: no answer has arrived for a long time. Messages can be lost, and nothing is retried for you: where the
 *   summary has no timeout, ask again.
 *
 * Change `progress` in place. The log is a local disk, `out.save(progress)`, so you do not need line 7. Unlike the
 * summary, save every change of `progress`, also on the way back and at the end. A crash can follow any `send` or
 * `save`. When the order has ended, only `woke` is still called.
 *
 * Try it: `npx distlab check 18-sagas/resumable-orchestrator`, or the Check button on the page.
 */
import type { OrchestratorOut } from "distlab";

const steps = ["create", "reserve", "charge", "ship"];
/** The service of a step from 0 to 3. */
export const serviceOf = (step: number): string => steps[step]!;

type OrderProgress = {
  /** "back" is the summary's `undoing`. A complete order ends as "done", and a cancelled one as "compensated". */
  direction: "forward" | "back" | "done" | "compensated";
  /** The index of the step whose answer is awaited. It does not matter once the order has ended. */
  step: number;
};
type Answer = "done" | "refused" | "undone";

export function woke(progress: OrderProgress, out: OrchestratorOut): void {
  void [progress, out]; // Your answer goes here, instead of this line.
}

export function heard(progress: OrderProgress, service: string, answer: Answer, out: OrchestratorOut): void {
  void [progress, service, answer, out]; // And here.
}

export function waited(progress: OrderProgress, out: OrchestratorOut): void {
  void [progress, out]; // And here.
}
