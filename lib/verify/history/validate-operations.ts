/**
 * `checkShapes`, which `verdictOf` calls, compares a history with the shapes of the built-in models' operations: their
 * fields and results (docs/examples.md has the table). A model reads a missing field as null and ignores unknown ones,
 * which is often what was meant. Only the caller knows what a field means, so a mismatch never changes the verdict. It
 * becomes a remark.
 */
import { canonical } from "../../model/data";
import { formatForError } from "../../options/errors";
import type { Data, Operation } from "../../protocol";
import { noteBuiltInRules } from "./copied-models";
import { wasRefused } from "./events";
import type { HistoryModel } from "./model";
import type { Fields } from "./operations";
import { looksLikeError } from "./well-formed";

interface Shape {
  readonly required: readonly string[];
  readonly optional?: readonly string[];
  /** The results that the model understands, as a test and in words. Default: all. */
  readonly result?: readonly [isAllowed: (result: Data) => boolean, allowed: string];
}

const flag: Shape["result"] & {} = [(result) => typeof result === "boolean", "true or false"];
const flagOrNull: typeof flag = [(result) => result === null || typeof result === "boolean", "true, false or null"];
const noError = (allowed: string): typeof flag => [(result) => !looksLikeError(result), allowed];

const kinds = (names: string, shape: Shape): (readonly [string, Shape])[] =>
  names.split(" ").map((name) => [name, shape]);

const shapes: ReadonlyMap<Data | undefined, Shape> = new Map([
  ...kinds("read get dequeue", { required: [], result: noError("the value that was found") }),
  ...kinds("write put append enqueue", { required: ["value"] }),
  ...kinds("delete", { required: [] }),
  ...kinds("compareAndSet", { required: ["expected", "value"], result: flag }),
  ...kinds("increment", {
    required: [],
    optional: ["by"],
    result: [(result) => result === null || typeof result === "number", "the new count or null"],
  }),
  ...kinds("add remove", { required: ["value"], result: flagOrNull }),
  ...kinds("contains", { required: ["value"], result: flag }),
  ...kinds("members", { required: [], result: [Array.isArray, "a list"] }),
  ...kinds("transfer", { required: ["from", "to", "amount"], result: flag }),
  ...kinds("acquire release", { required: [], result: noError("true, false or a token") }),
]);

/** The names under which other tools record each field. */
const otherNames: { readonly [field: string]: readonly string[] } = {
  value: ["val", "v", "to", "new", "newValue", "data", "item", "element", "member", "payload"],
  expected: ["from", "old", "oldValue", "expect", "prev", "previous", "prevValue", "compare"],
  key: ["k", "path", "account", "register"],
  by: ["amount", "delta", "value", "n"],
  from: ["source", "src", "sender"],
  to: ["target", "destination", "dest", "dst", "receiver"],
};

/** Whether a model tells keys apart, or describes one object. */
type Scope = "keys" | "one object";

/**
 * Each built-in model's scope, by its `next` or `apply` function. A copy such as `{ ...model, name }` is thus still
 * recognised, unless it replaces that function.
 */
const scopes = new WeakMap<object, Scope>();
const stepOf = (model: object): object => Reflect.get(model, "next") ?? Reflect.get(model, "apply");
/** The built-in models' `partition` functions. A user's own may read any field, so such a model gets no remarks. */
const partitions = new WeakSet<object>();

/** Registers a built-in model, so that `checkShapes` compares its histories with `shapes`. */
export function withShapes<Model extends { readonly initial: Data; readonly partition?: object }>(
  scope: Scope,
  model: Model,
): Model {
  scopes.set(stepOf(model), scope);
  if (model.partition) partitions.add(model.partition);
  noteBuiltInRules(model);
  return model;
}

/** The model that a checker used, and a way to repeat its check on an edited history. */
export interface Reading {
  /** Absent for the checkers that know only reads and writes of keys. */
  readonly model?: HistoryModel;
  /** Checks another history in the same way. */
  readonly check: (history: readonly Operation[]) => { readonly verdict: string };
}

/** An operation that does not have its kind's shape. */
interface Misfit {
  readonly index: number;
  readonly missing: readonly string[];
  readonly ignored: readonly string[];
  /** Ignored fields that `otherNames` lists for an absent field: `["val", "value"]` for `{ kind: "put", val: 1 }`. */
  readonly renames: readonly (readonly [given: string, needed: string])[];
}

const fieldsOf = ({ operation }: Operation): Fields => operation as Fields;
const shapeOf = (call: Operation): Shape | undefined =>
  wasRefused(call) ? undefined : shapes.get(fieldsOf(call)?.["kind"]);
const quoted = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(" and ");
const named = (history: readonly Operation[], index: number): string =>
  `history[${index}] (${formatForError(history[index]!.operation)})`;

function misfitsOf(history: readonly Operation[], scope: Scope): readonly Misfit[] {
  const misfits: Misfit[] = [];
  for (let index = 0; index < history.length; index++) {
    const shape = shapeOf(history[index]!);
    if (!shape) continue;
    const fields = fieldsOf(history[index]!);
    const { required, optional = [] } = shape;
    const isAbsent = (name: string): boolean => fields[name] === undefined;
    const isIgnored = (name: string): boolean =>
      name !== "kind" && name !== "key" && !required.includes(name) && !optional.includes(name);
    const names = Object.keys(fields);
    if (!names.some(isIgnored) && !required.some(isAbsent)) continue;
    const ignored = names.filter(isIgnored);
    const renames = [...required, ...optional, ...(scope === "keys" ? ["key"] : [])]
      .filter(isAbsent)
      .flatMap((needed) => {
        const given = otherNames[needed]?.find((name) => ignored.includes(name) && !isAbsent(name));
        return given === undefined ? [] : [[given, needed] as const];
      });
    misfits.push({ index, missing: required.filter(isAbsent), ignored, renames });
  }
  return misfits;
}

