/**
 * Plain data, the JSON-like values that states, messages and saves consist of, and the operations on it: frozen copies,
 * writable copies (drafts), and comparison by a canonical form.
 *
 * The simulator, the model checker and the drawings need to clone, compare, hash, print and send these values. Other
 * values, such as a Map or a function, do not allow all of that, and are rejected.
 */
import { isDeeplyFrozen, maxDepth } from "./deeply-frozen";

/** Null, booleans, finite numbers, strings, and arrays and objects of these. */
export type Data = null | boolean | number | string | readonly Data[] | { readonly [field: string]: Data };

/** Data of a finished run whose type is not known. Its fields can be read, as with the result of `JSON.parse`. */
// oxlint-disable-next-line typescript/no-explicit-any -- only the protocol's author knows the type
export type Untyped = any;

type Container = Record<string, unknown> | unknown[];

/** Thrown where something that is not plain data is sent, saved or put into a state. */
export class PlainDataError extends TypeError {
  override readonly name = "PlainDataError";
  constructor(
    /** The path of the invalid value, for example `message.entries[2].at`. */
    readonly path: string,
    /** A description of the invalid value, for example `NaN` or `a Map`. */
    readonly found: string,
    advice = "it must be null, a boolean, a finite number, a string, or an array or object of these",
  ) {
    const cause = found === "NaN" ? ". Arithmetic on a missing field gives NaN: write (field ?? 0)" : "";
    super(`${path} is ${found}; ${advice}${cause}`);
  }
}

/**
 * A deeply frozen copy of `value`. Parts that are already deeply frozen are shared, so sending or saving a value
 * costs only as much as its new parts.
 * @param path how an error names the value
 * @throws PlainDataError where `value` holds something that is not plain data
 */
export function frozenCopy<T>(value: T, path = "value"): T {
  const copy = typeof value === "object" && value !== null ? copyFrozen(value as Container, 0) : value;
  if (copy === notPlain || !isPlainLeaf(copy)) throw plainDataErrorOf(value, path);
  return copy as T;
}

/** The sentinel that the copy functions return for a value that is not plain data. */
const notPlain = Symbol("not plain data");

/** Whether a value is plain data, without looking inside it: every object passes. */
function isPlainLeaf(value: unknown): boolean {
  switch (typeof value) {
    case "string":
    case "boolean":
    case "object":
      return true;
    case "number":
      return Number.isFinite(value);
    default:
      return false;
  }
}

function copyFrozen(source: Container, depth: number): Container | typeof notPlain {
  if (isDeeplyFrozen(source, depth)) return source;
  if (depth > maxDepth) return notPlain;
  return Array.isArray(source) ? copyArray(source, depth) : copyObject(source, depth);
}

function copyArray(source: readonly unknown[], depth: number): Container | typeof notPlain {
  const copy = source.slice();
  for (let index = 0; index < copy.length; index++) {
    const item = copy[index];
    if (typeof item === "object" && item !== null) {
      const child = copyFrozen(item as Container, depth + 1);
      if (child === notPlain) return notPlain;
      copy[index] = child;
    } else if (!isPlainLeaf(item)) return notPlain;
  }
  return Object.freeze(copy) as unknown[];
}

/** Copies field by field, because freezing a copy made by spreading costs V8 three times as much. */
function copyObject(source: Record<string, unknown>, depth: number): Container | typeof notPlain {
  if (!isPlainObject(source)) return notPlain;
  const copy: Record<string, unknown> = {};
  for (const field in source) {
    const item = source[field];
    // The type checks of isPlainLeaf are inlined: that saves an eighth of the cost of sending.
    const kind = typeof item;
    if (kind === "string" || kind === "boolean" || item === null) copy[field] = item;
    else if (kind === "number") {
      if (!Number.isFinite(item)) return notPlain;
      copy[field] = item;
    } else if (kind === "object") {
      const child = copyFrozen(item as Container, depth + 1);
      if (child === notPlain) return notPlain;
      copy[field] = child;
    } else return notPlain;
    if (field === "__proto__") return notPlain;
  }
  return Object.freeze(copy);
}

/** Whether the value is an object literal from any JavaScript context: a notebook's cells have their own `Object`. */
function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null;
}

/**
 * Validates all of `value`, including frozen parts, without copying.
 * @param path how an error names the value
 * @throws PlainDataError where `value` holds something that is not plain data
 */
export function checkPlain(value: unknown, path = "value"): void {
  if (!isPlain(value, 0)) throw plainDataErrorOf(value, path);
}

function isPlain(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return isPlainLeaf(value);
  if (depth > maxDepth) return false;
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) if (!isPlain(value[index], depth + 1)) return false;
    return true;
  }
  if (!isPlainObject(value)) return false;
  for (const field in value) {
    if (field === "__proto__" || !isPlain((value as Record<string, unknown>)[field], depth + 1)) return false;
  }
  return true;
}

/** Creates the error that names the first part of `value` that is not plain data. */
function plainDataErrorOf(value: unknown, path: string): PlainDataError {
  return findPlainDataError(value, path, []) ?? new PlainDataError(path, "not plain data");
}

