// The server's HTTP API beyond Jupyter's: the types of the /course routes. The page, the command line and the tests
// import these types; nothing here runs. Every route needs the same log-in as /api.
//
//   GET   /course                                  CourseMap
//   GET   /course/search                           Findable[]: the search index, in the course's order
//   POST  /course/chapters/:id/original            → OriginalChapter: the course's text; the reader's is backed up
//   GET   /course/chapters/:id/text                the course's text, as a notebook
//   POST  /course/chapters/:id/one-file            { opens?, notebook? } → the chapter as one HTML file: `opens` is
// what
//                                                  its address would say after "#", `notebook` a text instead of the
// course's
//   GET   /course/progress                         Progress
//   PATCH /course/progress/:chapter                ProgressChange → ChapterProgress
//   GET   /course/predictions                      Prediction[]
//   GET   /course/predictions/settled              SettledPrediction[]: those that were answered, in the course's order
//   PUT   /course/predictions/:id                  NewPrediction → Prediction (id percent-encoded: "05-two-generals/x")
//   GET   /course/exercises/:chapter/:name         ExerciseFile
//   PUT   /course/exercises/:chapter/:name         ExerciseEdit → ExerciseFile, or 409 ExerciseConflict
//   POST  /course/exercises/:chapter/:name/reset   → ExerciseReset
//   GET   /course/exercises/:chapter/:name/kept    KeptText[]: versions that were replaced, newest first
//   POST  /course/exercises/:chapter/:name/kept    { content } → KeptText[]: stores one more
//   POST  /course/exercises/:chapter/:name/check   { thorough?: true } → ExerciseResult (of the library); 504 when it
//                                                  does not end. An exercise with stages is otherwise checked quickly
//   GET   /course/exercises/:chapter/:name/check   → { progress: CheckProgress | null } of the check that is under way
//   POST  /course/exercises/:chapter/:name/stop    ends that check, which then answers with what it has found
//   GET   /course/exercises/:chapter/:name/state   → ExerciseState: points, and the hints that were opened
//   POST  /course/exercises/:chapter/:name/hint    → ExerciseState with one hint more
//   POST  /course/exercises/:chapter/:name/solution  { show?: true } → ShownSolution; 403 before a pass without `show`
//   POST  /course/exercises/:chapter/:name/types   { content } → TypeFault[] of a text that need not be saved
//         (these seven: 501 ErrorBody where the server was started without a grader)
//   GET   /course/kernels/:id/executions           Execution[]: what a page that was reloaded may have missed
//   GET   /course/frame                            an empty document in a sandbox of its own (see FrameMessage)
//   GET   /course/worker-frame                     one that starts a worker and passes its messages on
//   GET   /course/tab-kernel/:file                 the kernel that runs in a browser's tab
//
// A chapter is saved as the learner's copy, and read from there when there is one: the path stays the same.
//
// Saving a notebook goes through PUT /api/contents/… with one more field in the body, `distlab_base`: the `hash` of the
// model that the edit is based on (from GET ?content=1 or ?hash=1, or from the last PUT's answer). A header `If-Match:
// "<hash>"` does the same. When the file has changed since, the answer is 409 ContentsConflict and nothing is written.
// `distlab_base: null` means "this file must not exist yet". Without either the save goes through, as in Jupyter.
//
// A cell's request should carry `metadata.cellId`, as JupyterLab's does: `Execution` then says whose output it is.

import type { Cell } from "../notebook/nbformat";
import type { Watching } from "../../lib/grade/processes/messages";
import type { CheckProgress, ExerciseResult } from "../../lib/grade/result";

export type { CheckProgress, ExerciseResult };

/** How the page asks for a check. */
export interface CheckRequest extends Watching {
  /** Requests the thorough check of an exercise with stages. Default: the quick check. */
  readonly isThorough?: boolean;
}

/** Every error, on every route: Jupyter's shape. `message` is for people, `reason` is a fixed word for programs. */
export interface ErrorBody {
  readonly message: string;
  readonly reason: string;
}

/** Stored in .distlab/progress.json. */
export interface Progress {
  readonly chapters: Readonly<Record<string, ChapterProgress>>;
  readonly leftOff: LeftOff | null;
}

