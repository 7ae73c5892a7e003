/**
 * The `structuredClone` of an answer's realm. Node's own must not enter there, so this one is set up inside from its
 * source text, and must be self-contained.
 */

/** Copies plain data, and the `Map`, `Set` and `Date` that an answer may use on the way to it. */
export function plainClone(): (value: unknown) => unknown {
  const copy = (value: unknown, copies: Map<unknown, unknown>): unknown => {
    if (typeof value === "function" || typeof value === "symbol") {
      throw new TypeError(`structuredClone cannot copy a ${typeof value}; it copies plain data`);
    }
    if (typeof value !== "object" || value === null) return value;
    if (copies.has(value)) return copies.get(value);
    const noted = <Made>(made: Made): Made => (copies.set(value, made), made);
    if (value instanceof Date) return noted(new Date(value.getTime()));
    if (value instanceof Map) {
      const map = noted(new Map<unknown, unknown>());
      for (const [key, item] of value) map.set(copy(key, copies), copy(item, copies));
      return map;
    }
    if (value instanceof Set) {
      const set = noted(new Set<unknown>());
      for (const item of value) set.add(copy(item, copies));
      return set;
    }
    const isArray = Array.isArray(value);
    if (!isArray && Object.prototype.toString.call(value) !== "[object Object]") {
      throw new TypeError("structuredClone copies only plain data, a Map, a Set or a Date for an answer");
    }
    const made = noted((isArray ? Object.assign([], { length: value.length }) : {}) as { [name: string]: unknown });
    for (const [name, item] of Object.entries(value)) {
      const field = copy(item, copies);
      // To assign this name would change the prototype.
      if (name !== "__proto__") made[name] = field;
      else Object.defineProperty(made, name, { value: field, writable: true, enumerable: true, configurable: true });
    }
    return made;
  };
  return (value) => copy(value, new Map());
}
