/** Grades many submissions in parallel, for `distlab grade`. A malformed submission does not stop the batch. */
import { mkdir, readFile, rm } from "node:fs/promises";
import { existsSync } from "node:fs";
import { createHash } from "node:crypto";
import { join } from "node:path";
import { performance } from "node:perf_hooks";
import { withForms } from "../../lib/course/grading/migrations/results";
import { messageOf } from "../../lib/base/text/error-message";
import { counted } from "../../lib/base/text/plural";
import { timeLimitMs } from "../../lib/course/grading/check-answer";
import { exerciseFiles, exerciseIds } from "../../lib/course/grading/loader";
import { textOf } from "../../lib/course/grading/modules";
import type { ExerciseResult, SandboxLevel, SubmissionResult } from "../../lib/course/grading/result";
import { bestReading, exerciseResult, upToStage } from "../../lib/course/grading/score";
import { ignoreInGit } from "../course/ignored-by-git";
import { digest, writeAtomically } from "../work/disk/files";
import { makeJudges } from "./bundle-judge";
import { changedScores, describeChange, type ScoreChange } from "./reports/changed-scores";
import type { Judge } from "./bundle-judge";
import { judgeAnswer, judgeAnswers } from "./judge";
import type { AnswerFile, JudgeJob, JudgeSettings, Verdict } from "./judge";
import { isPartlyRight, judgeKnownMistakes, mayFit, type MistakeJob, type MistakesByExercise } from "./known-mistakes";
import { readMutants } from "../course/mutants/read";
import { createScratchFolder, defaultLimits, findSandbox, strongerSandboxAdvice } from "./sandbox";
import type { Limits, Sandbox } from "./sandbox";
import { abbreviateList, unchangedStubMessage } from "./submissions/answers";
import type { Submission } from "./submissions/answers";
import type { SplitFolder } from "./submissions/learners";
import { foldedName } from "./submissions/names";
import { readSubmissions } from "./submissions/read";
import type { ClassSubmissions, Course } from "./submissions/read";

/** `isLearner(name)` looks a name up in the roster; `exerciseOf` gives the exercise assigned to a file by hand. */
export interface BatchOptions extends Pick<
  Course,
  | "isLearner"
  | "isAssigned"
  | "wasSubmission"
  | "hasSeveralOwners"
  | "matchOf"
  | "classSize"
  | "exerciseOf"
  | "isDismissed"
  | "timeZone"
> {
  /** The course's folder. */
  readonly root: string;
  /** The submissions: files, folders, archives or notebooks, or folders that contain them. */
  readonly paths: readonly string[];
  /** The output folder. */
  readonly out: string;
  /** The ids of the exercises to grade. Default: every exercise that some submission answers. */
  readonly exercises?: readonly string[];
  /** The number of submissions judged in parallel. At least 1. */
  readonly jobs: number;
  /** Reuses earlier results whose checks and files are unchanged. Default false. */
  readonly resume?: boolean;
  /** Treats all paths as one learner's submission. Default: detected from the layout. */
  readonly oneLearner?: boolean;
  /** Grades a class in which most have no answer, and answer other exercises. Default false. */
  readonly allowFewAnswers?: boolean;
  /** Grades even if bubblewrap, the strongest sandbox, does not work here. */
  readonly allowWeakSandbox?: boolean;
  /** Tries only this sandbox level. */
  readonly level?: SandboxLevel;
  /** A text from which the whole class's seeds are derived. Default: the seeds of the learners' own checks. */
  readonly seedFrom?: string;
  /** The time, memory and file size limits of each sandboxed process. */
  readonly limits?: Limits;
  /** The timeout of one check, after which the answer is retried with nothing else running. Default 40,000. */
  readonly checkMs?: number;
  /** For exercises with stages, the last stage that counts. Default: all. */
  readonly stage?: number | undefined;
  /** Returns the path of an exercise's checks. Default: the course's own. */
  readonly checksOf?: (id: string) => string;
  /**
   * Returns the path of an exercise's known wrong answers: a file without `.md`, or a folder. Default: the course's.
   */
  readonly mutantsOf?: (id: string) => string;
  readonly onProgress?: (done: number, total: number, result: SubmissionResult) => void;
  /** Called with the final results if known mistakes have to be judged for the summary, which can take minutes. */
  readonly onScores?: (batch: Batch) => Promise<void>;
  readonly signal?: AbortSignal;
}

