/**
 * A chapter's cells as they were compiled when the site was made: an unedited cell runs without the compiler.
 * "Declarations" are the TypeScript declarations of the earlier cells' variables, against which a cell is compiled.
 */
import type { CompiledChapter, PrecompiledCells } from "../../../site/formats";

/** @param load reads the chapter's compiled cells; it is called once */
export function createPrecompiledLookup(load: () => Promise<CompiledChapter>): PrecompiledCells {
  const buildIndex = async () => {
    const { cells } = await load();
    /** The declarations after each cell. Index 0 is the empty state before the first. */
    const declarationsAfter = [""];
    for (const { declarations } of cells) {
      const previous = declarationsAfter.at(-1)!;
      // A diff: `text` goes between the first `head` and the last `tail` characters of the previous declarations.
      const { head, text, tail } = declarations;
      declarationsAfter.push(previous.slice(0, head) + text + previous.slice(previous.length - tail));
    }
    return {
      cells,
      declarationsAfter,
      indexByDeclarations: new Map(declarationsAfter.map((text, index) => [text, index])),
    };
  };
  let cachedIndex: ReturnType<typeof buildIndex> | null = null;
  return {
    async find(code, declarations) {
      cachedIndex ??= buildIndex();
      const { cells, declarationsAfter, indexByDeclarations } = await cachedIndex;
      // If an edited cell has changed the declarations, the cell must be compiled again.
      const stateIndex = indexByDeclarations.get(declarations);
      const index = cells.findIndex((candidate) => candidate.code === code);
      if (stateIndex === undefined || index < 0) return undefined;
      // `recorded` is the saved output of a cell that cannot run in a browser.
      const { cell, recorded } = cells[index]!;
      if (cell.kind !== "code") return { cell };
      return { cell: { ...cell, declarations: declarationsAfter[Math.max(stateIndex, index + 1)]! }, recorded };
    },
  };
}
