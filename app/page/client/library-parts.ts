/**
 * The in-browser kernel loads the library in separate bundles, called parts. This module finds the parts that a cell
 * needs. They must be loaded before the cell runs, because `require` is synchronous.
 */
import type { LibraryPart } from "../../browser-kernel/messages";

/** The exports of each part, as the build writes them into library-parts.json. */
export type LibraryParts = { readonly [Name in LibraryPart]: readonly string[] };

/** Matches code that can use an export without naming it: `require`, dynamic imports and `*` imports. */
const wildcardImportPattern = /\brequire\b|\bimport\s*\(|\*\s*(?:as|from)\b/;

/** The parts whose exports the code mentions. The part "library" is the whole library. */
export function partsNamedIn(code: string, parts: LibraryParts): readonly LibraryPart[] {
  if (wildcardImportPattern.test(code)) return ["library"];
  const identifiers = new Set(code.match(/\w+/g));
  const neededParts = (Object.keys(parts) as LibraryPart[]).filter((part) =>
    parts[part]!.some((name) => identifiers.has(name)),
  );
  return neededParts.includes("library") ? ["library"] : neededParts;
}
