/**
 * The player's search: finds the steps of a run that match a node (`B`), a value (`term=3`), a time (`120–200 ms`) or
 * any text.
 */
import type { PlayerModel, Step } from "./model";

/**
 * The node names and steps to search. They come from a player's model, or from the whole run if the model has only a
 * part.
 */
export interface SearchableSteps {
  readonly names: readonly string[];
  readonly steps: readonly Omit<Step, "y">[];
}

export interface StepMatches {
  /** The trace index at which each matching step begins, for at most `maxMatches` steps. */
  readonly events: readonly number[];
  /** How many steps match. */
  readonly count: number;
}

const maxMatches = 2000;

export const searchableStepsOf = ({ layout, steps }: PlayerModel): SearchableSteps => ({
  names: layout.lanes.map(({ name }) => name),
  steps,
});

type StepPredicate = (step: SearchableSteps["steps"][number]) => boolean;

const timeRangePattern =
  /(?<![\w=.])(?:steps? *)?(\d+(?:\.\d+)?) *(?:ms)? *(?:[-–—]|to|\.\.) *(\d+(?:\.\d+)?)(?: *ms)?/;
const timePattern = /(?<![\w=.])(?:step *(\d+)|(\d+(?:\.\d+)?) *ms\b)/;

/** Finds the steps that match every term of the query. */
export function find({ names, steps }: SearchableSteps, query: string): StepMatches {
  const predicates: StepPredicate[] = [];
  const terms = query
    .slice(0, 200)
    .replaceAll(/ *= */g, "=")
    .replace(timeRangePattern, (_all, from: string, to: string) => {
      predicates.push(({ at }) => Number(from) <= at && at <= Number(to));
      return "";
    })
    .replace(timePattern, (_all, step?: string, ms?: string) => {
      const stepTime = steps.findLast(({ at }) => at <= Number(step ?? ms))?.at;
      predicates.push(({ at }) => at === stepTime);
      return "";
    })
    .split(/[\s,]+/)
    .filter((term) => term !== "");
  predicates.push(...terms.map((term) => predicateFor(term.toLowerCase(), names)));
  const matches =
    predicates.length === 0 ? [] : steps.filter((step) => predicates.every((predicate) => predicate(step)));
  return { events: matches.slice(0, maxMatches).map(({ event }) => event), count: matches.length };
}

/** A step's `log` has its events as text, and `changes` its new roles and fields. A `lane` is a node's index. */
function predicateFor(term: string, names: readonly string[]): StepPredicate {
  const nodeIndex = names.findIndex((name) => name.toLowerCase() === term);
  if (nodeIndex >= 0) return ({ log, changes }) => [...log, ...changes].some((line) => line.lane === nodeIndex);
  const [name, value] = term.split("=");
  if (value === undefined) {
    return ({ text, log, changes }) =>
      [text, ...log.map((line) => line.text), ...changes.map(({ role }) => role ?? "")].some((candidate) =>
        candidate.toLowerCase().includes(term),
      );
  }
  const matchesField = (field: string, fieldValue: string | null | undefined): boolean =>
    field.toLowerCase() === name && fieldValue?.toLowerCase() === value;
  // `name=value` matches if a node's field changes to the value, or if a message carries it.
  return ({ changes, log }) =>
    changes.some(
      ({ role, fields }) =>
        matchesField("role", role) || fields.some(([field, fieldValue]) => matchesField(field, fieldValue)),
    ) || log.some(({ text }) => `${text.toLowerCase()} `.includes(` ${name} ${value} `));
}
