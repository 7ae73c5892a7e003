/**
 * `progress` is all that the orchestrator remembers, and it is saved before any request that follows from it. So after
 * a crash it is enough to send the request that belongs to `progress` again.
 */
import type { Deed, OrchestratorOut, OrderProgress, SagaStep } from "distlab";

const steps: SagaStep[] = ["create", "reserve", "charge", "ship"];

function ask({ direction, step }: OrderProgress, out: OrchestratorOut): void {
  const service = steps[step];
  if (direction === "forward" && service !== undefined) out.send(service, { kind: "perform" });
  if (direction === "back" && service !== undefined) out.send(service, { kind: "compensate" });
}

function goOn(progress: OrderProgress, out: OrchestratorOut): void {
  out.save(progress);
  ask(progress, out);
}

export function woke(progress: OrderProgress, out: OrchestratorOut): void {
  goOn(progress, out);
}

export function heard(progress: OrderProgress, service: SagaStep, answer: Deed, out: OrchestratorOut): void {
  if (steps[progress.step] !== service) return;
  if (progress.direction === "forward") {
    if (answer === "done") progress.step += 1;
    else Object.assign(progress, { direction: "back", step: progress.step - 1 });
    if (progress.step === steps.length) progress.direction = "done";
  } else if (progress.direction === "back" && answer === "undone") progress.step -= 1;
  // A late answer to the step says nothing about its compensation.
  else return;
  if (progress.step < 0) progress.direction = "compensated";
  goOn(progress, out);
}

export function waited(progress: OrderProgress, out: OrchestratorOut): void {
  // The silent step stays the current one: it may have been done, and is undone first.
  if (progress.direction === "forward" && progress.step < steps.length - 1) progress.direction = "back";
  goOn(progress, out);
}
