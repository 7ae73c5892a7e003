/** The headings of a chapter, for the list "On this page". */
import type { Notebook } from "./notebook";

export interface Heading {
  readonly level: 1 | 2 | 3;
  readonly text: string;
  /** The heading's part of the URL: "asking-for-votes". */
  readonly slug: string;
  readonly cellId: string;
}

export function slug(text: string): string {
  return text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[^\p{Letter}\p{Number}]+/gu, "-")
    .replace(/^-|-$/g, "");
}

/**
 * A new notebook's file name, from its title. Accents are removed here and not in `slug`, where that would change the
 * URLs of existing headings.
 */
export const fileNameFor = (title: string): string =>
  slug(title.normalize("NFKD").replace(/[\u0300-\u036F]/g, "")).slice(0, 80) || "notebook";

/** Strips Markdown syntax from a heading: emphasis, code, links and formulas. */
export function plainText(markdown: string): string {
  return markdown
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, "$1")
    .replace(/<[^>]+>/g, "")
    .replace(/(\*\*|__|\*|`|\$)/g, "")
    .replace(/(?<!\w)_|_(?!\w)/g, "")
    .trim();
}

export function outline(notebook: Notebook): Heading[] {
  const headings: Heading[] = [];
  for (const cell of notebook.cells) {
    if (cell.kind !== "markdown") continue;
    let isInCodeFence = false;
    for (const line of cell.source.split("\n")) {
      if (/^\s*(?:```|~~~)/.test(line)) isInCodeFence = !isInCodeFence;
      const match = isInCodeFence ? null : /^(#{1,3})\s+(.+?)\s*#*$/.exec(line);
      if (match === null) continue;
      const text = plainText(match[2]!);
      headings.push({ level: match[1]!.length as 1 | 2 | 3, text, slug: slug(text), cellId: cell.id });
    }
  }
  return headings;
}
