// The types of the server's HTTP API. The page, the command line and the tests
// import these types; nothing here runs. Every route needs the log-in.
//
//   GET   /course                                  CourseMap
//   GET   /course/search                           SearchIndexEntry[]: the search index, in the course's order
//   GET   /course/chapters/:id/text                the course's text, as a notebook
//   POST  /course/chapters/:id/one-file            { opens?, notebook? } → the chapter as one HTML file: `opens` is
//                                                  the URL fragment to open with; `notebook` replaces the course's text
//   GET   /course/progress                         Progress
//   PATCH /course/progress                         some fields of Progress → Progress, with those merged into it
//   PATCH /course/progress/:chapter                some fields of ChapterProgress → ChapterProgress; counts as a visit
//   GET   /course/predictions                      Prediction[]
//   GET   /course/predictions/settled              SettledPrediction[]: answered predictions, in the course's order
//   PUT   /course/predictions/:id                  NewPrediction → Prediction (id percent-encoded: "05-two-generals/x")
//   GET   /course/practice                         PracticeAttempt[], the oldest first
//   POST  /course/practice                         PracticeAttempt → the same
//   GET   /course/exercises/:chapter/:name         ExerciseFile
//   PUT   /course/exercises/:chapter/:name         ExerciseEdit → ExerciseFile, or 409 ExerciseConflict
//   POST  /course/exercises/:chapter/:name/reset   → ExerciseReset
//   GET   /course/exercises/:chapter/:name/kept    AnswerBackup[]: the answer's backups, newest first
//   POST  /course/exercises/:chapter/:name/kept    { content } → AnswerBackup[]: adds a backup
//   POST  /course/exercises/:chapter/:name/check   → ExerciseResult (of the library); 504 when it does not end
//   GET   /course/exercises/:chapter/:name/check   → RunningCheck; with ?first, it includes the early result
//   GET   /course/exercises/:chapter/:name/result  → ExerciseResult of the running check, when it ends; null if none runs
//   POST  /course/exercises/:chapter/:name/stop    stops that check, which then returns its partial result
//   GET   /course/exercises/:chapter/:name/state   → ExerciseState: points, and the hints that were opened
//   POST  /course/exercises/:chapter/:name/hint    → ExerciseState with one hint more
//   POST  /course/exercises/:chapter/:name/solution  { show?: true, step? } → ReferenceSolution; 403 without pass or `show`
//   POST  /course/exercises/:chapter/:name/types   { content } → AnswerTypeError[] of a text, saved or not
//         (the eight routes from /check on: 501 ErrorBody where the server was started without a grader)
//   GET   /course/kernels/:id/executions           Execution[]: the output that a reloaded page may have missed
//   GET   /course/frame                            an empty document in a sandbox of its own (see FrameMessage)
//   GET   /course/worker-frame                     a sandboxed document that starts a worker and relays its messages
//   GET   /course/tab-kernel/:file                 the kernel that runs in a browser's tab
//
// A chapter is saved as the learner's copy, and read from there when there is one: the path stays the same.
//
// Notebooks are read with GET /api/contents/PATH, and saved by a PUT of { content, distlab_base }, which is answered
// with 409 if the file's `hash` is no longer `distlab_base`. POST /api/kernels { path } gives a notebook's kernel.
//
// A cell's request should carry `metadata.cellId`, as JupyterLab's does: `Execution` then identifies the output's cell.

import type { Week } from "./plan/plan";
import type { Cell } from "../notebook/nbformat";
import type { CheckProgressOptions } from "../../lib/course/grading/processes/messages";
import type { ComplaintCount } from "../../lib/course/grading/complaints";
import type {
  CheckProgress,
  CheckResult,
  ExerciseForm,
  ExerciseResult,
  LadderStep,
} from "../../lib/course/grading/result";
import type { TaskIds } from "./records/earned-tasks";
import type { Prediction } from "./records/prediction";
import type { ChapterProgress, Progress } from "./records/progress";

export type { CheckProgress, ExerciseResult, TaskIds };
export type { PracticeAttempt } from "./records/practice-attempt";
export type { NewPrediction, Prediction } from "./records/prediction";
export type { ChapterProgress, LastReadPosition, Progress, TourProgress } from "./records/progress";

