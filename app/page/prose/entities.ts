/**
 * Replaces the package "entities" for markdown-it in the build. Using the browser's own table of HTML entities saves 24
 * kB.
 */

const place = document.createElement("textarea");

/** "&eacute;" → "é". A text area holds text only, whatever is put into it. */
export function decodeHTMLStrict(text: string): string {
  place.innerHTML = text;
  return place.value;
}
