/**
 * A *Going deeper* section, folded to its heading, question and minutes. The browser keeps whether it is open, so it
 * works without scripts, and the browser's own search finds its text.
 */
import { computed } from "@preact/signals";
import { useMemo } from "preact/hooks";
import type { ComponentChildren, JSX } from "preact";
import type { DeeperSection } from "../../../notebook/going-deeper-sections";
import { otherVersionOf } from "../../../notebook/merge";
import type { Cell } from "../../../notebook/notebook";
import { plainText } from "../../../notebook/outline";
import type { OpenChapter } from "../../state/chapter/chapter";

/** What a section holds of the reader's work: "your notes and your edits". Empty if it holds none. */
function workIn({ document, edits }: OpenChapter, section: readonly Cell[]): string {
  const cells = document.notebook.value.cells.filter(({ id }) => section.some((cell) => cell.id === id));
  const originals = new Map((edits.original.value?.cells ?? cells).map(({ id, source }) => [id, source]));
  const own = cells.filter((cell) => otherVersionOf(cell) === null);
  const kinds = {
    "your notes": own.some(({ id }) => !originals.has(id)),
    "your edits": own.some(({ id, source }) => (originals.get(id) ?? source) !== source),
    "two versions to choose from": own.length < cells.length,
  };
  const held = Object.entries(kinds).flatMap(([kind, isHeld]) => (isHeld ? [kind] : []));
  return held.join(", ").replace(/, (?!.*,)/, " and ");
}

export function Deeper({
  chapter,
  section: { title, question, label, cells },
  children,
}: {
  chapter: OpenChapter;
  section: DeeperSection<Cell>;
  children: ComponentChildren;
}): JSX.Element {
  const work = useMemo(() => computed(() => workIn(chapter, cells)), [chapter, cells]).value;
  const [kind, minutes] = label.split(" · ");
  return (
    <details class="deeper" id={`deeper-${cells[0]!.id}`}>
      <summary>
        <small>
          <span>{kind}</span> <span>{minutes}</span>
        </small>{" "}
        <b>{plainText(title)}</b> <span>{plainText(question)}</span>
        {work === "" ? null : <em> Holds {work}</em>}
      </summary>
      <div>{children}</div>
    </details>
  );
}
