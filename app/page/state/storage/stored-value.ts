/** A JSON value in localStorage, shared between tabs. It may contain maps and sets. */

/**
 * Writes maps and sets as lists. Vega-Lite adds `toJSON` to all sets, so `JSON.stringify` passes a set here as a string.
 * The set itself is still in the parent object, `this`.
 */
function replacer(this: Readonly<Record<string, unknown>>, key: string, json: unknown): unknown {
  const value = this[key];
  if (value instanceof Map) return { $map: [...value] };
  return value instanceof Set ? { $set: [...value] } : json;
}

const reviver = (_: string, value: unknown): unknown => {
  if (typeof value !== "object" || value === null) return value;
  if ("$map" in value) return new Map(value.$map as [string, unknown][]);
  return "$set" in value ? new Set(value.$set as string[]) : value;
};

export class StoredValue<Value> {
  #cachedJson: string | null = null;
  #cachedValue: Value | null = null;

  constructor(readonly key: string) {}

  /** The value that was written last, by whichever tab; null where there is none. */
  get value(): Value | null {
    const text = localStorage.getItem(this.key);
    if (text === this.#cachedJson) return this.#cachedValue;
    this.#cachedJson = text;
    try {
      this.#cachedValue = text === null ? null : (JSON.parse(text, reviver) as Value);
    } catch {
      this.#cachedValue = null;
    }
    return this.#cachedValue;
  }

  write(value: Value): void {
    this.#cachedValue = value;
    this.#cachedJson = JSON.stringify(value, replacer);
    try {
      localStorage.setItem(this.key, this.#cachedJson);
    } catch {
      // Storage is full. Use the in-memory value, and remove the stale one so that it cannot come back.
      localStorage.removeItem(this.key);
      this.#cachedJson = null;
    }
  }

  /** Calls back when another tab writes the value. Returns a function that unsubscribes. */
  onOtherTabWrite(callback: () => void): () => void {
    const listener = ({ key }: StorageEvent): void => {
      if (key === this.key) callback();
    };
    addEventListener("storage", listener);
    return () => removeEventListener("storage", listener);
  }
}
