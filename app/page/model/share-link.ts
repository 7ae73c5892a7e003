/**
 * Encodes a cell, its dependencies and the changes to its run as a URL fragment. Only differences from the course are
 * included, in base64url, which mail and chat programs leave intact. Older formats must stay readable, because links
 * outlive releases.
 */
import { ofEarlierRun, type RunChange } from "../../../lib/explain/what-if/intervention";
import type { ChangedRun, WhatIfAnswer } from "../../../lib/explain/what-if/messages";
import { fingerprintOf } from "../../notebook/fingerprint";
import { formatLinkAddress, type LinkAddress } from "./link-address";
import { isObject, type JsonObject } from "../../notebook/json";

/**
 * The version in a link's fragment, which is not a release's format version (docs/releases.md). Versions 2 to 4 share
 * an encoding. A release needs no new one, since a link has a `codeVersion`.
 */
const linkFormatVersion = "4";

/** Long enough for any notebook's code; a damaged or hostile link must not fill the memory. */
const maxPayloadLength = 200_000;
const hashLength = 5;

/** A cell in a link. */
export interface SharedCell {
  /** The id of the course's cell. For a cell that the reader added, the id of the course's cell above it. */
  readonly cell: string;
  /** The course's code; empty for a cell that the course does not have. */
  readonly original: string;
  /** The sender's code. */
  readonly source: string;
  /** The cell's sliders and choices, as its outputs hold them; empty if none was changed. */
  readonly controls: readonly JsonObject[];
}

/** The sender's changes to a run, as plain data. */
export interface SharedRun {
  /** The index of the cell's output that shows the run. */
  readonly output: number;
  /** The run's index within that output, if the output is a table of verdicts. Default 0. */
  readonly place?: number;
  readonly changes: readonly RunChange[];
  /** The time to show. Default: the time at which the runs diverge. */
  readonly at?: number | undefined;
  /** A checksum of the changed run, with which the receiver verifies that it reproduced the same run. */
  readonly checksum: string;
}

/** Hashes a changed run's faults or moves and its turning points, independently of wording and layout. */
export function checksumOf(run: Pick<ChangedRun, "code" | "turningPoints" | "beforeSettling">): string {
  // `beforeSettling` is the run before a narrator lengthened it. Of `code`, only the numbers count.
  const { code, turningPoints } = run.beforeSettling ?? run;
  return fingerprintOf(JSON.stringify([code.match(/\d[\d.]*/g), turningPoints])).slice(0, hashLength);
}

/**
 * The changes that repeat the sender's run. Moves ("play" changes) may start from another run than today's: the
 * counterexample or shrunk run that an earlier release showed. The link does not say which, so this plays them on both,
 * and picks the one whose checksum matches. If neither does, it returns `changes`.
 */
export async function changesToRepeat(
  { changes, checksum }: Pick<SharedRun, "changes" | "checksum">,
  play: (changes: readonly RunChange[]) => WhatIfAnswer | Promise<WhatIfAnswer>,
): Promise<readonly RunChange[]> {
  if (changes[0]?.kind !== "play") return changes;
  for (const candidate of [changes, ofEarlierRun(changes)]) {
    const answer = await play(candidate);
    if (answer.kind === "changed" && checksumOf(answer) === checksum) return candidate;
  }
  return changes;
}

/** A link's payload. */
export interface LinkPayload {
  /** The cells in page order. The last is shown, and the others are its dependencies. */
  readonly cells: readonly SharedCell[];
  /** Whether the cells are self-contained. Otherwise they are merged into the course's chapter. */
  readonly isAlone?: boolean | undefined;
  /** The title, for a notebook that is not part of the course. */
  readonly title?: string | undefined;
  readonly run?: SharedRun | undefined;
  /** Identifies the course's code that the cells refer to. A link need not say. */
  readonly codeVersion?: string | undefined;
}