export interface Batch {
  readonly sandbox: Sandbox;
  /** The results, sorted by learner. */
  readonly results: readonly SubmissionResult[];
  /** The known mistakes of each exercise. The summary matches them to answers that fail the same checks. */
  readonly knownMistakes: MistakesByExercise;
  /** Remarks about the whole class, such as unassigned or skipped files. */
  readonly remarks: readonly string[];
  /** The scores that judging again has changed. Default: none. */
  readonly scoreChanges?: readonly ScoreChange[];
  /** Most submissions have no answer, and answer other exercises. The teacher has allowed that. */
  readonly hasFewAnswers?: boolean;
  /** How many submissions were not graded, because the batch was interrupted. */
  readonly missing: number;
  /** The learners whose submissions were not graded. */
  readonly ungraded: readonly string[];
  /** The files that may have a missing answer, so that the teacher must decide. Default: none. */
  readonly unclear?: readonly UnclearFile[];
  /** The submissions whose entries are named for several learners. Default: none. */
  readonly keptWhole?: readonly SplitFolder[];
  /** The judged answers, by learner. */
  readonly answers: ReadonlyMap<string, readonly AnswerFile[]>;
  /** Returns an exercise's starter code. */
  readonly stubOf: (id: string) => string;
  /** Returns the course's solution; empty in a copy without solutions. */
  readonly solutionOf?: (id: string) => string;
  /** The duration of the grading. */
  readonly milliseconds: number;
}

export interface UnclearFile {
  readonly learner: string;
  readonly name: string;
  /** The ids of the exercises that the file may answer. */
  readonly perhaps: readonly string[];
}

/** Thrown when only a weak sandbox is available and `allowWeakSandbox` is not set. */
export class WeakSandbox extends Error {
  override readonly name = "WeakSandbox";
}

/** Thrown before anything is judged, if the command does not fit the submissions, or the reports that it would replace. */
export class OtherAssignment extends Error {
  override readonly name = "OtherAssignment";
}

interface BatchContext {
  readonly options: BatchOptions;
  readonly sandbox: Sandbox;
  /** The batch's temporary folder. */
  readonly scratch: string;
  /** The bundled program that runs each exercise's checks, by exercise id. */
  readonly judges: ReadonlyMap<string, Judge>;
  /** A cache of verdicts by exercise and source, so that identical answers are judged once. */
  readonly verdictCache: Map<string, Promise<Verdict>>;
  /** Returns a safe, unique file name for a learner, without an extension. */
  readonly fileOf: (learner: string) => string;
  /** By learner, the scores that judging again has changed. */
  readonly scoreChanges: Map<string, readonly ScoreChange[]>;
  /** The learners whose stored result was not known to have this batch's seeds. */
  readonly reseeded: Set<string>;
}

/**
 * Grades all submissions.
 * @throws WeakSandbox if bubblewrap does not work here and a weaker sandbox is not allowed
 */
