/** A chapter's cells as they were compiled when the site was made: an unedited cell runs without the compiler. */
import type { CompiledChapter, PublishedCells } from "../../../site/contents";

/** @param load reads the chapter's compiled cells; it is called once */
export function publishedCells(load: () => Promise<CompiledChapter>): PublishedCells {
  const prepared = async () => {
    const { cells } = await load();
    /** The declarations after each cell. Index 0 is the empty state before the first. */
    const declared = [""];
    for (const { declarations } of cells) {
      const before = declared.at(-1)!;
      const { head, text, tail } = declarations;
      declared.push(before.slice(0, head) + text + before.slice(before.length - tail));
    }
    return { cells, declared, places: new Map(declared.map((text, at) => [text, at])) };
  };
  let known: ReturnType<typeof prepared> | null = null;
  return {
    async find(code, declarations) {
      known ??= prepared();
      const { cells, declared, places } = await known;
      // If an edited cell has changed the declarations, the cell must be compiled again.
      const before = places.get(declarations);
      const at = cells.findIndex((one) => one.code === code);
      if (before === undefined || at < 0) return undefined;
      const { cell, recorded } = cells[at]!;
      if (cell.kind !== "code") return { cell };
      return { cell: { ...cell, declarations: declared[Math.max(before, at + 1)]! }, recorded };
    },
  };
}
