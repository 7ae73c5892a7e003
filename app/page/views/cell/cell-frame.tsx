/**
 * The wrapper of every cell: selection, focus in command mode (selected but not being edited, as in Jupyter), and the
 * menu of cell actions.
 */
import { useComputed } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { rejectedTextOf, reopenRejected } from "../../../notebook/merge";
import type { Cell } from "../../../notebook/notebook";
import type { OpenChapter } from "../../state/chapter/chapter";
import { isChapterOfCourse } from "../../state/course/course";
import { restoreOriginal } from "../../state/chapter/restore";
import { useFocusRequest } from "./use-code-editor";
import { Icon } from "../common/icons";
import { Menu } from "../common/menu";

/** Handles the notebook's focus requests for this cell: focuses the cell, and scrolls to it if it is out of view. */
function useCellFocus(chapter: OpenChapter, id: string, element: { readonly current: HTMLElement | null }): void {
  const request = useFocusRequest(chapter, id);
  useLayoutEffect(() => {
    if (request === null || element.current === null) return;
    if (request.target === "cell") element.current.focus({ preventScroll: true });
    if (!request.scroll) return;
    const box = element.current.getBoundingClientRect();
    const [top, bottom] = [64, innerHeight - 24];
    const isOutOfView =
      box.bottom < top + 40 ||
      box.top > bottom - 40 ||
      (box.height < bottom - top && (box.top < top || box.bottom > bottom));
    if (isOutOfView)
      element.current.scrollIntoView({ block: box.height > bottom - top || box.top < top ? "start" : "nearest" });
  }, [request]);
}

function CellMenu({ chapter, cell }: { chapter: OpenChapter; cell: Cell }): JSX.Element {
  const { document } = chapter;
  const withCellSelected = (action: () => void) => () => {
    document.selectFocused(cell.id, "command");
    action();
  };
  const runAlone = withCellSelected(() => chapter.run(cell.id, true));
  // Brings back the text that the reader rejected when resolving a merge conflict in this cell.
  const openOtherVersion = withCellSelected(() =>
    document.change((notebook) => reopenRejected(notebook, cell.id), true),
  );
  return (
    <Menu
      label="Cell actions"
      icon="more"
      items={[
        // There is no plain "Run" item: the cell's own button runs it together with its dependencies.
        ...(cell.kind === "code" ? [{ label: "Run only this cell", keys: "Ctrl ⇧ Enter", act: runAlone }] : []),
        { label: "Run all above", keys: "⇧A", act: withCellSelected(() => void chapter.runAbove()) },
        {
          label: cell.kind === "code" ? "Edit code" : "Edit text",
          keys: "Enter",
          act: withCellSelected(() => document.edit(cell.id)),
          hasSeparator: true,
        },
        ...(cell.outputs.length === 0
          ? []
          : [{ label: "Clear output", keys: "O", act: withCellSelected(() => void chapter.perform("clear-output")) }]),
        ...(rejectedTextOf(cell) === null ? [] : [{ label: "Open the other version", act: openOtherVersion }]),
        ...(isChapterOfCourse(chapter)
          ? (["cell", "section"] as const).map((extent) => ({
              label: `Restore this ${extent}`,
              act: withCellSelected(() => void restoreOriginal(chapter, extent, cell.id)),
            }))
          : []),
        {
          label: "Add code below",
          keys: "B",
          act: withCellSelected(() => document.insert("below", "code", "edit")),
          hasSeparator: true,
        },
        { label: "Add text below", act: withCellSelected(() => document.insert("below", "markdown", "edit")) },
        { label: "Duplicate", act: withCellSelected(() => void (document.copy() && document.paste("below"))) },
        { label: "Move up", keys: "Alt ↑", act: withCellSelected(() => document.move(-1)) },
        { label: "Move down", keys: "Alt ↓", act: withCellSelected(() => document.move(1)) },
        { label: "Delete", keys: "D D", act: withCellSelected(() => void chapter.perform("delete")) },
        {
          label: "Something wrong here?",
          act: () => (chapter.reportSubject.value = { cell: cell.id }),
          hasSeparator: true,
        },
        // Links need the course's API (`isCourse`), which a plain Jupyter server lacks.
        ...(cell.kind === "code" && chapter.isCourse
          ? [{ label: "Copy a link to this cell", act: withCellSelected(() => void chapter.copyLink(cell.id)) }]
          : []),
      ]}
    />
  );
}

export function CellFrame({
  chapter,
  cell,
  label,
  children,
}: {
  chapter: OpenChapter;
  cell: Cell;
  /** The cell's accessible name. */
  label: string;
  children: ComponentChildren;
}): JSX.Element {
  const element = useRef<HTMLElement>(null);
  const { document } = chapter;
  const isSelected = useComputed(() => document.selected.value === cell.id).value;
  const isEditing = useComputed(() => document.selected.value === cell.id && document.mode.value === "edit").value;
  useCellFocus(chapter, cell.id, element);
  return (
    <section
      ref={element}
      id={`cell-${cell.id}`}
      class={`cell cell-${cell.kind}${isSelected ? " is-selected" : ""}${isEditing ? " is-editing" : ""}`}
      data-cell={cell.id}
      aria-label={label}
      aria-current={isSelected ? "true" : undefined}
      tabIndex={isSelected ? 0 : -1}
      onFocus={(event) => {
        if (event.target === event.currentTarget) chapter.document.selectFocused(cell.id, "command");
      }}
      onMouseDown={(event) => {
        const isHandled = event.defaultPrevented || !(event.target instanceof Element);
        if (!isSelected && !isHandled && event.target.closest(".cm-editor") === null) {
          chapter.document.selectFocused(cell.id, "command");
        }
      }}
    >
      {children}
      <div class="cell-actions">
        <CellMenu chapter={chapter} cell={cell} />
      </div>
    </section>
  );
}

/** The buttons that insert a cell between two others. They appear on hover. `cellAbove` is a cell's id. */
export function InsertCellButtons({ chapter, cellAbove }: { chapter: OpenChapter; cellAbove: string }): JSX.Element {
  const insert = (kind: "code" | "markdown"): void => {
    chapter.document.selectFocused(cellAbove, "command");
    chapter.document.insert("below", kind, "edit");
  };
  return (
    <div class="insert-here">
      <button type="button" class="small" tabIndex={-1} onClick={() => insert("code")}>
        <Icon name="plus" /> Code
      </button>
      <button type="button" class="small" tabIndex={-1} onClick={() => insert("markdown")}>
        <Icon name="plus" /> Text
      </button>
    </div>
  );
}
