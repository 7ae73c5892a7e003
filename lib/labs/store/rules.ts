/** The store's rules as the judge takes them: the ledger after every step, linearizability, and the goals of stalls. */
import type { Operation, World } from "../../protocol";
import { checkLinearizable, models } from "../../verify/history";
import type { LabGoal, LabRule, LabScene, LabStall } from "../scene";
import { missingAnswer, missingCommit, missingLeader } from "./calm";
import { Ledger } from "./ledger";
import { storeStory } from "./story";
import type { StoreSystem } from "./system";
import type { StoreConfig } from "./types";

export const model = models.keyValue();

/** Each run has its own world, and so its own ledger. */
export class Ledgers {
  private readonly byWorld = new WeakMap<World, Ledger>();
  private next: Ledger | undefined;

  constructor(private readonly config: StoreConfig) {}

  /** The ledger of the run that is about to start. */
  ofNextRun(system: StoreSystem): Ledger {
    return (this.next = new Ledger(system, this.config));
  }

  of(world: World, system: StoreSystem): Ledger {
    let ledger = this.byWorld.get(world);
    if (ledger === undefined) this.byWorld.set(world, (ledger = this.next ?? new Ledger(system, this.config)));
    this.next = undefined;
    return ledger;
  }
}

export function storeRules(
  config: StoreConfig,
  ledgers: Ledgers,
  looksAtView: boolean,
): Pick<LabScene, "config" | "safety" | "costlySafety" | "goalOf" | "story" | "isAsynchronous"> {
  return {
    config,
    ...(looksAtView && { safety: (world, system) => ledgers.of(world, system).observe(world) }),
    costlySafety: afterAnswers(linearizability),
    goalOf: (stall) => goalOf(stall, ledgers),
    story: (problem, steps) => storeStory(problem, steps, config.servers),
    isAsynchronous: true,
  };
}

const linearizability: LabRule = ({ history }) => {
  const { verdict, why } = checkLinearizable(history, model);
  if (verdict !== "violation" && verdict !== "unknown") return undefined;
  // A shrunk run has no times, so the sentence names none.
  const untimed = verdict === "violation" ? checkLinearizable(history, model, { time: "order" }) : undefined;
  const sentence = untimed?.verdict === verdict ? untimed.why : why;
  return {
    rule: "the answers are linearizable",
    sentence,
    about: { isLastAnswer: true },
    isUndecided: verdict === "unknown",
  };
};

/** Wraps a rule so that it is checked only after a new reply. */
function afterAnswers(rule: LabRule): LabRule {
  const counts = new WeakMap<World, number>();
  return (world, system) => {
    let count = 0;
    for (const { returned } of world.history) if (returned !== undefined) count += 1;
    if (count === (counts.get(world) ?? 0)) return undefined;
    counts.set(world, count);
    return rule(world, system);
  };
}

/** A goal is first evaluated when the faults end, and is about what had happened by then. */
function goalOf({ goal, connected }: LabStall, ledgers: Ledgers): LabGoal {
  if (goal === "answers") return { isAnswers: true, missing: ({ history }) => missingAnswer(history, connected) };
  const atCalm = new WeakMap<World, { readonly top: number; readonly history: readonly Operation[] }>();
  const missing: LabRule = (world, system) => {
    const ledger = ledgers.of(world, system);
    if (goal === "leader") return missingLeader(ledger, connected);
    if (!atCalm.has(world)) atCalm.set(world, { top: ledger.top, history: world.history.map((one) => ({ ...one })) });
    const { top, history } = atCalm.get(world)!;
    return goal === "catching up" ? missingCommit(ledger, connected, top) : ledger.explains(history);
  };
  if (goal !== "answers in the log") return { missing };
  return { missing, sign: afterAnswers((world, system) => ledgers.of(world, system).explains(world.history)) };
}
