/** The chapter that a kernel is for, as far as the cell cache holds it. */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { courseRoot } from "../../course/paths";
import { parseNotebook } from "../../notebook/nbformat";
import { tryOrUndefined, type CellCache } from "./cell-cache";
import type { PreparedCell } from "./compiled-cell";
import { findChapterCell, type ChapterCell } from "./compiled-chapter";

/** The code of a notebook's cells as the page runs it. Blank cells never run. */
export function readCodeCells(path: string): string[] {
  const { cells } = parseNotebook(readFileSync(path, "utf8"));
  const sources = cells.filter((cell) => cell.cell_type === "code").map(({ source }) => [source].flat().join(""));
  return sources.filter((code) => code.trim() !== "");
}

export class CachedChapter {
  readonly isWhole: boolean;
  readonly #cache: CellCache;
  /** The chapter's cells, up to the first that is not in the cache. */
  readonly #cells: ChapterCell[] = [];
  /** The declarations before the first of those cells, and after each one. */
  readonly #states = [""];
  /** The values that those cells declare. */
  readonly #names = new Set<string>();

  /** @param notebookPath a notebook with a chapter's file name counts as a copy of that chapter */
  constructor(cache: CellCache, notebookPath: string | undefined) {
    this.#cache = cache;
    const chapterPath = notebookPath && join(courseRoot(), "notebooks", basename(notebookPath));
    const sources = (chapterPath && tryOrUndefined(() => readCodeCells(chapterPath))) || [];
    for (const code of sources) {
      const cell = cache.find(code, this.#states.at(-1)!);
      if (cell === undefined) break;
      this.#cells.push({ code, cell });
      this.#states.push(cell.kind === "code" ? cell.declarations : this.#states.at(-1)!);
      if (cell.kind === "code") for (const name of cell.declared) this.#names.add(name);
    }
    this.isWhole = sources.length > 0 && this.#cells.length === sources.length;
  }

  /** An unedited cell of the chapter, also if earlier ones were skipped. */
  find(code: string, declarations: string): PreparedCell | undefined {
    return this.#cache.isOn ? findChapterCell(this.#cells, this.#states, code, declarations)?.cell : undefined;
  }

  /** The chapter's values that a cell uses and does not declare itself. */
  namesUsedBy(cell: PreparedCell): string[] {
    if (cell.kind !== "code") return [];
    // Compiled code reaches another cell's variable as `exports.name`.
    const names = new Set(cell.output?.match(/(?<=\bexports\.)[\p{L}\p{N}_$]+/gu));
    return [...names].filter((name) => this.#names.has(name) && !cell.declared.includes(name));
  }
}
