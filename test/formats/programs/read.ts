/** The programs of earlier releases, as `npm run release` wrote them. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

interface KeptCell {
  readonly id: string;
  readonly source: string;
  readonly tags: readonly string[];
}

export interface KeptPrograms {
  readonly release: string;
  /** The code cells of each notebook, by its file name. */
  readonly notebooks: { readonly [name: string]: readonly KeptCell[] };
  /** The solution of each exercise, by its id. */
  readonly solutions: { readonly [id: string]: string };
}

/** In the order of their format versions. */
export const keptPrograms: readonly KeptPrograms[] = readdirSync(import.meta.dirname)
  .filter((name) => name.endsWith(".json.gz"))
  .toSorted((one, other) => one.localeCompare(other, "en", { numeric: true }))
  .map((name) => ({
    release: name.replace(".json.gz", ""),
    ...(JSON.parse(gunzipSync(readFileSync(join(import.meta.dirname, name))).toString()) as Omit<
      KeptPrograms,
      "release"
    >),
  }));
