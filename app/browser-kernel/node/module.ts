/** `node:module` in a tab. */
import { decode } from "@jridgewell/sourcemap-codec";
import { requireFrom } from "./require";

export const createRequire = (from: unknown) => requireFrom(typeof from === "string" ? from : "/course/cell.js");

interface Payload {
  readonly mappings: string;
  readonly sources: readonly string[];
}

/** Maps a position in generated code to its source. Lines and columns count from 0. */
export class SourceMap {
  /** The decoded mappings of each generated line. */
  readonly #lines: ReturnType<typeof decode>;
  readonly #sources: readonly string[];

  constructor({ mappings, sources }: Payload) {
    this.#lines = decode(mappings);
    this.#sources = sources;
  }

  findEntry(line: number, column: number): object {
    // If the line has no mapping before the column, use the last mapping of an earlier line.
    for (let lineIndex = line; lineIndex >= 0; lineIndex--) {
      const entry = this.#lines[lineIndex]?.findLast(([start]) => lineIndex < line || start <= column);
      if (entry === undefined) continue;
      const [generatedColumn, source, originalLine, originalColumn] = entry;
      if (source === undefined) return {};
      return {
        generatedLine: lineIndex,
        generatedColumn,
        originalSource: this.#sources[source],
        originalLine,
        originalColumn,
      };
    }
    return {};
  }
}
