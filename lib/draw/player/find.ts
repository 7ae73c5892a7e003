/**
 * Finds moments of a run by what a reader types: a node (`B`), a value (`term=3`), a time (`120–200 ms`), or any words.
 */
import type { PlayerModel, Step } from "./model";

/** The steps to search: a model, or all steps of a run of which a model has only a part. */
export interface Searched {
  readonly names: readonly string[];
  readonly steps: readonly Omit<Step, "y">[];
}

export interface Finds {
  /** The trace indices of the first matching steps' events. */
  readonly events: readonly number[];
  /** How many steps match. */
  readonly count: number;
}

const findsMost = 2000;

export const searchedOf = ({ layout, steps }: PlayerModel): Searched => ({
  names: layout.lanes.map(({ name }) => name),
  steps,
});

type Test = (step: Searched["steps"][number]) => boolean;

const range = /(?<![\w=.])(?:steps? *)?(\d+(?:\.\d+)?) *(?:ms)? *(?:[-–—]|to|\.\.) *(\d+(?:\.\d+)?)(?: *ms)?/;
const moment = /(?<![\w=.])(?:step *(\d+)|(\d+(?:\.\d+)?) *ms\b)/;

/** Finds the steps that match every term of the query. */
export function find({ names, steps }: Searched, query: string): Finds {
  const tests: Test[] = [];
  const words = query
    .slice(0, 200)
    .replaceAll(/ *= */g, "=")
    .replace(range, (_all, from: string, to: string) => {
      tests.push(({ at }) => Number(from) <= at && at <= Number(to));
      return "";
    })
    .replace(moment, (_all, step?: string, ms?: string) => {
      const then = steps.findLast(({ at }) => at <= Number(step ?? ms))?.at;
      tests.push(({ at }) => at === then);
      return "";
    })
    .split(/[\s,]+/)
    .filter((word) => word !== "");
  tests.push(...words.map((word) => testOf(word.toLowerCase(), names)));
  const found = tests.length === 0 ? [] : steps.filter((step) => tests.every((test) => test(step)));
  return { events: found.slice(0, findsMost).map(({ event }) => event), count: found.length };
}

function testOf(word: string, names: readonly string[]): Test {
  const lane = names.findIndex((name) => name.toLowerCase() === word);
  if (lane >= 0) return ({ log, changes }) => [...log, ...changes].some((line) => line.lane === lane);
  const [name, value] = word.split("=");
  if (value === undefined) {
    return ({ text, log, changes }) =>
      [text, ...log.map((line) => line.text), ...changes.map(({ role }) => role ?? "")].some((said) =>
        said.toLowerCase().includes(word),
      );
  }
  const isIt = (field: string, is: string | null | undefined): boolean =>
    field.toLowerCase() === name && is?.toLowerCase() === value;
  // A node takes the value, or a message carries it.
  return ({ changes, log }) =>
    changes.some(({ role, fields }) => isIt("role", role) || fields.some(([field, is]) => isIt(field, is))) ||
    log.some(({ text }) => `${text.toLowerCase()} `.includes(` ${name} ${value} `));
}
