/** "One evening", a guided tour of the course in under two and a half hours, and where to go on. */

import type { Notebook } from "../notebook/notebook";
import { outline } from "../notebook/outline";
import type { Chapter, TourProgress } from "./api-types";
import { onCallId } from "./notebook-ids";

/** A link into a chapter. */
export interface TourLink {
  /** The chapter's id. */
  readonly chapter: string;
  /** The section or cell that the link leads to; null for the chapter's beginning. */
  readonly target: { readonly section: string } | { readonly cell: string } | null;
  readonly title: string;
  /** One sentence, which must not reveal the answer to any of the chapter's prediction questions. */
  readonly description: string;
}

/** One step of the tour: a passage to read, an exercise to solve, or an incident. */
export interface TourStop extends TourLink {
  /** Readers' progress is stored under this id, so it never changes. */
  readonly id: string;
  /** Shown above the step's first cell: how the story got here, and what the chapter has introduced before that cell. */
  readonly opening: string;
  /** Only for an incident. `minutesOfStop` takes the others' minutes from their chapters. */
  readonly minutes?: number;
  /** The heading at which the reader stops. An exercise has none. */
  readonly endHeading: string | null;
}

const stops: readonly TourStop[] = [
  {
    id: "shop",
    chapter: "01-why-distribute",
    target: { section: "one-machine" },
    title: "A shop is overloaded",
    description: "You send customers to a shop until it breaks, and then choose what to buy.",
    opening:
      "Bob sells bicycles online, and tonight you help his shop to grow. It begins on one small machine, which runs both his program and his database.",
    endHeading: "How often is the shop closed?",
  },
  {
    id: "lost-message",
    chapter: "05-two-generals",
    target: { section: "one-row" },
    title: "A message is lost",
    description:
      "A second machine needs a copy of the data. One database sends a row to another, hears nothing, and has to decide whether to send it again.",
    opening:
      "The shop now serves every customer, but one broken disk would still lose all of Bob's data. So he copies his database to another machine, and every change now has to cross a network.",
    endHeading: "Two requests at once",
  },
  {
    id: "safe-retry",
    chapter: "05-two-generals",
    target: { cell: "task-idempotent-receiver" },
    title: "Exercise: make a retry safe",
    description: "Write the receiver yourself, and test it on a network that loses, repeats and reorders messages.",
    opening:
      "With an id in each request, the replica could tell a retry from a new row. Now you write that code yourself. Its clients are the machines that send it rows, as the primary did.",
    endHeading: null,
  },
  {
    id: "silent-server",
    chapter: "06-failure-detection",
    target: { section: "heartbeats-and-a-timeout" },
    title: "A server is silent",
    description: "Retrying does not help if the server has crashed, so you try to find out whether it has.",
    opening:
      "A retry makes up for a lost message, but not for a machine that has crashed. Then a standby, a second machine with a copy of the data, must take over, and something has to decide when. Bob's bank has this problem too, with its servers A and B.",
    endHeading: "The standby takes over",
  },
  {
    id: "backup",
    chapter: "08-replication",
    target: { section: "one-leader" },
    title: "A backup takes over",
    description: "An operator replaces the silent server with a backup, and you check what happens to the last write.",
    opening:
      "Silence never proves a crash, but Bob's shop cannot wait for ever, so at some point a replica takes over. The primary now copies its log, the list of its writes, to two live replicas, called backups. Does the one that takes over have all the data?",
    endHeading: "The price of waiting",
  },
  {
    id: "vote",
    chapter: "14-raft-election",
    target: { section: "the-leader-crashes" },
    title: "The servers vote",
    description:
      "With Raft, the servers choose a new leader without an operator, and you repair their rule for voting.",
    opening:
      "That failover depended on an operator, who may be asleep. With the protocol Raft, the servers choose the successor themselves. Raft has its own names: the primary is the leader, and the backups are its followers.",
    endHeading: "What stops the old leader",
  },
  {
    id: "break-election",
    chapter: "14-raft-election",
    target: { cell: "task-two-leaders" },
    title: "Exercise: break an election",
    description: "Now you are the network: choose each step until one term has two leaders.",
    opening:
      "Raft guarantees that no term has two leaders, whatever the network does. The next cluster has a bug, and you decide which timer fires, which message arrives and which server crashes.",
    endHeading: null,
  },
  {
    id: "charged-twice",
    chapter: onCallId,
    target: { section: "i-was-charged-twice" },
    title: "On call: a customer is charged twice",
    description: "This time nobody tells you what went wrong. You read the logs, name the cause and choose a fix.",
    opening:
      "Bob's shop now takes payments through a bank, and tonight you are on call: complaints come to you. All you need is what you learned about retries, ids and crashes in steps 2 and 3. A double charge has several possible causes, each with its own fix, so let the logs decide. One case completes the evening.",
    minutes: 10,
    endHeading: "Where reality is harder",
  },
];

