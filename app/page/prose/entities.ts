/**
 * Replaces the package "entities" for markdown-it in the build. Using the browser's own table of HTML entities saves 24
 * kB.
 */

const textarea = document.createElement("textarea");

/** "&eacute;" → "é". This is safe for any input, because a `<textarea>` never parses its content as elements. */
export function decodeHTMLStrict(text: string): string {
  textarea.innerHTML = text;
  return textarea.value;
}
