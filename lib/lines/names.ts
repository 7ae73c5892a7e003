/** The files of the library's protocols, as a reader finds them. A file's name is its path in `protocols/` without `.ts`. */

/** @param path below `protocols/`. Lists of exports and the reading of options are no protocols. */
export const isProtocolFile = (path: string): boolean =>
  path.endsWith(".ts") && !/(?:^|\/)(?:index|define)\.ts$/.test(path);

/** The first sentence of the comment with which a file begins. */
export function summaryOf(text: string): string {
  const comment = /^\/\*\*([^]*?)\*\//.exec(text)?.[1]?.replaceAll(/\s*\n\s*\*?\s*/g, " ") ?? "";
  return comment.trim().replace(/(?<=[^A-Z][.?])\s.*/, "");
}