export async function gradeBatch(options: BatchOptions): Promise<Batch> {
  const startMs = performance.now();
  const scratch = createScratchFolder();
  try {
    const sandbox = requireStrongSandbox(findSandbox(scratch, options.level), options.allowWeakSandbox === true);
    const { exercises, remarks, ...read } = await readSubmissions(options.paths, courseOf(options));
    refuseOtherSubmissions(read.otherAssignment, exercises, options);
    // A platform shows one learner's feedback at once, with the files that were not read, and no teacher is asked.
    // Without named exercises, an answer is known to be missing only where there is none.
    const mayLackAnswer = ({ answers }: Submission): boolean =>
      options.oneLearner !== true && (options.exercises !== undefined || answers.length === 0);
    const submissions = read.submissions.map((one) => (mayLackAnswer(one) ? one : { ...one, unclear: [] }));
    const judges = await judgesFor(exercises, options, scratch);
    const fileOf = fileNames(submissions.map(({ learner }) => learner));
    const context: BatchContext = {
      options,
      sandbox,
      scratch,
      judges,
      verdictCache: new Map(),
      fileOf,
      scoreChanges: new Map(),
      reseeded: new Set(),
    };
    ignoreInGit(options.out);
    await mkdir(join(options.out, "results"), { recursive: true });
    const results = await gradeAll(submissions, context);
    const gradedLearners = new Set(results.map(({ learner }) => learner));
    const ungraded = submissions.flatMap(({ learner }) => (gradedLearners.has(learner) ? [] : [learner]));
    const scoreChanges = results.flatMap(({ learner }) => context.scoreChanges.get(learner) ?? []);
    const batch: Batch = {
      sandbox,
      results,
      knownMistakes: new Map(),
      remarks: [
        ...(ungraded.length === 0 ? [] : [interruptionRemark(ungraded)]),
        ...(context.reseeded.size === 0 ? [] : [reseedingRemark(context.reseeded.size)]),
        ...scoreChanges.map(describeChange),
        ...remarks,
      ],
      scoreChanges,
      hasFewAnswers: read.otherAssignment !== undefined,
      missing: ungraded.length,
      ungraded,
      unclear: submissions
        .filter(({ learner }) => results.some((result) => result.learner === learner && result.doubts))
        .flatMap(({ learner, unclear }) => unclear.map((file) => ({ learner, ...file }))),
      keptWhole: read.keptWhole,
      answers: new Map(submissions.map(({ learner, answers }) => [learner, answers])),
      stubOf: (id) => textOf(exerciseFiles(options.root, id).stub) ?? "",
      solutionOf: (id) => textOf(exerciseFiles(options.root, id).solution) ?? "",
      milliseconds: Math.round(performance.now() - startMs),
    };
    const knownMistakes = await judgeKnownMistakes(mistakeJobsFor(results, context), {
      cachePath: join(options.out, ".known-mistakes", "verdicts.json"),
      settings: judgeSettingsFor(context),
      jobs: options.jobs,
      signal: options.signal,
      beforeJudging: async () => options.onScores?.(batch),
    });
    return { ...batch, knownMistakes, milliseconds: Math.round(performance.now() - startMs) };
  } finally {
    await rm(scratch, { recursive: true, force: true, maxRetries: 5 });
  }
}

function refuseOtherSubmissions(
  other: ClassSubmissions["otherAssignment"],
  exercises: readonly string[],
  { allowFewAnswers }: BatchOptions,
): void {
  if (other === undefined || (other.answerCount > 0 && allowFewAnswers === true)) return;
  const { answerCount, answered } = other;
  const subject =
    answerCount === 0
      ? "no submission answers"
      : `only ${counted(answerCount, "submission")} ${answerCount === 1 ? "answers" : "answer"}`;
  throw new OtherAssignment(
    `${subject} ${abbreviateList(exercises, 3)}, and most answer ${abbreviateList(answered, 3)}. ` +
      `Check the folder of submissions, and --week or --exercise${answerCount === 0 ? "" : "; if they are right, add --confirm"}. No report was changed`,
  );
}

/** The remark about an interrupted batch, whose reports would otherwise look complete. */
function interruptionRemark(ungraded: readonly string[]): string {
  const firstNames = ungraded.slice(0, 5).join(", ");
  const names = ungraded.length > 5 ? `${firstNames} and ${ungraded.length - 5} more` : firstNames;
  return `Grading was interrupted, so these submissions are missing: ${names}. Run the same command with --resume to grade them`;
}

