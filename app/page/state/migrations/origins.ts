/**
 * Up to 0.13.0, the origins of a notebook's results were in localStorage, and went into a saved file from there. They
 * move into the notebook with its next change.
 */
import type { RunFingerprints } from "../../../notebook/dependencies/analysis";
import { fingerprintOf } from "../../../notebook/fingerprint";
import type { Notebook } from "../../../notebook/notebook";
import { isJsonFields, type JsonFields } from "../../../work/json-fields";
import { controlValuesOf } from "../../model/cell-code";
import { resultKeyOf, resultTextOf, type Origin } from "../running/origins";
import { namespacedKey } from "../storage/namespaced-key";
import { StoredValue } from "../storage/stored-value";

const originsKeyOf = (path: string): string => namespacedKey(`seen:${path.replace(/^\.distlab\//, "")}`);

/** The origins of a notebook's present results, by cell id. */
export function originsInStorage(path: string, { cells }: Notebook): ReadonlyMap<string, Origin> {
  const { seen } = new StoredValue<{ seen: unknown }>(originsKeyOf(path)).value ?? {};
  if (!(seen instanceof Map)) return new Map();
  return new Map(
    cells.flatMap((cell) => {
      const key = `${cell.id}\n${fingerprintOf(`${controlValuesOf(cell.outputs)}\n${resultTextOf(cell)}`)}`;
      const record = (seen.get(key) ?? seen.get(cell.id)) as RunFingerprints | undefined;
      return record === undefined ? [] : [[cell.id, { ...record, result: resultKeyOf(cell) }]];
    }),
  );
}

/** Call it once the notebook stores its `originsInStorage`, or they would be taken for those of later results from Jupyter. */
export function removeOriginsFromStorage(path: string): void {
  for (const key of [originsKeyOf(path), namespacedKey(`texts:${path}`)]) localStorage.removeItem(key);
}

/** For a saved file: the origins of those notebooks among `paths` that have not changed since. Null if none has any. */
export function exportOrigins(paths: readonly string[]): JsonFields | null {
  const entries = paths
    .map((path) => [path, [localStorage.getItem(originsKeyOf(path))]] as const)
    .filter(([, [origins]]) => origins !== null);
  return entries.length === 0 ? null : Object.fromEntries(entries);
}

/** @param importedPaths the files that now have the saved file's version */
export function importOrigins(exported: unknown, importedPaths: ReadonlySet<string>): void {
  for (const path of importedPaths) {
    const values = isJsonFields(exported) ? exported[path] : undefined;
    const origins: unknown = Array.isArray(values) ? values[0] : null;
    if (typeof origins === "string") localStorage.setItem(originsKeyOf(path), origins);
    else localStorage.removeItem(originsKeyOf(path));
  }
}
