/** Why operations do not fit together, in a sentence. */
import { canonical, sameData } from "../../model/data";
import type { Data, Operation } from "../../protocol";
import { appliedTwice } from "./applied-twice";
import { instead, insteadNamed } from "./possible-results";
import type { AnyModel } from "./model";
import type { Fields } from "./operations";
import { isRegister } from "./register";
import { atTime, described, fromTo, shown } from "./sentences";
import type { Case } from "./possible-results";

/** The sentence. `width` is for the search for what the last operation could have answered instead. */
export function whyWrong(each: Case, width: number): string {
  const conflict = each.wrong.conflict.map((operation) => each.history[each.part.indices[operation]!]!);
  const last = conflict.at(-1)!;
  const said = `${last.client} ${described(each.model, last)}${atTime(last.returned!, each.unit)}`;
  if (each.wrong.given) return `${said}, ${whyGiven(each, conflict.slice(0, -1))}${instead(each, width)}`;
  if (conflict.length === 1) return `${said}, ${nothingBefore(each, last)}`;
  if (conflict.length === 2) {
    const stale = whyStale(each, conflict[0]!, last);
    if (stale !== undefined) return `${said}, ${stale}`;
  }
  return `${said}, ${whyGeneral(each, conflict.slice(0, -1))}${instead(each, width)}`;
}

/** Explains a read that shows a repeated append: the sentence, and the history indices of both operations. */
export function whyTwice(each: Case): { readonly why: string; readonly operations: readonly number[] } | undefined {
  const { history, model, part, wrong, unit } = each;
  const last = part.indices[wrong.conflict.at(-1)!]!;
  const read = history[last]!;
  const operations = part.indices.map((index) => history[index]!);
  const repeated = appliedTwice(model, operations, read);
  if (!repeated) return undefined;
  const append = operations[repeated.append]!;
  const said = `${read.client} ${described(model, read)}${atTime(read.returned!, unit)}`;
  const once = `${append.client} ${described(model, append)} only once${fromTo(append, unit)}`;
  const why = `${said}, but ${once}: it was applied ${repeated.times === 2 ? "twice" : `${repeated.times} times`}`;
  return { why, operations: [part.indices[repeated.append]!, last].toSorted((a, b) => a - b) };
}

/** The value that an operation saw, where it is exactly one. */
function seenBy(model: AnyModel, { operation, result }: Operation): Data | undefined {
  const seen = model.values?.sees(operation, result);
  return seen?.length === 1 ? seen[0] : undefined;
}

function nothingBefore({ history, model, part, unit }: Case, last: Operation): string {
  const seen = seenBy(model, last);
  const nothing = "and no operation called before that explains this result";
  if (seen === undefined || !model.values) return nothing;
  const leaves = part.indices
    .map((index) => history[index]!)
    .filter((other) => {
      const left = model.values!.leaves(other.operation);
      return left !== undefined && sameData(left, seen);
    });
  const [first] = leaves.toSorted((a, b) => a.invoked - b.invoked);
  if (first === undefined) return `but ${shown(seen)} was never stored`;
  if (first.invoked <= last.returned!) return nothing;
  const called = atTime(first.invoked, unit);
  return `but ${first.client} ${described(model, first)} only later${called === "" ? "" : `, in a call${called}`}`;
}

/** An old value after a newer one: the commonest mistake, and worth a sentence of its own. */
function whyStale({ model, unit }: Case, earlier: Operation, last: Operation): string | undefined {
  const seen = seenBy(model, last);
  if (seen === undefined || model.readOnly?.(last.operation, last.result) !== true) return undefined;
  const left = model.values?.leaves(earlier.operation);
  const when = atTime(earlier.returned!, unit);
  const again = seen === null ? "" : ` and no client wrote ${shown(seen)} again`;
  if (left !== undefined && model.overwrites?.(earlier.operation) === true) {
    const what = left === null ? "deletion" : `write of ${shown(left)}`;
    return `although ${owner(earlier, last)} ${what} had returned${when}${again}`;
  }
  const { kind, value } = earlier.operation as Fields;
  if (
    isRegister(model) &&
    kind === "append" &&
    earlier.returned! < last.invoked &&
    !String(seen ?? "").includes(String(value))
  ) {
    return `although ${owner(earlier, last)} append of ${shown(value)} had returned${when}`;
  }
  if (model.readOnly(earlier.operation, earlier.result) !== true) return undefined;
  const reader = earlier.client === last.client ? "it" : earlier.client;
  const read = seenBy(model, earlier);
  // A failed compare-and-set shows only that one value was absent, not which value was there.
  const did = read === undefined ? described(model, earlier) : `had read ${shown(read)}`;
  return `although ${reader} ${did}${when}${again}`;
}

function owner(earlier: Operation, last: Operation): string {
  return earlier.client === last.client ? "its own" : `${earlier.client}'s`;
}

/** The maximum number of operations named in a sentence. The lines below it list the others. */
const namedMax = 4;

function whyGeneral({ model, unit }: Case, before: readonly Operation[]): string {
  const named = before.slice(-namedMax).map((operation) => {
    return `${operation.client} ${described(model, operation)}${fromTo(operation, unit)}`;
  });
  const others = before.length - named.length;
  const list = [...(others > 0 ? [`${others} other operations`] : []), ...named];
  return `which contradicts every possible order of the earlier operations: ${list.join(", ")}`;
}

/** Explains a conflict that depends on the object's prior states. */
function whyGiven({ model, part, wrong }: Case, before: readonly Operation[]): string {
  const { space } = part.problem;
  const states = wrong.given!.map((state) => {
    const data = space.states[state]!;
    return space.model.describeState?.(data) ?? canonical(data);
  });
  const been = space.model.describeState ? "" : "been ";
  const must =
    states.length > insteadNamed ? `been in one of ${states.length} states` : `${been}${states.join(" or ")}`;
  const then = before.map((each) => `${each.client} ${described(model, each)}`);
  return `but before that the ${model.name ?? "object"} must have ${[must, ...then].join(", and then ")}`;
}
