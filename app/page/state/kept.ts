/** A JSON value in localStorage, shared between tabs. It may contain maps and sets. */

const pack = (_: string, value: unknown): unknown => {
  if (value instanceof Map) return { $map: [...value] };
  return value instanceof Set ? { $set: [...value] } : value;
};

const unpack = (_: string, value: unknown): unknown => {
  if (typeof value !== "object" || value === null) return value;
  if ("$map" in value) return new Map(value.$map as [string, unknown][]);
  return "$set" in value ? new Set(value.$set as string[]) : value;
};

export class Kept<Value> {
  #text: string | null = null;
  #value: Value | null = null;

  constructor(readonly key: string) {}

  /** The value that was written last, by whichever tab; null where there is none. */
  get value(): Value | null {
    const text = localStorage.getItem(this.key);
    if (text === this.#text) return this.#value;
    this.#text = text;
    try {
      this.#value = text === null ? null : (JSON.parse(text, unpack) as Value);
    } catch {
      this.#value = null;
    }
    return this.#value;
  }

  write(value: Value): void {
    this.#value = value;
    this.#text = JSON.stringify(value, pack);
    try {
      localStorage.setItem(this.key, this.#text);
    } catch {
      // Storage is full. Use the in-memory value, and remove the stale one so that it cannot come back.
      localStorage.removeItem(this.key);
      this.#text = null;
    }
  }

  /** Calls back when another tab writes the value. Returns a function that unsubscribes. */
  onOthers(callback: () => void): () => void {
    const listen = ({ key }: StorageEvent): void => {
      if (key === this.key) callback();
    };
    addEventListener("storage", listen);
    return () => removeEventListener("storage", listen);
  }
}