/** The options with which the page requests a check of an answer. */
export type CheckRequest = Pick<CheckProgressOptions, "onProgress" | "onFirstResult" | "signal">;

/** A result with its runs and drawings. `at` is that of the `LastCheck` under which it is stored without them. */
export type RecordedResult = ExerciseResult & { readonly at: string };

/** What is known of the check that is under way. */
export interface RunningCheck {
  progress: CheckProgress | null;
  first?: ExerciseResult | undefined;
}

/** The error response of every route, as in Jupyter. `message` is for people, and `reason` is a code for programs. */
export interface ErrorBody {
  readonly message: string;
  readonly reason: string;
}

/** The hydration data of a prerendered chapter page (app/page/prerender/main.tsx). */
export interface ChapterHydrationData {
  /** The chapter's id. */
  readonly chapter: string;
  /** The digest of the chapter's notebook file. */
  readonly version: string;
  readonly map: CourseMap;
  readonly predictions: readonly Prediction[];
  /** The chapter's exercises with the reader's answers; `state` is null where there is no grader. */
  readonly exercises: readonly { readonly file: ExerciseFile; readonly state: ExerciseState | null }[];
}

/** The course's table of contents, with the reader's progress. */
export interface CourseMap extends Omit<Progress, "chapters"> {
  readonly title: string;
  /** The URL of the published course, with a trailing slash; null if it is not published. */
  readonly homepage?: string | null;
  /** The weeks of the teacher's course.json. Omitted without that file. */
  readonly weeks?: readonly Week[] | undefined;
  readonly chapters: readonly Chapter[];
  /** Names the notebooks and records that cannot be read, and says what follows. Omitted if there are none. */
  readonly warnings?: readonly string[];
}

export interface Chapter {
  /** "05-two-generals": the notebook's name without its extension. */
  readonly id: string;
  /** "notebooks/05-two-generals.ipynb", as /api/contents names it. */
  readonly path: string;
  readonly title: string;
  /** The one question that the chapter answers. */
  readonly question: string | null;
  /** The description of a short answer (a brief notebook on one question), for search engines. */
  readonly description?: string | undefined;
  /** The estimated reading time. */
  readonly minutes: number | null;
  /** The ids of the chapters that this chapter or short answer builds on. */
  readonly prerequisites: readonly string[];
  readonly exercises: readonly Exercise[];
  /** Ids of the code cells, in order. */
  readonly cells: readonly string[];
  /** The questions in which the chapter asks the reader to predict a cell's result. */
  readonly predictions: readonly { readonly id: string; readonly answered: boolean }[];
  /** The tasks of the deeper sections, without which the chapter is done. Omitted if there are none. */
  readonly deeper?: TaskIds | undefined;
  /** The sets of main tasks with which this reader has completed the chapter. Each still completes it. */
  readonly earlierTasks?: readonly TaskIds[] | undefined;
  /** Omitted if the chapter has no generated problems. */
  readonly problems?: readonly ProblemRound[] | undefined;
  readonly offers?: readonly LabOffer[] | undefined;
  /** The minutes of the tour's stops in this chapter, by their ids. Omitted if it has none. */
  readonly tourMinutes?: Readonly<Record<string, number>> | undefined;
  /** The number of the first week that names the chapter, or null if none does. Omitted without a course.json. */
  readonly week?: number | null;
  /** Omitted unless the chapter is a lab. */
  readonly lab?: LabFacts | undefined;
  /** True for a notebook that the reader created, as opposed to one of the course's. */
  readonly own: boolean;
  /** The error message, if the notebook cannot be read. */
  readonly fault?: string | null;
  /** Null until the chapter was opened. */
  readonly progress: ChapterProgress | null;
}

/** A round of generated problems: the id of their kind, the first one's question, and the cell that shows them. */
export interface ProblemRound {
  readonly id: string;
  readonly title: string;
  readonly cell: string;
}

