/** Finds the `import` statements at the top of a cell's code. */

export interface TextRange {
  readonly from: number;
  readonly to: number;
}

/** Lines of comment, then whole `import` statements, then perhaps an empty line. */
const leadingImportsPattern = /^((?:\/\/.*\n)*)(?:import\s[\w\s$,*{}]*["'][^"'\n]*["'];?\n)+\n?/;

/** The imports at the top, with an empty line after them. Null if there are none, or if the code has nothing else. */
export function leadingImportsOf(code: string): TextRange | null {
  const [whole, comments = ""] = leadingImportsPattern.exec(code) ?? [];
  if (whole === undefined || code.slice(whole.length).trim() === "") return null;
  return { from: comments.length, to: whole.length - 1 };
}
