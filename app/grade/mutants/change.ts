/** Applies a unified diff, matching hunks by text alone: line numbers would be wrong after every edit. */

/** A hunk of a diff, without its common indentation. */
interface Place {
  /** The lines before the change. */
  readonly old: readonly string[];
  /** The lines after the change. */
  readonly new: readonly string[];
}

/**
 * Applies a diff. Lines begin with `-` (removed), `+` (added) or a space (context); `@@` begins a hunk. Each hunk's old
 * lines must occur in the text exactly once, at any indentation.
 * @throws Error that quotes the lines which are not found, or found more than once
 */
export function changed(text: string, diff: string): string {
  const lines = text.split("\n");
  const edits = placesOf(diff).map((place) => ({ place, at: find(lines, place) }));
  for (const { place, at } of edits.toSorted((one, other) => other.at - one.at)) {
    const indent = indentOf(lines, at, place);
    const added = place.new.map((line) => (line === "" ? "" : indent + line));
    lines.splice(at, place.old.length, ...added);
  }
  return lines.join("\n");
}

/** git's file headers and its "No newline" marker, which are skipped. */
const heading = /^(?:diff --git |index |--- |\+\+\+ )/;
const remark = "\\ No newline";

function placesOf(diff: string): readonly Place[] {
  const blocks: string[][] = [[]];
  for (const line of diff.split("\n")) {
    if (line.startsWith("@@")) blocks.push([]);
    else if (line.startsWith(remark) || (blocks.length === 1 && heading.test(line))) continue;
    else blocks.at(-1)!.push(line);
  }
  return blocks.filter((lines) => lines.some((line) => line.trim() !== "")).map(placeOf);
}

function placeOf(lines: readonly string[]): Place {
  const strange = lines.find((line) => line !== "" && !/^[-+ ]/.test(line));
  if (strange !== undefined)
    throw new Error(`each line of a change begins with "-", "+" or a space; this one does not:\n${strange}`);
  const texts = lines.map((line) => line.slice(1).trimEnd());
  const least = Math.min(...texts.filter((line) => line !== "").map((line) => line.search(/\S/)));
  const without = (sign: string): string[] =>
    texts.filter((_, index) => !lines[index]!.startsWith(sign)).map((line) => line.slice(least));
  const place = { old: without("+"), new: without("-") };
  if (place.old.every((line) => line === ""))
    throw new Error(
      `this change only adds lines, so nothing says where; put the line before them above, after a space:\n${quoted(place.new)}`,
    );
  return place;
}

const quoted = (lines: readonly string[]): string => lines.map((line) => `  ${line}`).join("\n");

function find(lines: readonly string[], place: Place): number {
  const found = lines.flatMap((_, at) => (standsAt(lines, at, place) ? [at] : []));
  if (found.length === 1) return found[0]!;
  const count = found.length === 0 ? "not in the solution" : `found ${found.length} times in the solution`;
  const advice =
    found.length === 0
      ? elsewhere(lines, place)
      : "; to show which one you mean, add a line next to it, with a space in front";
  throw new Error(`this is ${count}${advice}:\n${quoted(place.old)}`);
}

/** Advice for a hunk that was not found. A formatter may have rewrapped the solution's lines. */
function elsewhere(lines: readonly string[], { old }: Place): string {
  const squeezed = (some: readonly string[]): string => some.join("").replaceAll(/[\s,]/g, "");
  return squeezed(lines).includes(squeezed(old))
    ? ", which breaks these lines differently; copy them from there"
    : "; copy the lines from there";
}

function standsAt(lines: readonly string[], at: number, place: Place): boolean {
  const indent = indentOf(lines, at, place);
  if (indent.trim() !== "") return false;
  return place.old.every((line, index) => (lines[at + index] ?? null) === (line === "" ? "" : indent + line));
}

/** The indentation of a hunk at line `at`, taken from its first non-empty line. */
function indentOf(lines: readonly string[], at: number, { old }: Place): string {
  const first = old.findIndex((line) => line !== "");
  const there = lines[at + first] ?? "";
  return there.slice(0, Math.max(0, there.length - old[first]!.length));
}
