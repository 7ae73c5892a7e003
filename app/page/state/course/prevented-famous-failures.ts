/** The famous failures that the reader has prevented. They are stored in localStorage. */
import { namespacedKey } from "../storage/namespaced-key";
import { StoredValue } from "../storage/stored-value";

const stored = new StoredValue<readonly string[]>(namespacedKey("prevented"));

/** The failures' ids. */
export const preventedFailures = (): readonly string[] => (Array.isArray(stored.value) ? stored.value : []);

export function recordPrevented(id: string): void {
  stored.write([...new Set([...preventedFailures(), id])]);
}
