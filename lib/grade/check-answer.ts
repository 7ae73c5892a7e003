/**
 * The steps of a check: compile the answer, judge it, add up the points. It uses no Node API, so the page of a site
 * takes the same steps as the terminal. The compiler and the judge are passed in.
 */
import type { CodeFile } from "../lines/model";
import type { Bundled } from "./compiler/compile";
import type { CheckResult, ExerciseResult } from "./result";
import { exerciseResult, notJudged, unjudgedBy, upToStage } from "./score";
import type { Outline } from "./score";
import { startedFrom } from "./stages";
import { steppedCase } from "./feedback/stepped-case";
import { withLines } from "./feedback/story-lines";
import { nothingYet } from "./processes/messages";
import type { ChecksModule, Found, JudgeLimits, StagedHow, Task, Watching } from "./processes/messages";

/** An answer that is to be compiled. */
export interface BundleOptions {
  /** The answer's text, or the bytes of its file. */
  readonly source: string | Uint8Array;
  /** The file's name in error messages: `idempotent-receiver.ts`. */
  readonly name: string;
  /** The course's folder. */
  readonly root: string;
  /** The names that the exercise requires. A top-level declaration of one counts as exported. Default: none. */
  readonly exports?: readonly string[];
  /** The values that may be imported from `distlab`. Types may always be. Default: none. */
  readonly imports?: readonly string[];
  /** Whether to also build an instrumented script that records which lines run. Default false. */
  readonly lines?: boolean;
}

/** A file whose types are to be checked. */
export interface TypedFile {
  readonly root: string;
  /** The file's absolute path. */
  readonly path: string;
  /** Overrides the file's contents; the file then need not exist. */
  readonly content?: string | undefined;
}

/** A type error and its location. */
export interface TypeFault {
  /** The error's range, as UTF-16 offsets from 0. */
  readonly from: number;
  readonly to: number;
  /** The line number, from 1; 0 if the error has no location. */
  readonly line: number;
  readonly message: string;
}

/** The compiler and the judge of a check: with Node a thread and a process (parts.ts), in a browser two workers. */
export interface CheckParts {
  /** Compiles an answer into a script that counts its own steps. */
  compile(answer: BundleOptions): Promise<Bundled>;
  /** The file's type errors; none if the compiler is unavailable. */
  typeFaults(file: TypedFile): Promise<readonly TypeFault[]>;
  /** Runs the checks in a process or worker that can be killed, whatever the answer does. */
  judge(task: Task, limits: JudgeLimits, root: string, watching?: Watching): Promise<Found>;
}

/** An answer, and the exercise that it belongs to. */
export interface AnswerToCheck {
  readonly root: string;
  /** The path of the answer's file. */
  readonly path: string;
  /** The file's bytes, or a string that overrides its contents. */
  readonly source: string | Uint8Array;
  readonly exercise: Outline;
  readonly checks: ChecksModule;
}

/** How an answer is checked. */
export interface HowToCheck extends StagedHow, Watching {
  /** Added to all seeds. Default 0. */
  readonly seedOffset?: number;
  /** Which failing runs are drawn. Default: the smallest. */
  readonly drawings?: "none" | "smallest" | "all";
  /** The name of the only check to run; the others get no result. Default: all of them. */
  readonly only?: string;
  /**
   * The name of a check of which only the verdict is wanted. No failure is explained, and the checks end as soon as
   * this one has failed and another has passed. Default: all are run and explained.
   */
  readonly verdictOf?: string;
  /** Milliseconds for all checks together, after which the answer counts as not judged. Default: `timeLimitMs`. */
  readonly timeMsMax?: number | undefined;
  /** The memory limit in megabytes. Default 512. */
  readonly memoryMbMax?: number;
  /** Whether TypeScript's errors are looked for too. Default true. */
  readonly types?: boolean;
  /**
   * Whether failing cases come with the answer's lines that ran in each step, for a person to look at. Default false.
   */
  readonly lines?: boolean;
}

export const defaultLimits: JudgeLimits = { timeMsMax: 120_000, memoryMbMax: 512 };

/**
 * An exercise's time limit. It is only the last resort, for work that no counted step shows, such as a regular
 * expression that backtracks. A right answer takes a second without stages, and with them a minute or two.
 */
