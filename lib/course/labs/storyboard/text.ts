/**
 * Formats a lab's failure as lines of 100 characters, for the terminal and for a notebook's cell. Its storyboard lists
 * the key steps of the failing run, each as a frame.
 */
import { counted } from "../../../base/text/plural";
import { truncate } from "../../../base/text/truncate";
import type { LabEvidence, StoryAction, Storyboard, StoryBox, StoryFrame } from "../evidence";

const lineWidth = 100;
/** A longer file name is printed only in the first frame that cites a source line. Later frames say "line 12". */
const maxFileNameLength = 13;
/** In an abridged storyboard: how many frames keep their details, and how long a final state may be. */
const fullFrames = 4;
const maxStateLength = 160;
const indent = "       ";

/** Wraps parts into lines, and splits only a part that is too long for one line. */
export function wrapParts(parts: readonly string[], firstPrefix: string, laterPrefix: string): string[] {
  const lines: string[] = [];
  for (const part of parts.flatMap((text) => (laterPrefix.length + text.length > lineWidth ? text.split(" ") : text))) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + part.length <= lineWidth) lines[lines.length - 1] = `${last} ${part}`;
    else lines.push((last === undefined ? firstPrefix : laterPrefix) + part);
  }
  return lines;
}

const wrapParagraph = (text: string): readonly string[] => wrapParts(text.split(" "), "  ", "    ");

/** The broken rule, what happened, the storyboard, and how the run was found; if possible in `maxLines`. */
export function evidenceLines(
  evidence: LabEvidence,
  sentence: string,
  seed: number | undefined,
  maxLines = Infinity,
): readonly string[] {
  const { rule, situation, isShrunk, storyboard } = evidence;
  // Its frames are a few moves in the task's words (see in-words.ts). They are shown in full, and lead to the outcome.
  if (storyboard?.isInWords) {
    const moves = framesLines(storyboard);
    return [...wrapParagraph(`Broken rule: ${rule}`), ...moves, ...wrapParagraph(`What happened: ${sentence}`)];
  }
  const details = [...(seed === undefined ? [] : [`seed ${seed}`]), ...(isShrunk ? ["then shrunk"] : [])];
  const lines = [
    ...wrapParagraph(`${evidence.kind === "undecided" ? "Undecided" : "Broken"} rule: ${rule}`),
    ...wrapParagraph(`What happened: ${sentence}`),
    ...(storyboard ? storyboardLines(storyboard) : []),
    ...wrapParagraph(`Found by: ${situation}${details.length === 0 ? "" : ` (${details.join(", ")})`}`),
  ];
  const shorter = lines.length > maxLines && storyboard && abridged(storyboard);
  return shorter ? evidenceLines({ ...evidence, storyboard: shorter }, sentence, seed, maxLines) : lines;
}

/**
 * A frame without the message's fields. It keeps the first two actions, notes, errors, saves that erase fields, and a
 * crash with the sends before it.
 */
export function shortenFrame({ message: _message, actions, ...frame }: StoryFrame): StoryFrame {
  const crashes = actions.some(({ kind }) => kind === "crash");
  const mainActions = actions.filter(
    ({ kind, erases }) =>
      erases || (crashes && kind === "send") || kind === "note" || kind === "crash" || kind === "error",
  );
  return {
    ...frame,
    actions: actions.filter((action, index) => index < 2 || mainActions.includes(action)),
    isShort: true,
  };
}

/**
 * The storyboard without its least important detail; undefined if nothing can be spared. `evidenceLines` repeats this
 * until the text fits. A frame's `rank` is its place by importance, and 0 is the most important. What goes, in order:
 * 1. an ending that is minor;
 * 2. all but the three most important of the ending's repeating steps;
 * 3. the ends of long final states;
 * 4. the details of a frame, except in the `fullFrames` most important ones;
 * 5. the details of the repeating steps, once at most `fullFrames` frames are left;
 * 6. the least important frame, until two are left.
 */
function abridged(storyboard: Storyboard): Storyboard | undefined {
  const { ending, ...withoutEnding } = storyboard;
  const { frames } = storyboard;
  if (ending?.isMinor === true) return withoutEnding;
  if (ending && ending.repeats.length > 3) {
    const repeats = ending.repeats.filter((frame, index) => (frame.rank ?? index) < 3);
    return { ...storyboard, ending: { ...ending, repeats } };
  }
  if (ending?.states.some(({ text }) => text.length > maxStateLength)) {
    const states = ending.states.map(({ node, text }) => ({ node, text: truncate(text, maxStateLength - 1) }));
    return { ...storyboard, ending: { ...ending, states } };
  }
  const leastFirst = frames.toSorted((one, other) => (other.rank ?? 0) - (one.rank ?? 0));
  const long = leastFirst.slice(0, -fullFrames).find(({ isShort }) => !isShort);
  if (long) return { ...storyboard, frames: frames.map((frame) => (frame === long ? shortenFrame(frame) : frame)) };
  // A shortened repeating step keeps its message's fields, which show why it is refused.
  if (frames.length <= fullFrames && ending?.repeats.some(({ isShort }) => !isShort))
    return {
      ...storyboard,
      ending: { ...ending, repeats: ending.repeats.map((frame) => ({ ...frame, ...shortenFrame(frame) })) },
    };
  if (frames.length <= 2) return undefined;
  // A frame has `waits` and `links` only where they change, so the next frame takes them over.
  const index = frames.indexOf(leastFirst[0]!);
  const dropped = frames[index]!;
  const next = frames[index + 1];
  const heir = next && {
    ...(dropped.links !== undefined && { links: dropped.links }),
    ...next,
    waits: [...(dropped.waits ?? []), ...(next.waits ?? [])],
  };
  return { ...storyboard, frames: frames.toSpliced(index, 2, ...(heir ? [heir] : [])) };
}

