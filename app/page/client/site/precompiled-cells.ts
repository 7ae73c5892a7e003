/** A chapter's cells as they were compiled when the site was made: an unedited cell runs without the compiler. */
import { findChapterCell } from "../../../kernel/compiler/compiled-chapter";
import type { CompiledChapter, PrecompiledCells } from "../../../site/formats";

/** @param load reads the chapter's compiled cells; it is called once */
export function createPrecompiledLookup(load: () => Promise<CompiledChapter>): PrecompiledCells {
  const unpack = async () => {
    const { cells } = await load();
    /** The declarations before the first cell, and after each one. */
    const states = [""];
    for (const { declarations } of cells) {
      const previous = states.at(-1)!;
      // A diff: `text` goes between the first `head` and the last `tail` characters of the previous declarations.
      const { head, text, tail } = declarations;
      states.push(previous.slice(0, head) + text + previous.slice(previous.length - tail));
    }
    return { cells, states };
  };
  let chapter: ReturnType<typeof unpack> | null = null;
  return {
    async find(code, declarations) {
      const { cells, states } = await (chapter ??= unpack());
      return findChapterCell(cells, states, code, declarations);
    },
  };
}
