/** Formats and recognises the stderr text for an uncaught error or unhandled rejection that fails no running cell. */

/** @param endedCellNumber the execution count of the cell that caused the error, if it has already ended */
export function formatUncaughtError(
  kind: "exception" | "rejection",
  endedCellNumber: number | undefined,
  traceback: readonly string[],
): string {
  const label = kind === "exception" ? "Uncaught error" : "Unhandled rejection";
  const suffix = endedCellNumber === undefined ? "" : `, after cell [${endedCellNumber}] had ended`;
  return `${label}${suffix}:\n${traceback.join("\n")}\n`;
}

/** Finds the report of an uncaught error in a cell's printed text. */
export function findUncaughtError(stderr: string): { readonly heading: string; readonly text: string } | undefined {
  const match = /^((?:Uncaught error|Unhandled rejection)(?:, after cell \[\d+\] had ended)?):\n([^]*)/m.exec(stderr);
  return match === null ? undefined : { heading: match[1]!, text: match[2]!.trimEnd() };
}
