/** Resolves a merge conflict in a cell. Both versions stay until the reader chooses. */
import type { JSX } from "preact";
import { otherVersionOf, withoutMark, withRejected } from "../../notebook/merge";
import type { Cell } from "../../notebook/notebook";
import { change, remove } from "../model/operations";
import type { OpenChapter } from "../state/chapter";

export function OtherVersion({ chapter, cell }: { chapter: OpenChapter; cell: Cell }): JSX.Element {
  const { document } = chapter;
  const of = otherVersionOf(cell) ?? "";
  const keepBoth = (): void =>
    document.change((notebook) => change(notebook, cell.id, { metadata: withoutMark(cell).metadata }), true);
  /** Removes this cell, and stores the rejected text in the metadata of the cell above. */
  const choose = (chosen: Partial<Cell>, rejected: string): void =>
    document.change((notebook) => {
      const above = document.cell(of);
      // If the cell above was deleted, this version stays.
      if (above === undefined) return change(notebook, cell.id, { metadata: withoutMark(cell).metadata });
      return remove(change(notebook, of, { ...chosen, metadata: withRejected(above, rejected).metadata }), cell.id);
    }, true);
  const { source, kind, outputs, executionCount } = cell;
  const keepOther = (): void => choose({ source, kind, outputs, executionCount }, document.cell(of)?.source ?? "");
  const keepMine = (): void => choose({}, source);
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
