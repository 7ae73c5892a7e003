/** The ninety-minute lesson of docs/instructor.md, as the presenter's notes show it. A test compares the two. */

/** A section or cell of a chapter, as named in a URL. */
type ChapterAnchor = { readonly section: string } | { readonly cell: string };

export interface LessonPart {
  /** The minute at which the part begins. It ends where the next one begins. */
  readonly startMinute: number;
  readonly title: string;
  /** The presenter's instructions and questions for this part. */
  readonly instructions: string;
  /** A task for students who finish early, shown with the countdown. */
  readonly extraTask?: string;
  /** How many sections the part goes through. Default 1. */
  readonly sectionCount?: number;
  /** The chapter and anchor to show. A break has none. */
  readonly target?: { readonly chapter: string; readonly place: ChapterAnchor };
}

export const lessonMinutes = 90;

const [generals, election, log] = ["05-two-generals", "14-raft-election", "15-raft-log"];

export const lesson: readonly LessonPart[] = [
  {
    startMinute: 0,
    title: "Two Bobs",
    instructions: "What has the replica stored? Which machine made a mistake?",
    target: { chapter: generals, place: { section: "one-row" } },
  },
  {
    startMinute: 5,
    title: "An id for each request",
    instructions: "Count the hands twice: for the 1,000 runs, and in the next section for the crash.",
    sectionCount: 2,
    target: { chapter: generals, place: { cell: "predict-once" } },
  },
  {
    startMinute: 15,
    title: "More acknowledgements",
    instructions: "Tell the story of the two generals. Can they ever be sure? Count the hands.",
    target: { chapter: generals, place: { section: "can-both-sides-be-sure" } },
  },
  {
    startMinute: 20,
    title: "Exercise idempotent-receiver",
    instructions:
      "Pairs have five minutes to open the page and thirty to solve the exercise. Read one failing run aloud.",
    extraTask: "Try “Pay exactly once, despite crashes”.",
    target: { chapter: generals, place: { cell: "task-idempotent-receiver" } },
  },
  { startMinute: 55, title: "Break", instructions: "" },
  {
    startMinute: 60,
    title: "An election",
    instructions: "Go from sentence to sentence with →. What does each server know?",
    target: { chapter: election, place: { section: "the-leader-crashes" } },
  },
  {
    startMinute: 68,
    title: "Two leaders",
    instructions: "The room chooses each step. Can there be two leaders at once? Of the same term?",
    target: { chapter: election, place: { cell: "your-turn" } },
  },
  {
    startMinute: 73,
    title: "Exercise two-leaders",
    instructions: "These servers forget their votes, and the room may crash one. What must a server save, and when?",
    target: { chapter: election, place: { cell: "task-two-leaders" } },
  },
  {
    startMinute: 80,
    title: "One vote per term",
    instructions:
      "Why can two candidates not both have a majority? Go on to the forgotten vote: the room has just found it.",
    target: { chapter: election, place: { section: "one-vote-per-term" } },
  },
  {
    startMinute: 84,
    title: "Sam's booking",
    instructions: "What should A tell Sam at 200 ms? Count the hands, then play the run.",
    target: { chapter: log, place: { section: "one-seat" } },
  },
];

export const formatLessonAnchor = (anchor: ChapterAnchor): string =>
  "section" in anchor ? `section-${anchor.section}` : `cell-${anchor.cell}`;

/** The part being presented: the one at the last anchor reached, unless its sections are over. */
export const partAt = (chapter: string, reachedAnchors: readonly string[]): LessonPart | undefined =>
  reachedAnchors
    .flatMap((anchor, index) => {
      const sectionsSince = reachedAnchors.slice(index + 1).filter((later) => later.startsWith("section-")).length;
      return lesson.filter(
        ({ target, sectionCount = 1 }) =>
          target?.chapter === chapter && formatLessonAnchor(target.place) === anchor && sectionsSince < sectionCount,
      );
    })
    .at(-1);

export const isLessonStart = (chapter: string, section: string): boolean =>
  partAt(chapter, [formatLessonAnchor({ section })]) === lesson[0];

/** @param cells the ids of the cells in the section that is being presented */
export const extraTaskIn = (chapter: string, cells: readonly string[]): string | undefined =>
  partAt(
    chapter,
    cells.map((cell) => formatLessonAnchor({ cell })),
  )?.extraTask;

export const partAfter = (part: LessonPart): LessonPart | undefined => lesson[lesson.indexOf(part) + 1];

export const endMinuteOf = (part: LessonPart): number => partAfter(part)?.startMinute ?? lessonMinutes;

/** Whole minutes behind the plan; negative if ahead. A part may stay on the wall during the break after it. */
export function minutesLate(part: LessonPart, minutes: number): number {
  const next = partAfter(part);
  const end = endMinuteOf(next !== undefined && next.target === undefined ? next : part);
  return minutes < part.startMinute ? -Math.floor(part.startMinute - minutes) : Math.max(0, Math.floor(minutes - end));
}
