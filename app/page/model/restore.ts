/** Brings a cell, a section or a whole chapter back to the course's text. */
import type { Cell, Notebook } from "../../notebook/notebook";

export type Extent = "cell" | "section" | "chapter";

const beginsSection = (cell: Cell): boolean => cell.kind === "markdown" && /^\s*#{1,2}\s/.test(cell.source);

/** Maps each cell to the id of its section's first cell. Cells that the reader added belong to the section above. */
function sectionsOf(cells: readonly Cell[], course: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const sections = new Map<string, string>();
  let here = course.values().next().value ?? "";
  for (const { id } of cells) {
    here = course.get(id) ?? here;
    sections.set(id, here);
  }
  return sections;
}

function sectionsOfCourse(cells: readonly Cell[]): ReadonlyMap<string, string> {
  const sections = new Map<string, string>();
  let here = cells[0]?.id ?? "";
  for (const cell of cells) {
    if (beginsSection(cell)) here = cell.id;
    sections.set(cell.id, here);
  }
  return sections;
}

function restoredSection(mine: readonly Cell[], original: readonly Cell[], id: string): readonly Cell[] {
  const course = sectionsOfCourse(original);
  const present = sectionsOf(mine, course);
  const section = present.get(id);
  const isHere = (cell: Cell): boolean => present.get(cell.id) === section;
  const at = mine.findIndex(isHere);
  const rest = mine.filter((cell) => !isHere(cell));
  return rest.toSpliced(at, 0, ...original.filter((cell) => course.get(cell.id) === section));
}

/**
 * @param id the cell, or one in the section
 * @returns null when it is as in the course already, or when the course has no such cell
 */
export function restored(mine: Notebook, original: Notebook, extent: Extent, id: string): Notebook | null {
  if (extent === "chapter") return sameText(mine.cells, original.cells) ? null : original;
  if (extent === "section") {
    const cells = restoredSection(mine.cells, original.cells, id);
    return sameText(mine.cells, cells) ? null : { ...mine, cells };
  }
  const [at, cell] = [mine.cells.findIndex((one) => one.id === id), original.cells.find((one) => one.id === id)];
  if (cell === undefined || at < 0 || sameText([mine.cells[at]!], [cell])) return null;
  return { ...mine, cells: mine.cells.with(at, cell) };
}

/** Whether the cells have the same sources and outputs, ignoring execution counts. */
function sameText(left: readonly Cell[], right: readonly Cell[]): boolean {
  const shown = (cells: readonly Cell[]): string =>
    JSON.stringify(cells.map(({ id, kind, source, outputs }) => [id, kind, source, outputs]));
  return shown(left) === shown(right);
}
