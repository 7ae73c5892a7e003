/** Escapes user text for generated pages and reports. */

/** Escapes text for XML or HTML. Drops control characters and replaces lone surrogates, which neither allows. */
export function xml(text: string): string {
  const names: Readonly<Record<string, string>> = {
    "&": "&amp;",
    "<": "&lt;",
    ">": "&gt;",
    '"': "&quot;",
    "'": "&#39;",
  };
  const whole = Buffer.from(text).toString();
  const legal = [...whole].filter((character) => character >= " " || "\t\n\r".includes(character)).join("");
  return legal.replaceAll(/[\ufffe\uffff]/g, "").replaceAll(/[&<>"']/g, (character: string) => names[character] ?? "");
}