/** A diff hunk: `lines` replaces the original's lines from `from` up to, but not including, `to`. */
type DiffHunk = readonly [from: number, to: number, lines: readonly string[]];
type EncodedControl = readonly [control: string, label: string | null, initial: unknown, value: unknown];
/**
 * An encoded cell. `hash` identifies the course's code that `changes` apply to. It is null if the sender has not
 * changed that code, and "" for a cell that the course does not have.
 */
type EncodedCell = readonly [
  cell: string,
  hash: string | null,
  changes: readonly DiffHunk[],
  controls?: readonly EncodedControl[],
];

const shortHashOf = (original: string): string => (original === "" ? "" : fingerprintOf(original).slice(0, hashLength));

const pipeContent = (content: string | Uint8Array<ArrayBuffer>, transform: CompressionStream | DecompressionStream) =>
  new Blob([content]).stream().pipeThrough(transform);

async function compress(text: string): Promise<string> {
  const bytes = await new Response(pipeContent(text, new CompressionStream("deflate-raw"))).arrayBuffer();
  const base64 = btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCodePoint(byte)).join(""));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

async function decompress(base64: string): Promise<string> {
  const binary = atob(base64.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(binary, (character) => character.codePointAt(0)!);
  const reader = pipeContent(bytes, new DecompressionStream("deflate-raw")).getReader();
  const decoder = new TextDecoder();
  let text = "";
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return text + decoder.decode();
    text += decoder.decode(value, { stream: true });
    if (text.length > maxPayloadLength)
      throw new Error(`it holds over ${maxPayloadLength.toLocaleString("en")} characters`);
  }
}

/** Diffs by whole lines, so that the changes stay readable if the course's code has changed since. */
function diffLines(original: readonly string[], source: readonly string[]): readonly DiffHunk[] {
  const maxCommon = Math.min(original.length, source.length);
  let head = 0;
  let tail = 0;
  while (head < maxCommon && original[head] === source[head]) head += 1;
  while (tail < maxCommon - head && original.at(-1 - tail) === source.at(-1 - tail)) tail += 1;
  const to = original.length - tail;
  const end = source.length - tail;
  return head === to && head === end ? [] : [[head, to, source.slice(head, end)]];
}

const linesOf = (text: string): readonly string[] => (text === "" ? [] : text.split("\n"));

function encodeCell({ cell, original, source, controls }: SharedCell): EncodedCell {
  const changes = diffLines(linesOf(original), linesOf(source));
  const hash = original !== "" && changes.length === 0 ? null : shortHashOf(original);
  const encodedControls = controls.map(({ control, label, initial, value }) => [
    control,
    label ?? null,
    initial,
    value,
  ]);
  return encodedControls.length === 0
    ? [cell, hash, changes]
    : [cell, hash, changes, encodedControls as unknown as EncodedControl[]];
}

/**
 * @returns the URL fragment, without "#"
 * @throws Error if the payload exceeds the receiver's limit
 */
export async function encodeLink({ cells, codeVersion, ...others }: LinkPayload): Promise<string> {
  const text = JSON.stringify({ cells: cells.map((cell) => encodeCell(cell)), v: codeVersion, ...others });
  if (text.length > maxPayloadLength) {
    const [actual, limit] = [text.length, maxPayloadLength].map((count) => count.toLocaleString("en"));
    throw new Error(`the code has ${actual} characters, and a link can hold ${limit}`);
  }
  const kind = others.run === undefined && others.title === undefined ? "code" : "run";
  // Cell ids may contain characters that the fragment's syntax does not allow.
  const cell = cells.at(-1)!.cell.replaceAll(/[^a-zA-Z0-9-]/g, "-") || "cell";
  return formatLinkAddress({ kind, version: linkFormatVersion, cell, payload: await compress(text) });
}

/** A decoded link. */
export interface DecodedLink extends LinkPayload {
  /**
   * False if a cell's diff no longer applies, because the course's code has changed. That cell's `source` then holds
   * only the sender's changed lines.
   */
  readonly appliesCleanly: boolean;
  /** Set by resolve-link.ts if the cells refer to the code of an earlier release, which has changed since. */
  readonly hasEarlierCode?: true;
}

