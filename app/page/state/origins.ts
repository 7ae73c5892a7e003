/**
 * The provenance of a chapter's outputs: the inputs of the run that produced each. Records are keyed by a hash of the
 * output, so they still apply after a reload, in another tab, or after a merge.
 */
import { fingerprintOf } from "../../notebook/needs/fingerprint";
import type { Seen } from "../../notebook/needs/needs";
import type { Cell, Output } from "../../notebook/notebook";
import { givenOf } from "../model/cell-code";
import { controlsIn } from "../model/control";
import { Kept } from "./kept";
import { ownKey } from "./own-key";

/** Each cell has several records, because tabs that have not synchronized yet show different outputs. */
const notesPerCell = 4;
/** How many code fingerprints to remember. The saved file lags the page by a few seconds of typing. */
const textsMax = 100;

function wordsOf(output: Output): string {
  if (output.kind === "stream") return output.text;
  const words = output.kind === "error" ? output.message : output.data["text/plain"];
  return typeof words === "string" ? words : "";
}

/**
 * An output's key. It leaves out the execution count and the text of controls, which can differ after a reload or in
 * another tab. If two outputs share a key, the later record wins.
 */
function keyOf({ id, outputs }: Cell): string {
  const words = outputs.map((output) => (controlsIn([output]).length > 0 ? "" : wordsOf(output))).join("");
  return `${id}\n${fingerprintOf(`${givenOf(outputs)}\n${words}`)}`;
}

/** A provenance record. `isAssumed` marks a guess for an output that had none. */
type Note = Seen & { readonly isAssumed?: boolean };

export class Origins {
  /** The records, and the code's fingerprint at the last write. Legacy records are keyed by cell id. */
  readonly #notes: Kept<{ readonly text: string; readonly seen: ReadonlyMap<string, Note> }>;
  /** Fingerprints of the code that this browser's tabs have had lately. */
  readonly #texts: Kept<readonly string[]>;
  /** The records of this tab's last runs, by cell, in case another tab overwrites them concurrently. */
  readonly #own = new Map<string, { readonly key: string; readonly origin: Seen }>();
  #text = "";

  constructor(path: string) {
    this.#notes = new Kept(ownKey(`seen:${path}`));
    this.#texts = new Kept(ownKey(`texts:${path}`));
  }

  /**
   * Call this with the loaded notebook's code. If no tab has had that code, another program wrote the file, and the
   * records are discarded.
   * @returns whether valid records exist
   */
  open(text: string): boolean {
    this.#text = fingerprintOf(text);
    const notes = this.#notes.value;
    if (notes === null || notes.seen.size === 0) return false;
    if (notes.text === this.#text || this.#texts.value?.includes(this.#text) === true) return true;
    this.#notes.write({ text: this.#text, seen: new Map() });
    return false;
  }

  /** Records a change to the notebook's code. */
  follow(text: string): void {
    const both = [this.#text, fingerprintOf(text)] as const;
    this.#text = both[1];
    const others = (this.#texts.value ?? []).filter((one) => !both.includes(one));
    this.#texts.write([...others, ...both].slice(-textsMax));
  }

  /** The provenance of the cell's output, if recorded. */
  of(cell: Cell): Seen | undefined {
    const [seen, key, own] = [this.#notes.value?.seen, keyOf(cell), this.#own.get(cell.id)];
    const note = seen?.get(key) ?? seen?.get(cell.id);
    if (own?.key !== key || (note !== undefined && note.isAssumed !== true)) return note;
    this.#write([[cell, own.origin]]);
    return own.origin;
  }

  /** Records the provenance of these cells' outputs. */
  note(results: readonly (readonly [Cell, Seen])[]): void {
    for (const [cell, origin] of results) this.#own.set(cell.id, { key: keyOf(cell), origin });
    this.#write(results);
  }

  /** Records a guess for outputs without provenance. A real record overrides it. */
  assume(results: readonly (readonly [Cell, Seen])[]): void {
    this.#write(results.map(([cell, origin]) => [cell, { ...origin, isAssumed: true }]));
  }

  #write(results: readonly (readonly [Cell, Note])[]): void {
    if (results.length === 0) return;
    const seen = new Map(this.#notes.value?.seen);
    for (const [cell, origin] of results) {
      const key = keyOf(cell);
      const others = [...seen.keys()].filter((one) => one !== key && one.startsWith(`${cell.id}\n`));
      for (const old of [cell.id, key, ...others.slice(0, 1 - notesPerCell)]) seen.delete(old);
      seen.set(key, origin);
    }
    this.#notes.write({ text: this.#text, seen });
  }

  /** Calls back when another tab writes a record. Returns a function that unsubscribes. */
  onOthers(callback: () => void): () => void {
    return this.#notes.onOthers(callback);
  }
}
