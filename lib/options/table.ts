/**
 * Options listed once, as a table: `{ retryMs: option.time.or(200) }`. The table gives the type of what a caller writes
 * (`OptionsOf`), the type of what the code sees (`ConfigOf`), the defaults, the checks and the errors.
 * A type that a table cannot give, such as a generic one, is written by hand, and its table `satisfies TableFor` it.
 * Checks that compare several options follow `readOptions` as code.
 * Where tables are joined, say the type (`typeof one & typeof other`): an inferred one loses the options' comments.
 */
import { checkOneOf, refuseUnknown, OptionError } from "./errors";
import { members } from "../protocol";
import type { Millis, NodeId } from "../protocol";

/** A time that is drawn from a range. */
export type Range = readonly [min: Millis, max: Millis];

/** The options that come earlier in the table, validated and with defaults applied. */
type Earlier = { readonly [name: string]: unknown };

/** For a default or a check that depends on the option `members`. */
export type Members = { readonly members: readonly NodeId[] };

/** One option: the caller passes a `Given`, which is parsed into a `Value`. It is required unless `IsNeeded` is false. */
export class Option<Given, Value = Given, IsNeeded extends boolean = true> {
  constructor(
    readonly read: (given: Given, name: string, earlier: Earlier) => Value,
    readonly isNeeded = true as IsNeeded,
  ) {}

  /** Adds a default, for undefined and null. */
  or(fallback: Given): Option<Given, Value, false> {
    return this.orFrom(() => fallback);
  }

  /** Adds a default that depends on earlier options in the table. */
  orFrom<Others>(fallback: (earlier: Others) => Given): Option<Given, Value, false> {
    return new Option((given, name, earlier) => this.read(given ?? fallback(earlier as Others), name, earlier), false);
  }

  /** Adds a default for undefined only: null is checked like any other value. */
  default(fallback: Given): Option<Given, Value, false> {
    return new Option((given = fallback, name, earlier) => this.read(given, name, earlier), false);
  }

  /** Makes the option optional, without a default: undefined skips the checks. */
  optional(): Option<Given, Value | undefined, false> {
    return new Option(
      (given, name, earlier) => (given === undefined ? undefined : this.read(given, name, earlier)),
      false,
    );
  }

  /** Makes the option optional, with null as its default. */
  orNull(): Option<Given, Value | null, false> {
    return new Option(
      (given, name, earlier) => ((given ?? null) === null ? null : this.read(given, name, earlier)),
      false,
    );
  }

  /** Refuses a value that fails the test. @param allowed ends the error's sentence, after "it must be" */
  where(test: (value: Value) => boolean, allowed: string): Option<Given, Value, IsNeeded> {
    return this.to((value, name) => (test(value) ? value : refuse(name, value, allowed)));
  }

  /** Validates the value with a function of `errors.ts`, passing these extra arguments. */
  by<Rest extends unknown[]>(
    check: (name: string, value: Value, ...rest: Rest) => void,
    ...rest: Rest
  ): Option<Given, Value, IsNeeded> {
    return this.to((value, name) => {
      check(name, value, ...rest);
      return value;
    });
  }

  /** Refuses a value that names a node which the option `among`, higher in the table, does not have. */
  naming(among: string, namesIn: (value: Value) => readonly NodeId[]): Option<Given, Value, IsNeeded> {
    return this.to((value, name, earlier: Earlier) => {
      const nodes = nodesOf(earlier, among);
      const stranger = namesIn(value).find((node) => !nodes.includes(node));
      if (stranger === undefined) return value;
      throw new RangeError(`${name} names ${stranger}; it must be one of ${nodes.join(", ")}`);
    });
  }

  /** Maps the value through `convert`. */
  to<Next, Others>(convert: (value: Value, name: string, earlier: Others) => Next): Option<Given, Next, IsNeeded> {
    return new Option(
      (given, name, earlier) => convert(this.read(given, name, earlier), name, earlier as Others),
      this.isNeeded,
    );
  }
}

/** @throws RangeError that names the option, its value and what is allowed. Programs compare its name, so it is no OptionError */
export function refuse(name: string, value: unknown, allowed: string): never {
  throw new RangeError(`${name} is ${Array.isArray(value) ? `[${value.join(", ")}]` : value}; it must be ${allowed}`);
}

const any = <Value>(): Option<Value> => new Option((value) => value);
const given = <Value>(): Option<Value> => checked(() => true, "given");
const checked = <Value>(test: (value: Value) => boolean, allowed: string): Option<Value> =>
  any<Value>().where((value) => value !== undefined && test(value), allowed);
/** Like `checked`, for a value that may have the wrong type: its error shows a text in quotes. */
const typed = <Value>(test: (value: Value) => boolean, allowed: string): Option<Value> =>
  new Option((value, name) => {
    if (!test(value)) throw new OptionError(name, value, allowed);
    return value;
  });
const isNumber = (value: unknown): boolean => typeof value === "number" && value >= 0;
const nodesOf = (earlier: Earlier, name: string): readonly NodeId[] => earlier[name] as readonly NodeId[];
const isCount = (value: number, least: number): boolean => Number.isInteger(value) && value >= least;

/** An entry that accepts every value, in a table whose type is written by hand. */
export const unchecked: Option<unknown> = any();

