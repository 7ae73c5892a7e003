/**
 * Checks one answer: compiles it, has the judge (a separate process or worker) run the exercise's checks, and adds up
 * the points. The compiler and the judge are passed in and no Node API is used, so this file also runs in a browser.
 */
import type { CodeFile } from "../../explain/line-coverage/model";
import { realMs } from "../../base/step/real-clock";
import { answerText } from "./compiler/answer-text";
import type { AnswerCompileResult } from "./compiler/program";
import { isSameCode, stubSlip, typeSlip, unwrittenFunctions } from "./debug/source-mistakes";
import { verdictCode } from "./debug/assertion-code";
import { withFirstFailure } from "./first-failure";
import { withDiagnosis } from "./hints";
import type { CheckResult, Diagnosis, ExerciseResult, Slip } from "./result";
import { exerciseResult, notJudgedMessage, unjudgedBy, upToStage } from "./score";
import type { Outline } from "./score";
import { complaintsOf, startedFrom } from "./stages";
import { failuresToShow } from "./feedback/select-report-parts";
import { isStaged } from "./forms";
import { steppedCase } from "./feedback/stepped-case";
import { withLines } from "./feedback/storyboard-line-numbers";
import { lastStageToFinish, judgeStages } from "./processes/remaining-runs";
import type { PassOptions } from "./processes/remaining-runs";
import type { LabScheduleOptions } from "./processes/parallel-lab-judging";
import { judgeComplaints } from "./processes/judge-complaints";
import { judgeWithLadder } from "./processes/judge-lab-steps";
import { asksForChecks, emptyJudgeReport, tookLonger } from "./processes/messages";
import type {
  AnswerToJudge,
  ChecksRequest,
  JudgeRequest,
  ChecksModule,
  JudgeReport,
  JudgeLimits,
  StageCheckOptions,
  Task,
  CheckProgressOptions,
} from "./processes/messages";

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
  /** The values that may be imported from `distlab`. Types can always be imported. Default: none. */
  readonly imports?: readonly string[];
  /** Whether to also build an instrumented script that records which lines run. Default false. */
  readonly lines?: boolean;
  /** The file's URL. With it, the script is for a debugger: it has a source map, and does not track lines itself. */
  readonly sourceUrl?: string;
}

