/** Parses and updates a learner's stored progress: plain data, the same on disk and in a browser. */
import { isShortAnswer } from "../course/numbered";
import type { ChapterProgress, Prediction, Progress, ProgressChange } from "../course/contract";
import { isFields } from "./fields";
import type { Fields } from "./fields";

const strings = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter((item): item is string => typeof item === "string") : [];

function chapterProgress(value: unknown): ChapterProgress | null {
  if (!isFields(value) || typeof value["openedAt"] !== "string") return null;
  const { openedAt, lastAt, cell } = value;
  return {
    openedAt,
    lastAt: typeof lastAt === "string" ? lastAt : openedAt,
    cell: typeof cell === "string" ? cell : null,
    ran: strings(value["ran"]),
    finished: value["finished"] === true,
  };
}

export function progressFrom(value: Fields): Progress {
  const chapters: Record<string, ChapterProgress> = {};
  for (const [id, entry] of Object.entries(isFields(value["chapters"]) ? value["chapters"] : {})) {
    const progress = chapterProgress(entry);
    if (progress !== null) chapters[id] = progress;
  }
  const left = value["leftOff"];
  const known = isFields(left) && typeof left["chapter"] === "string" && typeof left["at"] === "string";
  if (!known) return { chapters, leftOff: null };
  const { chapter, cell, at } = left;
  return {
    chapters,
    leftOff: { chapter: String(chapter), cell: typeof cell === "string" ? cell : null, at: String(at) },
  };
}

/** The progress after a change in a chapter at time `at`. */
export function progressAfter(old: Progress, chapter: string, change: ProgressChange, at: string): Progress {
  const before = old.chapters[chapter];
  const result: ChapterProgress = {
    openedAt: before?.openedAt ?? at,
    lastAt: at,
    cell: change.cell === undefined ? (before?.cell ?? null) : change.cell,
    ran: [...new Set([...(before?.ran ?? []), ...(change.ran ?? [])])],
    finished: change.finished ?? before?.finished ?? false,
  };
  // Looking something up does not move the reader's place in the course.
  const leftOff = isShortAnswer(chapter) ? old.leftOff : { chapter, cell: result.cell, at };
  return { chapters: { ...old.chapters, [chapter]: result }, leftOff };
}

export function isPrediction(value: unknown): value is Prediction {
  return isFields(value) && typeof value["id"] === "string" && typeof value["confidence"] === "number";
}
