/** Formats and recognises the stderr text for an uncaught error or unhandled rejection that fails no running cell. */

/** @param ended the execution count of the cell that caused the error, if it has already ended */
export function uncaughtText(
  kind: "exception" | "rejection",
  ended: number | undefined,
  traceback: readonly string[],
): string {
  const what = kind === "exception" ? "Uncaught error" : "Unhandled rejection";
  const when = ended === undefined ? "" : `, after cell [${ended}] had ended`;
  return `${what}${when}:\n${traceback.join("\n")}\n`;
}

/** Finds the report of an uncaught error in a cell's printed text. */
export function uncaughtIn(printed: string): { readonly heading: string; readonly text: string } | undefined {
  const found = /^((?:Uncaught error|Unhandled rejection)(?:, after cell \[\d+\] had ended)?):\n([^]*)/m.exec(printed);
  return found === null ? undefined : { heading: found[1]!, text: found[2]!.trimEnd() };
}
