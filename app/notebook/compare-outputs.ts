/**
 * Compares a cell's fresh outputs with the committed ones, and reports the first difference.
 *
 * The mode `exact` compares output by output: kind, text and every MIME type. The mode `shown` compares all text
 * together and then the drawings in order. It is for unmodified tslab, which sends values and errors as streams.
 * Both sides are normalised first: see `normalise-outputs.ts`.
 */
import { canonicalOutputs, multilineText } from "./canonical";
import { normaliseText } from "./normalise-outputs";
import type { PathCleaner } from "./normalise-outputs";
import { outputText } from "./output-text";
import type { Json, JsonObject } from "./json";
import { isObject } from "./json";

export type ComparisonMode = "exact" | "shown";

/** The first place where two runs differ. */
export interface Difference {
  /** The label of the part that differs, for example `output 2, image/svg+xml`. */
  readonly what: string;
  /** The committed text, normalised; empty if the part is missing. */
  readonly committed: string;
  /** The text of the new run, normalised; empty if the part is missing. */
  readonly fresh: string;
}

export interface CompareOptions {
  readonly mode: ComparisonMode;
  readonly cleanPaths: PathCleaner;
  /** Whether to compare the output of an exercise's check too: it depends on the reader's answer. Default false. */
  readonly withChecks?: boolean;
}

/** A labelled piece of a cell's output, as text that can be compared line by line. */
type LabelledText = readonly [what: string, text: string];

/** The first difference between a cell's committed and fresh outputs; undefined when they show the same. */
export function compareOutputs(
  committed: Json | undefined,
  fresh: Json | undefined,
  options: CompareOptions,
): Difference | undefined {
  const { mode, cleanPaths, withChecks = false } = options;
  const partsOf = (outputs: Json | undefined): LabelledText[] => {
    const relevantOutputs = comparableOutputs(outputs, withChecks);
    return mode === "exact" ? exactParts(relevantOutputs, cleanPaths) : visibleParts(relevantOutputs, cleanPaths);
  };
  const left = partsOf(committed);
  const right = partsOf(fresh);
  for (let index = 0; index < Math.max(left.length, right.length); index += 1) {
    const before = left[index];
    const after = right[index];
    if (before?.[0] === after?.[0] && before?.[1] === after?.[1]) continue;
    const sameName = before === undefined || after === undefined || before[0] === after[0];
    const label = sameName ? (before ?? after)![0] : `${before[0]} became ${after[0]}`;
    return { what: label, committed: before?.[1] ?? "", fresh: after?.[1] ?? "" };
  }
  return undefined;
}

/** Drops the output of exercise checks unless `withChecks` is set, since it depends on the reader's answer. */
function comparableOutputs(outputs: Json | undefined, withChecks: boolean): readonly JsonObject[] {
  const isCheck = (data: Json | undefined): boolean => isObject(data) && "application/vnd.distlab.check+json" in data;
  return canonicalOutputs(outputs, null).filter((output) => withChecks || !isCheck(output["data"]));
}

/** Splits outputs for the mode `exact`: one labelled text per stream, error and MIME type. */
function exactParts(outputs: readonly JsonObject[], cleanPaths: PathCleaner): LabelledText[] {
  return outputs.flatMap((output, index) => {
    const name = `output ${index + 1}`;
    switch (output["output_type"]) {
      case "stream":
        return [
          [
            `${name}, ${multilineText(output["name"])}`,
            normaliseText(multilineText(output["text"]), cleanPaths),
          ] as const,
        ];
      case "error":
        return [[`${name}, error`, errorText(output, cleanPaths)] as const];
      default:
        return bundleParts(output["data"], name, cleanPaths);
    }
  });
}

function errorText(output: JsonObject, cleanPaths: PathCleaner): string {
  const traceback: readonly Json[] = Array.isArray(output["traceback"]) ? output["traceback"] : [];
  const lines = [outputText(output), ...traceback.map((line) => multilineText(line))];
  return normaliseText(lines.join("\n"), cleanPaths);
}

/** One labelled text per MIME type of an output's data. @param name the start of each label */
function bundleParts(data: Json | undefined, name: string, cleanPaths: PathCleaner): LabelledText[] {
  const bundle = isObject(data) ? data : {};
  // Plain text comes first, so that a difference is reported readably where possible.
  const types = Object.keys(bundle).toSorted((a, b) => mimeRank(a) - mimeRank(b) || (a < b ? -1 : 1));
  return types.map((type) => [`${name}, ${type}`, mimeText(type, bundle[type]!, cleanPaths)] as const);
}

