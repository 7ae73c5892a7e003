/**
 * Where each step of the tour "One evening" begins and ends. Every chapter's page loads this file, and only the tour's own
 * views load its words, which are in evening-tour.ts.
 */
import type { Notebook } from "../notebook/notebook";
import { outline } from "../notebook/outline";
import type { TourProgress } from "./api-types";
import { onCallId } from "./notebook-ids";

export const tourTitle = "One evening";

export interface TourPassage {
  /** Readers' progress is stored under this id, so it never changes. */
  readonly id: string;
  /** The chapter's id. */
  readonly chapter: string;
  /** The section or cell at which the step begins. */
  readonly target: { readonly section: string } | { readonly cell: string };
  /** The heading at which the reader stops. An exercise has none. */
  readonly endHeading: string | null;
}

export const tourPassages = [
  {
    id: "shop",
    chapter: "01-why-distribute",
    target: { section: "one-machine" },
    endHeading: "How often is the shop closed?",
  },
  {
    id: "lost-message",
    chapter: "05-two-generals",
    target: { section: "one-row" },
    endHeading: "Two requests at once",
  },
  {
    id: "safe-retry",
    chapter: "05-two-generals",
    target: { cell: "task-idempotent-receiver" },
    endHeading: null,
  },
  {
    id: "silent-server",
    chapter: "06-failure-detection",
    target: { section: "heartbeats-and-a-timeout" },
    endHeading: "The standby takes over",
  },
  {
    id: "backup",
    chapter: "08-replication",
    target: { section: "one-leader" },
    endHeading: "The price of waiting",
  },
  {
    id: "vote",
    chapter: "14-raft-election",
    target: { section: "the-leader-crashes" },
    endHeading: "What stops the old leader",
  },
  {
    id: "break-election",
    chapter: "14-raft-election",
    target: { cell: "task-two-leaders" },
    endHeading: null,
  },
  {
    id: "charged-twice",
    chapter: onCallId,
    target: { section: "i-was-charged-twice" },
    endHeading: "Where reality is harder",
  },
] as const satisfies readonly TourPassage[];

/** The index of the step at which the tour goes on: the current one, or else the first unfinished; -1 if it is finished. */
export function stepOf(tour: Pick<TourProgress, "current" | "done"> | undefined): number {
  const current = tourPassages.findIndex(({ id }) => id === tour?.current);
  return current >= 0 ? current : tourPassages.findIndex(({ id }) => tour?.done.includes(id) !== true);
}

/** Whether one of the tour's steps is in this chapter. */
export const isTourChapter = (id: string): boolean => tourPassages.some(({ chapter }) => chapter === id);

/** The id of a stop's first cell. */
export function firstCellOfStop({ target }: TourPassage, notebook: Notebook): string | undefined {
  if ("cell" in target) return target.cell;
  return outline(notebook).find(({ slug }) => slug === target.section)?.cellId;
}

/** The id of the first cell after a stop. An exercise has two cells: its task and its check. */
export function cellAfterStop(stop: TourPassage, notebook: Notebook): string | undefined {
  if (stop.endHeading !== null) return outline(notebook).find(({ text }) => text === stop.endHeading)?.cellId;
  const task = firstCellOfStop(stop, notebook);
  const taskIndex = notebook.cells.findIndex(({ id }) => id === task);
  return taskIndex < 0 ? undefined : notebook.cells[taskIndex + 2]?.id;
}

/** Whether the course has all chapters of the tour. A customised course may not. */
export const hasEveningTour = (chapters: readonly { readonly id: string }[]): boolean =>
  tourPassages.every(({ chapter }) => chapters.some(({ id }) => id === chapter));
