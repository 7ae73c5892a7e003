/** Programs inside other texts: a platform's web page, and a notebook that was saved as text. */
import { decodeHTMLStrict } from "entities";

/**
 * Extracts the text that a learner typed into a platform, which saves it as HTML. The input is untrusted, so each step
 * takes linear time.
 */
export function typedText(page: string): string {
  const text = ["head", "style", "script"]
    .reduce(without, page)
    .replaceAll(/\r?\n(?=[ \t]*<(?:p|div|br)\b)/gi, "")
    .replaceAll(/<br[ \t]*\/?>|<\/(?:p|div|li|pre|h\d)>/gi, "\n")
    .replaceAll(/<\/?[a-z!][^<>]*>/gi, "");
  // Editors indent with non-breaking spaces, and a page may indent all of its lines.
  const lines = decodeHTMLStrict(text).replaceAll("\u00A0", " ").split("\n");
  return lines.map((line) => (line.trimStart().startsWith("export ") ? line.trimStart() : line)).join("\n");
}

/** Removes all elements of this name, with their content. */
function without(page: string, name: string): string {
  const lower = page.toLowerCase();
  const [open, close] = [`<${name}>`, `</${name}>`];
  let [text, at] = ["", 0];
  for (;;) {
    const from = lower.indexOf(open, at);
    const to = from === -1 ? -1 : lower.indexOf(close, from);
    if (to === -1) return text + page.slice(at);
    text += page.slice(at, from);
    at = to + close.length;
  }
}

/** `%% ts id tags` as the course writes it, `// %% [markdown]` as Jupytext and VS Code do, or only `%%`. */
const cellMark = /^(?:\/\/ ?|# ?)?%%(?=\s|$)(.*)$/m;

/** The code cells of a notebook that was saved as text; undefined for any other text. */
export function codeCellsIn(text: string): readonly string[] | undefined {
  const [before = "", ...rest] = text.split(cellMark);
  if (rest.length === 0) return undefined;
  const isCode = (kind: string): boolean => !/^\s*(?:md|markdown|raw)\b|\[(?:md|markdown|raw)\]/.test(kind);
  const cells = rest.filter((_, index) => index % 2 === 1 && isCode(rest[index - 1]!));
  // Skip the front matter, which holds the notebook's metadata.
  return before.trimStart().startsWith("---") ? cells : [before, ...cells];
}
