/** Shortens a report until it fits a terminal. */
import { truncate } from "../../../base/text/truncate";

/** A line of text, or one that stands for `omitted` lines. */
export type ReportLine = string | { readonly text: string; readonly omitted: number };

/** A line that always stays, or a list of lines whose middle may be left out. */
export type ReportPart = string | readonly ReportLine[];

/** @param suffix says how to see the omitted lines */
export const gapOf = (omitted: number, suffix: string): ReportLine => ({
  text: `       … ${omitted} more lines …${suffix}`,
  omitted,
});

export const textsOf = (parts: readonly ReportPart[]): readonly string[] =>
  parts.flat().map((line) => (typeof line === "string" ? line : line.text));

/** The width that is assumed. A longer line counts as several. */
const columns = 100;

// oxlint-disable-next-line no-control-regex -- the terminal's colours take no room
const widthOf = (line: string): number => line.replaceAll(/\u001B\[\d+m/g, "").length;

/** The number of a terminal's lines that these parts take. */
export const heightOf = (parts: readonly ReportPart[]): number =>
  textsOf(parts)
    .flatMap((text) => text.split("\n"))
    .reduce((sum, line) => sum + Math.max(1, Math.ceil(widthOf(line) / columns)), 0);

/**
 * Shortens a report to `maxLines`, if possible, by taking lines from the middle of whichever list is tallest.
 * @param suffix follows each "… 12 more lines …", and says how to see them
 */
export function fitted(parts: readonly ReportPart[], maxLines: number, suffix: string): readonly string[] {
  if (heightOf(parts) <= maxLines) return textsOf(parts);
  const blocks = parts.map((part) => {
    // An answer's error may have many lines.
    const lines: readonly ReportLine[] =
      typeof part === "string"
        ? part.split("\n")
        : part.flatMap<ReportLine>((line) =>
            typeof line === "string" ? truncate(line, 3 * columns).split("\n") : line,
          );
    return { lines, kept: lines.length };
  });
  const shown = ({ lines, kept }: (typeof blocks)[number]): readonly ReportLine[] => {
    if (kept === lines.length) return lines;
    const head = Math.floor(kept / 2);
    const counts = lines.slice(head, head - kept).map((line) => (typeof line === "string" ? 1 : line.omitted));
    const omitted = counts.reduce((sum, count) => sum + count);
    return [...lines.slice(0, head), gapOf(omitted, suffix), ...lines.slice(head - kept)];
  };
  while (heightOf(blocks.map(shown)) > maxLines) {
    const [tallest] = blocks
      .filter(({ lines, kept }) => lines.length > 2 && kept > 1)
      .toSorted((one, other) => heightOf([shown(other)]) - heightOf([shown(one)]));
    if (tallest === undefined) break;
    tallest.kept = Math.min(tallest.kept - 1, tallest.lines.length - 2, maxLines);
  }
  return textsOf(blocks.map(shown));
}