const isDiffHunk = (value: unknown): value is DiffHunk =>
  Array.isArray(value) &&
  value.slice(0, 2).every(Number.isInteger) &&
  Array.isArray(value[2]) &&
  value[2].every((line) => typeof line === "string");

function isEncodedCell(value: unknown): value is EncodedCell {
  const [cell, hash, changes, encodedControls = []] = Array.isArray(value) ? (value as unknown[]) : [];
  const isList = (list: unknown, isItem: (item: unknown) => boolean): boolean =>
    Array.isArray(list) && list.every(isItem);
  const isHash = hash === null || typeof hash === "string";
  return typeof cell === "string" && isHash && isList(changes, isDiffHunk) && isList(encodedControls, Array.isArray);
}

/** Checks only the shape. The kernel validates the changes when it applies them. */
function isSharedRun(value: unknown): value is SharedRun {
  const { output, place = 0, changes, at = 0, checksum } = isObject(value) ? value : {};
  const hasChanges = Array.isArray(changes) && changes.every(isObject);
  return (
    [output, place].every(Number.isInteger) && hasChanges && typeof at === "number" && typeof checksum === "string"
  );
}

async function decodePayload(
  address: LinkAddress,
): Promise<Omit<LinkPayload, "cells"> & { readonly cells: EncodedCell[] }> {
  if (!["1", "2", "3", linkFormatVersion].includes(address.version))
    throw new Error("it was made by a newer version of the course");
  const damagedError = new Error("part of it is missing or damaged");
  const json: unknown = await decompress(address.payload)
    .then((text) => JSON.parse(text) as unknown)
    .catch(() => Promise.reject(damagedError));
  // Format 1 holds a single cell, whose id is in the fragment.
  const content = address.version === "1" && Array.isArray(json) ? { cells: [[address.cell, ...json]] } : json;
  const {
    cells,
    isAlone,
    title,
    run,
    v: codeVersion,
  } = (isObject(content) ? content : {}) as { readonly [field: string]: unknown };
  if (!Array.isArray(cells) || cells.length === 0 || !cells.every(isEncodedCell)) throw damagedError;
  if ((run !== undefined && !isSharedRun(run)) || (title !== undefined && typeof title !== "string"))
    throw damagedError;
  return {
    cells,
    isAlone: isAlone === true || undefined,
    title,
    run,
    ...(typeof codeVersion === "string" ? { codeVersion } : {}),
  };
}

/**
 * Decodes a cell, and reports whether its diff applied.
 * @param sources the current and earlier sources of the course's cell, current first
 */
function decodeCell(
  [cell, hash, changes, encodedControls = []]: EncodedCell,
  sources: readonly string[],
): [SharedCell, boolean] {
  const base = hash === "" ? "" : sources.find((text) => hash === null || shortHashOf(text) === hash);
  const original = hash === "" ? "" : (sources[0] ?? "");
  if (base === undefined) {
    const source = changes.map(([, , newLines]) => newLines.join("\n")).join("\n…\n");
    return [{ cell, original, source, controls: [] }, false];
  }
  const controls = encodedControls.map(
    ([control, label, initial, value]) => ({ control, label, initial, value }) as JsonObject,
  );
  // Apply the hunks in reverse, so that earlier line numbers stay valid.
  let lines = linesOf(base);
  for (const [from, to, newLines] of changes.toReversed()) lines = lines.toSpliced(from, to - from, ...newLines);
  return [{ cell, original, source: lines.join("\n"), controls }, true];
}

/**
 * Decodes a link.
 * @param sourcesOf the current and earlier sources of a course's cell, current first; empty for an unknown cell
 * @throws Error that says why the link cannot be read
 */
export async function decodeLink(
  address: LinkAddress,
  sourcesOf: (cell: string) => readonly string[],
): Promise<DecodedLink> {
  const { cells, ...others } = await decodePayload(address);
  const decodedCells = cells.map((cell) => decodeCell(cell, sourcesOf(cell[0])));
  return {
    ...others,
    cells: decodedCells.map(([cell]) => cell),
    appliesCleanly: decodedCells.every(([, applies]) => applies),
  };
}
