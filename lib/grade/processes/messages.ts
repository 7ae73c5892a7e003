/**
 * The plain-data messages to and from the thread, process or worker that judges an answer, and the texts for exceeded
 * limits.
 */
import type { Data } from "../../model/data";
import type { CheckProgress, CheckResult } from "../result";

/** An exercise's checks as one module, which another thread can run as well. */
export interface ChecksModule {
  readonly id: string;
  readonly path: string;
  readonly text: string;
}

/** How the stages of an exercise are checked. An exercise without stages ignores these. */
export interface StagedHow {
  /** Whether a first verdict is wanted, from fewer runs. Default: the thorough check, which awards the points. */
  readonly isQuick?: boolean | undefined;
  /** The last stage that counts. Default: all. */
  readonly stage?: number | undefined;
  /** The one seed that is run and shown, by the check that `only` names. */
  readonly seed?: number | undefined;
  /** The `keep` of each check's last failure, by check name. */
  readonly kept?: { readonly [check: string]: Data } | undefined;
}

/** Progress reporting and cancellation of a check. */
export interface Watching {
  readonly onProgress?: ((progress: CheckProgress) => void) | undefined;
  /** Ends the check. What was found until then is in the result. */
  readonly signal?: AbortSignal | undefined;
}

/** A compiled answer and the options for judging it. */
export interface Judgement extends StagedHow {
  /** The answer, as `bundleAnswer` made it. */
  readonly script: string;
  /** The instrumented script, where the lines of failing cases are wanted. */
  readonly counted?: string;
  /** Whether only storyboards get their lines, and no case its steps. */
  readonly onlyStoryboards?: boolean;
  readonly seedOffset: number;
  readonly drawings: "none" | "smallest" | "all";
  /** The name of the one check that is to be run. */
  readonly only?: string;
  /** The name of the one check whose verdict is wanted, without any explanation. */
  readonly verdictOf?: string;
  /** The timeout of one check. Exceeding it is no verdict: see `TakesTooLong`. */
  readonly checkMsMax: number;
}

/** A message from the judge. */
export type Told =
  | { readonly kind: "result"; readonly result: CheckResult }
  | { readonly kind: "progress"; readonly progress: CheckProgress }
  | { readonly kind: "problem"; readonly problem: string }
  /** A time or memory limit was exceeded. */
  | { readonly kind: "unfinished"; readonly what: string }
  | { readonly kind: "printed"; readonly lines: readonly string[] }
  /** All verdicts have been reported. Only cases follow. */
  | { readonly kind: "judged" }
  /** The steps of the case in which a check fails, for `steppedCase` to read, with the `origins` of its storyboard. */
  | { readonly kind: "case"; readonly check: string; readonly steps: unknown }
  | { readonly kind: "done" };

/** A request to the judge. */
export interface Task {
  readonly checks: ChecksModule;
  readonly judgement: Judgement;
}

/** The time and memory limits for judging one answer. */
export interface JudgeLimits {
  readonly timeMsMax: number;
  readonly memoryMbMax: number;
}

/** The judge's reports on one answer, accumulated. */
export interface Found {
  readonly results: CheckResult[];
  readonly problems: string[];
  readonly printed: string[];
  /** A message for each exceeded time or memory limit. */
  readonly unfinished: string[];
  /** A snapshot of both lists from when all verdicts were known. Later errors lose only the cases. */
  judged?: Pick<Found, "problems" | "unfinished">;
  /** The failing cases, by check name. */
  cases?: ReadonlyMap<string, unknown>;
}

export const nothingYet = (): Found => ({ results: [], problems: [], printed: [], unfinished: [] });

/** Adds a message from the judge to `found`. */
export function note(
  found: Found,
  told: Exclude<Told, { readonly kind: "done" }>,
  { onProgress }: Watching = {},
): void {
  if (told.kind === "progress") onProgress?.(told.progress);
  else if (told.kind === "result") found.results.push(told.result);
  else if (told.kind === "problem") found.problems.push(told.problem);
  else if (told.kind === "unfinished") found.unfinished.push(told.what);
  else if (told.kind === "judged") found.judged = { problems: [...found.problems], unfinished: [...found.unfinished] };
  else if (told.kind === "case") found.cases = new Map(found.cases).set(told.check, told.steps);
  else found.printed.push(...told.lines);
}

export const wasStopped = "the check was stopped before its end";

export const tookLonger = (milliseconds: number): string =>
  `took longer than ${milliseconds < 1000 ? `${milliseconds} ms` : `${Math.round(milliseconds / 100) / 10} s`}`;

export const tookMemory = (megabytes: number): string => `took more than ${megabytes} MB of memory`;

/** Whether a Node process ran out of memory. @param lastWords the end of its standard error */
export const saysOutOfMemory = (lastWords: string): boolean =>
  /out of memory|allocation failed|bad_alloc|invalid size error/i.test(lastWords);
