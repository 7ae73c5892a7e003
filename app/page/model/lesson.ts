/** The ninety-minute lesson of docs/instructor.md, as the presenter's notes show it. A test compares the two. */

/** A section or cell of a chapter, as named in a URL. */
type ChapterAnchor = { readonly section: string } | { readonly cell: string };

export interface LessonPart {
  /** The minute at which the part begins. It ends where the next one begins. */
  readonly from: number;
  readonly title: string;
  /** The presenter's instructions and questions for this part. */
  readonly instructions: string;
  /** A task for students who finish early, shown with the countdown. */
  readonly extraTask?: string;
  /** The chapter and anchor to show. A break has none. */
  readonly at?: { readonly chapter: string; readonly place: ChapterAnchor };
}

export const lessonMinutes = 90;

const [generals, election, log] = ["05-two-generals", "14-raft-election", "15-raft-log"];

export const lesson: readonly LessonPart[] = [
  {
    from: 0,
    title: "Two Bobs",
    instructions: "What has the replica stored? Which machine made a mistake?",
    at: { chapter: generals, place: { section: "one-row" } },
  },
  {
    from: 5,
    title: "An id for each request",
    instructions: "Count the hands twice: for the 1,000 runs, and in the next section for the crash.",
    at: { chapter: generals, place: { cell: "predict-once" } },
  },
  {
    from: 15,
    title: "More acknowledgements",
    instructions: "Tell the story of the two generals. Can they ever be sure? Count the hands.",
    at: { chapter: generals, place: { section: "can-both-sides-be-sure" } },
  },
  {
    from: 20,
    title: "Exercise idempotent-receiver",
    instructions: "Pairs have five minutes to open the page and thirty to solve the exercise. Read one failing run aloud.",
    extraTask: "Try “Pay exactly once, despite crashes”.",
    at: { chapter: generals, place: { cell: "task-idempotent-receiver" } },
  },
  { from: 55, title: "Break", instructions: "" },
  {
    from: 60,
    title: "An election",
    instructions: "Click the crash above the slider, and step on with →. What does each server know?",
    at: { chapter: election, place: { section: "the-leader-crashes" } },
  },
  {
    from: 68,
    title: "Two leaders",
    instructions: "The room chooses each step. Can there be two leaders at once? Of the same term?",
    at: { chapter: election, place: { cell: "by-hand" } },
  },
  {
    from: 73,
    title: "Exercise two-leaders",
    instructions: "These servers forget their votes, and the room may crash one. What must a server save, and when?",
    at: { chapter: election, place: { cell: "task-two-leaders" } },
  },
  {
    from: 80,
    title: "One vote per term",
    instructions: "Why can two candidates not both have a majority? Go on to the forgotten vote: the room has just found it.",
    at: { chapter: election, place: { section: "one-vote-per-term" } },
  },
  {
    from: 84,
    title: "Sam's booking",
    instructions: "What should A tell Sam at 200 ms? Count the hands, then play the run.",
    at: { chapter: log, place: { section: "one-seat" } },
  },
];

export const formatLessonAnchor = (anchor: ChapterAnchor): string =>
  "section" in anchor ? `section-${anchor.section}` : `cell-${anchor.cell}`;

/** The part being presented: the one at the chapter's last anchor reached. Undefined outside the lesson. */
export const partAt = (chapter: string, reachedAnchors: readonly string[]): LessonPart | undefined =>
  reachedAnchors
    .flatMap((anchor) =>
      lesson.filter(({ at: target }) => target?.chapter === chapter && formatLessonAnchor(target.place) === anchor),
    )
    .at(-1);

export const isLessonStart = (chapter: string, section: string): boolean =>
  partAt(chapter, [formatLessonAnchor({ section })]) === lesson[0];

/** @param cells the ids of the cells in the section that is being presented */
export const extraTaskIn = (chapter: string, cells: readonly string[]): string | undefined =>
  partAt(
    chapter,
    cells.map((cell) => formatLessonAnchor({ cell })),
  )?.extraTask;

/** The next part with an anchor. Breaks are skipped, since they leave the screen unchanged. */
export const partAfter = (part: LessonPart): LessonPart | undefined =>
  lesson.find(({ from: startMinute, at: target }) => startMinute > part.from && target !== undefined);

export const endMinuteOf = (part: LessonPart): number =>
  lesson.find(({ from: startMinute }) => startMinute > part.from)?.from ?? lessonMinutes;

/** Whole minutes behind the plan; negative if ahead. */
export function minutesLate(part: LessonPart, minutes: number): number {
  const end = partAfter(part)?.from ?? lessonMinutes;
  return minutes < part.from ? -Math.floor(part.from - minutes) : Math.max(0, Math.floor(minutes - end));
}
