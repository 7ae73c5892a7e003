/**
 * Finds behaviour that depends on more than the data in a node's state. The checker gives each handler a fresh copy of that
 * data. The simulator keeps the state itself, with its shared objects, frozen parts and waiting generators. After a
 * search, steps are repeated the simulator's way, and a different result becomes a remark.
 */
import { cloneDraft } from "../../model/data";
import type { Data } from "../../model/data";
import { ownFields } from "../../model/own-fields";
import { handlerName } from "../../step";
import type { Input } from "../../step";

/** One outcome of one handler call. States are given by their numbers. */
export interface LocalStep {
  readonly before: number;
  readonly input: Input;
  readonly after: number;
  /** Repeats the step on this very state. Gives the next state, or undefined if the outcome is not the same. */
  repeat(state: Data): Data | undefined;
}

/** Whether a mutable object occurs twice in the value. */
function hasAlias(value: Data, seen = new Set<object>()): boolean {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return false;
  if (seen.size === seen.add(value).size) return true;
  for (const item of Array.isArray(value) ? value : Object.values(value)) if (hasAlias(item, seen)) return true;
  return false;
}

/** Each pair of paths that lead to one mutable object. */
export function aliasesIn(value: Data, path = "state", seen = new Map<object, string>()): readonly string[] {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return [];
  if (seen.has(value)) return [`${seen.get(value)} and ${path}`];
  seen.set(value, path);
  return Object.keys(value)
    .toSorted()
    .flatMap((key) =>
      aliasesIn(Reflect.get(value, key), Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`, seen),
    );
}

export const aliasAdvice = (aliases: readonly string[]): string =>
  `${aliases.slice(0, 3).join(", and also ")} are one object, which the checker treats as two. ` +
  "Store it once, and refer to it by a key or an index";

/** The most handler runs for each node: to follow shared objects, and to repeat a sample of its histories. */
const aliasRunsMax = 200_000;
const sampleRunsMax = 400;

/** The hidden-state check for one node. */
export class HiddenState {
  /** States as handlers left them, one for each way in which a state shares objects. */
  private readonly aliased = new Map<string, readonly [number: number, state: Data]>();

  /** Called with each state that a handler produces. */
  add(number: number, state: Data): void {
    if (!hasAlias(state)) return;
    const key = `${number} ${aliasesIn(state).join()}`;
    if (!this.aliased.has(key)) this.aliased.set(key, [number, state]);
  }

  /** @param steps all of the node's steps, in the order in which the search found them */
  remarkOn(steps: readonly LocalStep[]): string | undefined {
    return this.followAliases(steps) ?? sampleHistories(steps);
  }

  private followAliases(steps: readonly LocalStep[]): string | undefined {
    if (this.aliased.size === 0) return undefined;
    const stepsFrom = new Map<number, LocalStep[]>();
    for (const step of steps) if (!stepsFrom.get(step.before)?.push(step)) stepsFrom.set(step.before, [step]);
    let runs = 0;
    // The loop also visits the entries that it adds.
    for (const [number, state] of this.aliased.values()) {
      if (runs > aliasRunsMax + steps.length) return `runs may have been left out: ${aliasAdvice(aliasesIn(state))}.`;
      for (const step of stepsFrom.get(number) ?? []) {
        runs++;
        const next = step.repeat(cloneDraft(state));
        if (next === undefined) return `${leftOut(step)} ${aliasAdvice(aliasesIn(state))}.`;
        this.add(step.after, next);
      }
    }
    return undefined;
  }
}

const leftOut = ({ input }: LocalStep): string =>
  `runs were left out, because ${handlerName(input)} has another outcome in a simulation.`;

function sampleHistories(steps: readonly LocalStep[]): string | undefined {
  const firstStepTo = new Map<number, LocalStep>();
  for (const step of steps) if (!firstStepTo.has(step.after)) firstStepTo.set(step.after, step);
  const repeated = new Set<LocalStep>();
  for (let count = 1, runs = 0; count <= steps.length && runs < sampleRunsMax; count++) {
    // A large prime stride spreads the sample over the whole search.
    const last = steps[(count * 15_485_863) % steps.length]!;
    if (repeated.has(last)) continue;
    const history = [last];
    for (
      let step: LocalStep | undefined = last;
      step && step.input.kind !== "start" && history.length <= sampleRunsMax;
    ) {
      step = firstStepTo.get(step.before);
      if (step) history.push(step);
    }
    runs += history.length;
    // With symmetry, a state may have been reached only under other names.
    if (history.at(-1)!.input.kind !== "start") continue;
    for (const step of history) repeated.add(step);
    const differing = firstDiffering(history.toReversed());
    if (differing)
      return (
        `${leftOut(differing)} The checker keeps only the data in a state: not the order of fields, not that a stored ` +
        "message is frozen, and no link to a variable outside. Sort keys, and store copies."
      );
  }
  return undefined;
}

function firstDiffering([start, ...rest]: readonly LocalStep[]): LocalStep | undefined {
  let state = start!.repeat(null);
  if (state === undefined) return start;
  // Working on a copy protects the user's constants. Only sequential code needs the state itself, for its variables.
  const isInPlace = ownFields(state) !== state && !hasAlias([state, start!.repeat(null) ?? null]);
  for (const step of rest) {
    state = step.repeat(isInPlace ? state : cloneDraft(state));
    if (state === undefined) return step;
  }
  return undefined;
}