/** @param ancestors the containers that enclose `value` */
function findPlainDataError(value: unknown, path: string, ancestors: readonly unknown[]): PlainDataError | undefined {
  if (typeof value !== "object" || value === null) {
    return isPlainLeaf(value) ? undefined : new PlainDataError(path, describe(value));
  }
  if (ancestors.includes(value)) return new PlainDataError(path, "an object that contains itself");
  if (ancestors.length > maxDepth) return new PlainDataError(`${path.slice(0, 40)}…`, "nested too deeply");
  if (!Array.isArray(value) && !isPlainObject(value)) return new PlainDataError(path, describe(value));
  const entries: [string, unknown][] = Array.isArray(value)
    ? Array.from(value, (item, index) => [`${path}[${index}]`, item])
    : Object.entries(value).map(([field, item]) => [`${path}.${field}`, item]);
  if (Object.hasOwn(value, "__proto__")) return new PlainDataError(`${path}.__proto__`, "a field with a reserved name");
  for (const [childPath, item] of entries) {
    const error = findPlainDataError(item, childPath, [...ancestors, value]);
    if (error) return error;
  }
  return undefined;
}

function describe(value: unknown): string {
  if (typeof value === "object" && value !== null) return `a ${value.constructor?.name ?? "nameless object"}`;
  if (typeof value === "function") return `a function (${value.name || "nameless"})`;
  return typeof value === "bigint" ? `a bigint (${value}n)` : String(value);
}

/**
 * A copy of `value` that may be written to. Frozen parts are shared: they are immutable, so sharing is safe.
 * An object that `value` holds twice is one object in the copy too.
 * @throws PlainDataError where `value` is nested too deeply, or contains itself
 */
export function cloneDraft<T>(value: T): T {
  return typeof value === "object" && value !== null ? (cloneContainer(value as Container, 0, new Map()) as T) : value;
}

function cloneContainer(source: Container, depth: number, copies: Map<Container, Container>): Container {
  if (isDeeplyFrozen(source)) return source;
  const existingCopy = copies.get(source);
  if (existingCopy) return existingCopy;
  if (depth > maxDepth) throw new PlainDataError("state", "nested too deeply, or contains itself");
  const copy = (Array.isArray(source) ? source.slice() : { ...source }) as Record<string, unknown>;
  for (const field in copy) {
    const item = copy[field];
    if (typeof item === "object" && item !== null) copy[field] = cloneContainer(item as Container, depth + 1, copies);
  }
  copies.set(source, copy);
  return copy;
}

/** A copy of `value` with nothing frozen and nothing shared. */
export function thawedCopy<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item: unknown) => thawedCopy(item)) as T;
  const copy: Record<string, unknown> = {};
  for (const field in value) copy[field] = thawedCopy((value as Record<string, unknown>)[field]);
  return copy as T;
}

/**
 * The canonical form: JSON with sorted keys. Two values are equal where their canonical forms are.
 * @param path how an error names the value
 * @throws PlainDataError where `value` holds something that is not plain data
 */
export function canonical(value: unknown, path = "value"): string {
  const text = canonicalText(value, 0);
  if (text === undefined) throw plainDataErrorOf(value, path);
  return text;
}

function canonicalText(value: unknown, depth: number): string | undefined {
  switch (typeof value) {
    case "string":
      return quoteString(value);
    case "number":
      // Minus zero prints as 0, because `===` does not distinguish the two.
      return Number.isFinite(value) ? String(value === 0 ? 0 : value) : undefined;
    case "boolean":
      return value ? "true" : "false";
    case "object":
      if (value === null) return "null";
      if (depth > maxDepth) return undefined;
      return Array.isArray(value) ? canonicalArray(value, depth) : canonicalObject(value, depth);
    default:
      return undefined;
  }
}

const noEscapesPattern = /^[\w -]*$/;

/** A string as JSON. Most strings need no escapes, and take a fast path. */
function quoteString(text: string): string {
  return noEscapesPattern.test(text) ? `"${text}"` : JSON.stringify(text);
}

function canonicalArray(value: readonly unknown[], depth: number): string | undefined {
  let text = "[";
  for (let index = 0; index < value.length; index++) {
    const item = canonicalText(value[index], depth + 1);
    if (item === undefined) return undefined;
    text += index === 0 ? item : `,${item}`;
  }
  return `${text}]`;
}

function canonicalObject(value: object, depth: number): string | undefined {
  if (!isPlainObject(value)) return undefined;
  let text = "{";
  for (const field of sortedFieldsOf(value)) {
    if (field === "__proto__") return undefined;
    const item = canonicalText((value as Record<string, unknown>)[field], depth + 1);
    if (item === undefined) return undefined;
    text += `${text.length === 1 ? "" : ","}${quoteString(field)}:${item}`;
  }
  return `${text}}`;
}

/** Few fields are sorted by insertion, since a call of `toSorted` costs more than the rest of their text. */
function sortedFieldsOf(value: object): readonly string[] {
  const fields = Object.keys(value);
  for (let next = 1; next < fields.length; next++) {
    const field = fields[next]!;
    let index = next;
    for (; index > 0 && fields[index - 1]! > field; index--) fields[index] = fields[index - 1]!;
    fields[index] = field;
    if (next - index > 8) return fields.toSorted();
  }
  return fields;
}

/**
 * The record's own field of this name, or undefined. If names come from outside, `record[name]` is not enough: a node
 * or a key may be called `constructor` or `toString`, which every object seems to have.
 */
export function ownField<Value>(record: { readonly [name: string]: Value }, name: string): Value | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined;
}

/** Whether two values of plain data are equal. */
export function sameData(left: unknown, right: unknown): boolean {
  if (typeof left === "string" ? typeof right === "string" : Number.isFinite(left) && Number.isFinite(right))
    return left === right;
  return left === right || canonical(left) === canonical(right);
}
