/**
 * Interns plain data as small integer ids, for the model checker. Equal data has the same id, whatever the order of an
 * object's fields, and each id maps back to one frozen value with its fields sorted.
 *
 * A container is stored as a chain: a linked list of interned pairs, each of the previous link and one item's id. A set
 * is a record whose values are all `true`.
 */
import { canonical } from "../../base/data/data";
import type { Data } from "../../base/data/data";
import { Integers, PairMap, Pairs } from "./tables";

/** Thrown internally for a value that is not plain data. `intern` turns it into an error with the value's path. */
const notPlainError = new Error("not plain data");

/** This many sets are stored as objects. Later ones are rebuilt from their chains, which take a tenth of the memory. */
const maxStoredSets = 20_000;
/** The size of the cache of rebuilt sets. */
const maxCachedSets = 1000;
/** The tag in the first link of a set's chain. Arrays have -1, and other objects -2. */
const setTag = -3;

/** The fields of an object, in one order of insertion. */
interface Shape {
  /** The first link in the chain of an object with these fields. It is the same for every order of insertion. */
  readonly start: number;
  readonly sortedFields: readonly string[];
  /** For each sorted field, its index in this order of insertion. */
  readonly insertionIndices: readonly number[];
}

/** A node in the trie of all field orders seen so far. */
class ShapeNode {
  shape: Shape | undefined;
  readonly #children = new Map<string, ShapeNode>();
  /** The last look-up in `children`, cached together with `latestChild`. */
  #latestField: string | undefined;
  #latestChild: ShapeNode | undefined;

  constructor(readonly fields: readonly string[]) {}

  child(field: string): ShapeNode {
    if (field === this.#latestField) return this.#latestChild!;
    let child = this.#children.get(field);
    if (!child) {
      child = new ShapeNode([...this.fields, field]);
      this.#children.set(field, child);
    }
    this.#latestField = field;
    this.#latestChild = child;
    return child;
  }
}

/** A permutation of names, for symmetry reduction. `number` is its unique id, used in cache keys. */
export interface Renaming {
  readonly number: number;
  /** The new name for each old name. */
  readonly names: ReadonlyMap<string, string>;
}

export class Values {
  /** The value of each id; undefined for a set that is rebuilt from its chain on demand. */
  readonly #valuesById: (Data | undefined)[] = [];
  /** The id of each primitive value. */
  readonly #primitives = new Map<string | number | boolean | null, number>();
  /** The links of all chains. A chain's first link identifies the kind of container. */
  readonly #chains = new Pairs();
  /** A container's id, indexed by the last link of its chain; −1 if no container ends there. */
  readonly #idByChain = new Integers();
  /** The first link of an object's chain, by the JSON text of its sorted field names. */
  readonly #shapeStarts = new Map<string, number>();
  /** The root of the trie of field orders. */
  readonly #shapes = new ShapeNode([]);
  /** The ids of the items of the containers that are being interned. */
  readonly #stack = new Integers();
  #setCount = 0;
  /** By id, the last link of each set that is not stored as an object. */
  readonly #chainOfSet = new Integers();
  readonly #setCache = new Map<number, Data>();
  /** The results of `renamed`, by value id and renaming id. */
  readonly #renamings = new PairMap();

  /** How many distinct values there are. */
  get size(): number {
    return this.#valuesById.length;
  }

  /** The frozen value with this id. */
  value(id: number): Data {
    const storedValue = this.#valuesById[id];
    return storedValue === undefined ? this.#setOf(id) : storedValue;
  }

  /**
   * Interns a value, and returns its id.
   * @param path how an error names the value
   * @throws PlainDataError where the value holds something that is not plain data
   */
  intern(value: unknown, path = "value"): number {
    const stackSize = this.#stack.size;
    try {
      return this.#internValue(value, 0);
    } catch (error) {
      this.#stack.size = stackSize;
      if (error === notPlainError) canonical(value, path);
      throw error;
    }
  }

  #internValue(value: unknown, depth: number): number {
    switch (typeof value) {
      case "object":
        if (value === null) return this.#internPrimitive(null);
        if (depth > 200) throw notPlainError;
        return Array.isArray(value)
          ? this.#internArray(value, depth)
          : this.#internObject(value as Record<string, unknown>, depth);
      case "number":
        if (!Number.isFinite(value)) throw notPlainError;
        return this.#internPrimitive(value === 0 ? 0 : value);
      case "string":
      case "boolean":
        return this.#internPrimitive(value);
      default:
        throw notPlainError;
    }
  }

