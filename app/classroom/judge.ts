/**
 * Judges answers: bundles them, runs the judge (the program with the exercises' checks) in the sandbox, and computes
 * the scores outside it.
 */
import { randomBytes } from "node:crypto";
import { performance } from "node:perf_hooks";
import { isDeepStrictEqual } from "node:util";
import { isStaged } from "../../lib/course/grading/forms";
import { bundleAnswer } from "../../lib/course/grading/compiler/bundle";
import type { Exercise } from "../../lib/course/grading/exercise";
import type { CheckResult, ExerciseResult } from "../../lib/course/grading/result";
import { exerciseResult, unjudgedBy } from "../../lib/course/grading/score";
import { startedFrom } from "../../lib/course/grading/stages";
import type { JudgeReport } from "../../lib/course/grading/processes/messages";
import { recordUnfinished, saysOutOfMemory, tookLonger, tookMemory } from "../../lib/course/grading/processes/messages";
import type { Reading } from "../notebook/answer-cells";
import type { Judge } from "./bundle-judge";
import type { CompiledAnswer, ReportLine, JudgeTask } from "./inside";
import { runJudge } from "./process";
import type { JudgeExit, JudgeOutput } from "./process";
import type { Limits, Sandbox } from "./sandbox";

/** An answer that was handed in. */
export interface AnswerFile {
  /** The exercise's id, `NN-slug/name`. */
  readonly id: string;
  /** The file's name in messages. */
  readonly name: string;
  /** For a notebook: its path, since `name` may also name cells. */
  readonly path?: string;
  readonly source: Uint8Array;
  /** For a notebook: other readings of it, which count if they earn more. */
  readonly fallbacks?: readonly Reading[];
  /** The learner's other answers, which count if they earn more: an equally new file, or the text of the best score. */
  readonly alternatives?: readonly AnswerFile[];
  /** When the file was last changed or downloaded, in milliseconds since 1970. 0 if unknown. It is never a hand-in time. */
  readonly modified?: number;
  /** When nbgrader received this file. */
  readonly handedIn?: number;
  /** The submission's download time, if the platform gives no submission time. */
  readonly downloaded?: number;
  /** The group's members, if the learning platform marks this as a group submission. */
  readonly group?: readonly string[];
}

export interface JudgeSettings {
  /** The course's folder. */
  readonly root: string;
  /** A temporary folder, the judge's working directory. */
  readonly scratch: string;
  readonly sandbox: Sandbox;
  readonly limits: Limits;
  /** The number that is added to the seeds of all checks. */
  readonly seedOffset: number;
  /** The timeout of one check. */
  readonly checkMs: number;
  /** Overrides `limits` and `checkMs` for an exercise with stages. */
  readonly withStages?: Pick<JudgeSettings, "limits" | "checkMs">;
  /** For exercises with stages, the last stage that counts. Default: all. */
  readonly stage?: number | undefined;
  /** Whether the smallest failing run is drawn for the feedback. */
  readonly drawings: "none" | "smallest";
}

/** An answer with its exercise's judge. */
export interface JudgeJob {
  readonly answer: AnswerFile;
  readonly judge: Judge;
}

/** An answer's result, with remarks for the teacher about how it was judged. */
export interface Verdict {
  readonly result: ExerciseResult;
  readonly remarks: readonly string[];
}

/** The verdict on one answer, see `judgeAnswers`. */
export async function judgeAnswer(answer: AnswerFile, judge: Judge, settings: JudgeSettings): Promise<Verdict> {
  const [verdict] = await judgeAnswers([{ answer, judge }], settings);
  return verdict!;
}

/**
 * Judges answers by one author (a learner, or the course) in a single process, which halves the time; their judges must
 * share one program. Never rejects because of an answer. If the process ends early, each answer gets a separate
 * process. An answer that hits the time or memory limit is retried with nothing else running, and marked as unjudged
 * after a second timeout.
 */
