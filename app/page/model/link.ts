/**
 * Encodes a cell, its dependencies and the changes to its run as a URL fragment. Only differences from the course are
 * included, in base64url, which mail and chat programs leave intact. Older formats must stay readable, because links
 * outlive releases.
 */
import type { RunChange } from "../../../lib/what-if/intervention";
import type { ChangedRun } from "../../../lib/what-if/messages";
import { fingerprintOf } from "../../notebook/needs/fingerprint";
import { linkAddress, type LinkAddress } from "./link-address";
import { isObject, type JsonObject } from "../../notebook/json";

/** The link format version. 2 to 4 share an encoding; older links refer to the chapters in ./earlier-chapters.ts. */
export const linkForm = "4";
/** Form 1 refers to the same chapters as form 2. */
export type EarlierForm = "2" | "3";

/** Long enough for any notebook's code; a damaged or hostile link must not fill the memory. */
const lettersMax = 200_000;
const markLength = 5;

/** A cell in a link. */
export interface SentCell {
  /** The id of the course's cell. For a cell that the reader added, the id of the course's cell above it. */
  readonly cell: string;
  /** The course's code; empty for a cell that the course does not have. */
  readonly original: string;
  readonly source: string;
  /** The controls that were moved, as the cell's outputs hold them. */
  readonly controls: readonly JsonObject[];
}

/** The sender's changes to a run, as plain data. */
export interface SentRun {
  /** Which of the cell's outputs shows the run. */
  readonly output: number;
  /** Which of that output's runs, if it is a table of verdicts. Default 0. */
  readonly place?: number;
  readonly changes: readonly RunChange[];
  /** The time to show. Default: the time at which the runs diverge. */
  readonly at?: number | undefined;
  /** A checksum of the changed run, with which the receiver verifies that it reproduced the same run. */
  readonly checksum: string;
}

/** Hashes a changed run's faults or moves and its turning points, independently of wording and layout. */
export const checksumOf = ({ code, turningPoints }: Pick<ChangedRun, "code" | "turningPoints">): string =>
  fingerprintOf(JSON.stringify([code.match(/\d[\d.]*/g), turningPoints])).slice(0, markLength);

/** A link's payload. */
export interface Sent {
  /** The cells in page order. The last is shown, and the others are its dependencies. */
  readonly cells: readonly SentCell[];
  /** Whether the cells are self-contained. Otherwise they are merged into the course's chapter. */
  readonly isAlone?: boolean | undefined;
  /** The title, for a notebook that is not part of the course. */
  readonly title?: string | undefined;
  readonly run?: SentRun | undefined;
  /** Set if the cells refer to an earlier version of the chapter. */
  readonly earlierForm?: EarlierForm | undefined;
}

/** A diff hunk: `lines` replaces the original's lines from `from` up to, but not including, `to`. */
type Change = readonly [from: number, to: number, lines: readonly string[]];
type Moved = readonly [control: string, label: string | null, initial: unknown, value: unknown];
/** An encoded cell. `mark` is the original's hash; null means the course's current code, unchanged. */
type PackedCell = readonly [cell: string, mark: string | null, changes: readonly Change[], moved?: readonly Moved[]];

const markOf = (original: string): string => (original === "" ? "" : fingerprintOf(original).slice(0, markLength));

const through = (content: string | Uint8Array<ArrayBuffer>, by: CompressionStream | DecompressionStream) =>
  new Blob([content]).stream().pipeThrough(by);

async function packed(text: string): Promise<string> {
  const bytes = await new Response(through(text, new CompressionStream("deflate-raw"))).arrayBuffer();
  const letters = btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCodePoint(byte)).join(""));
  return letters.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

