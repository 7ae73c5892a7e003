/** Grades many submissions in parallel. A malformed submission does not stop the batch. */
import { mkdir, mkdtemp, readFile, rm } from "node:fs/promises";
import { existsSync } from "node:fs";
import { createHash } from "node:crypto";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { performance } from "node:perf_hooks";
import pLimit from "p-limit";
import { timeLimitMs } from "../../lib/grade/check-answer";
import { exerciseFiles, exerciseIds } from "../../lib/grade/loader";
import { textOf } from "../../lib/grade/modules";
import type { ExerciseResult, SandboxLevel, SubmissionResult } from "../../lib/grade/result";
import { exerciseResult, upToStage } from "../../lib/grade/score";
import { digest, writeAtomically } from "../work/disk/files";
import { makeJudges } from "./entry";
import type { Judge } from "./entry";
import { judgeAnswer, judgeAnswers } from "./judge";
import type { AnswerFile, Given, JudgeSettings, Verdict } from "./judge";
import { readMutants } from "./mutants/read";
import { defaultLimits, findSandbox, strongerSandbox } from "./sandbox";
import type { Limits, Sandbox } from "./sandbox";
import { unchangedFile } from "./submissions/answers";
import type { Submission } from "./submissions/answers";
import { foldedName } from "./submissions/names";
import { readSubmissions } from "./submissions/read";
import type { Course } from "./submissions/read";
import { Turns } from "./turns";

export interface BatchOptions extends Pick<Course, "isLearner" | "exerciseOf"> {
  /** The course's folder. */
  readonly root: string;
  /** Files, folders, archives, notebooks; or folders of these. */
  readonly paths: readonly string[];
  /** The output folder. */
  readonly out: string;
  /** Which exercises count. Default: those that anybody handed in. */
  readonly exercises?: readonly string[];
  /** The number of submissions judged in parallel. At least 1. */
  readonly jobs: number;
  /** Reuses earlier results whose checks and files are unchanged. Default false. */
  readonly resume?: boolean;
  /** Treats all paths as one learner's submission. Default: detected from the layout. */
  readonly oneLearner?: boolean;
  readonly allowWeakSandbox?: boolean;
  /** Tries only this sandbox level. */
  readonly level?: SandboxLevel;
  /** Gives every learner seeds of their own, made of this text and their name. Default: the same for all. */
  readonly seedFrom?: string;
  readonly limits?: Limits;
  /** Milliseconds after which a check is given up, and the answer judged once more by itself. Default 40,000. */
  readonly checkMs?: number;
  /** For exercises with stages, the last stage that counts. Default: all. */
  readonly stage?: number | undefined;
  /** Where the checks of an exercise are. Default: the course's own. */
  readonly checksOf?: (id: string) => string;
  /** Where the known wrong answers are: a path without its ending `.md`, or a folder. Default: the course's own. */
  readonly mutantsOf?: (id: string) => string;
  readonly onProgress?: (done: number, total: number, result: SubmissionResult) => void;
  /** Gets the final scores early, if known mistakes have yet to be judged for the summary. That can take minutes. */
  readonly onScores?: (batch: Batch) => Promise<void>;
  readonly signal?: AbortSignal;
}

export interface Batch {
  readonly sandbox: Sandbox;
  /** In the order of the learners' names. */
  readonly results: readonly SubmissionResult[];
  /** For each exercise, the known mistakes that a failing answer resembles: the same checks fail. */
  readonly resemblance: Resemblance;
  /** Remarks about the whole class, such as unassigned or skipped files. */
  readonly remarks: readonly string[];
  /** How many submissions were not graded, because the batch was interrupted. */
  readonly missing: number;
  /** The learners whose submissions were not graded. */
  readonly ungraded: readonly string[];
  /** Files that may answer an exercise, if the teacher says which. Default: none. */
  readonly unclear?: readonly UnclearFile[];
  /** The judged answers, by learner. */
  readonly answers: ReadonlyMap<string, readonly AnswerFile[]>;
  /** Returns an exercise's stub. */
  readonly stubOf: (id: string) => string;
  readonly milliseconds: number;
}

