/** Escapes user text for generated pages and reports. */

/** Escapes text for XML or HTML. Drops control characters and replaces lone surrogates, which neither allows. */
export function escapeXml(text: string): string {
  const entities: Readonly<Record<string, string>> = {
    "&": "&amp;",
    "<": "&lt;",
    ">": "&gt;",
    '"': "&quot;",
    "'": "&#39;",
  };
  const wellFormedText = Buffer.from(text).toString();
  const legalText = [...wellFormedText]
    .filter((character) => character >= " " || "\t\n\r".includes(character))
    .join("");
  return legalText
    .replaceAll(/[\ufffe\uffff]/g, "")
    .replaceAll(/[&<>"']/g, (character: string) => entities[character] ?? "");
}