async function unpacked(letters: string): Promise<string> {
  const plain = atob(letters.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(plain, (letter) => letter.codePointAt(0)!);
  const reader = through(bytes, new DecompressionStream("deflate-raw")).getReader();
  const decoder = new TextDecoder();
  let text = "";
  for (;;) {
    // oxlint-disable-next-line no-await-in-loop -- one part after the other
    const { done, value } = await reader.read();
    if (done) return text + decoder.decode();
    text += decoder.decode(value, { stream: true });
    if (text.length > lettersMax) throw new Error("it is too long");
  }
}

/** Diffs by whole lines, so that the changes stay readable if the course's code has changed since. */
function changesBetween(original: readonly string[], source: readonly string[]): readonly Change[] {
  const most = Math.min(original.length, source.length);
  let [head, tail] = [0, 0];
  while (head < most && original[head] === source[head]) head += 1;
  while (tail < most - head && original.at(-1 - tail) === source.at(-1 - tail)) tail += 1;
  const [to, end] = [original.length - tail, source.length - tail];
  return head === to && head === end ? [] : [[head, to, source.slice(head, end)]];
}

const linesOf = (text: string): readonly string[] => (text === "" ? [] : text.split("\n"));

function packedCell({ cell, original, source, controls }: SentCell): PackedCell {
  const changes = changesBetween(linesOf(original), linesOf(source));
  const mark = original !== "" && changes.length === 0 ? null : markOf(original);
  const moved = controls.map(({ control, label, initial, value }) => [control, label ?? null, initial, value]);
  return moved.length === 0 ? [cell, mark, changes] : [cell, mark, changes, moved as unknown as Moved[]];
}

/**
 * @returns the URL fragment, without "#"
 * @throws Error if the payload exceeds the receiver's limit
 */
export async function linkTo({ cells, earlierForm, ...others }: Sent): Promise<string> {
  const text = JSON.stringify({ cells: cells.map((cell) => packedCell(cell)), ...others });
  if (text.length > lettersMax) {
    const [has, most] = [text.length, lettersMax].map((count) => count.toLocaleString("en"));
    throw new Error(`the code has ${has} characters, and a link can hold ${most}`);
  }
  const kind = others.run === undefined && others.title === undefined ? "code" : "run";
  // Cell ids may contain characters that the fragment's syntax does not allow.
  const cell = cells.at(-1)!.cell.replaceAll(/[^a-zA-Z0-9-]/g, "-") || "cell";
  return linkAddress({ kind, version: earlierForm ?? linkForm, cell, letters: await packed(text) });
}

/** A decoded link. */
export interface Linked extends Sent {
  /**
   * False if a cell's diff no longer applies, because the course's code has changed. That cell's `source` then holds
   * only the sender's changed lines.
   */
  readonly isWhole: boolean;
}

const isChange = (value: unknown): value is Change =>
  Array.isArray(value) &&
  value.slice(0, 2).every(Number.isInteger) &&
  Array.isArray(value[2]) &&
  value[2].every((line) => typeof line === "string");

function isPackedCell(value: unknown): value is PackedCell {
  const [cell, mark, changes, moved = []] = Array.isArray(value) ? (value as unknown[]) : [];
  const isList = (list: unknown, isOne: (one: unknown) => boolean): boolean => Array.isArray(list) && list.every(isOne);
  const isMark = mark === null || typeof mark === "string";
  return typeof cell === "string" && isMark && isList(changes, isChange) && isList(moved, Array.isArray);
}

/** Checks only the shape. The kernel validates the changes when it applies them. */
function isSentRun(value: unknown): value is SentRun {
  const { output, place = 0, changes, at = 0, checksum } = isObject(value) ? value : {};
  const hasChanges = Array.isArray(changes) && changes.every(isObject);
  return (
    [output, place].every(Number.isInteger) && hasChanges && typeof at === "number" && typeof checksum === "string"
  );
}

async function contentOf(address: LinkAddress): Promise<Omit<Sent, "cells"> & { readonly cells: PackedCell[] }> {
  if (!["1", "2", "3", linkForm].includes(address.version))
    throw new Error("it was made by a newer version of the course");
  const damaged = new Error("part of it is missing or damaged");
  const json: unknown = await unpacked(address.letters)
    .then((text) => JSON.parse(text) as unknown)
    .catch(() => Promise.reject(damaged));
  // Format 1 holds a single cell, whose id is in the fragment.
  const content = address.version === "1" && Array.isArray(json) ? { cells: [[address.cell, ...json]] } : json;
  const { cells, isAlone, title, run } = (isObject(content) ? content : {}) as { readonly [field: string]: unknown };
  if (!Array.isArray(cells) || cells.length === 0 || !cells.every(isPackedCell)) throw damaged;
  if ((run !== undefined && !isSentRun(run)) || (title !== undefined && typeof title !== "string")) throw damaged;
  return { cells, isAlone: isAlone === true || undefined, title, run };
}

/** @param texts the current and earlier sources of the course's cell, current first */
function readCell([cell, mark, changes, moved = []]: PackedCell, texts: readonly string[]): [SentCell, boolean] {
  const base = mark === "" ? "" : texts.find((text) => mark === null || markOf(text) === mark);
  const original = mark === "" ? "" : (texts[0] ?? "");
  if (base === undefined) {
    const source = changes.map(([, , written]) => written.join("\n")).join("\n…\n");
    return [{ cell, original, source, controls: [] }, false];
  }
  const controls = moved.map(([control, label, initial, value]) => ({ control, label, initial, value }) as JsonObject);
  // Apply the hunks in reverse, so that earlier line numbers stay valid.
  let lines = linesOf(base);
  for (const [from, to, written] of changes.toReversed()) lines = lines.toSpliced(from, to - from, ...written);
  return [{ cell, original, source: lines.join("\n"), controls }, true];
}

/**
 * Decodes a link.
 * @param textsOf the current and earlier sources of a course's cell, current first; empty for an unknown cell
 * @throws Error that says why the link cannot be read
 */
export async function readLink(address: LinkAddress, textsOf: (cell: string) => readonly string[]): Promise<Linked> {
  const { cells, ...others } = await contentOf(address);
  const read = cells.map((cell) => readCell(cell, textsOf(cell[0])));
  return { ...others, cells: read.map(([cell]) => cell), isWhole: read.every(([, fits]) => fits) };
}