/** Where the course's route goes on. */
const next: TourLink = {
  chapter: "01-why-distribute",
  target: null,
  title: "Go on with chapter 01",
  description: "Chapters 01 to 20 lead from Bob's shop to a bank that runs your own code.",
};

export const eveningTour = {
  title: "One evening",
  summary:
    "In under two and a half hours, you take a shop from one overloaded machine to a cluster that survives a crash, and then solve an incident.",
  stops,
  ending:
    "At the end of the evening, you can make a request safe to repeat, and explain why a timeout does not prove that a server has crashed. " +
    "You also know what to ask about any failover: which writes can it lose, and what stops the old leader?",
  next,
};

/** The index of the step at which the tour goes on: the current one, or else the first unfinished; -1 if it is finished. */
export function stepOf(tour: Pick<TourProgress, "current" | "done"> | undefined): number {
  const current = stops.findIndex(({ id }) => id === tour?.current);
  return current >= 0 ? current : stops.findIndex(({ id }) => tour?.done.includes(id) !== true);
}

/** Whether one of the tour's steps is in this chapter. */
export const isTourChapter = (id: string): boolean => stops.some(({ chapter }) => chapter === id);

/** The id of a stop's first cell. */
export function firstCellOfStop({ target }: TourStop, notebook: Notebook): string | undefined {
  if (target === null || "cell" in target) return target?.cell;
  return outline(notebook).find(({ slug }) => slug === target.section)?.cellId;
}

/** The id of the first cell after a stop. An exercise has two cells: its task and its check. */
export function cellAfterStop(stop: TourStop, notebook: Notebook): string | undefined {
  if (stop.endHeading !== null) return outline(notebook).find(({ text }) => text === stop.endHeading)?.cellId;
  const task = firstCellOfStop(stop, notebook);
  const taskIndex = notebook.cells.findIndex(({ id }) => id === task);
  return taskIndex < 0 ? undefined : notebook.cells[taskIndex + 2]?.id;
}

/** A stop's estimated duration. It is 0 if the course lacks the stop's chapter, or that chapter lacks its cells. */
export const minutesOfStop = (stop: TourStop, chapters: readonly Pick<Chapter, "id" | "tourMinutes">[]): number =>
  stop.minutes ?? chapters.find(({ id }) => id === stop.chapter)?.tourMinutes?.[stop.id] ?? 0;

/** A sentence that says where a stop ends, for readers without JavaScript. */
export const describeStopEnd = ({ endHeading }: TourStop): string =>
  endHeading === null ? "Come back when all checks pass." : `Stop at the heading “${endHeading}” and come back.`;

/** Whether the course has all chapters of the tour. A customised course may not. */
export const hasEveningTour = (chapters: readonly { readonly id: string }[]): boolean =>
  [...stops, next].every(({ chapter }) => chapters.some(({ id }) => id === chapter));