/** Stages of a lab that a chapter offers to its reader. */
export interface LabOffer {
  /** The id of the lab's exercise, such as "24-build-a-store/store". */
  readonly exercise: string;
  readonly title: string;
  /** The cell of the lab's chapter at which to begin reading. Default: its beginning. */
  readonly cell?: string | undefined;
  /** Default: the exercise's last stage. */
  readonly lastStage?: number | undefined;
  /** Whether the offer comes before the chapter's exercises. Default: it follows them. */
  readonly first?: true | undefined;
}

export interface LabFacts {
  /** The time needed to build the system, in addition to the reading time: "two evenings". */
  readonly duration?: string | undefined;
  /** Who should choose this lab. The first page shows it after the chapter's question. */
  readonly advice?: string | undefined;
}

export interface ExerciseFacts {
  /** The estimated time for a programmer who is new to TypeScript. */
  readonly minutes?: number;
  /** An optional exercise is graded only if named. Learners are not shown this. */
  readonly optional?: true;
}

export interface Exercise extends ExerciseFacts {
  /** "05-two-generals/idempotent-receiver". */
  readonly id: string;
  readonly title: string;
  /** The maximum score; null for a file that the reader added, which has no checks. */
  readonly points: number | null;
  /** The reader's highest score so far. */
  readonly best: number;
  /** Whether `best` is the maximum, as `standingOf` decides. */
  readonly passed: boolean;
  /** Set if the answer has changed since it earned `best`. It says whether that text was kept. */
  readonly changedSinceBest?: "kept" | "not kept" | undefined;
  /** When the answer was last checked (ISO 8601), and in a lab the stage that it has reached. */
  readonly checkedAt?: string | undefined;
  readonly stage?: number | undefined;
  /** In a repair that was checked: how many complaints are settled. */
  readonly complaints?: ComplaintCount | undefined;
  /** True when the learner's file differs from the stub, the code that the exercise starts with. */
  readonly started: boolean;
  /** False for an exercise without a file (a prediction, a measurement). */
  readonly hasFile: boolean;
}

export interface ExerciseFile {
  readonly id: string;
  /** "exercises/05-two-generals/idempotent-receiver.ts", for display. */
  readonly path: string;
  readonly content: string;
  /** A digest of the content: send it back as `base` when saving. */
  readonly version: string;
  /** True when the content is the stub. */
  readonly pristine: boolean;
  /** The task as Markdown, from the stub's opening comment. */
  readonly task: string | null;
  /** The number of backups of this answer. */
  readonly keptCount: number;
}

/** A backup of an answer that was replaced by a reset or in a conflict. */
export interface AnswerBackup {
  /** When the backup was made (ISO 8601). */
  readonly at: string;
  readonly content: string;
}

export interface ExerciseEdit {
  readonly content: string;
  /** The `version` that the edit is based on. */
  readonly base: string;
}

export interface ExerciseConflict extends ErrorBody {
  readonly reason: "conflict";
  readonly current: ExerciseFile;
}

export interface ExerciseReset extends ExerciseFile {
  /** The path of the backup of the learner's text, relative to the course; null if none was needed. */
  readonly kept: string | null;
}

/** The mark of a stage, step or complaint. "no failure yet": only its first runs were played. */
export type Tick = "passed" | "no failure yet" | "failed" | "not reached";

/**
 * Where the learner stands in an exercise, as app/work/standing.ts decides it for all views. In a lab, the learner builds
 * a system in stages, each divided into steps. A repair begins with a faulty program, and has complaints in place of
 * steps: groups of graded runs, each of which is settled once its runs pass.
 */
