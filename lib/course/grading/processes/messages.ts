/**
 * The plain-data messages to and from the thread, process or worker that judges an answer, and the texts for exceeded
 * limits.
 */
import type { StepVerdict } from "../../labs/evidence";
import type { StagePart } from "../../labs/judge/worker-results";
import type { Data } from "../../../base/data/data";
import type { CheckProgress, CheckResult, Diagnosis, ExerciseResult, Ladder } from "../result";

/** An exercise's checks as one module, which another thread can run as well. */
export interface ChecksModule {
  /** The exercise's id: `NN-slug/name`. */
  readonly id: string;
  readonly path: string;
  /** The bundled JavaScript. */
  readonly text: string;
}

/** Options for checking an exercise with stages. Other exercises ignore them. */
export interface StageCheckOptions {
  /** Whether to play only the first runs, which can find a failure but award no points. Default: all runs. */
  readonly isQuick?: boolean | undefined;
  /** The number of the last stage to check. Default: all stages. */
  readonly stage?: number | undefined;
  /** A single seed to run and show, in the check that the `only` option names. */
  readonly seed?: number | undefined;
  /** The stored data for replaying each check's last failure (`CheckResult.keep`), by check name. */
  readonly kept?: { readonly [check: string]: Data } | undefined;
}

/** Progress reporting and cancellation of a check. */
export interface CheckProgressOptions {
  readonly onProgress?: ((progress: CheckProgress) => void) | undefined;
  /**
   * Asks for an early result, which has no points. In an exercise with stages it is that of the first runs, before the
   * others are played, unless they decide the score. In a plain exercise it has only the first check that fails, unless
   * the whole result follows within a moment.
   */
  readonly onFirstResult?: ((result: ExerciseResult) => void) | undefined;
  /** Cancels the check. The results up to that point are still returned. */
  readonly signal?: AbortSignal | undefined;
  /** Receives the result of each check that fails, as soon as the judge reports it. */
  readonly onFailure?: (result: CheckResult) => void;
  /** Receives each part that the judge of a `ShareRequest` has played. */
  readonly onPart?: (stage: number, index: number, part: StagePart) => void;
}

/** What a judge needs for every kind of request. */
export interface AnswerToJudge extends Pick<StageCheckOptions, "stage" | "isQuick"> {
  /** The compiled answer, from `bundleAnswer`. */
  readonly script: string;
  /** Added to all seeds. */
  readonly seedOffset: number;
  /** The timeout of one check. A check that exceeds it counts as not judged, since the machine may just be busy. */
  readonly checkMsMax: number;
}

/** Which checks a judge runs. Default: all. */
interface CheckSelection extends Pick<StageCheckOptions, "stage" | "seed" | "kept"> {
  /** The name of the one check that is to be run. */
  readonly only?: string;
  /** The name of the one check whose verdict is wanted, without any explanation. */
  readonly verdictOf?: string;
  /** The number of the first stage to check. Default 1. */
  readonly fromStage?: number;
  /** If one stage is checked: its first parts, which other judges have played. */
  readonly finished?: readonly StagePart[];
}

/** What a judge finds out about a failure. */
interface FailureFeedback {
  /** Which failing runs get a diagram; "smallest" is the one with the fewest events, and the default. */
  readonly drawings?: "none" | "smallest" | "all";
  /** The answer compiled with coverage counters, if feedback should show which lines ran. */
  readonly counted?: string;
  /** Whether to find source lines only for storyboards (the key steps of a lab's failing run), not for cases. */
  readonly onlyStoryboards?: boolean;
  /** Whether a failed answer is diagnosed, which includes the exercise's stories. */
  readonly findsHarm?: boolean;
  /** The names of the functions that are still the stub. */
  readonly unwritten?: readonly string[];
  /** By stage: the seed of a failed step, whose run is shown if the stage fails. */
  readonly stepSeeds?: { readonly [stage: number]: number };
  /** The check whose failure the first pass has explained. In a repair, `trials` are those of the failed complaint. */
  readonly shown?: { readonly check: string; readonly trials?: readonly number[] | undefined };
}

/** Asks for the checks' results. A request without a `kind` is of this one. */
export interface ChecksRequest extends CheckSelection, FailureFeedback {
  readonly kind?: "checks";
}

/** Asks only for the verdicts on a lab's steps. */
interface StepsRequest {
  readonly kind: "steps";
}

/** Asks for no verdict, but for one core's parts of these stages, up to the first that fails. */
export interface ShareRequest {
  readonly kind: "share";
  readonly stages: readonly number[];
  readonly core: number;
  readonly cores: number;
}

export type JudgeRequest = ChecksRequest | StepsRequest | ShareRequest;

/** A compiled answer, and what is asked about it. */
export type JudgeScriptOptions = AnswerToJudge & JudgeRequest;

export const asksForChecks = (request: JudgeRequest): request is ChecksRequest =>
  (request.kind ?? "checks") === "checks";

