/**
 * The result types of grading. They are plain data, and the source of every report: terminal output, notebook output,
 * the page, JSON and third-party formats.
 */
import type { ScenarioVerdict } from "../designs/verdict";
import type { MimeBundle } from "../../draw/drawing";
import type { LabEvidence, StepVerdict } from "../labs/evidence";
import type { Data } from "../../base/data/data";
import type { SteppedCase } from "./feedback/stepped-case";

/** A check's testing method. */
export type CheckKind = "example" | "seeds" | "exhaustive" | "schedule" | "prediction" | "measurement";

/** A run that shows what is wrong, ready to be read and drawn. */
export interface ShownRun {
  /** The failure in one sentence. */
  readonly sentence: string;
  /** The run as text, one line per step. */
  readonly lines: readonly string[];
  /** Whether `lines` is a preformatted, numbered report instead of one line per step. */
  readonly isLaidOut?: boolean;
  /** The number of events. */
  readonly size: number;
  /** The space-time diagram as text. Empty where no drawings were asked for. */
  readonly diagram: string;
  /** The player and the diagram, by MIME type. Left out where no drawings were asked for. */
  readonly bundle?: MimeBundle;
  /** The nodes' console output, grouped by step. */
  readonly printed?: readonly { readonly step: string; readonly lines: readonly string[] }[];
}

/** A short story in which the answer, as a part of its protocol, harms somebody. */
export interface Harm {
  readonly kind: "broken promise" | "no answer" | "error";
  /** The harm in a sentence or two. */
  readonly sentence: string;
  /** What leads to it, one line per move. */
  readonly lines: readonly string[];
  /**
   * The first call after which the right rule could not have prevented it. `line` is an index into `lines`.
   * `correctionAt` is the index in `text` of the sentence about correct code, if there is one. It is not in `--json`.
   */
  readonly mark?: { readonly line: number; readonly text: string; readonly correctionAt?: number };
  /** The chapter's figure at the end of the story, as text. */
  readonly figure?: string;
  /** The same figure as a picture, by MIME type. */
  readonly figureBundle?: MimeBundle;
  /** The narrated player and the diagram, by MIME type. */
  readonly bundle?: MimeBundle;
}

/** A mistake in the code as such, and not in the protocol. A report opens with it. */
export interface Slip {
  /** The answer threw, has a type error that changes what it does, or has left a function as in the stub. */
  readonly kind: "error" | "type error" | "stub";
  readonly message: string;
  /** The name of the answer's file or cell, and the line there, from 1. */
  readonly file?: string;
  readonly line?: number;
  /** The text of that line. */
  readonly code?: string;
  /** The lines of the calls that led there, the innermost first. */
  readonly calledFrom?: readonly number[];
  /** The call that threw with its arguments, after those that it depends on. */
  readonly calls?: readonly string[];
}

/** What the judge finds out about a failed answer after scoring. `hint` is the number of the hint that fits best. */
export type Diagnosis = Pick<ExerciseResult, "slip" | "harm" | "focus" | "caseCode"> & { readonly hint?: number };

/** A metric to improve: lower is better. */
export interface Measure {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** The value that a good answer reaches. */
  readonly par: number;
}

/** The metrics from one attempt at an exercise. */
export interface MeasuredAttempt {
  /** The attempt's time, in ISO 8601. */
  readonly at: string;
  readonly measures: readonly Measure[];
}

/** The progress of an exercise's checks. */
export interface CheckProgress {
  /** The completed fraction, from 0 to 1. */
  readonly share: number;
  /** The name of the check that runs. */
  readonly check: string;
  /** The running check's stage, from 1. */
  readonly stage?: number;
  /** One of the check's runs has failed, and is being shrunk. That can take seconds. */
  readonly isShrinking?: true;
  /** The verdict on the stage that was checked ahead of earlier ones. It counts only if they pass. */
  readonly early?: CheckResult;
}

