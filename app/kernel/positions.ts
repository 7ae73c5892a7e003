/**
 * Maps positions in running code to a cell's source. What runs is two steps away from what was written (TypeScript to
 * an ES module, that to CommonJS); each step has a source map.
 */
import { SourceMap } from "node:module";
import type { SourceMapPayload } from "node:module";
import { withoutCounters } from "../../lib/lines/marks";
import type { Emitted } from "./prepared";

/** A 1-based position in a cell. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** tslab puts `export {};` on a line of its own above each cell. */
const linesAbove = 1;

function back(map: SourceMap, position: Position): Position | undefined {
  const entry = map.findEntry(position.line - 1, position.column - 1);
  if (!("originalLine" in entry)) return undefined;
  return { line: entry.originalLine + 1, column: entry.originalColumn + 1 };
}

function read(json: string): SourceMap {
  return new SourceMap(JSON.parse(json) as SourceMapPayload);
}

/** Decodes base64 as UTF-8. */
function utf8(base64: string): string {
  return new TextDecoder().decode(Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)));
}

/** The source map from a cell's JavaScript to its TypeScript. */
export class CellMap {
  readonly #emitted: Emitted | undefined;
  readonly #linesBefore: number;
  readonly #counted: string | undefined;
  #maps: { readonly toModule: SourceMap; readonly toSource: SourceMap } | undefined;

  /**
   * @param linesBefore the number of wrapper lines before the emitted code
   * @param counted the code that runs, if it has counters
   */
  constructor(emitted: Emitted | undefined, linesBefore = 0, counted?: string) {
    this.#counted = counted;
    this.#emitted = emitted;
    this.#linesBefore = linesBefore;
  }

  /** The source position of a position in the JavaScript; undefined for generated code. */
  source(position: Position): Position | undefined {
    const { toModule, toSource } = this.#emitted ?? {};
    if (toModule === undefined || toSource === undefined) return undefined;
    this.#maps ??= { toModule: read(toModule), toSource: read(utf8(toSource)) };
    const line = position.line - this.#linesBefore;
    const before = this.#counted?.split("\n")[line - 1]?.slice(0, position.column - 1);
    const column = before === undefined ? position.column : withoutCounters(before).length + 1;
    const inModule = back(this.#maps.toModule, { line, column });
    const written = inModule === undefined ? undefined : back(this.#maps.toSource, inModule);
    if (written === undefined || written.line <= linesAbove) return undefined;
    return { line: written.line - linesAbove, column: written.column };
  }
}
