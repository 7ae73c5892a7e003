/**
 * The buttons that resolve a merge conflict in a cell. The conflicting version is an extra cell below the reader's own,
 * and both stay until the reader chooses.
 */
import type { JSX } from "preact";
import { otherVersionOf, withoutConflictMark, withRejectedText } from "../../../notebook/merge";
import type { Cell } from "../../../notebook/notebook";
import { updateCell, remove } from "../../model/operations";
import type { OpenChapter } from "../../state/chapter/chapter";

export function MergeConflict({ chapter, cell }: { chapter: OpenChapter; cell: Cell }): JSX.Element {
  const { document } = chapter;
  const originalId = otherVersionOf(cell) ?? "";
  const keepBoth = (): void =>
    document.change(
      (notebook) => updateCell(notebook, cell.id, { metadata: withoutConflictMark(cell).metadata }),
      true,
    );
  /** Removes this cell, and stores the rejected text in the metadata of the cell above. */
  const resolveConflict = (chosenFields: Partial<Cell>, rejectedSource: string): void =>
    document.change((notebook) => {
      const originalCell = document.cell(originalId);
      // If the cell above was deleted, this version stays.
      if (originalCell === undefined)
        return updateCell(notebook, cell.id, { metadata: withoutConflictMark(cell).metadata });
      return remove(
        updateCell(notebook, originalId, {
          ...chosenFields,
          metadata: withRejectedText(originalCell, rejectedSource).metadata,
        }),
        cell.id,
      );
    }, true);
  const { source, kind, outputs, executionCount } = cell;
  const keepOther = (): void =>
    resolveConflict({ source, kind, outputs, executionCount }, document.cell(originalId)?.source ?? "");
  const keepMine = (): void => resolveConflict({}, source);
  return (
    <div class="other-version" role="group" aria-label="Two versions of this cell">
      <p>
        The cell above was also changed in another place. This is the other version. The menu of the cell above can open
        the version that you do not keep.
      </p>
      <button type="button" class="small" onClick={keepMine}>
        Keep the version above
      </button>
      <button type="button" class="small" onClick={keepOther}>
        Keep this version
      </button>
      <button type="button" class="small" onClick={keepBoth}>
        Keep both
      </button>
    </div>
  );
}