export async function judgeAnswers(jobs: readonly JudgeJob[], settings: JudgeSettings): Promise<readonly Verdict[]> {
  const startMs = performance.now();
  const { root } = settings;
  const bundles = await Promise.all(
    jobs.map(({ answer: { source, name }, judge: { exercise } }) =>
      bundleAnswer({ source, name, root, imports: exercise.imports ?? [], exports: exercise.exports }),
    ),
  );
  const bundlingMs = (performance.now() - startMs) / jobs.length;
  // An answer with stages has a process and limits of its own.
  const answers = bundles.flatMap((bundle, index) =>
    bundle.kind === "refused" || jobs[index]!.judge.exercise.stages !== undefined
      ? []
      : [{ id: jobs[index]!.judge.exercise.id, script: bundle.script, jobIndex: index }],
  );
  const entry = jobs[0]!.judge.entry;
  const sharedReports =
    answers.length > 1 ? await withCores("shared", () => judgeTogether(entry, answers, settings)) : null;
  const verdicts: Verdict[] = [];
  for (const [index, { answer, judge }] of jobs.entries()) {
    const { exercise } = judge;
    const bundle = bundles[index]!;
    if (bundle.kind === "refused") {
      const result = exerciseResult(exercise, [], { problems: bundle.problems, milliseconds: Math.round(bundlingMs) });
      verdicts.push({ result, remarks: [] });
      continue;
    }
    const answerSettings = exercise.stages === undefined ? settings : { ...settings, ...settings.withStages };
    const runSeparately = (): Promise<Report> =>
      judgeSeparately(entry, { id: exercise.id, script: bundle.script }, answerSettings);
    const firstReport = sharedReports?.get(index) ?? (await withCores("shared", runSeparately));
    const finalReport = firstReport.unfinished.length === 0 ? firstReport : await withCores("exclusive", runSeparately);
    verdicts.push(verdictOf(exercise, answer, finalReport, bundlingMs));
  }
  return verdicts;
}

function verdictOf(exercise: Exercise, { source }: AnswerFile, report: Report, bundlingMs: number): Verdict {
  const { results, printed, problems, unfinished, milliseconds } = report;
  const remarks: string[] = [];
  // Set after a timeout, which leaves the score incomplete.
  const unjudgedFlag = unjudgedBy(report);
  if (unfinished.length > 0) {
    const reason = `${unfinished.join("; ")}, twice, the second time with nothing else running`;
    problems.push(
      `ended by this machine's limits: ${reason}. This is not a verdict on the answer. ${unjudgedFlag.unjudged ? "It has to be graded again" : "The checks that finished count"}`,
    );
    remarks.push(
      `Some checks of ${exercise.id} did not finish (${reason}); ${unjudgedFlag.unjudged ? "grade again with --resume, or " : ""}look at this answer yourself`,
    );
  }
  const timing = { milliseconds: Math.round(bundlingMs + milliseconds) };
  const result = exerciseResult(exercise, results, {
    problems,
    printed,
    ...unjudgedFlag,
    ...timing,
    ...startedFrom(source),
  });
  if (isStaged(result) && result.startedFrom !== undefined)
    remarks.push(`The answer to ${exercise.id} goes on from the course's solution of stage ${result.startedFrom}`);
  return { result, remarks };
}

/** Judges several answers in one process. Returns the reports by `jobIndex`, or null if it ended early. */
async function judgeTogether(
  entry: string,
  answers: readonly (CompiledAnswer & { readonly jobIndex: number })[],
  settings: JudgeSettings,
): Promise<ReadonlyMap<number, Report> | null> {
  const { output, nonce } = await runTask(entry, answers, settings);
  const reports = answers.map(({ jobIndex }, index) => [jobIndex, parseReport(output.report, nonce, index)] as const);
  return output.ending.kind === "done" && reports.every(([, { isDone }]) => isDone) ? new Map(reports) : null;
}

async function judgeSeparately(entry: string, answer: CompiledAnswer, settings: JudgeSettings): Promise<Report> {
  const { output, nonce } = await runTask(entry, [answer], settings);
  const report = parseReport(output.report, nonce, 0);
  if (!report.isDone || output.ending.kind !== "done") recordEarlyExit(output, settings.limits, report);
  return report;
}

