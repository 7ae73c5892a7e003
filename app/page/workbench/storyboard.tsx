/**
 * Renders a storyboard, the few steps of a failing run that concern the broken rule, as a table in the workbench. Each
 * row (frame) has a step's actions, links to the learner's lines, and state such as the nodes' logs, drawn as boxes.
 */
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Storyboard, StoryBox, StoryCell, StoryColumn, StoryFrame } from "../../../lib/course/labs/evidence";
import { isFailureAction } from "./run-step-highlight";

interface Properties {
  readonly story: Storyboard;
  readonly selectedFrame: StoryFrame | undefined;
  /** False if the checked text is not known, so that its lines cannot be found in the editor. */
  readonly linksLines: boolean;
  /** Called when a row is selected. */
  readonly onChoose: (frame: StoryFrame, clickedLine?: number) => void;
}

const colourOf = (column: number): string => `var(--n${(column % 8) + 1})`;

/**
 * One item of state, such as a log entry; null is an empty slot. `previous` is the same box in the row above, and
 * undefined in the first row.
 */
function StateBox({ box, previous }: { box: StoryBox | null; previous: StoryBox | null | undefined }): JSX.Element {
  const isChanged =
    previous !== undefined &&
    (["text", "detail", "isCommitted"] as const).some((field) => box?.[field] !== previous?.[field]);
  const flags = {
    "is-empty": box === null,
    "is-committed": box?.isCommitted,
    "is-marked": box?.isMarked,
    "is-changed": isChanged,
  };
  return (
    <span class={["story-box", ...Object.entries(flags).flatMap(([name, isSet]) => (isSet ? name : []))].join(" ")}>
      {box?.text}
      {box?.detail === undefined ? null : <small>{box.detail}</small>}
      <span class="unseen">{box === null ? "empty" : box.isCommitted ? "committed" : ""}</span>
    </span>
  );
}

/** One column's state after a step. */
function StateCell({
  cell,
  cellAbove,
  columnIndex,
}: {
  cell: StoryCell;
  cellAbove: StoryCell | undefined;
  columnIndex: number;
}): JSX.Element {
  return (
    <td class="story-cell" data-caption={cell.caption} style={{ "--node": colourOf(columnIndex) }}>
      <div>
        {cell.boxes.map((box, index) => (
          <StateBox key={index} box={box} previous={cellAbove && (cellAbove.boxes[index] ?? null)} />
        ))}
      </div>
      {cell.caption}
    </td>
  );
}

/** A text with the nodes' names in the colours of their columns. */
function colourNodeNames(text: string, columns: readonly StoryColumn[]): readonly (string | JSX.Element)[] {
  return text.split(/([\w-]+)/).map((word) => {
    const column = columns.findIndex(({ node }) => node === word);
    return column < 0 ? word : <b style={{ color: colourOf(column) }}>{word}</b>;
  });
}

/** An action quotes the learner's values, so it is not read as Markdown. Only its backticks count. */
const withCodeSpans = (text: string): readonly (string | JSX.Element)[] =>
  text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? part : <code>{part}</code>));

function FrameRow({
  story,
  selectedFrame,
  linksLines,
  onChoose,
  frame,
  previous,
}: Properties & { frame: StoryFrame; previous: StoryFrame | undefined }): JSX.Element {
  const isSelected = frame === selectedFrame;
  const lineLink = (word: string, line: number | undefined): JSX.Element | null => {
    const onClick = (event: Event): void => {
      event.stopPropagation();
      onChoose(frame, line);
    };
    return line === undefined || !linksLines ? null : (
      <button type="button" class="story-line" tabIndex={isSelected ? 0 : -1} onClick={onClick}>
        {`${word} ${line}`}
      </button>
    );
  };
  const choose = ({ currentTarget }: Event): void => {
    onChoose(frame);
    // The chosen row grows, and its last lines may end up below the window.
    requestAnimationFrame(() => (currentTarget as Element).scrollIntoView({ block: "nearest" }));
  };
  const moment = [frame.when, frame.links].filter(Boolean).join(", ");
  const facts = [moment, frame.times && `${frame.times} times`].filter(Boolean);
  return (
    <tr class={isSelected ? "story-frame is-chosen" : "story-frame"} onClick={choose}>
      <th scope="row">{frame.step}</th>
      <td>
        <button
          type="button"
          class="story-title"
          aria-current={isSelected ? "step" : undefined}
          tabIndex={isSelected ? 0 : -1}
        >
          {colourNodeNames(frame.title, story.columns)}
          <small>{facts.map((fact) => ` · ${fact}`)}</small>
        </button>
        {frame.actions.map((action, index) => (
          <div key={index} class={`story-action is-${action.kind}${isFailureAction(action) ? " bad" : ""}`}>
            <span>{withCodeSpans(action.text)}</span>
            {lineLink("line", action.line)}
            {lineLink("from", action.calledFrom)}
          </div>
        ))}
      </td>
      {frame.cells.map((cell, index) => (
        <StateCell key={index} cell={cell} cellAbove={previous?.cells[index]} columnIndex={index} />
      ))}
    </tr>
  );
}