export interface Standing extends Pick<Exercise, "changedSinceBest"> {
  readonly form: ExerciseForm;
  /** The highest score so far, and the text that earned it, if that was kept. */
  readonly best: number;
  readonly bestText?: string;
  readonly maxScore: number;
  readonly passed: boolean;
  /** Whether `best` is an earlier text's score, which the present text is not known to earn. */
  readonly isBestEarlier: boolean;
  /** "checking" while the server runs a check; "interrupted" on a site whose page was reloaded during one. */
  readonly running: "checking" | "interrupted" | null;
  /**
   * The check to show: the newest of the present text, or else that of the text from which it was edited. Null before
   * the first, and with stages after a reset.
   */
  readonly last: LastCheck | null;
  /** What has changed since `last`, which is then out of date: the answer's text, or the exercise's checks. */
  readonly outdated: "text" | "checks" | null;
  /** Which `ticks` are out of date. "earned": only the ✓s that the first runs have left from an earlier whole check. */
  readonly outdatedTicks: "all" | "earned" | null;
  /** The failure of `last` to show first. */
  readonly failure: CheckResult | null;
  /** The ticks of a lab's or design's stages, and of the steps or complaints. A list is empty without a verdict. */
  readonly ticks: { readonly stages: readonly Tick[]; readonly steps: readonly Tick[] };
  /** The stage that the learner works on, if the exercise has stages. The hints and solution are this stage's. */
  readonly stage?: { readonly number: number; readonly count: number; readonly title: string };
  /** Whether `last` is the first check to reach its failing stage, so that the failure is to be expected. */
  readonly isStageNew: boolean;
  /** The checked version that first got as far as the latest, or further. The learner can compare with it. */
  readonly milestone: CheckedVersion | null;
  /** The number of the lab's step that fails, and that the learner works on. */
  readonly step?: number;
  /** The complaint of a repair that the learner works on. The hints are this complaint's. */
  readonly complaint?: ComplaintCount & { readonly number: number; readonly goal: string };
  /** The hints that were opened, in order. */
  readonly hints: readonly string[];
  /** The number of available hints, opened or not. */
  readonly hintCount: number;
}

/** The learner's standing, with what the page needs to know about the exercise. */
export interface ExerciseState extends Standing {
  readonly id: string;
  /** The learner's task: to write code, break a protocol, predict a result or measure one. */
  readonly kind: "write" | "break" | "predict" | "measure";
  /** Whether the solution was shown before the exercise was passed. */
  readonly solutionShown: boolean;
  /** False where the course was handed out or published without its solutions. */
  readonly hasSolution?: boolean;
  /** The choices of a prediction exercise. */
  readonly choices?: readonly string[];
  /** The titles of all stages. */
  readonly stageTitles?: readonly string[];
  /**
   * The steps of a lab, or the complaints of a repair. `hasCode` is false where a step's stage has not been released.
   * `hintsShown` counts a complaint's opened hints, and `needsNoCode` says that the solution does not change for it.
   */
  readonly steps?: readonly (LadderStep & {
    readonly hasCode: boolean;
    readonly hintsShown?: number;
    readonly needsNoCode?: boolean;
  })[];
  /** The checked versions of an answer with stages, oldest first. Their texts are among the answer's backups. */
  readonly checked?: readonly CheckedVersion[];
}

export interface CheckedVersion {
  /** A hash of the answer's text, which is the same on disk and in a browser. */
  readonly fingerprint: string;
  readonly stagesPassed: number;
  /** In a repair, the number of settled complaints. */
  readonly settled?: number;
}

/** Identifies a text of an answer. `isSameText` compares two. */
export interface TextIdentity {
  /** The file's `version`, which differs between a disk and a browser. */
  readonly version: string;
  /** As in `CheckedVersion`, if it is known. */
  readonly fingerprint?: string;
}

/** A check of one text of an answer. */
export interface LastCheck extends TextIdentity {
  /** When the check began (ISO 8601). */
  readonly at: string;
  /** The exercise's `checksVersion` at that time, if it is known. */
  readonly checksVersion?: string | undefined;
  /** The result without its failing runs, which another check reproduces. */
  readonly result: ExerciseResult;
}

export interface ReferenceSolution {
  readonly id: string;
  /** The source code of the reference solution. For one step of a lab: its difference from the step before. */
  readonly content: string;
  /** How this solution may differ from other correct answers. */
  readonly difference: string;
  /**
   * Set if this solves a stage other than the last. `continued` is the solution as starting code for the next stage: it
   * replaces the answer of a learner who chooses "Go on from this solution".
   */
  readonly stage?: { readonly number: number; readonly continued: string };
}

/** A TypeScript error in an answer. Offsets count UTF-16 units from 0, as in JavaScript's strings. */
export interface AnswerTypeError {
  readonly from: number;
  readonly to: number;
  /** The line number, counted from 1. */
  readonly line: number;
  readonly message: string;
}