/** A remark on fields that the model may have misread. */
interface Doubt {
  readonly remark: string;
  /** The ignored fields that could change the verdict. */
  readonly fields: readonly string[];
}

/** Repeats the check with the misfits' `renames` applied. Returns a doubt only if that changes the verdict. */
function doubtOnNames(
  history: readonly Operation[],
  misfits: readonly Misfit[],
  verdict: string,
  { check }: Reading,
): Doubt | undefined {
  const misnamed = misfits.filter(({ renames }) => renames.length > 0);
  if (misnamed.length === 0 || verdict === "unknown") return undefined;
  const renamed = [...history];
  for (const { index, renames } of misnamed) {
    const fields = fieldsOf(history[index]!);
    const added = Object.fromEntries(renames.map(([given, needed]) => [needed, fields[given]!]));
    renamed[index] = { ...history[index]!, operation: { ...fields, ...added } };
  }
  if (check(renamed).verdict === verdict) return undefined;
  const { index, renames } = misnamed[0]!;
  const given = quoted(renames.map(([name]) => name));
  const needed = quoted(renames.map(([, name]) => name));
  return {
    remark: `${named(history, index)} has ${given}, which the model ignores. Rename ${given} to ${needed} if that is meant`,
    fields: misnamed.flatMap((misfit) => misfit.renames.map(([name]) => name)),
  };
}

/**
 * A doubt if a model of one object is given several values of `key`, which it ignores. `fields` names `key` if checking
 * each key separately gives another verdict.
 */
function doubtOnKeys(history: readonly Operation[], verdict: string, { check }: Reading): Doubt | undefined {
  const byKey = new Map<string, Operation[]>();
  for (const call of history) {
    const key = shapeOf(call) && fieldsOf(call)["key"];
    if (key !== undefined && !byKey.get(canonical(key))?.push(call)) byKey.set(canonical(key), [call]);
  }
  if (byKey.size < 2) return undefined;
  const remark =
    `the field \`key\` has ${byKey.size} values, but this model describes one object and ignores it. ` +
    "If the keys name requests, the verdict stands. If they name objects, check each key's operations separately, " +
    "or use models.keyValue() for reads and writes";
  const isViolation = verdict === "violation";
  // A key that only some operations have, such as an idempotency key, does not name an object.
  if (history.some((call) => shapeOf(call) && fieldsOf(call)["key"] === undefined))
    return isViolation ? { remark, fields: [] } : undefined;
  const isDecisive =
    verdict !== "unknown" && isViolation !== [...byKey.values()].some((calls) => check(calls).verdict === "violation");
  return { remark, fields: isDecisive ? ["key"] : [] };
}

/**
 * A doubt about the misfit that is most likely a mistake. Unless the verdict is a violation, it must have `renames`, or
 * both a missing and an ignored field.
 */
function doubtOnFields(
  history: readonly Operation[],
  misfits: readonly Misfit[],
  isViolation: boolean,
): Doubt | undefined {
  const misfit =
    misfits.find(({ missing, ignored }) => missing.length > 0 && ignored.length > 0) ??
    misfits.find(({ missing, renames }) => renames.length > 0 || (isViolation && missing.length > 0)) ??
    (isViolation ? misfits[0] : undefined);
  if (!misfit) return undefined;
  const { index, missing, ignored, renames } = misfit;
  const parts = [
    ...(missing.length > 0 ? [`lacks ${quoted(missing)}`] : []),
    ...(ignored.length > 0 ? [`has ${quoted(ignored)}, which the model ignores`] : []),
  ];
  // Any ignored field could be the missing one. Those with a known name have been tried in its place.
  const fields = missing.length > renames.length ? ignored : [];
  return { remark: `${named(history, index)} ${parts.join(", and ")}`, fields };
}

function remarkOnResults(history: readonly Operation[], isViolation: boolean): string | undefined {
  const index = history.findIndex((call) => {
    const { returned, result } = call;
    if (returned === undefined || result === undefined || shapeOf(call)?.result?.[0](result) !== false) return false;
    // A read that passes has found a value that was written, whatever it looks like.
    return isViolation || !["read", "get", "dequeue"].includes(fieldsOf(call)["kind"] as string);
  });
  if (index < 0) return undefined;
  const call = history[index]!;
  return (
    `${named(history, index)} has the \`result\` ${formatForError(call.result)}, where the model expects ` +
    `${shapeOf(call)!.result![1]}. Leave \`returned\` and \`result\` out if the call timed out`
  );
}

/** The remarks on operations that a built-in model may have misread, and a caveat if the verdict may depend on that. */
export function checkShapes(
  history: readonly Operation[],
  verdict: string,
  reading: Reading,
): { readonly remarks: readonly string[]; readonly caveat?: string } {
  const { model } = reading;
  const scope = model ? scopes.get(stepOf(model)) : "keys";
  if (scope === undefined || (model?.partition && !partitions.has(model.partition))) return { remarks: [] };
  const misfits = misfitsOf(history, scope);
  const doubts = [
    scope === "one object" ? doubtOnKeys(history, verdict, reading) : undefined,
    doubtOnNames(history, misfits, verdict, reading) ?? doubtOnFields(history, misfits, verdict === "violation"),
  ].filter((doubt) => doubt !== undefined);
  const remarks = doubts.map(({ remark }) => remark).concat(remarkOnResults(history, verdict === "violation") ?? []);
  const fields = [...new Set(doubts.flatMap((doubt) => doubt.fields))];
  return fields.length === 0
    ? { remarks }
    : { remarks, caveat: `ignoring ${quoted(fields)}, which could change the verdict` };
}