/** A delay, a held request or a pause between two steps. */
function WaitRow({ text, span }: { text: string; span: number }): JSX.Element {
  return (
    <tr class="story-wait">
      <th scope="row" aria-label="meanwhile">
        …
      </th>
      <td colSpan={span}>{text}</td>
    </tr>
  );
}

/** The up and down keys choose the previous and the next step. */
function onKeyDown(event: KeyboardEvent): void {
  const direction = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (direction === undefined) return;
  event.preventDefault();
  const titles = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>(".story-title")];
  const next = titles[titles.findIndex((title) => title.hasAttribute("aria-current")) + direction];
  next?.focus();
  next?.click();
}

/** The table. A run that is stuck has an `ending`: its last progress, the steps that repeat, and the final states. */
function Table(properties: Properties): JSX.Element {
  const { subject, columns, frames, ending } = properties.story;
  const renderRows = (rowFrames: readonly StoryFrame[]): JSX.Element[] =>
    rowFrames.flatMap((frame, index) => [
      ...(frame.waits ?? []).map((text) => <WaitRow key={`${index} ${text}`} text={text} span={columns.length + 1} />),
      <FrameRow key={index} {...properties} frame={frame} previous={rowFrames[index - 1]} />,
    ]);
  const noteRow = (content: JSX.Element): JSX.Element => (
    <tr class="story-note">
      <td colSpan={columns.length + 2}>{content}</td>
    </tr>
  );
  const hasCommitted = frames.some(({ cells }) => cells.some(({ boxes }) => boxes.some((box) => box?.isCommitted)));
  return (
    <table
      class={properties.story.isInWords ? "storyboard is-in-words" : "storyboard"}
      aria-label="Storyboard"
      onKeyDown={onKeyDown}
    >
      <thead>
        <tr>
          <th>step</th>
          <th>what happened{subject === "" ? "" : ` to ${subject}`}</th>
          {columns.map(({ title, headings = [] }, index) => (
            <th key={index} class="story-cell" style={{ "--node": colourOf(index) }}>
              <b>{title}</b>
              <div>
                {headings.map((heading) => (
                  <span key={heading}>{heading}</span>
                ))}
              </div>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{renderRows(frames)}</tbody>
      {ending === undefined ? null : (
        <tbody>
          {noteRow(
            <b>
              {ending.lastProgress === undefined
                ? "No step made progress."
                : `The last progress was in step ${ending.lastProgress}.`}
              {ending.repeats.length === 0 ? "" : " These steps repeat until the end:"}
            </b>,
          )}
          {renderRows(ending.repeats)}
          {ending.states.map(({ node, text }) =>
            noteRow(
              <>
                At the end, {colourNodeNames(node, columns)} <code>{text}</code>
              </>,
            ),
          )}
        </tbody>
      )}
      {hasCommitted ? (
        <tfoot>{noteRow(<span class="soft">A filled box is committed. A blue outline marks a change.</span>)}</tfoot>
      ) : null}
    </table>
  );
}

/** The height that the table leaves to the line below it, and its own least height. */
const heightsPx = { foot: 36, min: 240 };

/** The table scrolls by itself in the rest of the pane, so the failure and its hint stay in view with the selected row. */
export function StoryboardTable(properties: Properties): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = element.current!;
    const fit = (): void => {
      const restPx = (box.offsetParent?.clientHeight ?? 0) - box.offsetTop - heightsPx.foot;
      box.style.maxHeight = box.offsetParent ? `${Math.max(heightsPx.min, restPx)}px` : "";
      const row = box.querySelector<HTMLElement>(".is-chosen");
      // Scroll so that 70% of the spare height is above the selected row.
      if (row) box.scrollTop = row.offsetTop - Math.max(0, box.clientHeight - row.offsetHeight) * 0.7;
    };
    fit();
    // The text above may be laid out a moment later.
    const frame = requestAnimationFrame(fit);
    addEventListener("resize", fit);
    return () => {
      cancelAnimationFrame(frame);
      removeEventListener("resize", fit);
    };
  }, []);
  return (
    <div class="story-rows" ref={element}>
      <Table {...properties} />
    </div>
  );
}
