/**
 * Runs the callback of `node.local`, through which sequential code accesses its node's state. The result or error is
 * recorded in the journal (the log of a generator's inputs), since a replay does not run the callback again.
 */
import { frozenCopy, thawedCopy } from "../model/data";
import type { Data, Out } from "../protocol";
import { isSteps, remark } from "./operation";
import type { LocalOut } from "./operation";
import { ownFields } from "../model/own-fields";
import type { LocalOutcome } from "./steps";

/** A callback's recorded outcome: null if it returned undefined, `[result]`, or the description of its error. */
export type LocalEntry = null | readonly [Data] | string;

/** Errors by their descriptions. A journal is plain data, but a `catch` needs the error with its class. */
export type ThrownErrors = Map<string, unknown>;

/**
 * Runs the callback `run`, and returns its outcome as a journal entry. `state.running` is the bookkeeping that
 * `sequential` adds to the user's state, and its `boot` counts the node's starts. `ownFields` strips that bookkeeping
 * from whatever the callback saves or returns.
 * @throws any error of a method of `out`, even if `run` catches it; also where the result is not plain data
 */
export function runLocal(
  run: (state: never, out: LocalOut) => unknown,
  state: { readonly running: { readonly boot: number } },
  out: Out<Data, string, Data>,
  errors: ThrownErrors,
): LocalEntry {
  const { running } = state;
  const outErrors: unknown[] = [];
  const trackErrors = <Result>(action: () => Result): Result => {
    try {
      return action();
    } catch (error) {
      outErrors.push(error);
      throw error;
    }
  };
  const localOut: LocalOut = {
    get localTime() {
      return trackErrors(() => out.localTime);
    },
    send: (to, message) => trackErrors(() => out.send(to, message)),
    save: (data) => trackErrors(() => out.save({ boot: running.boot, data: ownFields(data) })),
    choose: (options) => trackErrors(() => out.choose(options)),
    guard: (name, condition) => trackErrors(() => out.guard(name, condition)),
    invoke: (operation) => trackErrors(() => out.invoke(operation)),
    complete: (result) => trackErrors(() => out.complete(result)),
  };
  let result: unknown;
  try {
    result = run(state as never, localOut);
  } catch (error) {
    if (outErrors.length === 0) return recordError(error, errors);
  }
  if (outErrors.length > 0) throw outErrors[0];
  if (state.running !== running)
    throw new RangeError("node.local set state.running, which sequential adds; rename yours");
  if (isSteps(result))
    throw new TypeError(
      "the function of node.local returned a call or a generator; it cannot wait, so run that outside",
    );
  return result === undefined ? null : [frozenCopy(ownFields(result as Data), "the result of node.local")];
}

function recordError(error: unknown, errors: ThrownErrors): string {
  const description = serialiseError(error, 0);
  if (errors.has(description) && errors.get(description)?.constructor !== error?.constructor)
    remark("node.local threw errors of two classes with one name. Declare the class once, outside the generator.");
  errors.set(description, error);
  return description;
}

/** Serialises an error's class, message, cause and fields. The fields are sorted, so equal errors give equal texts. */
function serialiseError(value: unknown, depth: number): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  const names = depth < 6 ? Object.getOwnPropertyNames(value).filter((name) => name !== "stack") : [];
  const fields = names.toSorted().map((name) => `${name}: ${serialiseError(Reflect.get(value, name), depth + 1)}`);
  const type = value.constructor?.name;
  return `${type} {${fields.join(", ")}}`;
}

/** Decodes a journal entry. The result is a copy, which the user's code may change. */
export function outcomeOf(entry: LocalEntry, errors: ThrownErrors): LocalOutcome {
  if (typeof entry !== "string") return { value: thawedCopy(entry?.[0]) };
  return { error: errors.has(entry) ? errors.get(entry) : new Error(entry) };
}