export interface LeftOff {
  /** The chapter's id. */
  readonly chapter: string;
  /** The id of the cell that was in view or in use; null is the chapter's top. */
  readonly cell: string | null;
  /** ISO 8601. */
  readonly at: string;
}

export interface ChapterProgress {
  /** ISO 8601. */
  readonly openedAt: string;
  readonly lastAt: string;
  readonly cell: string | null;
  /** Ids of the code cells that were run at least once. */
  readonly ran: readonly string[];
  readonly finished: boolean;
}

/** The hydration data of a prerendered chapter page (app/page/prerender/main.tsx). */
export interface KnownChapter {
  /** The chapter's id. */
  readonly chapter: string;
  /** The digest of its notebook's file. */
  readonly version: string;
  readonly map: CourseMap;
  readonly predictions: readonly Prediction[];
  /** The chapter's exercises with the reader's answers; `state` is null where there is no grader. */
  readonly exercises: readonly { readonly file: ExerciseFile; readonly state: ExerciseState | null }[];
}

/** A partial update: omitted fields are unchanged, and `ran` is added to the stored list. */
export interface ProgressChange {
  readonly cell?: string | null;
  readonly ran?: readonly string[];
  readonly finished?: boolean;
}

export interface CourseMap {
  readonly title: string;
  /** Where the course is published, with a slash at its end; null where it is not. */
  readonly homepage?: string | null;
  readonly chapters: readonly Chapter[];
  readonly leftOff: LeftOff | null;
}

export interface Chapter {
  /** "05-two-generals": the notebook's name without its extension. */
  readonly id: string;
  /** "notebooks/05-two-generals.ipynb", as /api/contents names it. */
  readonly path: string;
  readonly title: string;
  /** The one question that the chapter answers. */
  readonly question: string | null;
  /** A short answer's description, for search engines. */
  readonly description?: string | undefined;
  readonly minutes: number | null;
  /** Ids of chapters. A short answer names those that it builds on. */
  readonly prerequisites: readonly string[];
  readonly exercises: readonly Exercise[];
  /** Ids of the code cells, in order. */
  readonly cells: readonly string[];
  /** The questions that it asks before a run. */
  readonly predictions: readonly { readonly id: string; readonly answered: boolean }[];
  /** True for a notebook of the reader's own, which is no chapter of the course. */
  readonly own: boolean;
  /** Why the notebook cannot be read, when it cannot. */
  readonly fault?: string | null;
  /** Null until the chapter was opened. */
  readonly progress: ChapterProgress | null;
}

export interface Exercise {
  /** "05-two-generals/idempotent-receiver". */
  readonly id: string;
  readonly title: string;
  readonly points: number | null;
  /** The most points that a check has given so far. */
  readonly best: number;
  /** True when the learner's file differs from the stub. */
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
  /** How many earlier versions there are in `…/kept`. */
  readonly keptCount: number;
}

