/**
 * Symmetry reduction: states that differ only by a permutation of interchangeable names form an orbit, and the search
 * visits one canonical state per orbit. Each name gets a weight from its role in the state, which no permutation
 * changes, and the names are assigned in order of weight. Names of equal weight are either twins (swapping them leaves
 * the state unchanged), or every order is tried and the least row is taken. So the reduction is exact: each orbit has
 * exactly one representative.
 */
import type { Data } from "../../model/data";
import type { Subject } from "./subject";
import type { Renaming } from "./values";

/** The operations that symmetry reduction needs on a subject's current row. */
export interface Exchangeable {
  /** A hash of the name's role in the current row. Permuting other names does not change it. */
  weight(name: string): number;
  /** The current row with its names exchanged. */
  renamedRow(renaming: Renaming): readonly number[];
}

/** Makes and numbers renamings. */
class Renamings {
  private readonly known = new Map<string, Renaming>();

  /** The renaming that takes `from[n]` to `to[n]`. */
  of(from: readonly string[], to: readonly string[]): Renaming {
    const key = from
      .map((name, place) => `${name}>${to[place]!}`)
      .toSorted()
      .join();
    let renaming = this.known.get(key);
    if (!renaming) {
      renaming = { number: this.known.size, names: new Map(from.map((name, place) => [name, to[place]!])) };
      this.known.set(key, renaming);
    }
    return renaming;
  }

  /** A swap of the first two names and a rotation by one. Together they generate every permutation of the group. */
  generators(group: readonly string[]): readonly Renaming[] {
    const exchange = this.of(group.slice(0, 2), [group[1]!, group[0]!]);
    return group.length === 2 ? [exchange] : [exchange, this.of(group, [...group.slice(1), group[0]!])];
  }

  /** Every permutation of the group; for a large group, only the swaps of two names. */
  all(group: readonly string[]): readonly Renaming[] {
    if (group.length <= allOrdersMax) {
      return arrange(group.map((name) => [name]))
        .slice(1)
        .map((order) => this.of(group, order));
    }
    return group.flatMap((one, place) => group.slice(place + 1).map((other) => this.of([one, other], [other, one])));
  }
}

/**
 * The properties' symmetry is tested thoroughly on this many first rows, then with the generators on one in `sampled`.
 */
const checkedAtFirst = 500;
const sampled = 256;
/** Larger groups have too many orders to try them all. */
const allOrdersMax = 4;

export class Canonicaliser {
  /** Renamings that together generate every permutation. */
  readonly generators: readonly Renaming[];
  private readonly renamings = new Renamings();
  private readonly everyExchange: readonly Renaming[];
  private rows = 0;

  constructor(
    private readonly subject: Pick<Subject, "setting" | "states" | "properties" | "within">,
    private readonly names: Exchangeable,
    /** The word for the names in error messages. */
    private readonly called: "nodes" | "names",
  ) {
    this.generators = subject.setting.symmetry.flatMap((group) => this.renamings.generators(group));
    this.everyExchange = subject.setting.symmetry.flatMap((group) => this.renamings.all(group));
  }

  /** @throws RangeError if a property or `within` gives a different result once the names are permuted */
  private requireSymmetric(): void {
    const isEarly = this.rows++ < checkedAtFirst;
    if (!isEarly && this.rows % sampled !== 0) return;
    const { states, properties, within } = this.subject;
    const judges = properties.map((each) => ({ name: each.name, holds: () => each.judge() === true }));
    if (within) judges.push({ name: "within", holds: within });
    const row = Array.from({ length: states.width }, (_, column) => states.get(column));
    const before = judges.map((judge) => judge.holds());
    for (const renaming of isEarly ? this.everyExchange : this.generators) {
      this.write(this.names.renamedRow(renaming));
      const different = judges.find((judge, place) => judge.holds() !== before[place]);
      this.write(row);
      if (!different) continue;
      throw new RangeError(
        `symmetry says that ${this.called} are interchangeable, but "${different.name}" tells them apart: leave symmetry ` +
          `out, or write a property that treats all ${this.called} alike`,
      );
    }
  }

  /** Replaces the current row with the canonical representative of its orbit. */
  run(): void {
    this.requireSymmetric();
    let arrangements: readonly (readonly string[])[] = [[]];
    const names: string[] = [];
    for (const group of this.subject.setting.symmetry) {
      names.push(...group);
      for (const block of this.blocks(group)) {
        const orders = arrange(this.twins(block));
        arrangements = arrangements.flatMap((start) => orders.map((order) => [...start, ...order]));
      }
    }
    this.write(this.least(arrangements, names));
  }