/** The server's interface to a grader. Each `id` is an exercise's, and must be one for which `has` returns true. */
export interface Grader {
  /** Sets the function that is called when a result could not be written to the learner's record. */
  onSaveError?(report: () => void): void;
  has(id: string): boolean;
  bestScores(): Promise<{ readonly [id: string]: { readonly best: number } }>;
  state(id: string, running?: Standing["running"]): Promise<ExerciseState>;
  check(id: string, request?: CheckRequest): Promise<ExerciseResult>;
  /** Opens the next hint. */
  hint(id: string): Promise<ExerciseState>;
  /** The reference solution; null unless the exercise is passed or the learner has explicitly requested it. */
  solution(id: string, isRequested: boolean, step?: number): Promise<ReferenceSolution | null>;
  typeErrors(id: string, content: string): Promise<readonly AnswerTypeError[]>;
}

/** An entry of the search index, with its location in a chapter. */
export interface SearchIndexEntry {
  readonly kind:
    | "chapter"
    | "section"
    | "exercise"
    | "problems"
    | "term"
    | "function"
    | "protocol"
    | "text"
    | "question";
  /** The entry's title; for a paragraph, the heading above it. */
  readonly name: string;
  /**
   * Depending on `kind`: a chapter's question, an exercise's id, a term's definition, a function's summary, or a
   * paragraph's text.
   */
  readonly detail: string;
  /** The id of the notebook that contains the entry. */
  readonly chapter: string;
  /** The id of the cell that the entry links to; null for the chapter's beginning. */
  readonly cell: string | null;
  /** A section's slug. */
  readonly section?: string;
  /** The text to locate in the cell: a term in bold, or the collapsed answer to a question. */
  readonly text?: string;
  /** The question that this entry answers, if the page of all questions lists it. */
  readonly question?: string;
  /** The subject under which the page of all questions lists a short answer. */
  readonly subject?: string;
}

/** An answered prediction, together with the correct answer. */
export interface SettledPrediction {
  readonly id: string;
  /** The ids of the chapter and of the cell that ask the question. */
  readonly chapter: string;
  readonly cell: string;
  readonly question: string;
  /** What the review says before the question. Missing if the review does not ask it. */
  readonly setting?: string | undefined;
  /** Missing if the cell's outputs were cleared. */
  readonly choices?: readonly string[] | undefined;
  /** The chosen answer, in its current wording. */
  readonly answer: string;
  /** The reader's confidence, from 0 to 1; null if none was given. */
  readonly confidence: number | null;
  /** The correct answer. `why` is its explanation. */
  readonly right: string;
  readonly why: string;
  readonly isRight: boolean;
}

/**
 * A kernel's execute request with its resulting messages, oldest first. The server lists all running executions, and
 * finished ones for a while, so that a reloaded page or a second tab can fetch the output that it missed.
 */
export interface Execution {
  /** The `msg_id` of the request; every message's `parent_header.msg_id`. */
  readonly messageId: string;
  /** `metadata.cellId` of the request. */
  readonly cellId: string | null;
  readonly state: "running" | "done";
  /** When the execution started (ISO 8601). */
  readonly startedAt: string;
  /** True when the output was too long to keep whole: the earliest messages are missing. */
  readonly truncated: boolean;
  /** iopub messages and the execute_reply, as they went over the WebSocket (default framing's JSON). */
  readonly messages: readonly unknown[];
}

/**
 * Messages between the page and the output frame, by postMessage. The frame runs in an opaque origin (its
 * Content-Security-Policy says `sandbox allow-scripts`): scripts in an output run there and can reach neither the page
 * nor the server nor the network. `<iframe sandbox="allow-scripts" src="/course/frame">`; on its `load` event post `{
 * kind: "show", html }` once; it answers with its height whenever that changes.
 */
export type FrameMessage =
  | { readonly kind: "show"; readonly html: string; readonly theme: "light" | "dark" }
  | { readonly kind: "height"; readonly pixels: number };

/** A chapter's section "Summary": `GET /course/summaries`, or a site's "summaries.json". */
export interface ChapterSummary {
  readonly id: string;
  readonly title: string;
  readonly cells: readonly Cell[];
}