  #internPrimitive(value: string | number | boolean | null): number {
    const id = this.#primitives.get(value);
    if (id !== undefined) return id;
    this.#primitives.set(value, this.#valuesById.length);
    return this.#valuesById.push(value) - 1;
  }

  #internArray(value: readonly unknown[], depth: number): number {
    const base = this.#stack.size;
    for (let index = 0; index < value.length; index++) this.#stack.push(this.#internValue(value[index], depth + 1));
    let chain = this.#chains.intern(-1, 0);
    for (let position = base; position < this.#stack.size; position++)
      chain = this.#chains.intern(chain, this.#stack.at(position));
    const id = this.#idOfChain(chain);
    const result = id >= 0 ? id : this.#create(chain, this.#valuesFrom(base));
    this.#stack.size = base;
    return result;
  }

  #internObject(value: Record<string, unknown>, depth: number): number {
    requirePlain(value);
    if (isSet(value)) return this.#internSet(value);
    const base = this.#stack.size;
    let node = this.#shapes;
    for (const field in value) {
      node = node.child(field);
      // With `value[field]`, V8 compiles and discards this method again and again once it has met an empty object.
      this.#stack.push(this.#internValue(Reflect.get(value, field), depth + 1));
    }
    const shape = node.shape ?? this.#createShape(node);
    let chain = shape.start;
    const { insertionIndices } = shape;
    for (let index = 0; index < insertionIndices.length; index++) {
      chain = this.#chains.intern(chain, this.#stack.at(base + insertionIndices[index]!));
    }
    let id = this.#idOfChain(chain);
    if (id < 0) {
      if (Object.hasOwn(value, "__proto__")) throw notPlainError;
      const items = this.#valuesFrom(base);
      const copy: { [field: string]: Data } = {};
      shape.sortedFields.forEach((field, index) => (copy[field] = items[insertionIndices[index]!]!));
      id = this.#create(chain, copy);
    }
    this.#stack.size = base;
    return id;
  }

  /**
   * Interns a set. Its chain lists its members in the order in which they were first interned, so adding a member
   * usually adds just one link, and sets need no `Shape`.
   */
  #internSet(value: Record<string, unknown>): number {
    const base = this.#stack.size;
    for (const name in value) this.#stack.push(this.#internPrimitive(name));
    this.#stack.raw.subarray(base, this.#stack.size).sort();
    let chain = this.#chains.intern(setTag, 0);
    for (let position = base; position < this.#stack.size; position++)
      chain = this.#chains.intern(chain, this.#stack.at(position));
    this.#stack.size = base;
    const id = this.#idOfChain(chain);
    if (id >= 0) return id;
    if (Object.hasOwn(value, "__proto__")) throw notPlainError;
    if (this.#setCount++ < maxStoredSets) return this.#create(chain, this.#buildSet(chain));
    this.#valuesById.push(undefined);
    this.#idByChain.put(chain, this.#valuesById.length - 1, -1);
    this.#chainOfSet.put(this.#valuesById.length - 1, chain);
    return this.#valuesById.length - 1;
  }

  /** The set of a chain, with its names sorted. */
  #buildSet(chain: number): Data {
    const names: string[] = [];
    for (let link = chain; this.#chains.left(link) !== setTag; link = this.#chains.left(link)) {
      names.push(this.#valuesById[this.#chains.right(link)] as string);
    }
    const set: { [name: string]: true } = {};
    for (const name of names.toSorted()) set[name] = true;
    return Object.freeze(set);
  }

  #setOf(id: number): Data {
    const cached = this.#setCache.get(id);
    if (cached !== undefined) return cached;
    if (this.#setCache.size >= maxCachedSets) this.#setCache.clear();
    const set = this.#buildSet(this.#chainOfSet.at(id));
    this.#setCache.set(id, set);
    return set;
  }

  #createShape(node: ShapeNode): Shape {
    const sortedFields = node.fields.toSorted();
    const name = JSON.stringify(sortedFields);
    let start = this.#shapeStarts.get(name);
    if (start === undefined) {
      start = this.#chains.intern(-2, this.#shapeStarts.size);
      this.#shapeStarts.set(name, start);
    }
    node.shape = { start, sortedFields, insertionIndices: sortedFields.map((field) => node.fields.indexOf(field)) };
    return node.shape;
  }

  #idOfChain(chain: number): number {
    return chain < this.#idByChain.size ? this.#idByChain.at(chain) : -1;
  }

  /** The values whose ids are on the stack from the position `base` upwards. */
  #valuesFrom(base: number): Data[] {
    const items: Data[] = [];
    for (let position = base; position < this.#stack.size; position++) items.push(this.value(this.#stack.at(position)));
    return items;
  }

  /** Stores a new container whose chain ends in this link, and returns its id. */
  #create(chain: number, value: Data): number {
    const id = this.#valuesById.push(Object.freeze(value)) - 1;
    this.#idByChain.put(chain, id, -1);
    return id;
  }

  /** The id of the value after the renaming is applied to its strings and field names. Only whole strings match. */
  renamed(id: number, renaming: Renaming): number {
    const cached = this.#renamings.get(id, renaming.number);
    if (cached >= 0) return cached;
    const renamed = this.intern(renameIn(this.value(id), renaming.names));
    this.#renamings.set(id, renaming.number, renamed);
    return renamed;
  }
}

/** Whether the record is non-empty, and all its values are `true`. */
function isSet(value: Record<string, unknown>): boolean {
  let isEmpty = true;
  for (const name in value) {
    // `Reflect.get` has the same reason as in `#internObject`.
    if (Reflect.get(value, name) !== true) return false;
    isEmpty = false;
  }
  return !isEmpty;
}

function requirePlain(value: object): void {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) return;
  // Also accept an object literal of another realm, since a notebook's cells have their own `Object.prototype`.
  if (Object.getPrototypeOf(prototype) !== null) throw notPlainError;
}

/** A copy of `value` in which every string and field name that is a key of `names` is replaced by its new name. */
export function renameIn(value: Data, names: ReadonlyMap<string, string>): Data {
  if (typeof value === "string") return names.get(value) ?? value;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item: Data) => renameIn(item, names));
  const copy: { [field: string]: Data } = {};
  for (const [field, item] of Object.entries(value)) copy[names.get(field) ?? field] = renameIn(item as Data, names);
  return copy;
}