/** A table that accepts these names with every value, for options that other code checks. */
export const uncheckedOptions = (names: readonly string[]): Table =>
  Object.fromEntries(names.map((name) => [name, unchecked]));

/** The kinds of options. */
export const option = {
  /** An option that `read` validates and supplies with a default. Null counts as omitted unless `seesNull` is set. */
  readBy: <Given, Value, Others>(
    read: (given: Given | undefined, earlier: Others) => Value,
    { seesNull = false } = {},
  ): Option<Given, Value, false> =>
    new Option((value, _name, earlier) => read(seesNull ? value : (value ?? undefined), earlier as Others), false),
  /** Any value of the type. Only a missing one is refused. */
  of: given,
  /** Refuses nothing, so that a check added with `by` also reports a missing value. */
  any,
  /** A value that passes the test, or else an `OptionError`. `allowed` ends its sentence, after "it must be". */
  that: typed,
  /** A boolean, or an unambiguous equivalent. The string "no" is rejected, because it is truthy. */
  flag: typed<boolean>((value) => [true, false, 1, 0, "true", "yes", "on"].includes(value), "true or false"),
  name: typed<NodeId>((value) => typeof value === "string" && value !== "", "a node's name"),
  /** Any number, with a fraction or without, of 0 or more. */
  number: typed<number>((value) => isNumber(value) && value < Infinity, "a number, 0 or more"),
  /** A time that may be 0. */
  delay: typed<Millis>((ms) => isNumber(ms) && ms < Infinity, "a time of 0 or more"),
  /** A count from 0 to Infinity. */
  times: typed<number>((n) => n === Infinity || isCount(n, 0), "a whole number, 0 or more, or Infinity"),
  time: checked<Millis>((ms) => ms > 0 && ms < Infinity, "a time above 0"),
  timeOrNever: checked<Millis>((ms) => ms > 0, "a time above 0, or Infinity"),
  /** A range of times above 0, for a timer that must not fire at once. */
  timeout: checked<Range>(([min, max]) => min > 0 && min <= max && max < Infinity, "[min, max] with 0 < min <= max"),
  pause: checked<Range>(([min, max]) => min >= 0 && min <= max && max < Infinity, "[min, max] with 0 <= min <= max"),
  count: (least: number): Option<number> => checked((n) => isCount(n, least), `a whole number, ${least} or more`),
  upTo: (most: number): Option<number> =>
    checked((n) => isCount(n, 1) && n <= most, `a whole number from 1 to ${most}`),
  /** A quorum size: from 1 to the number of nodes in the option `among`. */
  quorumOf: (among: string): Option<number> =>
    given<number>().to((n, name, earlier: Earlier) =>
      option.upTo(nodesOf(earlier, among).length).read(n, name, earlier),
    ),
  /** A count from 1 to Infinity. */
  limit: checked<number>((n) => n === Infinity || isCount(n, 1), "a whole number, 1 or more, or Infinity"),
  oneOf: <Word extends string>(...words: readonly Word[]): Option<Word> => given<Word>().by(checkOneOf, words),
  /** How many nodes, or their names. */
  nodes: given<number | readonly NodeId[]>().to((nodes) => members(nodes)),
  /** One of the nodes of the option `among`. */
  node: (among: string): Option<NodeId> =>
    given<NodeId>().to((node, name, earlier: Earlier) => {
      const nodes = nodesOf(earlier, among);
      return nodes.includes(node) ? node : refuse(name, node, `one of ${nodes.join(", ")}`);
    }),
  /** Some of the nodes of the option `among`. */
  someNodes: (among: string): Option<readonly NodeId[]> => given<readonly NodeId[]>().naming(among, (nodes) => nodes),
  /** A record keyed by node name. */
  byNode: <Value>(): Option<{ readonly [node: NodeId]: Value }> => given(),
};

export type Table = {
  readonly [name: string]: { readonly read: (given: never, name: string, earlier: Earlier) => unknown };
};

/** A table for a type that is written by hand. The compiler checks that no option is missing or extra. */
export type TableFor<Options> = { readonly [Name in keyof Required<Options>]: Table[string] };

type GivenOf<One> = One extends { read(given: infer Given, ...rest: never): unknown } ? Given : never;
type Needed = { readonly isNeeded: true };

/** The type of the options that a caller passes. */
export type OptionsOf<Options> = {
  readonly [Name in keyof Options as Options[Name] extends Needed ? Name : never]: GivenOf<Options[Name]>;
} & { readonly [Name in keyof Options as Options[Name] extends Needed ? never : Name]?: GivenOf<Options[Name]> };

/** The options, checked and with their defaults filled in. */
export type ConfigOf<Options extends Table> = { readonly [Name in keyof Options]: ReturnType<Options[Name]["read"]> };

/**
 * Checks the options in the order of the table, and fills in the defaults.
 * @param path the path of nested options in errors, for example `network`
 * @throws RangeError where an option is unknown, missing or not allowed
 */
export function readOptions<Options extends Table>(table: Options, options: object, path = ""): ConfigOf<Options> {
  const names = Object.keys(table);
  refuseUnknown(path, options, names);
  const config: { [name: string]: unknown } = {};
  for (const name of names)
    config[name] = table[name]!.read((options as Earlier)[name] as never, path ? `${path}.${name}` : name, config);
  return config as ConfigOf<Options>;
}