/** Runs the judge's script `entry`. Returns its output and the secret that marks genuine report lines. */
async function runTask(
  entry: string,
  answers: readonly CompiledAnswer[],
  { seedOffset, checkMs: checkMsMax, drawings, sandbox, limits, scratch, stage }: JudgeSettings,
): Promise<{ readonly output: JudgeOutput; readonly nonce: string }> {
  const nonce = randomBytes(16).toString("hex");
  const task: JudgeTask = { nonce, answers, seedOffset, drawings, checkMsMax, stage };
  return { output: await runJudge({ sandbox, limits, entry, task: JSON.stringify(task), folder: scratch }), nonce };
}

/** The judge's parsed report on one answer. */
interface Report extends Pick<JudgeReport, "unfinished" | "cutoffs"> {
  readonly results: readonly CheckResult[];
  /** Errors of the answer as a whole, rather than of one check. */
  readonly problems: string[];
  /** The lines of the answer's console output. */
  readonly printed: readonly string[];
  /** Whether the judge reported that it had finished this answer. */
  readonly isDone: boolean;
  /** The time from the start of judging to the answer's last report line. */
  readonly milliseconds: number;
}

/**
 * Parses a judge's report, ignoring lines without this run's nonce. A check's first result counts; an otherwise
 * identical second one may only add a drawing.
 */
function parseReport(text: string, nonce: string, answerIndex: number): Report {
  const results = new Map<string, CheckResult>();
  const problems: string[] = [];
  const printed: string[] = [];
  const exceeded: Pick<Report, "unfinished" | "cutoffs"> = { unfinished: [] };
  let isDone = false;
  let milliseconds = 0;
  for (const lineText of text.split("\n")) {
    const line = parseReportLine(lineText, nonce);
    if (line?.answerIndex !== answerIndex) continue;
    milliseconds = line.after;
    if (line.kind === "result") {
      const first = results.get(line.result.name);
      if (first === undefined || equalExceptDrawing(first, line.result)) results.set(line.result.name, line.result);
    }
    if (line.kind === "problem") problems.push(line.problem);
    if (line.kind === "unfinished") recordUnfinished(exceeded, line.cutoff ?? "time", line.what);
    if (line.kind === "printed") printed.push(...line.lines);
    if (line.kind === "done") isDone = true;
  }
  return { results: [...results.values()], problems, printed, ...exceeded, isDone, milliseconds };
}

function equalExceptDrawing(first: CheckResult, second: CheckResult): boolean {
  return isDeepStrictEqual(withoutDrawing(first), withoutDrawing(second));
}

function withoutDrawing({ run, ...check }: CheckResult): object {
  if (run === undefined) return check;
  const { bundle: _bundle, diagram: _diagram, ...otherFields } = run;
  return { ...check, run: otherFields };
}

function parseReportLine(text: string, nonce: string): ReportLine | null {
  if (!text.startsWith(`{"nonce":"${nonce}"`)) return null;
  try {
    return JSON.parse(text) as ReportLine;
  } catch {
    // A truncated line from a judge that was killed.
    return null;
  }
}

/** Records why the judge ended early. */
function recordEarlyExit({ ending, stderr }: JudgeOutput, limits: Limits, report: Report): void {
  const { problems } = report;
  if (ranOutOfMemory(ending, stderr)) recordUnfinished(report, "memory", `the answer ${tookMemory(limits.memoryMb)}`);
  else if (ending.kind === "stopped" && ending.why === "time")
    recordUnfinished(report, "time", `the answer ${tookLonger(limits.wallMs)}`);
  else if (ending.kind === "stopped") problems.push(`the answer made a report of more than ${limits.reportMb} MB`);
  else problems.push("the process in which the answer was judged ended early");
}

function ranOutOfMemory(ending: JudgeExit, stderr: string): boolean {
  if (ending.kind === "stopped") return ending.why === "memory";
  return saysOutOfMemory(stderr);
}

/** Answers are judged concurrently, but one that is tried again after a time-out gets the machine to itself. */
const withCores = <Result>(mode: "shared" | "exclusive", judge: () => Promise<Result>): Promise<Result> =>
  navigator.locks.request("distlab: cores", { mode }, judge);
