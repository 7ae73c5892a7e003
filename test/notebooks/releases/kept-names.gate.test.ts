/** Readers' own cells use a chapter's names. After an update, each such cell is still there, and still finds them. */
import { expect, test } from "vitest";
import { courseRoot } from "../../../app/course/paths";
import { releasedCode } from "../../../app/course/earlier-chapter-versions";
import { namesDeclaredIn, namesNeededBy } from "../../../app/notebook/conflict-dependents";
import type { Cell, Notebook } from "../../../app/notebook/notebook";
import { readNotebooks, readRecords } from "../../../app/tools/release/record-files";
import { sideOf } from "../../../app/work/disk/update/merge-file";
import { mergeChapterUpdate, serialiseNotebook } from "../../../app/work/merge-chapter";

const records = readRecords(courseRoot());
const release = records.releases.find(({ version }) => version === "0.7.0")!;
const notebooks = readNotebooks(courseRoot());

const asSide = (notebook: Notebook) => sideOf(Buffer.from(serialiseNotebook(notebook)));

/** The names that a cell needs and that no cell above it declares, such as `Math`. */
function undeclaredIn(cells: readonly Cell[]): readonly string[] {
  const declared = new Set<string>();
  return cells.flatMap((cell) => {
    for (const name of namesDeclaredIn(cell)) declared.add(name);
    return namesNeededBy(cell).filter((name) => !declared.has(name));
  });
}

test.each(Object.keys(release.chapters))("%s, with a reader's cell below each of its cells", (chapter) => {
  const released = releasedCode(records, release, chapter)!;
  const current = notebooks.get(chapter)!;
  const added = released.cells.map((cell, index) => ({
    ...cell,
    id: `mine-${index}`,
    metadata: {},
    source: `void [${namesDeclaredIn(cell).join()}]; // below ${cell.id}`,
  }));
  const mine = { ...released, cells: released.cells.flatMap((cell, index) => [cell, added[index]!]) };
  const { cells } = mergeChapterUpdate(asSide(released).digests, asSide(mine), asSide(current)).notebook;

  const sources = new Set(cells.map(({ source }) => source));
  expect(added.map(({ source }) => source).filter((source) => !sources.has(source))).toEqual([]);
  const globals = new Set([...undeclaredIn(released.cells), ...undeclaredIn(current.cells)]);
  expect(undeclaredIn(cells).filter((name) => !globals.has(name))).toEqual([]);
});