const reseedingRemark = (count: number): string =>
  `${count} of the stored results had other seeds, and ${count === 1 ? "was" : "were"} judged again: ` +
  "the whole class is graded on one set of seeds, which depends only on --seed-from";

function requireStrongSandbox(sandbox: Sandbox, weakAllowed: boolean): Sandbox {
  if (sandbox.level === "bubblewrap" || weakAllowed) return sandbox;
  throw new WeakSandbox(
    `only the sandbox level "${sandbox.level}" works here: ${sandbox.description}.\n${strongerSandboxAdvice()}\n` +
      "To grade with this weaker sandbox, add --allow-weak-sandbox",
  );
}

const checksPath = ({ root, checksOf }: BatchOptions, id: string): string =>
  checksOf === undefined ? exerciseFiles(root, id).checks : checksOf(id);

/** The options for `readSubmissions`. @throws Error if a requested exercise has no checks */
function courseOf(options: BatchOptions): Course {
  const { root, exercises, oneLearner = false, isLearner, isAssigned, hasSeveralOwners, matchOf } = options;
  const { classSize, exerciseOf, isDismissed, timeZone, wasSubmission } = options;
  const ids = exerciseIds(root);
  const matchers = {
    isAssigned,
    wasSubmission,
    hasSeveralOwners,
    matchOf,
    classSize,
    timeZone,
    ...(isLearner && { isLearner }),
    ...(exerciseOf && { exerciseOf }),
    ...(isDismissed && { isDismissed }),
  };
  if (exercises === undefined) return { root, ids, oneLearner, ...matchers };
  for (const id of exercises) {
    if (!existsSync(checksPath(options, id))) throw new Error(`there is no exercise "${id}" with checks`);
  }
  return { root, ids: [...new Set([...ids, ...exercises])], exercises, oneLearner, ...matchers };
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
async function gradeAll(submissions: readonly Submission[], context: BatchContext): Promise<SubmissionResult[]> {
  const { jobs, onProgress } = context.options;
  const isStopped = (): boolean => context.options.signal?.aborted === true;
  const results: SubmissionResult[] = [];
  let next = 0;
  let done = 0;
  const worker = async (): Promise<void> => {
    while (next < submissions.length && !isStopped()) {
      const index = next;
      next += 1;
      const result = await gradeOrResume(submissions[index]!, context);
      results[index] = result;
      done += 1;
      onProgress?.(done, submissions.length, result);
    }
  };
  await Promise.all(Array.from({ length: Math.max(1, jobs) }, worker));
  return results.filter((result) => result !== undefined);
}

/** Grades a submission and stores the result. With `resume`, reuses a stored result that is still valid. */
async function gradeOrResume(submission: Submission, context: BatchContext): Promise<SubmissionResult> {
  const path = join(context.options.out, "results", `${context.fileOf(submission.learner)}.json`);
  const version = inputHashOf(submission, context);
  const stored = context.options.resume === true ? await readStored<StoredResult>(path) : null;
  const seedOffset = seedOffsetOf(context.options.seedFrom);
  const hasOtherSeeds = stored !== null && (stored.seedOffset ?? 0) !== seedOffset;
  if (hasOtherSeeds) context.reseeded.add(submission.learner);
  if (stored?.version === version && !hasOtherSeeds && !stored.result.exercises.some(({ unjudged }) => unjudged)) {
    const remarks = [...submission.remarks, ...(stored.judging ?? [])];
    return withSubmissionDetails({ ...withForms(stored.result), remarks }, submission);
  }
  const result = withSubmissionDetails(await gradeSubmission(submission, context), submission);
  const judgingRemarks = result.remarks?.slice(submission.remarks.length) ?? [];
  if (stored !== null) context.scoreChanges.set(submission.learner, changedScores(stored.result, result));
  await writeAtomically(path, `${JSON.stringify({ version, seedOffset, result, judging: judgingRemarks }, null, 2)}\n`);
  return result;
}

/**
 * Marks missing and unchanged answers, and adds the submission time and the doubt about unread files. These may differ
 * from a stored result's, although the answers are the same.
 */
export function withSubmissionDetails(original: SubmissionResult, submission: Submission): SubmissionResult {
  // `unchanged` has the ids of answers that equal their stub, and `handedIn` is the submission time.
  const { answers, unchanged, handedIn, isLate, unclear } = submission;
  const { handedIn: _handedIn, late: _late, doubts: _doubts, ...result } = original;
  const exercises = result.exercises.map((exercise) => {
    const answer = answers.find(({ id }) => id === exercise.id);
    if (answer === undefined) return { ...exercise, missing: true as const };
    // Beside the stub's definitions, a notebook's other code or the text of the best score can earn points.
    const hasEarned = (answer.fallbacks ?? answer.alternatives) !== undefined && exercise.score > 0;
    return unchanged.includes(exercise.id) && !hasEarned
      ? { ...exercise, untouched: true as const, problems: [unchangedStubMessage] }
      : exercise;
  });
  const late = isLate === true ? { late: "yes" } : {};
  const hasDoubt = unclear.length > 0 && exercises.some(({ missing, untouched }) => missing ?? untouched);
  const doubts = hasDoubt ? { doubts: [unreadWorkDoubt(unclear.map(({ name }) => name || "the submission"))] } : {};
  return { ...result, exercises, ...late, ...doubts, ...(handedIn === undefined ? {} : { handedIn }) };
}

const unreadWorkDoubt = (names: readonly string[]): string =>
  `an answer is missing, and may be in ${abbreviateList(names, 3)}. Unpack or replace what cannot be read, or write ` +
  "an exercise or nobody behind it in corrections.csv";

/** A learner's stored result, for `--resume`. */
interface StoredResult {
  /** A hash of everything that the result depends on. */
  readonly version: string;
  /** What `--seed-from` has added to the seeds. Default 0. */
  readonly seedOffset?: number;
  readonly result: SubmissionResult;
  /** The remarks about judging. Remarks about files are regenerated in each run. */
  readonly judging?: readonly string[];
}

async function readStored<Stored>(path: string): Promise<Stored | null> {
  try {
    return JSON.parse(await readFile(path, "utf8")) as Stored;
  } catch {
    // The file is missing or truncated.
    return null;
  }
}

function inputHashOf({ learner, answers, problems }: Submission, { judges, sandbox, options }: BatchContext): string {
  const parts = [learner, sandbox.level, options.seedFrom ?? "", JSON.stringify(options.limits ?? {}), ...problems];
  for (const [id, { version, exercise }] of judges) {
    if (exercise.stages !== undefined) parts.push(`${exercise.stages.length} stages`);
    const answer = answers.find((candidate) => candidate.id === id);
    parts.push(id, version, answer === undefined ? "" : digest(answer.source));
    const others = [answer, ...(answer?.alternatives ?? [])].flatMap((one) => one?.fallbacks ?? []);
    for (const { source } of [...others, ...(answer?.alternatives ?? [])]) parts.push(digest(source));
  }
  return digest(parts.join("\n"));
}

async function gradeSubmission(
  { learner, answers, problems, ...submission }: Submission,
  context: BatchContext,
): Promise<SubmissionResult> {
  const startMs = performance.now();
  const remarks = [...submission.remarks];
  const jobs = [...context.judges].flatMap(([id, judge]) => {
    const answer = answers.find((candidate) => candidate.id === id);
    return answer === undefined ? [] : [{ answer, judge }];
  });
  const verdicts = new Map(await judgeWithCache(jobs, context));
  for (const job of jobs) {
    const verdict = await withFallbacks(job, verdicts.get(job.answer.id)!, context);
    verdicts.set(job.answer.id, await withAlternatives(job, verdict, context));
  }
  const exercises = [...context.judges].map(([id, { exercise }]): ExerciseResult => {
    const verdict = verdicts.get(id);
    if (verdict === undefined) {
      const reason = answers.length === 0 ? problems[0] : undefined;
      return exerciseResult(exercise, [], { problems: [reason ?? "nothing was handed in"] });
    }
    remarks.push(...verdict.remarks);
    return verdict.result;
  });
  const sum = (field: "score" | "maxScore"): number =>
    exercises.reduce((total, exercise) => total + exercise[field], 0);
  const milliseconds = Math.round(performance.now() - startMs);
  const { level } = context.sandbox;
  const score = sum("score");
  const maxScore = sum("maxScore");
  return { learner, sandbox: level, score, maxScore, exercises, problems, remarks, milliseconds };
}

/**
 * For an answer from a notebook, also judges its `fallbacks`, the other ways to assemble the answer from the cells.
 * Returns the verdict with the most points.
 */
async function withFallbacks({ answer, judge }: JudgeJob, verdict: Verdict, context: BatchContext): Promise<Verdict> {
  const { id, fallbacks } = answer;
  if (fallbacks === undefined) return verdict;
  const remarksOn = new Map([[verdict.result, verdict.remarks]]);
  const readings = { source: Buffer.from(answer.source).toString(), fallbacks };
  const { result, note } = await bestReading(readings, verdict.result, async (source) => {
    const verdicts = await judgeWithCache([{ answer: { ...answer, source: Buffer.from(source) }, judge }], context);
    const other = verdicts.get(id)!;
    remarksOn.set(other.result, other.remarks);
    return other.result;
  });
  return note === undefined ? verdict : { result, remarks: [`For ${id}, ${note}`, ...remarksOn.get(result)!] };
}

/** Judges an answer's `alternatives` until one passes. Returns the verdict with the most points. */
async function withAlternatives({ answer, judge }: JudgeJob, first: Verdict, context: BatchContext): Promise<Verdict> {
  let best = { name: answer.name, verdict: first };
  let unjudged = first.result.unjudged ? first : undefined;
  for (const alternative of answer.alternatives ?? []) {
    if (best.verdict.result.passed) break;
    const job = { answer: alternative, judge };
    const verdict = await withFallbacks(job, (await judgeWithCache([job], context)).get(answer.id)!, context);
    if (verdict.result.unjudged) unjudged ??= verdict;
    else if (verdict.result.score > best.verdict.result.score) best = { name: alternative.name, verdict };
  }
  const { result, remarks } = best.verdict;
  // A text that ran out of time may be the better one.
  if (unjudged !== undefined && !result.passed) return unjudged;
  if (best.verdict === first) return first;
  const remark = `For ${answer.id}, ${best.name} counts, because it earns more than ${answer.name} (${result.score}, not ${first.result.score})`;
  return { result, remarks: [remark, ...remarks] };
}

/**
 * The verdicts on one learner's answers, by exercise. Identical answers share a verdict, unless it reports a problem
 * such as a syntax error, whose message names the learner's own file.
 */
async function judgeWithCache(jobs: readonly JudgeJob[], context: BatchContext): Promise<ReadonlyMap<string, Verdict>> {
  const { verdictCache } = context;
  const settings = judgeSettingsFor(context);
  const keyOf = ({ answer }: JudgeJob): string => `${answer.id} ${digest(answer.source)}`;
  const uncachedJobs = jobs.filter((job) => !verdictCache.has(keyOf(job)));
  if (uncachedJobs.length > 0) {
    const pendingVerdicts = judgeAnswers(uncachedJobs, settings);
    for (const [index, job] of uncachedJobs.entries())
      verdictCache.set(
        keyOf(job),
        verdictOrUnjudged(
          job,
          pendingVerdicts.then((newVerdicts) => newVerdicts[index]!),
        ),
      );
  }
  const verdicts = new Map<string, Verdict>();
  for (const job of jobs) {
    const cachedVerdict = await verdictCache.get(keyOf(job))!;
    const isReusable =
      uncachedJobs.includes(job) || cachedVerdict.result.problems.length === 0 || cachedVerdict.remarks.length > 0;
    const verdict = isReusable
      ? cachedVerdict
      : await verdictOrUnjudged(job, judgeAnswer(job.answer, job.judge, settings));
    verdicts.set(job.answer.id, verdict);
  }
  return verdicts;
}

/** Turns an error of the grader or the machine into an unjudged result, so that the batch continues. */
async function verdictOrUnjudged({ judge }: JudgeJob, verdict: Promise<Verdict>): Promise<Verdict> {
  try {
    return await verdict;
  } catch (error) {
    const problem = `it could not be judged: ${messageOf(error)}`;
    return { result: exerciseResult(judge.exercise, [], { problems: [problem], unjudged: true }), remarks: [] };
  }
}

function judgeSettingsFor({ options, sandbox, scratch }: BatchContext): JudgeSettings {
  const { root, limits = defaultLimits, checkMs = 40_000, seedFrom, stage } = options;
  const seedOffset = seedOffsetOf(seedFrom);
  // An exercise with stages gets the same time limit as when learners check it themselves.
  const wallMs = timeLimitMs({ stages: [] });
  const withStages = { limits: options.limits ?? { ...limits, wallMs }, checkMs: options.checkMs ?? wallMs / 3 };
  // `drawings` selects the failing runs that get a diagram.
  return { root, scratch, sandbox, limits, seedOffset, checkMs, withStages, stage, drawings: "smallest" };
}

/** Hashes the text of `--seed-from` to a seed offset below 2^30. */
export function seedOffsetOf(seedFrom: string | undefined): number {
  if (seedFrom === undefined) return 0;
  // Keep the suffix: with it, a text gives the same seeds as in the Gradescope archives of all earlier releases.
  return createHash("sha256").update(`${seedFrom}\nsubmission`).digest().readUInt32BE(0) >>> 2;
}

/** A safe file name for a learner's name. */
export function fileName(learner: string): string {
  const safeName = learner
    .replaceAll(/[^\p{L}\p{N} ._()-]/gu, "_")
    .replace(/^\.+/, "_")
    .slice(0, 80);
  return safeName === learner ? safeName : `${safeName}-${digest(learner).slice(0, 8)}`;
}

/** File names for a whole class, distinct even on file systems that ignore case or Unicode normalisation. */
export function fileNames(learners: readonly string[]): (learner: string) => string {
  const names = new Map<string, string>();
  const usedNames = new Set<string>();
  for (const learner of learners) {
    const safeName = fileName(learner);
    const name = usedNames.has(foldedName(safeName)) ? `${safeName}-${digest(learner).slice(0, 8)}` : safeName;
    usedNames.add(foldedName(name));
    names.set(learner, name);
  }
  return (learner) => names.get(learner) ?? fileName(learner);
}

/** The known mistakes that one of the class's answers may have. */
function mistakeJobsFor(
  results: readonly SubmissionResult[],
  { judges, options }: BatchContext,
): readonly MistakeJob[] {
  const partlyRight = results.flatMap(({ exercises }) => exercises).filter(isPartlyRight);
  return [...judges].flatMap(([id, judge]) => {
    const answers = partlyRight.filter((answer) => answer.id === id);
    // Unreadable mutants are skipped here; `npm run mutants` reports them.
    const { mutants } = answers.length === 0 ? { mutants: [] } : readMutants(options.root, id, options.mutantsOf?.(id));
    return mutants.filter((mutant) => mayFit(mutant, answers)).map((mutant) => ({ judge, mutant }));
  });
}
