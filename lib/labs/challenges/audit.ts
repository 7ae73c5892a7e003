/**
 * A challenge's safety and liveness rules for the simulator and the shrinker. They run after every event, so they are
 * incremental.
 */
import type { Millis, World } from "../../protocol";
import type { CallRequest } from "../../sequential";
import type { LabProblem } from "../scene";
import { afterTheDeadline } from "./challenge";
import type { Asked, Auditor, Cast, Challenge, Objection } from "./challenge";

/** Feeds one run's history to an auditor as the history grows. */
class Reading {
  fault: Objection | undefined;
  private read = 0;
  /** The history index of each client's latest operation, while it is open. */
  private readonly open = new Map<string, number>();
  private calmAtMs: Millis | undefined;
  private verdict: true | Objection | undefined;

  constructor(private readonly auditor: Auditor<CallRequest>) {}

  catchUp(history: readonly Asked<CallRequest>[]): void {
    for (; this.read < history.length; this.read++) {
      this.auditor.invoked(history[this.read]!);
      this.open.set(history[this.read]!.client, this.read);
    }
    for (const [client, place] of this.open) {
      if (history[place]!.returned === undefined) continue;
      this.open.delete(client);
      this.fault ??= this.auditor.answered(history[place]!);
      this.verdict = undefined;
    }
  }

  isSettled(history: readonly Asked<CallRequest>[], calmAtMs?: Millis): true | Objection {
    const sinceMs = (this.calmAtMs ??= calmAtMs ?? history.at(-1)?.invoked ?? -1);
    return (this.verdict ??= this.auditor.missing(history.filter(({ invoked }) => invoked > sinceMs)) ?? true);
  }
}

const problemOf = (rule: string, objection: Objection): LabProblem =>
  typeof objection === "string" ? { rule, sentence: objection } : { rule, ...objection };

type Rule = (world: World) => LabProblem | undefined;

/** @param calmAtMs when the faults end. Default: when `liveness` is first called. */
export function challengeRules(
  challenge: Challenge,
  cast: Cast,
  calmAtMs?: Millis,
): { readonly safety: Rule; readonly liveness: Rule } {
  const readings = new WeakMap<World, Reading>();
  const historyOf = (world: World): readonly Asked<CallRequest>[] => world.history as readonly Asked<CallRequest>[];
  const readingOf = (world: World): Reading => {
    let reading = readings.get(world);
    if (reading === undefined) readings.set(world, (reading = new Reading(challenge.auditor(cast))));
    reading.catchUp(historyOf(world));
    return reading;
  };
  return {
    safety(world) {
      const { fault } = readingOf(world);
      return fault === undefined ? undefined : problemOf(challenge.rule, fault);
    },
    liveness(world) {
      const missing = readingOf(world).isSettled(historyOf(world), calmAtMs);
      if (missing === true) return undefined;
      const problem = problemOf("the servers make progress within the deadline", missing);
      return { ...problem, sentence: afterTheDeadline(problem.sentence) };
    },
  };
}