/** The result of one check. */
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
  /** The check has no verdict, because it depends on one that has not passed, or was not reached. */
  readonly unchecked?: true;
  /** The verdict in one sentence. */
  readonly message: string;
  /** The expected and the actual result, if available. */
  readonly expected?: string;
  readonly happened?: string;
  /** How much was tested: "997 of 1000 seeds passed", "held in all 474 states". */
  readonly coverage?: string;
  readonly run?: ShownRun;
  /** For a failed stage of a lab: the broken rule and the steps that led to it. `run` is then the whole run. */
  readonly evidence?: LabEvidence;
  /** For a stage of a design: the scenario's figures and its run. */
  readonly service?: ScenarioVerdict;
  /** The case that fails, as lines: the state at the start, then each call with its result. */
  readonly calls?: readonly string[];
  /** The failing case with the answer's lines that ran in each step. Present only with the `lines` option. */
  readonly stepped?: SteppedCase;
  /** A further explanation, for example that the case fails only after other calls, or only with an unusual name. */
  readonly note?: string;
  /** A notebook cell that replays the failing run, if there is one. */
  readonly replay?: string;
  /** The check's own hint, which is shown with its failure. */
  readonly hint?: string;
  /** The check's stage, from 1, if the exercise has stages. */
  readonly stage?: number;
  /** The seed of the run that fails. */
  readonly seed?: number;
  /** The data needed to replay the failing run first at the next check. */
  readonly keep?: Data;
  /** The failing run is one that an earlier check has kept, and not one of the graded runs. */
  readonly isReplayed?: true;
  /** Only in a judge's report: the failure is not explained, because the first pass has done that. */
  readonly isShown?: true;
  /** The answer's results depend on earlier calls. */
  readonly hasHiddenState?: true;
  /** Metrics of the answer, such as messages per operation. */
  readonly measures?: readonly Measure[];
}

/** One small step towards a stage of a lab, or one complaint of a repair. */
export interface LadderStep {
  /** The step's number in the whole lab, and that of its stage, both from 1. */
  readonly number: number;
  readonly stage: number;
  /** What the system does after this step, in one sentence. */
  readonly goal: string;
  readonly hints: readonly string[];
  /** In a repair: the indices of the stage's trials whose runs bring this complaint. */
  readonly group?: readonly number[] | undefined;
  /** In a repair: the complaint, with the rule and the facts that it adds, as Markdown. */
  readonly text?: string | undefined;
  /** The number of an earlier step whose code this one replaces. */
  readonly rewrites?: number | undefined;
  /** On the last step: the commands to try in a terminal once all steps have a tick. */
  readonly ending?: string | undefined;
  /** Where the step's rule is taught: a chapter's id, and a heading in that chapter. */
  readonly rule?: { readonly chapter: string; readonly section: string } | undefined;
}

/** A step with its verdict. */
export interface StepResult extends Omit<LadderStep, "hints">, StepVerdict {}

/** All steps of a lab, or all complaints of a repair, as one check has found them. They give no points. */
export interface Ladder {
  readonly steps: readonly StepResult[];
  /** The number of the step to work on. The failed check with that step's seed shows its run. */
  readonly current?: number;
  /** That run, if the step's stage has passed or was not checked. */
  readonly failure?: CheckResult;
  /** The furthest step that the learner's checks have opened, if `current` lies before it. */
  readonly furthest?: number;
  /** In a recorded check of a repair: the numbers of the complaints that were settled before it. Not in `--json`. */
  readonly settledBefore?: readonly number[];
}

/** What the results of all forms have. */
interface CommonResult {
  /** The exercise's id: `NN-slug/name`. */
  readonly id: string;
  readonly title: string;
  readonly score: number;
  readonly maxScore: number;
  readonly passed: boolean;
  readonly checks: readonly CheckResult[];
  /** What a failed answer does to those who rely on it. It affects no points. */
  readonly harm?: Harm;
  /** A simple programming mistake: an error that the answer throws, a type error, or a function that is still the stub's. */
  readonly slip?: Slip;
  /** The name of the failed check that the report explains. Default: the first, or none after a slip. */
  readonly focus?: string;
  /** The failing case as TypeScript statements, which use `answer` (the answer's exports) and `grading`. */
  readonly caseCode?: string;
  /** The numbers of the hints that fit the failures, from 1, the best first. */
  readonly hintOrder?: readonly number[];
  /** The answer's code is still that of the stub. */
  readonly untouched?: true;
  /** The answer's type errors, as `line 3: …`. They cost no points. */
  readonly typeErrors: readonly string[];
  /** Why the answer could not be judged, or not in full: it does not load, ran out of time or memory. */
  readonly problems: readonly string[];
  /** The answer's console output, truncated. */
  readonly printed: readonly string[];
  /** How long the checking took. */
  readonly milliseconds: number;
  /** A note on how the reference solution differs from other right answers. Present only with full points. */
  readonly difference?: string;
  /** No answer to this exercise was handed in: its checks have neither passed nor failed. */
  readonly missing?: true;
  /** Some checks ran out of time on this machine. `score` is then only a lower bound, and no grade. */
  readonly unjudged?: true;
}

