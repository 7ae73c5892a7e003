/**
 * The words in which a stored record is described. `record` takes each field's kind, default and merge rule, and gives
 * the record's type (`ValueOf`), its validation (`read`, `readChange`) and its `merge`. progress.ts is an example.
 */
import { isObject } from "../../notebook/json";

/** A stored value that is not of its kind, as after an edit by hand. */
export interface Damage {
  /** The keys that lead to the value. */
  readonly path: readonly string[];
  readonly value: unknown;
  readonly expected: string;
}

export type Report = (damage: Damage) => void;

/** Merges two values of a field. `theirs` is that of a change, or of imported work. */
export type Merge<Value> = (mine: Value, theirs: Value, isTheirsNewer: boolean) => Value;

export interface Kind<Value> {
  /** Reports and omits the damaged parts of `stored`. Undefined if it is damaged as a whole. */
  read(stored: unknown, report: Report): Value | undefined;
  /** The merge rule of a field that names none. */
  merge(mine: Value, theirs: Value, isTheirsNewer: boolean): Value;
}

export type ValueOf<Described> = Described extends Kind<infer Value> ? Value : never;

export const newest = <Value>(mine: Value, theirs: Value, isTheirsNewer: boolean): Value =>
  isTheirsNewer ? theirs : mine;
/** The greater number, the later time, or true if either is true. */
export const highest = <Value>(mine: Value, theirs: Value): Value => (theirs > mine ? theirs : mine);
/** The smaller number, the earlier time, or false if either is false. */
export const lowest = <Value>(mine: Value, theirs: Value): Value => (theirs < mine ? theirs : mine);

/** A value that is accepted or ignored as a whole. @param expected completes the sentence "It must be …" */
export const kind = <Value>(expected: string, isValid: (value: unknown) => boolean): Kind<Value> => ({
  read: (value, report) => (isValid(value) ? (value as Value) : void report({ path: [], value, expected })),
  merge: newest,
});

export const text = kind<string>("a string", (value) => typeof value === "string");
export const id = kind<string>("an id", (value) => typeof value === "string" && value.length <= 200);
/** As `Date.toISOString` writes it, so that times compare as strings. */
export const time = kind<string>("a time", (value) => typeof value === "string" && !Number.isNaN(Date.parse(value)));
export const count = kind<number>("a number from 0 up", (value) => typeof value === "number" && value >= 0);
export const flag = kind<boolean>("true or false", (value) => typeof value === "boolean");

type Entries<Value = unknown> = { readonly [key: string]: Value };

const list = kind<readonly unknown[]>("a list", Array.isArray);
const object = kind<Entries>("an object", isObject);

/** Passes on the damage of the value under `key`. */
export const reportUnder =
  (key: string, report: Report): Report =>
  (damage) =>
    report({ ...damage, path: [key, ...damage.path] });

/** Whether a field that may be missing is missing. Null counts as missing. */
const isOmitted = (field: Field<unknown>, stored: unknown): boolean => "fallback" in field && (stored ?? null) === null;

/** An object whose type is declared elsewhere. It is accepted if these of its fields are wholly undamaged. */
export const objectWith = <Value>(kinds: Entries<Field<unknown>>): Kind<Value> => ({
  read(stored, report) {
    const fields = object.read(stored, report);
    let isWhole = fields !== undefined;
    const noteDamage: Report = (damage) => {
      isWhole = false;
      report(damage);
    };
    for (const [name, field] of Object.entries(kinds))
      if (fields && !isOmitted(field, fields[name])) field.read(fields[name], reportUnder(name, noteDamage));
    return isWhole ? (stored as Value) : undefined;
  },
  merge: newest,
});

export const listOf = <Item>(item: Kind<Item>): Kind<readonly Item[]> => ({
  read: (stored, report) =>
    list
      .read(stored, report)
      ?.map((value, index) => item.read(value, reportUnder(String(index), report)))
      .filter((value) => value !== undefined),
  merge: newest,
});

/** A list that only grows: a merge gives the items of both. */
export const setOf = <Item extends string | number>(item: Kind<Item>): Kind<readonly Item[]> => ({
  ...listOf(item),
  merge: (mine, theirs) => [...new Set([...mine, ...theirs])],
});

/** The entry under `key`, which may be "constructor" or another name that every object inherits. */
export const entryOf = <Value>(entries: Entries<Value>, key: string): Value | undefined =>
  Object.hasOwn(entries, key) ? entries[key] : undefined;

/** An object with `valueOf` each key, unless that is undefined. */
const entriesFor = (keys: Iterable<string>, valueOf: (key: string) => unknown): Entries =>
  Object.fromEntries([...keys].map((key) => [key, valueOf(key)]).filter(([, value]) => value !== undefined));

/** Merges two objects key by key. A key that only one of them has keeps its value. */
const mergeEntries = (mine: Entries, theirs: Entries, isTheirsNewer: boolean, ruleOf: (key: string) => Merge<never>) =>
  entriesFor(Object.keys({ ...mine, ...theirs }), (key) => {
    const [own, other] = [mine, theirs].map((entries) => entryOf(entries, key));
    if (own === undefined) return other;
    return other === undefined ? own : ruleOf(key)(own as never, other as never, isTheirsNewer);
  });

