/**
 * A *Going deeper* section, folded to its heading, question and minutes. The browser keeps whether it is open, so it
 * works without scripts, and the browser's own search finds its text.
 */
import type { ComponentChildren, JSX } from "preact";
import type { DeeperSection } from "../../../notebook/deeper";
import type { Cell } from "../../../notebook/notebook";
import { plainText } from "../../../notebook/outline";

export function Deeper({
  section: { title, question, label, cells },
  children,
}: {
  section: DeeperSection<Cell>;
  children: ComponentChildren;
}): JSX.Element {
  return (
    <details class="deeper" id={`deeper-${cells[0]!.id}`}>
      <summary>
        <small>{label}</small> <b>{plainText(title)}</b> <span>{plainText(question)}</span>
      </summary>
      <div>{children}</div>
    </details>
  );
}
