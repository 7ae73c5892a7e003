/**
 * A coordinator recovers from a crash.
 *
 * A coordinator of two-phase commit keeps a log of its transactions, the oldest record first:
 * - `{ kind: "begun", transaction, participants }`, saved before any participant was asked to prepare;
 * - `{ kind: "commit", transaction }` or `{ kind: "abort", transaction }`, saved before any participant was told;
 * - `{ kind: "acknowledged", transaction, by }`: this participant has saved the outcome;
 * - `{ kind: "ended", transaction }`: all participants have acknowledged the outcome. Some time later all records of
 *   that transaction are deleted.
 *
 * The coordinator crashed. It starts again with this log and nothing else: the votes that it had received are lost.
 * Unlike the coordinator of the chapter's summary, it does not ask for them again.
 *
 * - `recover(log)` returns `{ save, tell }`: records that it first adds to its log, and messages `{ to, transaction,
 *   outcome }` that it then sends, in any order. Tell each participant that has not acknowledged the outcome, and tell
 *   it only once. If all have acknowledged it, you may save `ended`. Save nothing more about a transaction that has
 *   ended. An abort need not be saved if the coordinator would decide the same after another crash. The coordinator may
 *   crash again before everything is saved and sent.
 * - `inquired(log, transaction)`: the recovery is over, `log` has the records that `recover` saved, and a participant
 *   asks for the outcome of a transaction. Return the same outcome that the other participants are told. The answer
 *   about a transaction that is not in the log is "abort".
 *
 * Try it: `npx distlab check 17-two-and-three-phase-commit/coordinator-recovery`, or the Check button on the page.
 */
import type { CoordinatorRecord, ToldOutcome } from "distlab";

export function recover(log: CoordinatorRecord[]): { save: CoordinatorRecord[]; tell: ToldOutcome[] } {
  void log;
  throw new Error("not written yet"); // Your answer goes here, instead of these lines.
}

export function inquired(log: CoordinatorRecord[], transaction: string): "commit" | "abort" {
  void [log, transaction];
  throw new Error("not written yet"); // And here.
}
