/** Which parts of the library a cell needs. They must be in the worker before it runs: nothing can wait inside a cell. */
import type { LibraryPart } from "../../browser-kernel/messages";

/** The exports of each part, as the build writes them into library-parts.json. */
export type LibraryParts = { readonly [Name in LibraryPart]: readonly string[] };

/** Ways to reach an export without its name. */
const namesNothing = /\brequire\b|\bimport\s*\(|\*\s*(?:as|from)\b/;

export function partsNamedIn(code: string, parts: LibraryParts): readonly LibraryPart[] {
  if (namesNothing.test(code)) return ["library"];
  const words = new Set(code.match(/\w+/g));
  const named = (Object.keys(parts) as LibraryPart[]).filter((part) => parts[part]!.some((name) => words.has(name)));
  return named.includes("library") ? ["library"] : named;
}
