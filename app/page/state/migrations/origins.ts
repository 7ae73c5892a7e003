/**
 * Up to 0.13.0, the origins of a notebook's results were in localStorage, and went into a saved file from there. They
 * move into the notebook when it is opened. Read a second time, they would replace newer ones, so they are removed.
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

/** Removes a notebook's origins from localStorage, and returns those of its present results, by cell id. */
export function takeOriginsFromStorage(path: string, { cells }: Notebook): ReadonlyMap<string, Origin> {
  const { seen } = new StoredValue<{ seen: unknown }>(originsKeyOf(path)).value ?? {};
  for (const key of [originsKeyOf(path), namespacedKey(`texts:${path}`)]) localStorage.removeItem(key);
  if (!(seen instanceof Map)) return new Map();
  return new Map(
    cells.flatMap((cell) => {
      const key = `${cell.id}\n${fingerprintOf(`${controlValuesOf(cell.outputs)}\n${resultTextOf(cell)}`)}`;
      const record = (seen.get(key) ?? seen.get(cell.id)) as RunFingerprints | undefined;
      return record === undefined ? [] : [[cell.id, { ...record, result: resultKeyOf(cell) }]];
    }),
  );
}

/** For a saved file: the origins of those notebooks among `paths` that have not been opened since. Null if none has any. */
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
