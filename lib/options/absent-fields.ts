/**
 * Finds the top-level fields that a property reads and no state has. A misspelt field is `undefined` everywhere, so a
 * claim such as `state.phse !== "commit"` always holds. In a sample of its calls, the property gets stand-ins that
 * report such reads; a field that it misses there is then looked for in the other states too.
 */
import type { Data } from "../protocol";
import { nearest } from "./nearest";

/** What properties have read in some runs, as plain data. */
export interface FieldReads {
  /** The fields that a property has read, and that are not in `present`. */
  readonly absent: readonly { readonly property: string; readonly field: string }[];
  /** The fields that some state has. */
  readonly present: readonly string[];
}

export const noFieldReads: FieldReads = { absent: [], present: [] };

/** The reads of two sets of runs. A field that is present in either set is not absent. */
export function fieldReadsOfBoth(left: FieldReads, right: FieldReads): FieldReads {
  const present = new Set([...left.present, ...right.present]);
  const reads = [...left.absent, ...right.absent].filter(({ field }) => !present.has(field));
  return { absent: [...new Map(reads.map((read) => [JSON.stringify(read), read])).values()], present: [...present] };
}

const maxListedFields = 12;

/** A warning for each absent field. */
export function remarksOnAbsentFields({ absent, present }: FieldReads): readonly string[] {
  return absent.map(
    ({ property, field }) =>
      `No state that was checked has the field \`${field}\`, which the property "${property}" reads. ` +
      suggestionFor(field, present.toSorted()),
  );
}

function suggestionFor(field: string, present: readonly string[]): string {
  const nearestField = nearest(field, present);
  if (nearestField !== undefined) return `Did you mean \`${nearestField}\`?`;
  const optional = "If the field is optional, it may never have been set.";
  if (present.length === 0) return `${optional} The states have no fields.`;
  const rest = present.length > maxListedFields ? ` and ${present.length - maxListedFields} more` : "";
  return `${optional} The fields are ${present.slice(0, maxListedFields).join(", ")}${rest}.`;
}

/** The next index of a sample that takes all states at first, and then ever fewer. */
export const nextSampled = (index: number, density: number): number => index + 1 + Math.floor(index / density);

const hasFields = (state: Data): state is { readonly [field: string]: Data } =>
  typeof state === "object" && state !== null && !Array.isArray(state);

/** Receives the absent fields that are read, while a call is watched. */
let onMiss: ((field: string) => void) | undefined;

/** A state keeps its stand-in, so that a property can compare states by identity. */
const standIns = new WeakMap<object, object>();

/** Unlike a copy with a watchful prototype, a proxy stays current, and is strictly deep-equal to plain data. */
const reportMisses: ProxyHandler<object> = {
  get(state, field): unknown {
    // JSON.stringify asks every object for `toJSON`.
    if (typeof field === "string" && field !== "toJSON" && !(field in state)) onMiss?.(field);
    return Reflect.get(state, field);
  },
};

/** The state as a property gets it: a stand-in during `FieldWatch.watch`, and otherwise the state itself. */
export function watchable<State extends Data>(state: State): State {
  if (onMiss === undefined || !hasFields(state)) return state;
  if (!standIns.has(state)) standIns.set(state, new Proxy(state, reportMisses));
  return standIns.get(state) as State;
}

export class FieldWatch {
  private readonly present = new Set<string>();
  /** The properties that have read each field that no state has had so far. */
  private readonly readersByAbsentField = new Map<string, Set<string>>();
  /** The properties that clone a state, and so cannot be given stand-ins. */
  private readonly unwatched = new Set<string>();

  /** Whether a property has read a field that no state has had so far. */
  get hasAbsent(): boolean {
    return this.readersByAbsentField.size > 0;
  }

  get reads(): FieldReads {
    const absent = [...this.readersByAbsentField].flatMap(([field, readers]) =>
      [...readers].map((property) => ({ property, field })),
    );
    return { absent, present: [...this.present] };
  }

  /** Makes a call of the named property, and notes the absent fields that it reads. */
  watch<Result>(property: string, call: () => Result): Result {
    if (this.unwatched.has(property)) return call();
    onMiss = (field) => this.noteMiss(property, field);
    try {
      return call();
    } catch (error) {
      if (!/DataCloneError|could not be cloned/.test(String(error))) throw error;
    } finally {
      onMiss = undefined;
    }
    // structuredClone refuses a proxy, which has cut the call short.
    this.unwatched.add(property);
    return call();
  }

  /** Wraps a property for a search, so that about 700 of a million calls are watched, most of them early. */
  sampled<Argument, Result>(property: string, judge: (argument: Argument) => Result): (argument: Argument) => Result {
    const watched = (argument: Argument): Result => this.watch(property, () => judge(argument));
    let callCount = 0;
    let nextWatched = 0;
    return (argument) => {
      if (callCount++ !== nextWatched) return judge(argument);
      nextWatched = nextSampled(nextWatched, 64);
      return watched(argument);
    };
  }

  /** Records that a state with these fields exists. */
  noteState(state: Data): void {
    if (!hasFields(state)) return;
    for (const field in state) {
      if (this.present.has(field)) continue;
      this.present.add(field);
      this.readersByAbsentField.delete(field);
    }
  }

  private noteMiss(reader: string, field: string): void {
    if (this.present.has(field)) return;
    this.readersByAbsentField.set(field, (this.readersByAbsentField.get(field) ?? new Set<string>()).add(reader));
  }
}
