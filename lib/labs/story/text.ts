/** A lab's evidence as lines of 100 characters, for the terminal and for a notebook's cell. */
import { counted } from "../../text/plural";
import type { LabEvidence, StoryAction, Storyboard, StoryBox, StoryFrame } from "../evidence";

const lineWidth = 100;
/** A longer file name is printed only in the first frame. */
const nameMax = 13;
const indent = "       ";

/** Wraps parts into lines, and splits only a part that is too long for one line. */
function filled(parts: readonly string[], first: string, later: string): string[] {
  const lines: string[] = [];
  for (const part of parts.flatMap((one) => (later.length + one.length > lineWidth ? one.split(" ") : one))) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + part.length <= lineWidth) lines[lines.length - 1] = `${last} ${part}`;
    else lines.push((last === undefined ? first : later) + part);
  }
  return lines;
}

const paragraph = (text: string): readonly string[] => filled(text.split(" "), "  ", "    ");

/** The broken rule, what happened, the storyboard, and how the run was found. */
export function evidenceLines(evidence: LabEvidence, sentence: string, seed: number | undefined): readonly string[] {
  const { rule, situation, isShrunk, storyboard } = evidence;
  const facts = [...(seed === undefined ? [] : [`seed ${seed}`]), ...(isShrunk ? ["then shrunk"] : [])];
  return [
    ...paragraph(`${evidence.kind === "undecided" ? "Undecided" : "Broken"} rule: ${rule}`),
    ...paragraph(`What happened: ${sentence}`),
    ...(storyboard ? storyboardLines(storyboard) : []),
    ...paragraph(`Found by: ${situation}${facts.length === 0 ? "" : ` (${facts.join(", ")})`}`),
  ];
}

function storyboardLines(storyboard: Storyboard): readonly string[] {
  const { subject, steps, frames, ending } = storyboard;
  const hasTicks = frames.some(({ cells }) => cells.some(({ boxes }) => boxes.some((box) => box?.isCommitted)));
  const shown = frames.filter(({ step }) => step > 0).length;
  const title = `${shown} of ${counted(steps, "step")}${subject && `, concerning ${subject}`}${hasTicks ? " (✓ is committed)" : ""}:`;
  const lines = frames.length === 0 ? [] : [...paragraph(title), ...framesLines(storyboard)];
  if (ending === undefined) return lines;
  const { lastProgress, lastFaulty, repeats, states } = ending;
  const progress = lastProgress === undefined ? "" : `The last progress is in step ${lastProgress}. `;
  const since = lastProgress === undefined ? "" : " since";
  return [
    ...lines,
    ...(lastFaulty === undefined ? [] : [`  After step ${lastFaulty}, messages and timers are on time.`]),
    `  ${progress}${repeats.length === 0 ? `No server repeats a step${since}.` : `These steps repeat${since}:`}`,
    ...framesLines({ ...storyboard, frames: repeats }),
    ...states.flatMap(({ node, text }) => paragraph(`At the end, ${node} ${text}`)),
  ];
}

/** Formats frames as text. The boxes are printed where they change, at the right edge. */
export function framesLines({
  frames,
  columns,
  file = "",
}: Pick<Storyboard, "frames" | "columns" | "file">): readonly string[] {
  const rows = frames.map(({ cells }) =>
    cells.map(({ boxes, caption }, place) => {
      const { node, title, headings } = columns[place]!;
      const text = (headings ? boxes.slice(-1) : boxes).map((box) => boxText(box)).join("");
      return `${node ?? title} ${text || (caption ?? "[ ]")}`;
    }),
  );
  const widths = columns.map((_, place) => Math.max(0, ...rows.map((row) => row[place]?.length ?? 0)));
  const texts = rows.map((row) => row.map((cell, place) => cell.padEnd(widths[place]!)).join(" "));
  return frames.flatMap((frame, at) => {
    const lines = frameLines(frame, at === 0 || file.length <= nameMax ? file : "");
    const boxes = texts[at]!;
    const isEmpty = frame.cells.every((cell) => cell.boxes.every((box) => box === null));
    if (at === 0 ? isEmpty : boxes === texts[at - 1]) return lines;
    const room = lineWidth - boxes.length;
    if (room < indent.length) return [...lines, ...filled(rows[at]!, indent, indent)];
    const last = lines.at(-1)!.length + 2 <= room ? lines.pop()! : "";
    return [...lines, (last.padEnd(room) + boxes).trimEnd()];
  });
}

const boxText = (box: StoryBox | null): string =>
  `[${box?.text ?? " "}${box?.detail === undefined ? "" : `, ${box.detail}`}]${box?.isCommitted === true ? "✓" : ""}`;

function frameLines({ step, title, message, when, actions, times, isShort }: StoryFrame, file: string): string[] {
  const facts = [...(times === undefined ? [] : [`${times} times`]), ...(when === undefined ? [] : [when])];
  const head = `${title}${facts.length === 0 ? "" : ` (${facts.join(", ")})`}${message === undefined ? "" : `: ${message}`}`;
  const firstWithLine = actions.find(({ line }) => line !== undefined);
  const parts = actions.map(
    (action, place) =>
      `${action.text}${placeText(action, action === firstWithLine ? file : "")}${place < actions.length - 1 ? ";" : ""}`,
  );
  if (isShort === true)
    return filled([`${head}${parts.length > 0 ? ":" : ""}`, ...parts], `${String(step).padStart(4)}. `, `${indent} `);
  return [
    ...filled(head.split(" "), `${String(step).padStart(4)}. `, `${indent}    `),
    ...filled(parts, `${indent} `, `${indent} `),
  ];
}

function placeText({ kind, line, calledFrom }: StoryAction, file: string): string {
  if (line === undefined) return "";
  return ` (${file}:${line}${calledFrom === undefined || kind === "change" ? "" : ` from ${calledFrom}`})`;
}
