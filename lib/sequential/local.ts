/** Runs the function of a `node.local`, and records how it ended, since a replay does not run it again. */
import { frozenCopy, thawedCopy } from "../model/data";
import type { Data, Out } from "../protocol";
import { isSteps, remark } from "./operation";
import type { LocalOut } from "./operation";
import { ownFields } from "../model/own-fields";
import type { LocalOutcome } from "./steps";

/** A journal entry: null for undefined, a result in a list, or the description of an error. */
export type LocalEntry = null | readonly [Data] | string;

/** Errors by their descriptions. A journal is plain data, but a `catch` needs the error with its class. */
export type ThrownErrors = Map<string, unknown>;

/** @throws what `out` throws, even if `run` catches it, and where the result is not plain data */
export function runLocal(
  run: (state: never, out: LocalOut) => unknown,
  state: { readonly running: { readonly boot: number } },
  out: Out<Data, string, Data>,
  errors: ThrownErrors,
): LocalEntry {
  const { running } = state;
  const refusals: unknown[] = [];
  const ask = <Result>(request: () => Result): Result => {
    try {
      return request();
    } catch (error) {
      refusals.push(error);
      throw error;
    }
  };
  const own: LocalOut = {
    get localTime() {
      return ask(() => out.localTime);
    },
    send: (to, message) => ask(() => out.send(to, message)),
    save: (data) => ask(() => out.save({ boot: running.boot, data: ownFields(data) })),
    choose: (options) => ask(() => out.choose(options)),
    guard: (name, condition) => ask(() => out.guard(name, condition)),
    invoke: (operation) => ask(() => out.invoke(operation)),
    complete: (result) => ask(() => out.complete(result)),
  };
  let result: unknown;
  try {
    result = run(state as never, own);
  } catch (error) {
    if (refusals.length === 0) return recordError(error, errors);
  }
  if (refusals.length > 0) throw refusals[0];
  if (state.running !== running)
    throw new RangeError("node.local set state.running, which sequential adds; rename yours");
  if (isSteps(result))
    throw new TypeError(
      "the function of node.local returned a call or a generator; it cannot wait, so run that outside",
    );
  return result === undefined ? null : [frozenCopy(ownFields(result as Data), "the result of node.local")];
}

function recordError(error: unknown, errors: ThrownErrors): string {
  const description = describe(error, 0);
  if (errors.has(description) && errors.get(description)?.constructor !== error?.constructor)
    remark("node.local threw errors of two classes with one name. Declare the class once, outside the generator.");
  errors.set(description, error);
  return description;
}

/** An error's class, message, cause and fields, whatever their order. */
function describe(value: unknown, depth: number): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  const names = depth < 6 ? Object.getOwnPropertyNames(value).filter((name) => name !== "stack") : [];
  const fields = names.toSorted().map((name) => `${name}: ${describe(Reflect.get(value, name), depth + 1)}`);
  const type = value.constructor?.name;
  return `${type} {${fields.join(", ")}}`;
}

/** The code gets its own copy of a result, which it may change. */
export function outcomeOf(entry: LocalEntry, errors: ThrownErrors): LocalOutcome {
  if (typeof entry !== "string") return { value: thawedCopy(entry?.[0]) };
  return { error: errors.has(entry) ? errors.get(entry) : new Error(entry) };
}