  /** The group's names in the order of their weights; names of equal weight are one block. */
  private blocks(group: readonly string[]): readonly (readonly string[])[] {
    const weighed = group.map((name) => ({ name, weight: this.names.weight(name) }));
    weighed.sort((one, other) => one.weight - other.weight);
    const blocks: string[][] = [];
    weighed.forEach(({ name, weight }, place) => {
      if (place > 0 && weighed[place - 1]!.weight === weight) blocks.at(-1)!.push(name);
      else blocks.push([name]);
    });
    return blocks;
  }

  /** Splits a block into classes of names whose exchange leaves the row as it is. */
  private twins(block: readonly string[]): readonly (readonly string[])[] {
    const classes: string[][] = [];
    for (const name of block) {
      const twin = classes.find(([first]) => this.areTwins(first!, name));
      if (twin) twin.push(name);
      else classes.push([name]);
    }
    return classes;
  }

  private areTwins(one: string, other: string): boolean {
    const row = this.names.renamedRow(this.renamings.of([one, other], [other, one]));
    return row.every((entry, column) => entry === this.subject.states.get(column));
  }

  private least(arrangements: readonly (readonly string[])[], names: readonly string[]): readonly number[] {
    let least: readonly number[] | undefined;
    for (const arrangement of arrangements) {
      const row = this.names.renamedRow(this.renamings.of(arrangement, names));
      if (!least || comesBefore(row, least)) least = row;
    }
    return least!;
  }

  private write(row: readonly number[]): void {
    row.forEach((entry, column) => this.subject.states.set(column, entry));
  }
}

function comesBefore(row: readonly number[], other: readonly number[]): boolean {
  const place = row.findIndex((entry, column) => entry !== other[column]);
  return place >= 0 && row[place]! < other[place]!;
}

/** All orders of the names, treating the names of one class as indistinguishable. */
function arrange(classes: readonly (readonly string[])[]): readonly (readonly string[])[] {
  if (classes.every((names) => names.length === 0)) return [[]];
  return classes.flatMap((names, place) => {
    if (names.length === 0) return [];
    const rest = classes.with(place, names.slice(1));
    return arrange(rest).map((order) => [names[0]!, ...order]);
  });
}

/**
 * A hash of a value in which names count only by their role: `roleOf` gives a role's number, or undefined for a
 * string that is not one of the names. Fields of an object count in any order.
 */
export function fingerprint(value: Data, roleOf: (name: string) => number | undefined): number {
  if (typeof value === "string") return mix(1, roleOf(value) ?? hashText(value));
  if (typeof value === "number") return mix(2, hashText(String(value)));
  if (typeof value === "boolean") return mix(3, value ? 1 : 0);
  if (value === null) return mix(4, 0);
  if (Array.isArray(value)) {
    return (value as readonly Data[]).reduce<number>((hash, item) => mix(hash, fingerprint(item, roleOf)), 5);
  }
  let sum = 6;
  for (const [field, item] of Object.entries(value)) {
    sum = (sum + mix(roleOf(field) ?? hashText(field), fingerprint(item as Data, roleOf))) | 0;
  }
  return mix(7, sum);
}

function hashText(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash;
}

/** Combines two hashes into a number from 0 to 2³¹ − 1. */
export function mix(left: number, right: number): number {
  let hash = Math.imul(left ^ 0x9e3779b1, 0x85ebca6b) ^ Math.imul(right ^ 0x27d4eb2f, 0xc2b2ae35);
  hash ^= hash >>> 15;
  hash = Math.imul(hash, 0x2c1b3c6d);
  return (hash ^ (hash >>> 12)) & 0x7fffffff;
}

/** Advice for a symmetry error: `usual`, unless a name occurs inside a longer string, where it is not renamed. */
export function symmetryAdvice(values: readonly Data[], { names }: Renaming, usual: string): string {
  const texts = values.flatMap(textsOf);
  for (const name of names.keys()) {
    const within = texts.find((text) => text !== name && text.split(/[^\p{L}\p{N}]+/u).includes(name));
    if (within === undefined) continue;
    return (
      `The text "${within}" has the name ${name} in it, and only a text that is just a name is exchanged. ` +
      `Keep the name apart from the rest, for example as { kind: "…", of: "${name}" }`
    );
  }
  return usual;
}

/** Every string in a value, including field names. */
function textsOf(value: Data): readonly string[] {
  if (typeof value === "string") return [value];
  if (typeof value !== "object" || value === null) return [];
  const fields = Array.isArray(value) ? [] : Object.keys(value);
  return [...fields, ...Object.values(value as object).flatMap((item: Data) => textsOf(item))];
}
