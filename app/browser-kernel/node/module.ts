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
  readonly #lines: ReturnType<typeof decode>;
  readonly #sources: readonly string[];

  constructor({ mappings, sources }: Payload) {
    this.#lines = decode(mappings);
    this.#sources = sources;
  }

  findEntry(line: number, column: number): object {
    // If the line has no mapping before the column, use the last mapping of an earlier line.
    for (let at = line; at >= 0; at--) {
      const entry = this.#lines[at]?.findLast(([start]) => at < line || start <= column);
      if (entry === undefined) continue;
      const [generatedColumn, source, originalLine, originalColumn] = entry;
      if (source === undefined) return {};
      return {
        generatedLine: at,
        generatedColumn,
        originalSource: this.#sources[source],
        originalLine,
        originalColumn,
      };
    }
    return {};
  }
}
