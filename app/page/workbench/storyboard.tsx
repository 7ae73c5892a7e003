/** A storyboard as a table: one row per step, with what it did, the learner's lines, and the logs or books as boxes. */
import type { JSX } from "preact";
import type { Storyboard, StoryBox, StoryCell, StoryColumn, StoryFrame } from "../../../lib/labs/evidence";
import { isBad } from "./step";

interface Properties {
  readonly story: Storyboard;
  readonly chosen: StoryFrame | undefined;
  /** @param line the line that was clicked, if any */
  readonly onChoose: (frame: StoryFrame, line?: number) => void;
}

const colourOf = (column: number): string => `var(--n${(column % 8) + 1})`;

function Box({ box, before }: { box: StoryBox | null; before: StoryBox | null | undefined }): JSX.Element {
  const isChanged =
    before !== undefined &&
    (["text", "detail", "isCommitted"] as const).some((field) => box?.[field] !== before?.[field]);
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

function Cell({
  cell,
  before,
  column,
}: {
  cell: StoryCell;
  before: StoryCell | undefined;
  column: number;
}): JSX.Element {
  return (
    <td class="story-cell" data-caption={cell.caption} style={{ "--node": colourOf(column) }}>
      <div>
        {cell.boxes.map((box, at) => (
          <Box key={at} box={box} before={before && (before.boxes[at] ?? null)} />
        ))}
      </div>
      {cell.caption}
    </td>
  );
}

/** A text with the nodes' names in the colours of their columns. */
function coloured(text: string, columns: readonly StoryColumn[]): readonly (string | JSX.Element)[] {
  return text.split(/([\w-]+)/).map((word) => {
    const column = columns.findIndex(({ node }) => node === word);
    return column < 0 ? word : <b style={{ color: colourOf(column) }}>{word}</b>;
  });
}

function Row({
  story,
  chosen,
  onChoose,
  frame,
  before,
}: Properties & { frame: StoryFrame; before: StoryFrame | undefined }): JSX.Element {
  const isChosen = frame === chosen;
  const link = (word: string, line: number | undefined): JSX.Element | null => {
    const onClick = (event: Event): void => {
      event.stopPropagation();
      onChoose(frame, line);
    };
    return line === undefined ? null : (
      <button type="button" class="story-line" tabIndex={isChosen ? 0 : -1} onClick={onClick}>
        {`${word} ${line}`}
      </button>
    );
  };
  const choose = ({ currentTarget }: Event): void => {
    onChoose(frame);
    // The chosen row grows, and its last lines may end up below the window.
    requestAnimationFrame(() => (currentTarget as Element).scrollIntoView({ block: "nearest" }));
  };
  const facts = [frame.when, frame.times && `${frame.times} times`].filter(Boolean);
  return (
    <tr class={isChosen ? "story-frame is-chosen" : "story-frame"} onClick={choose}>
      <th scope="row">{frame.step}</th>
      <td>
        <button
          type="button"
          class="story-title"
          aria-current={isChosen ? "step" : undefined}
          tabIndex={isChosen ? 0 : -1}
        >
          {coloured(frame.title, story.columns)}
          <small>{facts.map((fact) => ` · ${fact}`)}</small>
        </button>
        {frame.actions.map((action, at) => (
          <div key={at} class={`story-action is-${action.kind}${isBad(action) ? " bad" : ""}`}>
            <span>{action.text}</span>
            {link("line", action.line)}
            {link("from", action.calledFrom)}
          </div>
        ))}
      </td>
      {frame.cells.map((cell, at) => (
        <Cell key={at} cell={cell} before={before?.cells[at]} column={at} />
      ))}
    </tr>
  );
}

/** The up and down keys choose the previous and the next step. */
function onKeyDown(event: KeyboardEvent): void {
  const by = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  const titles = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>(".story-title")];
  const next = titles[titles.findIndex((title) => title.hasAttribute("aria-current")) + by];
  next?.focus();
  next?.click();
}

export function StoryboardTable(properties: Properties): JSX.Element {
  const { subject, columns, frames, ending } = properties.story;
  const rows = (shown: readonly StoryFrame[]): JSX.Element[] =>
    shown.map((frame, at) => <Row key={at} {...properties} frame={frame} before={shown[at - 1]} />);
  const note = (content: JSX.Element): JSX.Element => (
    <tr class="story-note">
      <td colSpan={columns.length + 2}>{content}</td>
    </tr>
  );
  const hasCommitted = frames.some(({ cells }) => cells.some(({ boxes }) => boxes.some((box) => box?.isCommitted)));
  return (
    <table class="storyboard" aria-label="Storyboard" onKeyDown={onKeyDown}>
      <thead>
        <tr>
          <th>step</th>
          <th>what happened{subject === "" ? "" : ` to ${subject}`}</th>
          {columns.map(({ title, headings = [] }, at) => (
            <th key={at} class="story-cell" style={{ "--node": colourOf(at) }}>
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
      <tbody>{rows(frames)}</tbody>
      {ending === undefined ? null : (
        <tbody>
          {note(
            <b>
              {ending.lastProgress === undefined
                ? "No step made progress."
                : `The last progress was in step ${ending.lastProgress}.`}
              {ending.repeats.length === 0 ? "" : " These steps repeat until the end:"}
            </b>,
          )}
          {rows(ending.repeats)}
          {ending.states.map(({ node, text }) =>
            note(
              <>
                At the end, {coloured(node, columns)} <code>{text}</code>
              </>,
            ),
          )}
        </tbody>
      )}
      {hasCommitted ? (
        <tfoot>{note(<span class="soft">A filled box is committed. A blue outline marks a change.</span>)}</tfoot>
      ) : null}
    </table>
  );
}
