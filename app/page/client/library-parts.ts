/** Finds the library parts that a cell needs. They must be loaded before it runs, because `require` is synchronous. */
import type { LibraryPart } from "../../browser-kernel/messages";

/** The exports of each part, as the build writes them into library-parts.json. */
export type LibraryParts = { readonly [Name in LibraryPart]: readonly string[] };

/** Matches code that can use an export without naming it: `require`, dynamic imports and `*` imports. */
const namesNothing = /\brequire\b|\bimport\s*\(|\*\s*(?:as|from)\b/;

export function partsNamedIn(code: string, parts: LibraryParts): readonly LibraryPart[] {
  if (namesNothing.test(code)) return ["library"];
  const words = new Set(code.match(/\w+/g));
  const named = (Object.keys(parts) as LibraryPart[]).filter((part) => parts[part]!.some((name) => words.has(name)));
  return named.includes("library") ? ["library"] : named;
}
