/** The placeholder for cells that are hidden until a prediction is made, with a Skip link. */
import type { ComponentChildren, JSX } from "preact";
import { questionOf } from "../../../notebook/prediction";
import { isPrerendering } from "../../state/navigation/address";
import type { OpenChapter } from "../../state/chapter/chapter";
import { preservedHtml } from "./static-cell";

interface Properties {
  readonly chapter: OpenChapter;
  /** The id of the cell whose unanswered question hides these cells. */
  readonly blockerId: string;
  /** The hidden cells, prerendered for readers without JavaScript. */
  readonly children: ComponentChildren;
}

export function HiddenCellsPlaceholder({ chapter, blockerId, children }: Properties): JSX.Element {
  const cell = chapter.document.cell(blockerId);
  return (
    <details
      class="held-back"
      data-question={cell === undefined ? "" : questionOf(cell)?.id}
      onToggle={({ currentTarget }) => currentTarget.open && chapter.hiddenCells.skipQuestionIn(blockerId)}
    >
      <summary>
        Predict to see the result. <span class="pass-over">Skip</span>
      </summary>
      {isPrerendering ? (
        <div class="held-back-cells">{children}</div>
      ) : (
        <div class="held-back-cells" dangerouslySetInnerHTML={preservedHtml} />
      )}
    </details>
  );
}