const mimeRank = (type: string): number => (type === "text/plain" ? 0 : type.endsWith("json") ? 1 : 2);

function mimeText(type: string, value: Json, cleanPaths: PathCleaner): string {
  if (type === "application/json" || type.endsWith("+json")) return cleanPaths(formatJson(value));
  const content = normaliseText(multilineText(value), cleanPaths);
  return type === "image/svg+xml" || type === "text/html" ? content.replace(/></g, ">\n<") : content;
}

/** Formats JSON with indentation and sorted keys, so that the order of keys causes no difference. */
function formatJson(value: Json): string {
  return JSON.stringify(value, sortKeys, 1);
}

function sortKeys(_field: string, item: unknown): unknown {
  if (!isObject(item)) return item;
  return Object.fromEntries(Object.entries(item).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

/** Splits outputs for the mode `shown`. An error's text is left out, since unmodified tslab words it differently. */
function visibleParts(outputs: readonly JsonObject[], cleanPaths: PathCleaner): LabelledText[] {
  const failed = outputs.some((output) => output["output_type"] === "error");
  const texts: string[] = [];
  const drawings: LabelledText[][] = [];
  for (const output of outputs) {
    if (failed && (output["output_type"] === "error" || output["name"] === "stderr")) continue;
    if (isDrawing(output)) drawings.push(bundleParts(output["data"], `drawing ${drawings.length + 1}`, cleanPaths));
    else texts.push(normaliseText(outputText(output), cleanPaths));
  }
  const lines = texts.join("\n").split("\n");
  const visibleText = lines.filter((line) => line !== "").join("\n");
  return [["text", visibleText], ...drawings.flat(), ["outcome", failed ? "an error" : "no error"]];
}

function isDrawing(output: JsonObject): boolean {
  return isObject(output["data"]) && Object.keys(output["data"]).some((type) => type !== "text/plain");
}

/** The maximum number of lines that a diff shows of each side. */
const maxDiffLines = 6;
const contextLines = 2;

/** Formats a diff: the first line that differs with the lines before it, the committed side marked `-`. */
export function describeDifference(difference: Difference, width = 110): string {
  const before = difference.committed === "" ? [] : difference.committed.split("\n");
  const after = difference.fresh === "" ? [] : difference.fresh.split("\n");
  let prefixLength = 0;
  while (prefixLength < Math.min(before.length, after.length) && before[prefixLength] === after[prefixLength])
    prefixLength += 1;
  let suffixLength = 0;
  const maxSuffixLength = Math.min(before.length, after.length) - prefixLength;
  while (suffixLength < maxSuffixLength && before.at(-1 - suffixLength) === after.at(-1 - suffixLength))
    suffixLength += 1;
  const offset = firstDifference(before[prefixLength] ?? "", after[prefixLength] ?? "");
  const truncate = (line: string) => truncateAround(line, offset, width - 4);
  const formatSide = (mark: string, lines: readonly string[]) => {
    const changedLines = lines.slice(prefixLength, Math.max(prefixLength, lines.length - suffixLength));
    const omissionNote =
      changedLines.length > maxDiffLines ? [`  ${mark} … ${changedLines.length - maxDiffLines} more lines`] : [];
    return [...changedLines.slice(0, maxDiffLines).map((line) => `  ${mark} ${truncate(line)}`), ...omissionNote];
  };
  const context = before
    .slice(Math.max(0, prefixLength - contextLines), prefixLength)
    .map((line) => `    ${truncate(line)}`);
  const sides = [...formatSide("-", before), ...formatSide("+", after)];
  const location = prefixLength === 0 ? "" : `, line ${prefixLength + 1}`;
  return [`${difference.what}${location} (- committed, + this run)`, ...context, ...sides].join("\n");
}

function firstDifference(left: string, right: string): number {
  let prefixLength = 0;
  while (prefixLength < left.length && left[prefixLength] === right[prefixLength]) prefixLength += 1;
  return prefixLength;
}

/** A long line cut so that position `offset` can be seen. */
function truncateAround(line: string, offset: number, width: number): string {
  if (line.length <= width) return line;
  const start = Math.max(0, Math.min(offset - Math.floor(width / 3), line.length - width));
  const end = Math.min(line.length, start + width);
  return `${start > 0 ? "…" : ""}${line.slice(start, end)}${end < line.length ? "…" : ""}`;
}