function storyboardLines(storyboard: Storyboard): readonly string[] {
  const { subject, steps, frames, ending } = storyboard;
  const hasCommitted = frames.some(({ cells }) => cells.some(({ boxes }) => boxes.some((box) => box?.isCommitted)));
  // Step 0 is a node's first start, which `steps` does not count.
  const shownCount = frames.filter(({ step }) => step > 0).length;
  const title = `${shownCount} of ${counted(steps, "step")}${subject && `, concerning ${subject}`}${hasCommitted ? " (* is committed)" : ""}:`;
  const lines = frames.length === 0 ? [] : [...wrapParagraph(title), ...framesLines(storyboard)];
  if (ending === undefined) return lines;
  // `ending` describes a stall or a flood. `lastFaulty` is the last step with late messages or timers.
  const { lastProgress, lastFaulty, repeats, states } = ending;
  const progress = lastProgress === undefined ? "" : `The last progress is in step ${lastProgress}. `;
  const since = lastProgress === undefined ? "" : " since";
  return [
    ...lines,
    ...(lastFaulty === undefined ? [] : [`  After step ${lastFaulty}, messages and timers are on time.`]),
    `  ${progress}${repeats.length === 0 ? `No server repeats a step${since}.` : `These steps repeat${since}:`}`,
    ...framesLines({ ...storyboard, frames: repeats }),
    ...states.flatMap(({ node, text }) => wrapParagraph(`At the end, ${node} ${text}`)),
  ];
}

/**
 * Formats frames as text. A frame's boxes, such as log entries, are printed at the right edge if they have changed.
 * For each frame, `rows` has one text per column, such as "A [x=1, epoch 1]*", and `texts` joins them, aligned.
 */
export function framesLines({
  frames,
  columns,
  file = "",
  isInWords,
}: Pick<Storyboard, "frames" | "columns" | "file" | "isInWords">): readonly string[] {
  const rows = frames.map(({ cells }) =>
    cells.map(({ boxes, caption }, index) => {
      const { node, title, headings } = columns[index]!;
      // The text has no `headings` (a log's positions), so such a column shows only its last box.
      const text = (headings ? boxes.slice(-1) : boxes).map((box) => boxText(box)).join("");
      return `${node ?? title} ${text || (caption ?? "[ ]")}`;
    }),
  );
  const widths = columns.map((_, index) => Math.max(0, ...rows.map((row) => row[index]?.length ?? 0)));
  const texts = rows.map((row) => row.map((cell, index) => cell.padEnd(widths[index]!)).join(" "));
  const firstWithLine = frames.find(({ actions }) => actions.some(({ line }) => line !== undefined));
  return frames.flatMap((frame, frameIndex) => {
    const lines = frameLines(
      frame,
      frame === firstWithLine || (file.length <= maxFileNameLength && !isInWords) ? `${file}:` : "line ",
    );
    lines.unshift(...(frame.waits ?? []).flatMap((wait) => wrapParts([wait], "    … ", indent)));
    const boxes = texts[frameIndex]!;
    const isEmpty = frame.cells.every((cell) => cell.boxes.every((box) => box === null));
    if (frameIndex === 0 ? isEmpty : boxes === texts[frameIndex - 1]) return lines;
    const freeWidth = lineWidth - boxes.length;
    if (freeWidth < indent.length) return [...lines, ...wrapParts(rows[frameIndex]!, indent, indent)];
    const last = lines.at(-1)!.length + 2 <= freeWidth ? lines.pop()! : "";
    return [...lines, (last.padEnd(freeWidth) + boxes).trimEnd()];
  });
}

const boxText = (box: StoryBox | null): string =>
  `[${box?.text ?? " "}${box?.detail === undefined ? "" : `, ${box.detail}`}]${box?.isCommitted === true ? "*" : ""}`;

/**
 * Formats one step and its actions. In an abridged frame (`isShort`), the actions follow on the title's line.
 * @param prefix what precedes the frame's first line number
 */
function frameLines(
  { step, title, message, when, links, actions, times, isShort }: StoryFrame,
  prefix: string,
): string[] {
  const details = [times === undefined ? undefined : `${times} times`, when, links].filter(
    (text) => text !== undefined,
  );
  const head = `${title}${details.length === 0 ? "" : ` (${details.join(", ")})`}${message === undefined ? "" : `: ${message}`}`;
  const firstWithLine = actions.find(({ line }) => line !== undefined);
  const parts = actions.map(
    (action, index) =>
      `${action.text}${formatLocation(action, action === firstWithLine ? prefix : ":")}${index < actions.length - 1 ? ";" : ""}`,
  );
  if (isShort === true)
    return wrapParts(
      [`${head}${parts.length > 0 ? ":" : ""}`, ...parts],
      `${String(step).padStart(4)}. `,
      `${indent} `,
    );
  return [
    ...wrapParts(head.split(" "), `${String(step).padStart(4)}. `, `${indent}    `),
    ...wrapParts(parts, `${indent} `, `${indent} `),
  ];
}

function formatLocation({ kind, line, calledFrom }: StoryAction, prefix: string): string {
  if (line === undefined) return "";
  return ` (${prefix}${line}${calledFrom === undefined || kind === "change" ? "" : ` from ${calledFrom}`})`;
}
