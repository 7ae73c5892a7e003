/** Stores how long a chapter's cells took to run in this browser, and estimates the duration of later runs. */
import { StoredValue } from "../storage/stored-value";
import { namespacedKey } from "../storage/namespaced-key";

/** The minimum number of timed cells for an estimate. */
const minTimedCells = 3;

export class RunTimes {
  /** The duration of each cell's last successful run in milliseconds, by cell id. */
  readonly #storedTimes: StoredValue<Readonly<Record<string, number>>>;

  constructor(path: string) {
    this.#storedTimes = new StoredValue(namespacedKey(`times:${path}`));
  }

  record(id: string, milliseconds: number): void {
    this.#storedTimes.write({ ...this.#storedTimes.value, [id]: Math.round(milliseconds) });
  }

  /** The milliseconds of a cell's last successful run. */
  lastOf(id: string): number | undefined {
    return this.#storedTimes.value?.[id];
  }

  /** Estimates the milliseconds that the cells `ids` take. Returns null if too few of `sampleIds` have been timed. */
  estimate(ids: readonly string[], sampleIds: readonly string[]): number | null {
    const times = this.#storedTimes.value ?? {};
    const samples = sampleIds.flatMap((id) => times[id] ?? []);
    if (samples.length < Math.min(minTimedCells, sampleIds.length)) return null;
    const mean = samples.reduce((sum, time) => sum + time, 0) / samples.length;
    return ids.reduce((sum, id) => sum + (times[id] ?? mean), 0);
  }
}

/** Formats an estimate, coarsely rounded: "about 5 s", "about 2 min". */
export function formatEstimate(milliseconds: number): string {
  const seconds = milliseconds / 1000;
  if (seconds < 2) return "about a second";
  if (seconds < 10) return `about ${Math.round(seconds)} s`;
  if (seconds < 55) return `about ${Math.round(seconds / 5) * 5} s`;
  return `about ${Math.round(seconds / 60)} min`;
}
