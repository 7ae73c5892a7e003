/** The wrapper of every cell: selection, focus in command mode, and the menu of cell actions. */
import { useComputed } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { rejectedOf, reopenRejected } from "../../notebook/merge";
import type { Cell } from "../../notebook/notebook";
import type { OpenChapter } from "../state/chapter";
import { isChapterOfCourse } from "../state/course";
import { restore } from "../state/restore";
import { useFocusRequest } from "./code-editor";
import { Icon } from "./icons";
import { Menu } from "./menu";

/** Takes the focus when the document asks for it, and comes into view without jumping if it is there already. */
function useCellFocus(chapter: OpenChapter, id: string, element: { readonly current: HTMLElement | null }): void {
  const request = useFocusRequest(chapter, id);
  useLayoutEffect(() => {
    if (request === null || element.current === null) return;
    if (request.target === "cell") element.current.focus({ preventScroll: true });
    if (!request.scroll) return;
    const box = element.current.getBoundingClientRect();
    const [top, bottom] = [64, innerHeight - 24];
    const outside =
      box.bottom < top + 40 ||
      box.top > bottom - 40 ||
      (box.height < bottom - top && (box.top < top || box.bottom > bottom));
    if (outside)
      element.current.scrollIntoView({ block: box.height > bottom - top || box.top < top ? "start" : "nearest" });
  }, [request]);
}

function CellMenu({ chapter, cell }: { chapter: OpenChapter; cell: Cell }): JSX.Element {
  const { document } = chapter;
  const on = (act: () => void) => () => {
    document.noteFocus(cell.id, "command");
    act();
  };
  return (
    <Menu
      label="Cell actions"
      icon="more"
      items={[
        // A code cell has a button that runs it with what it needs.
        ...(cell.kind === "code"
          ? [{ label: "Run only this cell", keys: "Ctrl ⇧ Enter", act: on(() => chapter.run(cell.id, true)) }]
          : []),
        { label: "Run all above", keys: "⇧A", act: on(() => void chapter.runAbove()) },
        {
          label: cell.kind === "code" ? "Edit code" : "Edit text",
          keys: "Enter",
          act: on(() => document.edit(cell.id)),
          parted: true,
        },
        ...(cell.outputs.length === 0
          ? []
          : [{ label: "Clear output", keys: "O", act: on(() => void chapter.perform("clear-output")) }]),
        ...(rejectedOf(cell) === null
          ? []
          : [
              {
                label: "Open the other version",
                act: on(() => document.change((notebook) => reopenRejected(notebook, cell.id), true)),
              },
            ]),
        ...(isChapterOfCourse(chapter)
          ? (["cell", "section"] as const).map((extent) => ({
              label: `Restore this ${extent}`,
              act: on(() => void restore(chapter, extent, cell.id)),
            }))
          : []),
        { label: "Add code below", keys: "B", act: on(() => document.insert("below", "code", "edit")), parted: true },
        { label: "Add text below", act: on(() => document.insert("below", "markdown", "edit")) },
        { label: "Duplicate", act: on(() => void (document.copy() && document.paste("below"))) },
        { label: "Move up", keys: "Alt ↑", act: on(() => document.move(-1)) },
        { label: "Move down", keys: "Alt ↓", act: on(() => document.move(1)) },
        { label: "Delete", keys: "D D", act: on(() => void chapter.perform("delete")) },
        { label: "Something wrong here?", act: () => (chapter.reported.value = { cell: cell.id }), parted: true },
        ...(cell.kind === "code" && chapter.isCourse
          ? [{ label: "Copy a link to this cell", act: on(() => void chapter.copyLink(cell.id)) }]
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
  label: string;
  children: ComponentChildren;
}): JSX.Element {
  const element = useRef<HTMLElement>(null);
  const { document } = chapter;
  const selected = useComputed(() => document.selected.value === cell.id).value;
  const editing = useComputed(() => document.selected.value === cell.id && document.mode.value === "edit").value;
  useCellFocus(chapter, cell.id, element);
  return (
    <section
      ref={element}
      id={`cell-${cell.id}`}
      class={`cell cell-${cell.kind}${selected ? " is-selected" : ""}${editing ? " is-editing" : ""}`}
      data-cell={cell.id}
      aria-label={label}
      aria-current={selected ? "true" : undefined}
      tabIndex={selected ? 0 : -1}
      onFocus={(event) => {
        if (event.target === event.currentTarget) chapter.document.noteFocus(cell.id, "command");
      }}
      onMouseDown={(event) => {
        const isTaken = event.defaultPrevented || !(event.target instanceof Element);
        if (!selected && !isTaken && event.target.closest(".cm-editor") === null) {
          chapter.document.noteFocus(cell.id, "command");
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

/** The buttons that insert a cell between two others. They appear on hover. */
export function InsertHere({ chapter, above }: { chapter: OpenChapter; above: string }): JSX.Element {
  const insert = (kind: "code" | "markdown"): void => {
    chapter.document.noteFocus(above, "command");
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