export const timeLimitMs = ({ stages }: Pick<Outline, "stages">): number =>
  stages === undefined ? defaultLimits.timeMsMax : 1_800_000;

/** Formats the type errors, except those that a failure already reports for the same line. */
function otherTypeErrors(faults: readonly TypeFault[], failures: readonly string[]): readonly string[] {
  const isRepeated = ({ line, message }: TypeFault): boolean =>
    failures.some((failure) => failure.includes(message) && new RegExp(`:${line}\\b`).test(failure));
  return faults.filter((fault) => !isRepeated(fault)).map(({ line, message }) => `line ${line}: ${message}`);
}

/** Compiles, judges and scores an answer. The answer's errors are reported in the result, never thrown. */
export async function checkAnswer(
  parts: CheckParts,
  answer: AnswerToCheck,
  how: HowToCheck = {},
): Promise<ExerciseResult> {
  const begin = performance.now();
  const { root, path, source, checks } = answer;
  const { isQuick, stage, seed, kept, onProgress, signal } = how;
  const exercise = upToStage(answer.exercise, stage);
  const { seedOffset = 0, drawings = "smallest", only, verdictOf, types = true, lines = false } = how;
  const { timeMsMax = timeLimitMs(exercise), memoryMbMax = defaultLimits.memoryMbMax } = how;
  const wanted = {
    imports: exercise.imports ?? [],
    exports: exercise.exports,
    lines: lines || (exercise.stages !== undefined && verdictOf === undefined),
  };
  const compiling = parts.compile({ source, name: path.split(/[\\/]/).at(-1)!, root, ...wanted });
  const faults = types
    ? parts.typeFaults({ root, path, content: typeof source === "string" ? source : undefined })
    : [];
  const compiled = await compiling;
  const counted = compiled.kind === "bundled" ? compiled.counted : undefined;
  const judgement = {
    ...(counted === undefined ? {} : { counted: counted.script, onlyStoryboards: !lines }),
    seedOffset,
    drawings,
    ...(exercise.stages && { isQuick, stage, seed, kept }),
    checkMsMax: Math.ceil(timeMsMax / 3),
    ...(only === undefined ? {} : { only }),
    ...(verdictOf === undefined ? {} : { verdictOf }),
  };
  const found: Found =
    compiled.kind === "refused"
      ? { ...nothingYet(), problems: [...compiled.problems] }
      : await parts.judge(
          { checks, judgement: { script: compiled.script, ...judgement } },
          { timeMsMax, memoryMbMax },
          root,
          { onProgress, signal },
        );
  const { problems, unfinished } = found.judged ?? found;
  const results = found.results.map(({ stepped: _unread, ...result }): CheckResult =>
    counted ? withCode(result, found.cases?.get(result.name), counted.file) : result,
  );
  if (unfinished.length > 0) {
    const known = new Set(results.map(({ name }) => name));
    const during = exercise.checks.find(({ name }) => !known.has(name) && (only ?? name) === name);
    problems.push(notJudged(unfinished, during?.name));
  }
  const typeErrors = otherTypeErrors(await faults, [...problems, ...results.map(({ message }) => message)]);
  const milliseconds = Math.round(performance.now() - begin);
  const open =
    compiled.kind === "refused" && compiled.unjudged ? { unjudged: compiled.unjudged } : unjudgedBy(unfinished);
  const circumstances = { ...open, problems, printed: found.printed, typeErrors, milliseconds, ...startedFrom(source) };
  return exerciseResult(exercise, results, isQuick === true ? { ...circumstances, isQuick } : circumstances);
}

/** A result with the answer's lines: in the steps of its case, and in its storyboard. */
function withCode(result: CheckResult, reported: unknown, file: CodeFile): CheckResult {
  const { evidence } = result;
  const stepped = steppedCase(reported, file);
  const { origins } = (reported ?? {}) as { readonly origins?: unknown };
  const storyboard = evidence?.storyboard && withLines(evidence.storyboard, origins, file);
  return { ...result, ...(stepped && { stepped }), ...(storyboard && { evidence: { ...evidence, storyboard } }) };
}