/** Values by any keys, such as the ids of chapters. */
export const tableOf = <Value>(entry: Kind<Value>): Kind<Entries<Value>> => ({
  read(stored, report) {
    const entries = object.read(stored, report);
    const readEntry = (key: string): unknown => entry.read(entries![key], reportUnder(key, report));
    return entries && (entriesFor(Object.keys(entries), readEntry) as Entries<Value>);
  },
  merge: (mine, theirs, isTheirsNewer) =>
    mergeEntries(mine, theirs, isTheirsNewer, () => entry.merge as Merge<never>) as Entries<Value>,
});

interface Field<Value> extends Kind<Value> {
  /** What a missing or damaged field is read as. Without this property, such a field makes its record unreadable. */
  readonly fallback?: Value | undefined;
}

interface OptionalField<Value> extends Field<Value> {
  readonly fallback: undefined;
}

/** A field without which its whole record is ignored. Never add one to a record that has been released. */
export const required = <Value>({ read, merge }: Kind<Value>, rule?: Merge<NoInfer<Value>>): Field<Value> => ({
  read,
  merge: rule ?? merge,
});

/** A field that may be missing. In a merge, a missing one loses. */
export const optional = <Value>(of: Kind<Value>, rule?: Merge<NoInfer<Value>>): OptionalField<Value> => ({
  ...required(of, rule),
  fallback: undefined,
});

export const withDefault = <Value>(
  of: Kind<Value>,
  fallback: NoInfer<Value>,
  rule?: Merge<NoInfer<Value>>,
): Field<Value> => ({ ...required(of, rule), fallback });

/** A field that is null until it is set. In a merge, null loses, unless `rule` is given. */
export const nullable = <Value>(of: Kind<Value>, rule?: Merge<NoInfer<Value> | null>): Field<Value | null> => ({
  read: (stored, report) => (stored === null ? null : of.read(stored, report)),
  merge:
    rule ??
    ((mine, theirs, isNewer) =>
      mine === null || theirs === null ? (mine ?? theirs) : of.merge(mine, theirs, isNewer)),
  fallback: null,
});

type IsOptional<Described> = Described extends { readonly fallback: undefined } ? true : false;

type RecordOf<Fields> = {
  readonly [Name in keyof Fields as IsOptional<Fields[Name]> extends true ? never : Name]: ValueOf<Fields[Name]>;
} & {
  readonly [Name in keyof Fields as IsOptional<Fields[Name]> extends true ? Name : never]?:
    | ValueOf<Fields[Name]>
    | undefined;
};

export interface RecordKind<Value> extends Kind<Value> {
  /** Reads only the described fields that `change` has, and adds no defaults. */
  readChange(change: Entries, report: Report): Partial<Value>;
  /** Merges `change` into `old` by the fields' rules. The change counts as newer, whatever the clocks say. */
  withChange(old: Value, change: Partial<Value>): Value;
}

/**
 * An object with named fields. A field that is not described, such as one of a later release, is kept.
 * @param timeField tells which of two such records is the newer. Without it, the enclosing record tells
 */
export function record<Fields extends Entries<Field<unknown>>>(
  fields: Fields,
  timeField?: keyof Fields & string,
): RecordKind<RecordOf<Fields>> {
  const names = Object.keys(fields);
  const readField = (stored: Entries, name: string, report: Report): unknown => {
    const field = entryOf(fields, name);
    if (field === undefined) return stored[name];
    const value = isOmitted(field, stored[name]) ? undefined : field.read(stored[name], reportUnder(name, report));
    return value === undefined ? field.fallback : value;
  };
  const mergeFields = (mine: Entries, theirs: Entries, isTheirsNewer: boolean): Entries =>
    mergeEntries(mine, theirs, isTheirsNewer, (name) => (entryOf(fields, name)?.merge ?? newest) as Merge<never>);
  const described: RecordKind<Entries> = {
    read(value, report) {
      const stored = object.read(value, report);
      const read = stored && entriesFor(Object.keys({ ...fields, ...stored }), (key) => readField(stored, key, report));
      return read && names.every((name) => name in read || "fallback" in fields[name]!) ? read : undefined;
    },
    readChange: (change, report) =>
      entriesFor(names, (name) =>
        name in change ? fields[name]!.read(change[name], reportUnder(name, report)) : undefined,
      ),
    merge(mine, theirs, isTheirsNewer) {
      const [myTime, theirTime] = [mine, theirs].map((one) => String((timeField && one[timeField]) ?? ""));
      return mergeFields(mine, theirs, myTime === theirTime ? isTheirsNewer : theirTime! > myTime!);
    },
    withChange: (old, change) => mergeFields(old, change, true),
  };
  return described as unknown as RecordKind<RecordOf<Fields>>;
}