/** A file whose types are to be checked. */
export interface TypedFile {
  /** The course's folder. */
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

/** The platform's compiler and judge: in Node a thread and a process (platform.ts), in a browser two workers. */
export interface CheckParts {
  /** Compiles an answer into a script that counts its own steps. */
  compile(answer: BundleOptions): Promise<AnswerCompileResult>;
  /** The file's type errors; none if the compiler is unavailable. */
  typeFaults(file: TypedFile): Promise<readonly TypeFault[]>;
  /** Runs the checks in a process or worker that can be killed, whatever the answer does. */
  judge(task: Task, limits: JudgeLimits, root: string, progressOptions?: CheckProgressOptions): Promise<JudgeReport>;
}

/** An answer, and the exercise that it belongs to. */
export interface AnswerToCheck {
  /** The course's folder. */
  readonly root: string;
  /** The path of the answer's file. */
  readonly path: string;
  /** The file's bytes, or a string that overrides its contents. */
  readonly source: string | Uint8Array;
  /** The stub's text. An answer with the same code is marked `untouched`, and gets no diagnosis or `hintOrder`. */
  readonly stub?: string | null;
  /** The exercise's definition, without the code of its checks. */
  readonly exercise: Outline;
  /** The bundled source of the exercise's checks. */
  readonly checks: ChecksModule;
}

/** Options of `checkAnswer`. */
export interface CheckAnswerOptions
  extends StageCheckOptions, Omit<CheckProgressOptions, "onPart" | "onFailure">, LabScheduleOptions {
  /** Added to all seeds. Default 0. */
  readonly seedOffset?: number;
  /**
   * Which failing runs are drawn. "none" also skips the stories (`Exercise.harm`) and a lab's steps. Default: the
   * smallest.
   */
  readonly drawings?: "none" | "smallest" | "all";
  /** The name of the only check to run; the others get no result. Default: all of them. */
  readonly only?: string;
  /**
   * The name of a check for which only pass or fail is needed. No failure is explained, and checking ends as soon as
   * this check has failed and another has passed. Default: all checks are run and explained.
   */
  readonly verdictOf?: string;
  /** Milliseconds for all checks together, after which the answer counts as not judged. Default: `timeLimitMs`. */
  readonly timeMsMax?: number | undefined;
  /** The memory limit in megabytes. Default 512. */
  readonly memoryMbMax?: number;
  /** Whether to also type-check the answer. Default true. */
  readonly types?: boolean;
  /** Whether each step of a failing case lists the answer's lines that ran. Default false. */
  readonly lines?: boolean;
}

export const defaultLimits: JudgeLimits = { timeMsMax: 120_000, memoryMbMax: 512 };

/**
 * An exercise's wall-clock limit. Answers are normally stopped by counting their loop iterations and calls; this limit
 * catches uncounted work, such as a regular expression that backtracks. A right answer takes about a second, or a
 * minute or two in an exercise with stages.
 */
export const timeLimitMs = ({ stages }: Pick<Outline, "stages">): number =>
  stages === undefined ? defaultLimits.timeMsMax : 1_800_000;

/** Formats the type errors, except those that a failure already reports for the same line. */
function formatNewTypeErrors(diagnostics: readonly TypeFault[], failures: readonly string[]): readonly string[] {
  const isRepeated = ({ line, message }: TypeFault): boolean =>
    failures.some((failure) => failure.includes(message) && new RegExp(`:${line}\\b`).test(failure));
  return diagnostics
    .filter((diagnostic) => !isRepeated(diagnostic))
    .map(({ line, message }) => `line ${line}: ${message}`);
}

/** Starts the judges of one answer, which share its time limit. A lab's steps give no points, so they use none of it. */
function judgesOf(
  parts: CheckParts,
  { root, checks }: AnswerToCheck,
  toJudge: AnswerToJudge,
  ofChecks: ChecksRequest,
  limits: JudgeLimits,
): PreparedCheck["start"] {
  let endMs = realMs() + limits.timeMsMax;
  return async (request, watch, pass) => {
    const judgement = { ...toJudge, ...pass, ...(asksForChecks(request) ? { ...ofChecks, ...request } : request) };
    const timeMsMax = Math.max(1, Math.ceil(endMs - realMs()));
    const report = await parts.judge({ checks, judgement }, { ...limits, timeMsMax }, root, watch);
    if (request.kind === "steps") endMs = realMs() + timeMsMax;
    // A judge that times out names the time that was left. Report the whole limit instead.
    const left = `the answer ${tookLonger(timeMsMax)}`;
    const whole = `the answer ${tookLonger(limits.timeMsMax)}`;
    return { ...report, unfinished: report.unfinished.map((text) => (text === left ? whole : text)) };
  };
}

/** Compiles, judges and scores an answer. The answer's errors are reported in the result, never thrown. */
export async function checkAnswer(
  parts: CheckParts,
  answer: AnswerToCheck,
  options: CheckAnswerOptions = {},
): Promise<ExerciseResult> {
  const { isQuick = false, only, verdictOf, seed, drawings, onProgress, onFirstResult, signal } = options;
  const startMs = realMs();
  const { exercise, untouched, start, checksOf, resultOf } = await prepareCheck(parts, answer, options, startMs);
  const isWhole = (only ?? verdictOf ?? seed) === undefined;
  if (exercise.form === "plain" && isWhole && !untouched && onFirstResult !== undefined) {
    const report = await withFirstFailure(exercise, startMs, onFirstResult, (onFailure) =>
      start({}, { onProgress, onFailure, signal }),
    );
    return resultOf(report, isQuick);
  }
  if (exercise.stages === undefined || !isWhole) return resultOf(await start({}, { onProgress, signal }), isQuick);

  const complaints = complaintsOf(answer.exercise.stages);
  const judgeWithTicks = exercise.form === "repair" ? judgeComplaints.bind(null, complaints) : judgeWithLadder;
  const judge = drawings === "none" ? judgeStages : judgeWithTicks;
  const judgePass = (pass: Pick<PassOptions, "isQuick" | "first">): Promise<JudgeReport> =>
    judge(
      (request, watch) => start(request, watch, { isQuick: pass.isQuick }),
      exercise,
      { ...options, ...pass },
      checksOf,
    );
  if (isQuick || onFirstResult === undefined) return resultOf(await judgePass({ isQuick }), isQuick);

  const first = await judgePass({ isQuick: true });
  if (lastStageToFinish(exercise, first) > 0 && signal?.aborted !== true) onFirstResult(await resultOf(first, true));
  return resultOf(await judgePass({ isQuick: false, first }), false);
}

/** A compiled answer, ready to be judged. */
interface PreparedCheck {
  /** The exercise up to the last stage to check. */
  readonly exercise: Outline;
  /** Whether the answer still has the stub's code. */
  readonly untouched: boolean;
  /** A `StartJudge`. `pass` says whether only the first runs are played; default: as the check's options say. */
  readonly start: (
    request: JudgeRequest,
    watch: CheckProgressOptions,
    pass?: Pick<AnswerToJudge, "isQuick">,
  ) => Promise<JudgeReport>;
  /** A report's results, with the answer's lines. */
  readonly checksOf: (report: JudgeReport) => readonly CheckResult[];
  /** Scores and explains a report. @param isQuick whether it is of the first runs only */
  readonly resultOf: (report: JudgeReport, isQuick: boolean) => Promise<ExerciseResult>;
}

async function prepareCheck(
  parts: CheckParts,
  answer: AnswerToCheck,
  options: CheckAnswerOptions,
  startMs: number,
): Promise<PreparedCheck> {
  const { root, path, source } = answer;
  // `kept` holds each check's last failure, to be replayed.
  const { stage, seed, kept } = options;
  const exercise = upToStage(answer.exercise, stage);
  const { seedOffset = 0, drawings = "smallest", only, verdictOf, types = true, lines = false } = options;
  const { timeMsMax = timeLimitMs(exercise), memoryMbMax = defaultLimits.memoryMbMax } = options;
  const hasLines = lines || (exercise.stages !== undefined && verdictOf === undefined);
  const file = { source, name: path.split(/[\\/]/).at(-1)!, root };
  const compileOptions = { imports: exercise.imports ?? [], exports: exercise.exports, lines: hasLines };
  // A file that is too large, or is no text, reaches neither the compiler nor the comparison with the stub.
  const text = answerText(file);
  const isText = typeof text === "string";
  const compilation = isText ? parts.compile({ ...file, ...compileOptions }) : text;
  const diagnostics =
    types && isText ? parts.typeFaults({ root, path, content: typeof source === "string" ? source : undefined }) : [];
  const compiled = await compilation;
  const instrumented = compiled.kind === "bundled" ? compiled.counted : undefined;
  const { untouched, unwritten } = comparedWithStub(isText ? answer : { ...answer, stub: null });
  const settings = {
    seedOffset,
    checkMsMax: Math.ceil(timeMsMax / 3),
    ...(exercise.stages && { isQuick: options.isQuick, stage }),
  };
  const ofChecks = {
    findsHarm: !untouched && drawings !== "none" && (only ?? verdictOf) === undefined,
    ...(instrumented === undefined ? {} : { counted: instrumented.script, onlyStoryboards: !lines }),
    unwritten: unwritten.map(({ name }) => name),
    drawings,
    ...(exercise.stages && { seed, kept }),
    ...(only === undefined ? {} : { only }),
    ...(verdictOf === undefined ? {} : { verdictOf }),
  };
  const start: PreparedCheck["start"] =
    compiled.kind === "refused"
      ? () => Promise.resolve({ ...emptyJudgeReport(), problems: [...compiled.problems] })
      : judgesOf(parts, answer, { script: compiled.script, ...settings }, ofChecks, { timeMsMax, memoryMbMax });
  const checksOf = (report: JudgeReport): readonly CheckResult[] => resultsOf(report, instrumented?.file);

  const resultOf = async (report: JudgeReport, isQuick: boolean): Promise<ExerciseResult> => {
    const results = checksOf(report);
    // `judged` has the problems and exceeded limits as of the last verdict, without later errors.
    const limits = report.judged ?? report;
    const problems = problemsOf(
      limits,
      exercise.checks.filter(({ name }) => (only ?? name) === name),
      results,
    );
    const typeErrors = formatNewTypeErrors(await diagnostics, [...problems, ...results.map(({ message }) => message)]);
    const milliseconds = Math.round(realMs() - startMs);
    const unjudged =
      compiled.kind === "refused" && compiled.unjudged ? { unjudged: compiled.unjudged } : unjudgedBy(limits);
    // `startedFrom` finds the stage whose solution the learner took as starting code, if any.
    const details = {
      ...unjudged,
      problems,
      printed: report.printed,
      typeErrors,
      milliseconds,
      ...startedFrom(source),
    };
    const scored = exerciseResult(exercise, results, isQuick ? { ...details, isQuick } : details);
    const result = withLabFields(scored, answer.exercise, report);
    const found = { ...seedCaseOf(result, seedOffset), ...report.diagnosis };
    if (untouched) return { ...result, untouched, ...found };
    const isExplained = ofChecks.findsHarm && !result.passed && problems.length === 0;
    const diagnosis = isExplained ? withSourceSlip(found, answer, await diagnostics, stubSlip(unwritten)) : {};
    return withDiagnosis(result, exercise.hintTies, diagnosis);
  };
  return { exercise, untouched, start, checksOf, resultOf };
}

/** The errors outside any check, and a message that names the check during which a limit was exceeded. */
function problemsOf(
  { problems, unfinished, cutoffs }: Pick<JudgeReport, "problems" | "unfinished" | "cutoffs">,
  checks: Outline["checks"],
  results: readonly CheckResult[],
): readonly string[] {
  if (unfinished.length === 0) return problems;
  const interrupted = checks.find(({ name }) => !results.some((result) => result.name === name));
  return [...problems, notJudgedMessage(unfinished, interrupted?.name, cutoffs)];
}

/** Adds the verdicts on a lab's steps (`ladder`), and leaves out `difference` unless all stages were checked. */
function withLabFields(result: ExerciseResult, whole: Outline, { ladder, ladderProblem }: JudgeReport): ExerciseResult {
  if (!isStaged(result)) return result;
  const { difference: _difference, ...withoutRemark } = result;
  const isWhole = result.stages.length === whole.stages?.length;
  return { ...(isWhole ? result : withoutRemark), ...(ladder && { ladder }), ...(ladderProblem && { ladderProblem }) };
}

const textOf = ({ source }: AnswerToCheck): string =>
  typeof source === "string" ? source : new TextDecoder().decode(source);

function comparedWithStub(answer: AnswerToCheck) {
  const { stub, exercise } = answer;
  if (typeof stub !== "string") return { untouched: false, unwritten: [] };
  // A lab's stub has placeholders for its later stages.
  const unwritten = exercise.stages ? [] : unwrittenFunctions(textOf(answer), stub);
  return { untouched: isSameCode(textOf(answer), stub), unwritten };
}

/** For a failed exercise with stages: the `caseCode` that replays its failing run. Otherwise empty. */
function seedCaseOf(result: ExerciseResult, seedOffset: number): Diagnosis {
  const { id, problems } = result;
  const failure = isStaged(result) && problems.length === 0 && failuresToShow(result)[0];
  return failure
    ? { caseCode: verdictCode(id, failure.name, { seedOffset, seed: failure.seed, run: failure.keep }) }
    : {};
}

/**
 * Chooses the report's `slip` (a plain programming mistake), and quotes its line. A thrown error comes first, then a
 * function that is still the stub's, then a type error.
 */
function withSourceSlip(found: Diagnosis, answer: AnswerToCheck, errors: readonly TypeFault[], stub?: Slip): Diagnosis {
  const text = textOf(answer);
  const slip = found.slip?.kind === "error" ? found.slip : (stub ?? found.slip ?? typeSlip(errors, text));
  if (slip === undefined) return found;
  const code = text.split("\n")[(slip.line ?? 0) - 1]?.trim().slice(0, 200);
  return { ...found, slip: { ...slip, file: answer.path.split(/[\\/]/).at(-1)!, ...(code && { code }) } };
}

const resultsOf = ({ results, cases }: JudgeReport, file: CodeFile | undefined): readonly CheckResult[] =>
  results.map(({ stepped: _unvalidated, ...check }) =>
    file ? withSourceLines(check, cases?.get(check.name), file) : check,
  );

/** Adds the answer's source lines to a result's failing case and storyboard (the key steps of a failing run). */
function withSourceLines(result: CheckResult, reportedCase: unknown, file: CodeFile): CheckResult {
  const { evidence } = result;
  const stepped = steppedCase(reportedCase, file);
  const { origins } = (reportedCase ?? {}) as { readonly origins?: unknown };
  const storyboard = evidence?.storyboard && withLines(evidence.storyboard, origins, file);
  return { ...result, ...(stepped && { stepped }), ...(storyboard && { evidence: { ...evidence, storyboard } }) };
}