export interface UnclearFile {
  readonly learner: string;
  readonly name: string;
  /** Exercises that it may answer. */
  readonly perhaps: readonly string[];
}

/** By exercise: the known mistakes, with the checks that they fail. */
export type Resemblance = ReadonlyMap<string, readonly KnownMistake[]>;

export interface KnownMistake {
  /** In one sentence. */
  readonly mistake: string;
  readonly failing: string;
  /** The failing checks with their messages. */
  readonly found: string;
}

/** Thrown when only a weak sandbox is available and `allowWeakSandbox` is not set. */
export class WeakSandbox extends Error {
  override readonly name = "WeakSandbox";
}

interface Work {
  readonly options: BatchOptions;
  readonly sandbox: Sandbox;
  readonly scratch: string;
  readonly judges: ReadonlyMap<string, Judge>;
  /** A cache of verdicts by exercise, source and seeds, so that identical answers are judged once. */
  readonly judged: Map<string, Promise<Verdict>>;
  readonly fileOf: (learner: string) => string;
  readonly turns: Turns;
}

/**
 * Grades all submissions.
 * @throws WeakSandbox if bubblewrap does not work here and a weaker sandbox is not allowed
 */
export async function gradeBatch(options: BatchOptions): Promise<Batch> {
  const begin = performance.now();
  const scratch = await mkdtemp(join(tmpdir(), "distlab-grade-"));
  try {
    const sandbox = strongEnough(findSandbox(scratch, options.level), options.allowWeakSandbox === true);
    const { submissions, exercises, remarks } = await readSubmissions(options.paths, courseOf(options));
    const judges = await judgesFor(exercises, options, scratch);
    const fileOf = fileNames(submissions.map(({ learner }) => learner));
    const work: Work = { options, sandbox, scratch, judges, judged: new Map(), fileOf, turns: new Turns() };
    await mkdir(join(options.out, "results"), { recursive: true });
    const results = await gradeAll(submissions, work);
    const finished = new Set(results.map(({ learner }) => learner));
    const left = submissions.flatMap(({ learner }) => (finished.has(learner) ? [] : [learner]));
    const scored: Batch = {
      sandbox,
      results,
      resemblance: new Map(),
      remarks: left.length === 0 ? remarks : [interruption(left), ...remarks],
      missing: left.length,
      ungraded: left,
      unclear: submissions.flatMap(({ learner, unclear }) => unclear.map((file) => ({ learner, ...file }))),
      answers: new Map(submissions.map(({ learner, answers }) => [learner, answers])),
      stubOf: (id) => textOf(exerciseFiles(options.root, id).stub) ?? "",
      milliseconds: Math.round(performance.now() - begin),
    };
    const failed = partlyFailed(results, work);
    if (failed.length > 0) await options.onScores?.(scored);
    const known = await pLimit(Math.max(1, options.jobs)).map(
      failed,
      async ([id, judge]) => [id, await mistakes(id, judge, work)] as const,
    );
    return { ...scored, resemblance: new Map(known), milliseconds: Math.round(performance.now() - begin) };
  } finally {
    await rm(scratch, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** The remark about an interrupted batch, whose reports would otherwise look complete. */
function interruption(left: readonly string[]): string {
  const some = left.slice(0, 5).join(", ");
  const names = left.length > 5 ? `${some} and ${left.length - 5} more` : some;
  return `Grading was interrupted, so these submissions are missing: ${names}. Run the same command with --resume to grade them`;
}

function strongEnough(sandbox: Sandbox, weakAllowed: boolean): Sandbox {
  if (sandbox.level === "bubblewrap" || weakAllowed) return sandbox;
  throw new WeakSandbox(
    `only the sandbox level "${sandbox.level}" works here: ${sandbox.description}.\n${strongerSandbox()}\n` +
      "To grade with this weaker sandbox, add --allow-weak-sandbox",
  );
}

const checksPath = ({ root, checksOf }: BatchOptions, id: string): string =>
  checksOf === undefined ? exerciseFiles(root, id).checks : checksOf(id);

function courseOf(options: BatchOptions): Course {
  const { root, exercises, oneLearner = false, isLearner, exerciseOf } = options;
  const ids = exerciseIds(root);
  const clues = { ...(isLearner && { isLearner }), ...(exerciseOf && { exerciseOf }) };
  if (exercises === undefined) return { root, ids, oneLearner, ...clues };
  for (const id of exercises) {
    if (!existsSync(checksPath(options, id))) throw new Error(`there is no exercise "${id}" with checks`);
  }
  return { root, ids: [...new Set([...ids, ...exercises])], exercises, oneLearner, ...clues };
}

async function judgesFor(
  ids: readonly string[],
  options: BatchOptions,
  scratch: string,
): Promise<ReadonlyMap<string, Judge>> {
  const checks = ids.map((id) => checksPath(options, id));
  const judges = checks.length === 0 ? [] : await makeJudges(options.root, checks, scratch);
  return new Map(
    ids.map((id, index) => [id, { ...judges[index]!, exercise: upToStage(judges[index]!.exercise, options.stage) }]),
  );
}

/** A fixed number of workers take the next submission each; the order of the results is that of the submissions. */
async function gradeAll(submissions: readonly Submission[], work: Work): Promise<SubmissionResult[]> {
  const { jobs, onProgress } = work.options;
  const isStopped = (): boolean => work.options.signal?.aborted === true;
  const results: SubmissionResult[] = [];
  let [next, done] = [0, 0];
  const worker = async (): Promise<void> => {
    while (next < submissions.length && !isStopped()) {
      const index = next;
      next += 1;
      const result = await gradedOnce(submissions[index]!, work);
      results[index] = result;
      done += 1;
      onProgress?.(done, submissions.length, result);
    }
  };
  await Promise.all(Array.from({ length: Math.max(1, jobs) }, worker));
  return results.filter((result) => result !== undefined);
}

async function gradedOnce(submission: Submission, work: Work): Promise<SubmissionResult> {
  const path = join(work.options.out, "results", `${work.fileOf(submission.learner)}.json`);
  const version = versionOf(submission, work);
  const before = work.options.resume === true ? await earlier<Kept>(path, version) : null;
  if (before !== null && !before.result.exercises.some(({ unjudged }) => unjudged)) {
    const remarks = [...submission.remarks, ...(before.judging ?? [])];
    return described({ ...before.result, remarks }, submission);
  }
  const result = described(await graded(submission, work), submission);
  const judging = result.remarks?.slice(submission.remarks.length) ?? [];
  await writeAtomically(path, `${JSON.stringify({ version, result, judging }, null, 2)}\n`);
  return result;
}

/** Marks missing and unchanged answers, and adds the submission time. Results stored by earlier versions lack these. */
export function described(given: SubmissionResult, submission: Submission): SubmissionResult {
  const { answers, unchanged, handedIn, isLate } = submission;
  const { handedIn: _earlier, late: _before, ...result } = given;
  const exercises = result.exercises.map((one) => {
    if (!answers.some(({ id }) => id === one.id)) return { ...one, missing: true as const };
    return unchanged.includes(one.id) ? { ...one, problems: [unchangedFile] } : one;
  });
  const late = isLate === true ? { late: "yes" } : {};
  return { ...result, exercises, ...late, ...(handedIn === undefined ? {} : { handedIn }) };
}

/** A learner's stored result, for `--resume`. */
interface Kept {
  readonly version: string;
  readonly result: SubmissionResult;
  /** The remarks about judging. Remarks about files are regenerated in each run. */
  readonly judging?: readonly string[];
}

async function earlier<Stored extends { readonly version: string }>(
  path: string,
  version: string,
): Promise<Stored | null> {
  try {
    const kept = JSON.parse(await readFile(path, "utf8")) as Stored;
    return kept.version === version ? kept : null;
  } catch {
    // The file is missing or truncated.
    return null;
  }
}

function versionOf({ learner, answers, problems }: Submission, { judges, sandbox, options }: Work): string {
  const parts = [learner, sandbox.level, options.seedFrom ?? "", JSON.stringify(options.limits ?? {}), ...problems];
  for (const [id, { version, exercise }] of judges) {
    if (exercise.stages !== undefined) parts.push(`${exercise.stages.length} stages`);
    const answer = answers.find((given) => given.id === id);
    parts.push(id, version, answer === undefined ? "" : digest(answer.source));
  }
  return digest(parts.join("\n"));
}

async function graded({ learner, answers, problems, ...more }: Submission, work: Work): Promise<SubmissionResult> {
  const begin = performance.now();
  const remarks = [...more.remarks];
  const given = [...work.judges].flatMap(([id, judge]) => {
    const answer = answers.find((one) => one.id === id);
    return answer === undefined ? [] : [{ answer, judge }];
  });
  const verdicts = await verdictsOn(given, work, settings(work, learner));
  const exercises = [...work.judges].map(([id, { exercise }]): ExerciseResult => {
    const verdict = verdicts.get(id);
    if (verdict === undefined) {
      const why = answers.length === 0 ? problems[0] : undefined;
      return exerciseResult(exercise, [], { problems: [why ?? "nothing was handed in"] });
    }
    remarks.push(...verdict.remarks);
    return verdict.result;
  });
  const sum = (field: "score" | "maxScore"): number =>
    exercises.reduce((sofar, exercise) => sofar + exercise[field], 0);
  const milliseconds = Math.round(performance.now() - begin);
  const { level } = work.sandbox;
  const [score, maxScore] = [sum("score"), sum("maxScore")];
  return { learner, sandbox: level, score, maxScore, exercises, problems, remarks, milliseconds };
}

/**
 * The verdicts on one learner's answers, by exercise. Identical answers share a verdict, unless it reports a problem
 * such as a syntax error, whose message names the learner's own file.
 */
async function verdictsOn(
  given: readonly Given[],
  { judged }: Work,
  how: JudgeSettings,
): Promise<ReadonlyMap<string, Verdict>> {
  const keyOf = ({ answer }: Given): string => [answer.id, how.seedOffset, digest(answer.source)].join(" ");
  const fresh = given.filter((one) => !judged.has(keyOf(one)));
  if (fresh.length > 0) {
    const all = judgeAnswers(fresh, how);
    for (const [index, one] of fresh.entries())
      judged.set(
        keyOf(one),
        verdictOr(
          one,
          all.then((some) => some[index]!),
        ),
      );
  }
  const verdicts = new Map<string, Verdict>();
  for (const one of given) {
    const before = await judged.get(keyOf(one))!;
    const isTheirs = fresh.includes(one) || before.result.problems.length === 0 || before.remarks.length > 0;
    const verdict = isTheirs ? before : await verdictOr(one, judgeAnswer(one.answer, one.judge, how));
    verdicts.set(one.answer.id, verdict);
  }
  return verdicts;
}

/** Turns an error of the grader or the machine into an unjudged result, so that the batch continues. */
async function verdictOr({ judge }: Given, verdict: Promise<Verdict>): Promise<Verdict> {
  try {
    return await verdict;
  } catch (error) {
    const problem = `it could not be judged: ${error instanceof Error ? error.message : String(error)}`;
    return { result: exerciseResult(judge.exercise, [], { problems: [problem], unjudged: true }), remarks: [] };
  }
}

function settings({ options, sandbox, scratch, turns }: Work, learner: string): JudgeSettings {
  const { root, limits = defaultLimits, checkMs = 40_000, seedFrom, stage } = options;
  const seedOffset = seedFrom === undefined ? 0 : seedOffsetOf(seedFrom, learner);
  // The same time as in the learner's own check.
  const wallMs = timeLimitMs({ stages: [] });
  const withStages = { limits: options.limits ?? { ...limits, wallMs }, checkMs: options.checkMs ?? wallMs / 3 };
  return { root, scratch, sandbox, limits, seedOffset, checkMs, withStages, stage, drawings: "smallest", turns };
}

/** A whole number below 2^30 for each pair of text and learner. */
export function seedOffsetOf(seedFrom: string, learner: string): number {
  return createHash("sha256").update(`${seedFrom}\n${learner}`).digest().readUInt32BE(0) >>> 2;
}

/** A safe file name for a learner's name. */
export function fileName(learner: string): string {
  const plain = learner
    .replaceAll(/[^\p{L}\p{N} ._()-]/gu, "_")
    .replace(/^\.+/, "_")
    .slice(0, 80);
  return plain === learner ? plain : `${plain}-${digest(learner).slice(0, 8)}`;
}

/** File names for a whole class, distinct even on file systems that ignore case or Unicode normalisation. */
export function fileNames(learners: readonly string[]): (learner: string) => string {
  const names = new Map<string, string>();
  const taken = new Set<string>();
  for (const learner of learners) {
    const plain = fileName(learner);
    const name = taken.has(foldedName(plain)) ? `${plain}-${digest(learner).slice(0, 8)}` : plain;
    taken.add(foldedName(name));
    names.set(learner, name);
  }
  return (learner) => names.get(learner) ?? fileName(learner);
}

/** The names of the checks that an answer fails, as one text. */
export const failingChecks = ({ checks }: ExerciseResult): string =>
  checks
    .filter(({ passed }) => !passed)
    .map(({ name }) => name)
    .join("\n");

/** The failing checks with their messages, which distinguish two mistakes that fail the same checks. */
export const failingWords = ({ checks }: ExerciseResult): string =>
  checks
    .filter(({ passed }) => !passed)
    .map(({ name, message }) => `${name}: ${message}`)
    .join("\n");

/** The exercises for which some answer has partial points. Known mistakes are judged only for these. */
function partlyFailed(results: readonly SubmissionResult[], { judges }: Work): readonly (readonly [string, Judge])[] {
  const answers = results.flatMap(({ exercises }) => exercises);
  const ids = new Set(
    answers.filter(({ score, passed, unjudged }) => score > 0 && !passed && !unjudged).map(({ id }) => id),
  );
  // With stages, judging the known mistakes would take longer than grading a small class.
  return [...judges].filter(([id, { exercise }]) => ids.has(id) && exercise.stages === undefined);
}

/** Cached results of the known mistakes, for `--resume`: judging them takes longer than a late answer. */
interface KeptMistakes {
  readonly version: string;
  readonly known: readonly KnownMistake[];
}

async function mistakes(id: string, judge: Judge, work: Work): Promise<readonly KnownMistake[]> {
  const { root, mutantsOf } = work.options;
  const known: KnownMistake[] = [];
  const same = { ...settings(work, ""), seedOffset: 0, drawings: "none" } as const;
  // Unreadable mutants are skipped here; `npm run mutants` reports them.
  const { mutants } = readMutants(root, id, mutantsOf?.(id));
  const path = join(work.options.out, ".known-mistakes", `${fileName(id)}.json`);
  const version = digest(JSON.stringify([judge.version, mutants.map(({ mistake, source }) => [mistake, source])]));
  const before = work.options.resume === true ? await earlier<KeptMistakes>(path, version) : null;
  if (before !== null) return before.known;
  for (const { name, mistake, source } of mutants) {
    if (work.options.signal?.aborted === true) return known;
    const { result } = await judgeAnswer({ id, name: `${name}.ts`, source: Buffer.from(source) }, judge, same);
    if (!result.passed && !result.unjudged)
      known.push({ mistake, failing: failingChecks(result), found: failingWords(result) });
  }
  await mkdir(dirname(path), { recursive: true });
  await writeAtomically(path, JSON.stringify({ version, known } satisfies KeptMistakes));
  return known;
}
