/**
 * What came of checking: one model, plain data, from which every report is made: a terminal's lines, a notebook's
 * drawing, the page, JSON, and the formats of others.
 */
import type { MimeBundle } from "../draw/drawing";
import type { LabEvidence } from "../labs/evidence";
import type { Data } from "../model/data";
import type { SteppedCase } from "./feedback/stepped-case";

/** How a check goes about it. */
export type CheckKind = "example" | "seeds" | "exhaustive" | "schedule" | "prediction" | "measurement";

/** A run that shows what is wrong, ready to be read and drawn. */
export interface ShownRun {
  /** What goes wrong at its end, in one sentence. */
  readonly sentence: string;
  /** The run in words, a line for each step. */
  readonly lines: readonly string[];
  /** Whether the lines are a report with its own numbers instead. */
  readonly isLaidOut?: boolean;
  /** How many events it has. */
  readonly size: number;
  /** The space-time diagram as text. Empty where no drawings were asked for. */
  readonly diagram: string;
  /** The player and the diagram, by MIME type. Left out where no drawings were asked for. */
  readonly bundle?: MimeBundle;
  /** What the nodes of a whole system printed, by the step in which they did. */
  readonly printed?: readonly { readonly step: string; readonly lines: readonly string[] }[];
}

/** A figure to improve: less is better. */
export interface Measure {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** What a good answer reaches. */
  readonly par: number;
}

/** The figures of one check of an answer. */
export interface MeasuredAttempt {
  /** ISO 8601. */
  readonly at: string;
  readonly measures: readonly Measure[];
}

/** How far the checks of an exercise are. */
export interface CheckProgress {
  /** From 0 to 1. */
  readonly share: number;
  /** The name of the check that runs. */
  readonly check: string;
  /** Its stage, counted from 1. */
  readonly stage?: number;
}

/** What came of one check. */
export interface CheckResult {
  /** A claim, such as "a repeated request is answered and not performed again". */
  readonly name: string;
  readonly kind: CheckKind;
  /** Points earned. */
  readonly points: number;
  readonly maxPoints: number;
  readonly passed: boolean;
  /** The check ran out of time on this machine, so it has neither passed nor failed. */
  readonly unjudged?: true;
  /** In one sentence: what was found, or what went wrong. */
  readonly message: string;
  /** What should have happened, and what did, where this can be said. */
  readonly expected?: string;
  readonly happened?: string;
  /** How much was looked at: "997 of 1000 seeds passed", "held in all 474 states". */
  readonly coverage?: string;
  readonly run?: ShownRun;
  /** Of a failed stage of a lab: the broken rule and the storyboard. `run` is then the whole run. */
  readonly evidence?: LabEvidence;
  /** The case that fails, as lines: the state at the start, then each call with what came of it. */
  readonly calls?: readonly string[];
  /** The case with the answer's lines that ran in each step. Only where they were asked for. */
  readonly stepped?: SteppedCase;
  /** What else is needed to understand the case: that it fails only after other calls, or only with an odd name. */
  readonly note?: string;
  /** A notebook's cell that shows the run again, of a check that fails with one. */
  readonly replay?: string;
  /** The check's own hint, which is shown with its failure. */
  readonly hint?: string;
  /** Of an exercise with stages, counted from 1. */
  readonly stage?: number;
  /** The seed of the run that fails. */
  readonly seed?: number;
  /** What it takes to try the failing run first at the next check. */
  readonly keep?: Data;
  readonly measures?: readonly Measure[];
}

/** What came of an exercise. */
export interface ExerciseResult {
  /** `NN-slug/name`. */
  readonly id: string;
  readonly title: string;
  readonly score: number;
  readonly maxScore: number;
  readonly passed: boolean;
  readonly checks: readonly CheckResult[];
  /** What TypeScript says about the answer, `line 3: …`. It costs no points. */
  readonly typeErrors: readonly string[];
  /** Why the answer could not be judged, or not in full: it does not load, ran out of time or memory. */
  readonly problems: readonly string[];
  /** What the answer printed, cut short. */
  readonly printed: readonly string[];
  readonly milliseconds: number;
  /** What the solution does differently from other right answers. Learners read it when they have all points. */
  readonly difference?: string;
  /** Of a prediction that has all points: what the learner chose, and what is right. `difference` then says why. */
  readonly prediction?: { readonly chosen: string; readonly right: string };
  /** No answer to this exercise was handed in: its checks have neither passed nor failed. */
  readonly missing?: true;
  /** Some checks ran out of time on this machine. `score` is then only a lower bound, and no grade. */
  readonly unjudged?: true;
  /** Stages after the first that has not passed were not checked. */
  readonly stages?: readonly { readonly title: string; readonly passed: boolean }[];
  /** It is a first verdict from fewer runs, and its points are not awarded. */
  readonly isQuick?: true;
  /** The learner's figures so far, oldest first, with those of this check. */
  readonly attempts?: readonly MeasuredAttempt[];
  /** The learner has gone on from the course's solution of this stage. */
  readonly startedFrom?: number;
}

/** What `distlab check --json` prints. */
export interface CheckReport {
  readonly score: number;
  readonly maxScore: number;
  readonly exercises: readonly ExerciseResult[];
}

/** How far a submission was kept from the machine that judged it, strongest first. */
export type SandboxLevel = "bubblewrap" | "unshare" | "node permissions" | "none";

/** What came of one learner's submission. */
export interface SubmissionResult {
  /** Who handed it in: the name of the file or folder. */
  readonly learner: string;
  readonly sandbox: SandboxLevel;
  readonly score: number;
  readonly maxScore: number;
  readonly exercises: readonly ExerciseResult[];
  /** What was wrong with the submission as a whole, such as an archive that reaches outside itself. */
  readonly problems: readonly string[];
  /** Which of several files counted, and how other unclear cases were decided. */
  readonly remarks?: readonly string[];
  readonly milliseconds: number;
  /** When the newest of its answers was last changed, as far as the files tell, in milliseconds since 1970. */
  readonly handedIn?: number;
  /** As the roster has it. */
  readonly name?: string;
  readonly id?: string;
  /** The line of the roster. */
  readonly rosterLine?: number;
  /** How long after the deadline it was handed in, in words; "yes" where only the platform says that it was late. */
  readonly late?: string;
  /** What the teacher adds to the score, or takes from it, and says. */
  readonly byHand?: { readonly points: number; readonly comment: string };
}