/** A backup of an answer that was replaced by a reset or in a conflict. */
export interface KeptText {
  /** ISO 8601. */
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

/** The learner's progress in an exercise. */
export interface ExerciseState {
  readonly id: string;
  readonly kind: "write" | "break" | "predict" | "measure";
  /** The most points so far. */
  readonly best: number;
  readonly maxScore: number;
  readonly passed: boolean;
  /** The hints that were opened, in order. */
  readonly hints: readonly string[];
  readonly hintCount: number;
  /** Whether the solution was shown before the exercise was passed. */
  readonly solutionShown: boolean;
  /** False where the course was handed out or published without its solutions. */
  readonly hasSolution?: boolean;
  /** The choices of a prediction exercise. */
  readonly choices?: readonly string[];
  /** The result of the last check, in the page or in the terminal; null when there was none. */
  readonly last?: LastCheck | null;
  /** The stage that the last check reached, if the exercise has stages. The hints and solution are this stage's. */
  readonly stage?: { readonly number: number; readonly count: number; readonly title: string };
  /** The titles of all stages. */
  readonly stageTitles?: readonly string[];
  /** The checks of an exercise with stages, oldest first. Their texts are among the answer's earlier versions. */
  readonly checked?: readonly CheckedVersion[];
}

export interface CheckedVersion {
  /** The text's fingerprint, which is the same on a disk and in a browser. */
  readonly fingerprint: string;
  readonly stagesPassed: number;
}

export interface LastCheck {
  /** ISO 8601. */
  readonly at: string;
  /** The `version` of the answer that was checked. */
  readonly version: string;
  /** Without the failing runs: another check shows them. */
  readonly result: ExerciseResult;
}

export interface ShownSolution {
  readonly id: string;
  /** The reference's TypeScript. */
  readonly content: string;
  /** How this solution may differ from other correct answers. */
  readonly difference: string;
  /** For any stage but the last: its number, and the source to continue from. */
  readonly stage?: { readonly number: number; readonly continued: string };
}

/** A TypeScript error in an answer. Offsets count UTF-16 units from 0, as in JavaScript's strings. */
export interface TypeFault {
  readonly from: number;
  readonly to: number;
  /** From 1. */
  readonly line: number;
  readonly message: string;
}

/** The server's interface to a grader. An id must be one for which `has` returns true. */
export interface Grader {
  has(id: string): boolean;
  best(): Promise<{ readonly [id: string]: { readonly best: number } }>;
  state(id: string): Promise<ExerciseState>;
  check(id: string, request?: CheckRequest): Promise<ExerciseResult>;
  hint(id: string): Promise<ExerciseState>;
  /** Null unless the exercise has been passed or the learner has explicitly `asked`. */
  solution(id: string, asked: boolean): Promise<ShownSolution | null>;
  typeErrors(id: string, content: string): Promise<readonly TypeFault[]>;
}

/** The file changed since `distlab_base`; nothing was written. */
export interface ContentsConflict extends ErrorBody {
  readonly reason: "conflict";
  /** Null when the file is gone. */
  readonly current: { readonly hash: string; readonly last_modified: string } | null;
}

export interface NewPrediction {
  readonly answer: string | number | boolean | null;
  /** 0 to 1. */
  readonly confidence: number;
}

/** Stored in .distlab/predictions.json. */
export interface Prediction extends NewPrediction {
  readonly id: string;
  /** ISO 8601, of the first answer: a prediction is not changed afterwards. */
  readonly at: string;
}

export interface OriginalChapter {
  /** In nbformat 4, as /api/contents gives it. */
  readonly notebook: unknown;
  /**
   * Where the reader's version was backed up: a path in the learner's folder, or on a site a description of the
   * notebook. Null when it is the course's.
   */
  readonly kept: string | null;
}

/** An entry of the search index, with its location in a chapter. */
export interface Findable {
  readonly kind: "chapter" | "section" | "exercise" | "term" | "function" | "protocol" | "text" | "question";
  /** The entry's title; for a paragraph, the heading above it. */
  readonly name: string;
  /** A chapter's question, an exercise's id, the sentence that introduces a term, what a function does, a paragraph. */
  readonly detail: string;
  readonly chapter: string;
  /** Null for the chapter's beginning. */
  readonly cell: string | null;
  /** A section's slug. */
  readonly section?: string;
  /** For a term, its words in bold; for a question with a folded answer, the answer. */
  readonly text?: string;
  /** The question that is answered there, if the page of all questions lists it. */
  readonly question?: string;
  /** The subject under which the page of all questions lists a short answer. */
  readonly subject?: string;
}

/** An answered prediction, together with the correct answer. */
export interface SettledPrediction {
  readonly id: string;
  /** The chapter and the cell that asks. */
  readonly chapter: string;
  readonly cell: string;
  readonly question: string;
  /** The chosen answer, in its current wording. */
  readonly answer: string;
  /** 0 to 1; null if none was given. */
  readonly confidence: number | null;
  readonly right: string;
  readonly why: string;
  readonly isRight: boolean;
}

/**
 * One execute request of a kernel and all that came of it, oldest first. Running ones are listed whole, finished ones
 * for a while. A page that was reloaded, or a second one, finds here the output that it did not see.
 */
export interface Execution {
  /** The `msg_id` of the request; every message's `parent_header.msg_id`. */
  readonly messageId: string;
  /** `metadata.cellId` of the request. */
  readonly cellId: string | null;
  readonly state: "running" | "done";
  /** ISO 8601. */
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
