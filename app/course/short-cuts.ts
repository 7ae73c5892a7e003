/**
 * What the short cuts say about themselves, and the titles of all routes. These words are apart from route.ts, which
 * every chapter's page loads.
 */
import { eveningTour, type TourLink } from "./evening-tour";
import { routesOf, type RoutedChapter, type RouteId, type ShortCutId } from "./route";

export interface ShortCut {
  readonly id: ShortCutId;
  readonly title: string;
  /** Each description names the prerequisites that no earlier one has named. */
  readonly links: readonly TourLink[];
}

/** For a reader who writes backend code. Each of its chapters from 06 on ends with a link to the next. */
export const serviceShortCut: ShortCut = {
  id: "service",
  title: "A short cut for your service",
  links: [
    {
      chapter: "01-why-distribute",
      target: null,
      title: "The basics",
      description: "Chapters 01 to 06 take a shop through caches, overload, retries and timeouts.",
    },
    {
      chapter: "21-isolation",
      target: null,
      title: "Transactions",
      description: "In chapter 21, two requests change the same rows at once.",
    },
    {
      chapter: "18-sagas",
      target: null,
      title: "The outbox and sagas",
      description: "In chapter 18, one order changes several systems.",
    },
    {
      chapter: "22-logs-and-streams",
      target: null,
      title: "Streams",
      description: "In chapter 22, a Kafka consumer must count each order once.",
    },
    {
      chapter: "26-a-checkout",
      target: null,
      title: "Build a checkout",
      description: "In lab 26, you write a service that never charges twice. Then return to chapter 07.",
    },
  ],
};

/** For a reader who wants consensus first. */
const raftShortCut: ShortCut = {
  id: "raft",
  title: "A short cut to Raft",
  links: [
    {
      chapter: "14-raft-election",
      target: { section: "what-stops-the-old-leader" },
      title: "Finish Raft's election",
      description: "Chapter 14 goes on where the evening stopped. Read chapters 01 and 02 first.",
    },
    {
      chapter: "15-raft-log",
      target: null,
      title: "Copy the log",
      description: "In chapter 15, the leader copies its log to the others, so that no acknowledged write is lost.",
    },
    {
      chapter: "24-build-a-store",
      target: null,
      title: "Build your own Raft",
      description: "In lab 24, you write a replicated store in small steps. Read the rest of chapter 05 first.",
    },
  ],
};

export const shortCuts: readonly ShortCut[] = [serviceShortCut, raftShortCut];

/** The short cuts whose chapters the course has. */
export const shortCutsIn = (chapters: readonly RoutedChapter[]): readonly ShortCut[] =>
  shortCuts.filter(({ id }) => routesOf(chapters).some((route) => route.id === id));

export const routeTitles: Readonly<Record<RouteId, string>> = {
  weeks: "Your teacher's weeks",
  course: "The whole course",
  tour: eveningTour.title,
  service: serviceShortCut.title,
  raft: raftShortCut.title,
};