/** The core that plays the `StagePart` of this index. Adding `stage` rotates part 0, the long exhaustive search. */
export const coreOf = (stage: number, index: number, cores: number): number => (stage + index) % cores;

/** What ended a check early: the clock, the course's limit on memory, a browser's own limit, or the judge's death. */
export type Cutoff = "time" | "memory" | "browser memory" | "crash";

/** A message from the judge. */
export type JudgeMessage =
  | { readonly kind: "result"; readonly result: CheckResult }
  | { readonly kind: "progress"; readonly progress: CheckProgress }
  | { readonly kind: "part"; readonly stage: number; readonly index: number; readonly part: StagePart }
  | { readonly kind: "steps"; readonly verdicts: readonly StepVerdict[] }
  | { readonly kind: "problem"; readonly problem: string }
  /** A time or memory limit was exceeded. The default `cutoff` is "time". */
  | { readonly kind: "unfinished"; readonly what: string; readonly cutoff?: Cutoff }
  | { readonly kind: "printed"; readonly lines: readonly string[] }
  /** All verdicts have been reported. Only explanations follow, before `done`. */
  | { readonly kind: "judged" }
  /** A failing case's steps, which `steppedCase` validates, and the statements that caused its storyboard's actions. */
  | { readonly kind: "case"; readonly check: string; readonly steps: unknown }
  | { readonly kind: "diagnosis"; readonly diagnosis: Diagnosis }
  | { readonly kind: "done" };

/** A request to the judge. */
export interface Task {
  readonly checks: ChecksModule;
  /** The compiled answer, and the options for judging it. */
  readonly judgement: JudgeScriptOptions;
}

/** The time and memory limits for judging one answer. */
export interface JudgeLimits {
  readonly timeMsMax: number;
  readonly memoryMbMax: number;
}

/** The judge's reports on one answer, accumulated. */
export interface JudgeReport {
  readonly results: CheckResult[];
  /** Errors outside any one check, such as an answer that does not load. */
  readonly problems: string[];
  /** The lines of the answer's console output. */
  readonly printed: string[];
  /** A message for each exceeded time or memory limit. */
  readonly unfinished: string[];
  /** The kind of each entry of `unfinished`. Default: "time". */
  cutoffs?: readonly Cutoff[] | undefined;
  /** `problems` and `unfinished` as they were when the last verdict arrived, so later errors cannot affect scores. */
  judged?: Pick<JudgeReport, "problems" | "unfinished" | "cutoffs">;
  /** The failing cases, by check name. */
  cases?: ReadonlyMap<string, unknown>;
  diagnosis?: Diagnosis;
  /** The verdicts on a lab's steps, for a `StepsRequest`. */
  stepVerdicts?: readonly StepVerdict[];
  ladder?: Ladder;
  ladderProblem?: string;
}

export const emptyJudgeReport = (): JudgeReport => ({ results: [], problems: [], printed: [], unfinished: [] });

/** Adds an exceeded limit to `report`. */
export function recordUnfinished(
  report: Pick<JudgeReport, "unfinished" | "cutoffs">,
  cutoff: Cutoff,
  what: string,
): void {
  report.unfinished.push(what);
  report.cutoffs = [...(report.cutoffs ?? []), cutoff];
}

/** Adds a message from the judge to `report`. */
export function recordJudgeMessage(
  report: JudgeReport,
  message: Exclude<JudgeMessage, { readonly kind: "done" }>,
  { onProgress, onPart, onFailure }: CheckProgressOptions = {},
): void {
  if (message.kind === "progress") onProgress?.(message.progress);
  else if (message.kind === "part") onPart?.(message.stage, message.index, message.part);
  else if (message.kind === "steps") report.stepVerdicts = message.verdicts;
  else if (message.kind === "result") {
    report.results.push(message.result);
    if (!message.result.passed) onFailure?.(message.result);
  } else if (message.kind === "problem") report.problems.push(message.problem);
  else if (message.kind === "unfinished") recordUnfinished(report, message.cutoff ?? "time", message.what);
  else if (message.kind === "judged")
    report.judged = { problems: [...report.problems], unfinished: [...report.unfinished], cutoffs: report.cutoffs };
  else if (message.kind === "case") report.cases = new Map(report.cases).set(message.check, message.steps);
  else if (message.kind === "diagnosis") report.diagnosis = message.diagnosis;
  else report.printed.push(...message.lines);
}

export const checkStoppedMessage = "the check was stopped before its end";

export const tookLonger = (milliseconds: number): string =>
  `took longer than ${milliseconds < 1000 ? `${milliseconds} ms` : `${Math.round(milliseconds / 100) / 10} s`}`;

export const tookMemory = (megabytes: number): string => `took more than ${megabytes} MB of memory`;

/** Whether a Node process ran out of memory. @param stderrTail the end of its standard error */
export const saysOutOfMemory = (stderrTail: string): boolean =>
  /out of memory|allocation failed|bad_alloc|invalid size error/i.test(stderrTail);
