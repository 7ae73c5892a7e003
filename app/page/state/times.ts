/** How long the cells of a chapter took in this browser, and how long others will therefore take. */
import { Kept } from "./kept";
import { ownKey } from "./own-key";

/** The minimum number of timed cells for an estimate. */
const knownMin = 3;

export class Times {
  readonly #kept: Kept<Readonly<Record<string, number>>>;

  constructor(path: string) {
    this.#kept = new Kept(ownKey(`times:${path}`));
  }

  note(id: string, milliseconds: number): void {
    this.#kept.write({ ...this.#kept.value, [id]: Math.round(milliseconds) });
  }

  /** About how many milliseconds the cells `ids` take; null where too few cells of `among` have run here. */
  of(ids: readonly string[], among: readonly string[]): number | null {
    const times = this.#kept.value ?? {};
    const known = among.flatMap((id) => times[id] ?? []);
    if (known.length < Math.min(knownMin, among.length)) return null;
    const mean = known.reduce((sum, one) => sum + one, 0) / known.length;
    return ids.reduce((sum, id) => sum + (times[id] ?? mean), 0);
  }
}

/** Formats an estimate, coarsely rounded: "about 5 s", "about 2 min". */
export function roughly(milliseconds: number): string {
  const seconds = milliseconds / 1000;
  if (seconds < 2) return "about a second";
  if (seconds < 10) return `about ${Math.round(seconds)} s`;
  if (seconds < 55) return `about ${Math.round(seconds / 5) * 5} s`;
  return `about ${Math.round(seconds / 60)} min`;
}
