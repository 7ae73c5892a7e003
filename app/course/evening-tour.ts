/**
 * "One evening", a guided tour of the course in under two and a half hours: what it says at each step, and where to go on.
 * tour-passages.ts says where the steps are.
 */
import type { Chapter } from "./api-types";
import { tourPassages, tourTitle, type TourPassage } from "./tour-passages";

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

interface StopWords extends Pick<TourLink, "title" | "description"> {
  /** Shown above the step's first cell: how the story got here, and what the chapter has introduced before that cell. */
  readonly opening: string;
  /** Only for an incident. `minutesOfStop` takes the others' minutes from their chapters. */
  readonly minutes?: number;
}

/** One step of the tour: a passage to read, an exercise to solve, or an incident. */
export interface TourStop extends TourPassage, StopWords {}

const wordsByStop: Record<(typeof tourPassages)[number]["id"], StopWords> = {
  shop: {
    title: "A shop is overloaded",
    description: "You send customers to a shop until it breaks, and then choose what to buy.",
    opening:
      "Bob sells bicycles online, and tonight you help his shop to grow. It begins on one small machine, which runs both his program and his database.",
  },
  "lost-message": {
    title: "A message is lost",
    description:
      "A second machine needs a copy of the data. One database sends a row to another, hears nothing, and has to decide whether to send it again.",
    opening:
      "The shop now serves every customer, but one broken disk would still lose all of Bob's data. So he copies his database to another machine, and every change now has to cross a network.",
  },
  "safe-retry": {
    title: "Exercise: make a retry safe",
    description: "Write the receiver yourself, and test it on a network that loses, repeats and reorders messages.",
    opening:
      "With an id in each request, the replica could tell a retry from a new row. Now you write that code yourself. Its clients are the machines that send it rows, as the primary did.",
  },
  "silent-server": {
    title: "A server is silent",
    description: "Retrying does not help if the server has crashed, so you try to find out whether it has.",
    opening:
      "A retry makes up for a lost message, but not for a machine that has crashed. Then a standby, a second machine with a copy of the data, must take over, and something has to decide when. Bob's bank has this problem too, with its servers A and B.",
  },
  backup: {
    title: "A backup takes over",
    description: "An operator replaces the silent server with a backup, and you check what happens to the last write.",
    opening:
      "Silence never proves a crash, but Bob's shop cannot wait for ever, so at some point a replica takes over. The primary now copies its log, the list of its writes, to two live replicas, called backups. Does the one that takes over have all the data?",
  },
  vote: {
    title: "The servers vote",
    description:
      "With Raft, the servers choose a new leader without an operator, and you repair their rule for voting.",
    opening:
      "That failover depended on an operator, who may be asleep. With the protocol Raft, the servers choose the successor themselves. Raft has its own names: the primary is the leader, and the backups are its followers.",
  },
  "break-election": {
    title: "Exercise: break an election",
    description: "Now you are the network: choose each step until one term has two leaders.",
    opening:
      "Raft guarantees that no term has two leaders, whatever the network does. The next cluster has a bug, and you decide which timer fires, which message arrives and which server crashes.",
  },
  "charged-twice": {
    title: "On call: a customer is charged twice",
    description: "This time nobody tells you what went wrong. You read the logs, name the cause and choose a fix.",
    opening:
      "Bob's shop now takes payments through a bank, and tonight you are on call: complaints come to you. All you need is what you learned about retries, ids and crashes in steps 2 and 3. A double charge has several possible causes, each with its own fix, so let the logs decide. One case completes the evening.",
    minutes: 10,
  },
};

const stops: readonly TourStop[] = tourPassages.map((passage) => ({ ...passage, ...wordsByStop[passage.id] }));

/** Where the course's route goes on. */
const next: TourLink = {
  chapter: "01-why-distribute",
  target: null,
  title: "Go on with chapter 01",
  description: "Chapters 01 to 20 lead from Bob's shop to a bank that runs your own code.",
};

export const eveningTour = {
  title: tourTitle,
  summary:
    "In under two and a half hours, you take a shop from one overloaded machine to a cluster that survives a crash, and then solve an incident.",
  stops,
  ending:
    "At the end of the evening, you can make a request safe to repeat, and explain why a timeout does not prove that a server has crashed. " +
    "You also know what to ask about any failover: which writes can it lose, and what stops the old leader?",
  next,
};

/** A stop's estimated duration. It is 0 if the course lacks the stop's chapter, or that chapter lacks its cells. */
export const minutesOfStop = (stop: TourStop, chapters: readonly Pick<Chapter, "id" | "tourMinutes">[]): number =>
  stop.minutes ?? chapters.find(({ id }) => id === stop.chapter)?.tourMinutes?.[stop.id] ?? 0;

/** A sentence that says where a stop ends, for readers without JavaScript. */
export const describeStopEnd = ({ endHeading }: TourStop): string =>
  endHeading === null ? "Come back when all checks pass." : `Stop at the heading “${endHeading}” and come back.`;
