/**
 * A challenge's safety and liveness rules for the simulator and the shrinker. They run after every event, so they are
 * incremental.
 */
import type { Millis, World } from "../../protocol";
import type { CallRequest } from "../../sequential";
import type { LabProblem } from "../scene";
import { afterTheDeadline } from "./challenge";
import type { Asked, Auditor, Cast, Challenge, Objection } from "./challenge";

/** Feeds one run's growing history to an auditor: the challenge's checker of replies. */
class HistoryAudit {
  fault: Objection | undefined;
  private read = 0;
  /** The history index of each client's latest operation, until the operation is answered. */
  private readonly open = new Map<string, number>();
  private calmAtMs: Millis | undefined;
  private verdict: true | Objection | undefined;

  constructor(private readonly auditor: Auditor<CallRequest>) {}

  catchUp(history: readonly Asked<CallRequest>[]): void {
    for (; this.read < history.length; this.read++) {
      this.auditor.invoked(history[this.read]!);
      this.open.set(history[this.read]!.client, this.read);
    }
    for (const [client, index] of this.open) {
      if (history[index]!.returned === undefined) continue;
      this.open.delete(client);
      this.fault ??= this.auditor.answered(history[index]!);
      this.verdict = undefined;
    }
  }

  isSettled(history: readonly Asked<CallRequest>[], calmAtMs?: Millis): true | Objection {
    const sinceMs = (this.calmAtMs ??= calmAtMs ?? history.at(-1)?.invoked ?? -1);
    return (this.verdict ??= this.auditor.missing(history.filter(({ invoked }) => invoked > sinceMs)) ?? true);
  }
}

const problemOf = (rule: string, violation: Objection): LabProblem =>
  typeof violation === "string" ? { rule, sentence: violation } : { rule, ...violation };

type Rule = (world: World) => LabProblem | undefined;

/**
 * Creates the safety and liveness rules for a challenge's runs.
 * @param calmAtMs when the faults end. Default: when `liveness` is first called.
 */
export function challengeRules(
  challenge: Challenge,
  nodes: Cast,
  calmAtMs?: Millis,
): { readonly safety: Rule; readonly liveness: Rule } {
  const audits = new WeakMap<World, HistoryAudit>();
  const historyOf = (world: World): readonly Asked<CallRequest>[] => world.history as readonly Asked<CallRequest>[];
  const updatedAuditOf = (world: World): HistoryAudit => {
    let audit = audits.get(world);
    if (audit === undefined) audits.set(world, (audit = new HistoryAudit(challenge.auditor(nodes))));
    audit.catchUp(historyOf(world));
    return audit;
  };
  return {
    safety(world) {
      const { fault: violation } = updatedAuditOf(world);
      return violation === undefined ? undefined : problemOf(challenge.rule, violation);
    },
    liveness(world) {
      const unmetGoal = updatedAuditOf(world).isSettled(historyOf(world), calmAtMs);
      if (unmetGoal === true) return undefined;
      const problem = problemOf("the servers make progress within the deadline", unmetGoal);
      return { ...problem, sentence: afterTheDeadline(problem.sentence) };
    },
  };
}