/** The result of an exercise whose checks are all run at once. */
export interface PlainResult extends CommonResult {
  readonly form: "plain";
}

export interface PredictionResult extends CommonResult {
  readonly form: "prediction";
  /** With all points: what the learner chose, and what is right. `difference` then says why. */
  readonly prediction?: { readonly chosen: string; readonly right: string };
}

/** What the results of the forms with stages have. */
interface ResultWithStages extends CommonResult {
  /** Each stage's verdict. Checking stops at the first failing stage, so later stages count as not passed. */
  readonly stages: readonly { readonly title: string; readonly passed: boolean }[];
  /** Only the first runs were played. A check that has `passed` then has merely not failed, and awards no points. */
  readonly isQuick?: true;
  /** The learner's metrics so far, oldest first, with those of this check. */
  readonly attempts?: readonly MeasuredAttempt[];
  /** The stage whose course solution the learner took as starting code, if any. */
  readonly startedFrom?: number;
}

/** In a lab, the learner builds a system stage by stage. */
export interface LabResult extends ResultWithStages {
  readonly form: "lab";
  /** The verdicts on the lab's steps, if it has any. */
  readonly ladder?: Ladder;
  /** Why the steps could not be played. */
  readonly ladderProblem?: string;
}

/** In a repair, the learner fixes a given program, one complaint at a time. Its report names no stages. */
export interface RepairResult extends ResultWithStages {
  readonly form: "repair";
  /** The verdicts on the complaints. Missing if the check has `problems`, or its first runs find no failure. */
  readonly ladder?: Ladder;
}

/** In a design, the learner chooses the parts of a service. Each stage is a scenario, and its check has a `service`. */
export interface DesignResult extends ResultWithStages {
  readonly form: "design";
}

export type StagedResult = LabResult | RepairResult | DesignResult;

/** The result of an exercise. Its `form` is that of the exercise, and is not in the published JSON. */
export type ExerciseResult = PlainResult | PredictionResult | StagedResult;

export type ExerciseForm = ExerciseResult["form"];

/** What `distlab check --json` prints. */
export interface CheckReport {
  readonly score: number;
  readonly maxScore: number;
  readonly exercises: readonly ExerciseResult[];
}

/** How a submission was isolated from the grading machine, strongest first. */
export type SandboxLevel = "bubblewrap" | "unshare" | "node permissions" | "none";

/** The result of one learner's submission. */
export interface SubmissionResult {
  /** The learner, identified by the name of the submitted file or folder. */
  readonly learner: string;
  readonly sandbox: SandboxLevel;
  readonly score: number;
  readonly maxScore: number;
  readonly exercises: readonly ExerciseResult[];
  /** Problems with the submission as a whole, such as an archive with paths that lead outside it. */
  readonly problems: readonly string[];
  /** Notes on how ambiguities were resolved, such as which of several files counted. */
  readonly remarks?: readonly string[];
  /** For the feedback only, since the teacher knows them: the learner's group and extension. */
  readonly notes?: readonly string[];
  /** How long the grading took. */
  readonly milliseconds: number;
  /** When the course platform received it, in milliseconds since 1970. */
  readonly handedIn?: number;
  /** The learner's name and id from the roster. */
  readonly name?: string;
  readonly id?: string;
  /** The learner's line number in the roster (the class list). */
  readonly rosterLine?: number;
  /** How late the submission was, as text; "yes" if the course platform marks it as late without a time. */
  readonly late?: string;
  /** The teacher's manual adjustment of the score, with a comment. */
  readonly byHand?: { readonly points: number; readonly comment: string };
  /** What the teacher must settle before the learner gets a score. The reports leave `score` out until then. */
  readonly doubts?: readonly string[];
  /** The teacher has not said which exercises count, so the reports leave out `score` and `maxScore`. */
  readonly hasNoTotal?: true;
}

/** Tags an output as a check's result. It depends on the reader's answer, so comparisons of chapter outputs skip it. */
export const checkMimeType = "application/vnd.distlab.check+json";
