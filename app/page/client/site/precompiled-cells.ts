/**
 * A chapter's cells as they were compiled when the site was made: an unedited cell runs without the compiler.
 * "Declarations" are the TypeScript declarations of the earlier cells' variables, against which a cell is compiled.
 */
import type { CompiledCell } from "../../../kernel/compiler/compiled-cell";
import type { CompiledChapter, PrecompiledCells } from "../../../site/formats";

/**
 * Compiles the imports that the page runs in place of skipped cells, one name of the library per line. Returns
 * undefined for other code, and for a name that the chapter does not import.
 * @param candidates the chapter's declarations now, and after each later cell
 */
function compileImports(code: string, candidates: readonly string[]): CompiledCell | undefined {
  const patterns: RegExp[] = [];
  const declared: string[] = [];
  for (const line of code.split("\n")) {
    const [, typeOnly = "", name] = /^import (type )?\{ (\w+) \} from "distlab";$/.exec(line) ?? [];
    if (name === undefined) return undefined;
    patterns.push(new RegExp(`^import ${typeOnly}\\{(.*,)? ${name}(,.*)? \\} from "distlab";`, "m"));
    if (typeOnly === "") declared.push(name);
  }
  const declarations = candidates.find((text) => patterns.every((pattern) => pattern.test(text)));
  if (declarations === undefined) return undefined;
  return {
    kind: "code",
    output: declared.map((name) => `exports.${name} = require("distlab").${name};`).join("\n"),
    emitted: undefined,
    declarations,
    isAsync: false,
    resultName: undefined,
    declared,
    sideOutputs: [],
  };
}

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
      if (stateIndex === undefined) return undefined;
      if (index < 0) {
        const imports = compileImports(code, declarationsAfter.slice(stateIndex));
        return imports && { cell: imports };
      }
      // `recorded` is the saved output of a cell that cannot run in a browser.
      const { cell, recorded } = cells[index]!;
      if (cell.kind !== "code") return { cell };
      return { cell: { ...cell, declarations: declarationsAfter[Math.max(stateIndex, index + 1)]! }, recorded };
    },
  };
}
