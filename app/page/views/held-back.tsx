/** In the place of what a prediction asks: a line that says so, and the way past it. */
import { useComputed } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { announce } from "../announcer";
import { heldBack } from "../model/outcomes";
import { questionOf } from "../../notebook/prediction";
import { isPrerendering } from "../state/address";
import type { OpenChapter } from "../state/chapter";
import { isOpen, passOver, pauses } from "../state/predictions";
import { leftAlone } from "./still-cell";

/** Lets go of what a cell's question holds back. */
export function letGo(chapter: OpenChapter, holder: string): void {
  const cell = chapter.document.cell(holder);
  const question = cell === undefined ? null : questionOf(cell);
  passOver(question?.id ?? holder);
}

/**
 * Which cells are held back, by cell. Who walks through the chapter with the keys goes past them, and they stay held back;
 * who comes from elsewhere, by a link or an error, is let in.
 */
export function useHeldBack(chapter: OpenChapter): ReadonlyMap<string, string> {
  const { document } = chapter;
  // Compared as text: typing in a cell changes the notebook, and seldom what is held back.
  const text = useComputed(() =>
    chapter.isCourse ? JSON.stringify([...heldBack(document.notebook.value.cells, isOpen, pauses)]) : "[]",
  ).value;
  const held = new Map(JSON.parse(text) as [string, string][]);
  const selected = document.selected.value;
  const before = useRef<string | null>(null);
  useEffect(() => {
    const holder = selected === null ? undefined : held.get(selected);
    if (selected === null || holder === undefined) {
      before.current = selected;
      return;
    }
    const request = document.focusRequest.peek();
    const step = request?.id === selected && before.current !== selected ? request.step : undefined;
    if (before.current === null || step === undefined) return letGo(chapter, holder);
    const ids = document.cells.map(({ id }) => id);
    const beyond = step === 1 ? ids.slice(ids.indexOf(selected)) : ids.slice(0, ids.indexOf(selected)).toReversed();
    announce("A result is held back here until you have predicted it.");
    document.select(beyond.find((id) => !held.has(id)) ?? before.current);
  }, [selected, text]);
  return held;
}

interface Properties {
  readonly chapter: OpenChapter;
  /** The cell with the question. */
  readonly holder: string;
  /** What is held back, for readers without scripts. */
  readonly children: ComponentChildren;
}

export function HeldBack({ chapter, holder, children }: Properties): JSX.Element {
  const cell = chapter.document.cell(holder);
  return (
    <details
      class="held-back"
      data-question={cell === undefined ? "" : questionOf(cell)?.id}
      onToggle={({ currentTarget }) => currentTarget.open && letGo(chapter, holder)}
    >
      <summary>
        Predict to see the result. <span class="pass-over">Skip</span>
      </summary>
      {isPrerendering ? (
        <div class="held-back-cells">{children}</div>
      ) : (
        <div class="held-back-cells" dangerouslySetInnerHTML={leftAlone} />
      )}
    </details>
  );
}
