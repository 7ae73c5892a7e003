/** The record of each exercise: points, the last result, opened hints, and whether the solution was shown. */
import type { StagedHow } from "../../lib/grade/processes/messages";
import type { MeasuredAttempt } from "../../lib/grade/result";
import { continuedFrom, stageReached, type Stage } from "../../lib/grade/stages";
import { fingerprintOf } from "../notebook/needs/fingerprint";
import type { CheckedVersion, ExerciseResult, ExerciseState, LastCheck, ShownSolution } from "../course/contract";
import type { Answers } from "./answers";
import { keepText } from "./kept";
import { fieldsIn, WorkRecord, type Unsaved } from "./record";
import { errorCode, Missing, type Store } from "./store";

export const attemptsPath = ".distlab/exercises.json";

/** The stored record of one exercise. */
export interface AttemptRecord {
  /** The points of the last check, and the most so far. */
  readonly score: number;
  readonly best: number;
  /** The maximum score at the last check. The course's current maximum may differ. */
  readonly maxScore: number;
  readonly hintsShown: number;
  readonly solutionShown: boolean;
  readonly last?: LastCheck;
  /** In a staged exercise, the stage that the last check reached. `stageHints` counts each stage's opened hints. */
  readonly stage?: number;
  readonly stageHints?: { readonly [stage: string]: number };
  /** Each check's last failing run, by check name. */
  readonly kept?: StagedHow["kept"];
  /** The measurements of each answer version that had any, oldest first. */
  readonly attempts?: readonly (MeasuredAttempt & { readonly version: string })[];
  readonly checked?: readonly CheckedVersion[];
}

const attemptsMost = 50;

const noAttempt: AttemptRecord = { score: 0, best: 0, maxScore: 0, hintsShown: 0, solutionShown: false };

/** The metadata of an exercise that has checks. */
export interface CheckedExercise {
  readonly kind: ExerciseState["kind"];
  readonly maxScore: number;
  readonly hints: readonly string[];
  /** What the solution does that other right answers need not do. */
  readonly difference: string;
  /** The choices of a prediction exercise. */
  readonly choices?: readonly string[] | undefined;
  readonly stages?: readonly Stage[] | undefined;
}

/**
 * Access to the course's exercises, solutions and checks.
 * @typeParam How the options of a check
 */
export interface Checks<How = void> {
  about(id: string): Promise<CheckedExercise>;
  /** Null in a copy of the course without solutions. */
  solution(id: string): Promise<string | null>;
  /** A stage's solution; null if the stage or the course has none. */
  stageSolution?(id: string, stage: number): Promise<string | null>;
  check(id: string, answer: string, how: How, kept: StagedHow["kept"]): Promise<ExerciseResult>;
}

/** Attempt records by exercise id. */
export type AllAttempts = { readonly [id: string]: AttemptRecord };

/** Reads all attempt records, for callers that do not change them. */
export const attemptsIn = async (store: Store): Promise<AllAttempts> =>
  (fieldsIn((await store.read(attemptsPath))?.text) ?? {}) as AllAttempts;

export class Attempts<How = void> {
  private readonly record: WorkRecord;

  constructor(
    private readonly store: Store,
    private readonly answers: Answers,
    private readonly checks: Checks<How>,
    unsaved: Unsaved = () => {},
  ) {
    this.record = new WorkRecord(store, attemptsPath, unsaved);
  }

  async all(): Promise<AllAttempts> {
    return (await this.record.read()) as AllAttempts;
  }

  async state(id: string): Promise<ExerciseState> {
    const about = await this.checks.about(id);
    const { kind, maxScore, choices } = about;
    const record = { ...noAttempt, ...(await this.all())[id] };
    const { best, solutionShown, last = null } = record;
    const { hints, hintsShown, stage } = helpFor(about, record);
    const shown = { hints: hints.slice(0, hintsShown), hintCount: hints.length, solutionShown, last };
    const isThere = ((await this.stageSolution(id, stage)) ?? (await this.checks.solution(id))) !== null;
    const more = { ...(isThere ? {} : { hasSolution: false }), ...(choices === undefined ? {} : { choices }) };
    const staged = stage && {
      stage,
      stageTitles: about.stages!.map(({ title }) => title),
      checked: record.checked ?? [],
    };
    return { id, kind, best, maxScore, passed: best >= maxScore, ...shown, ...more, ...staged };
  }

  /** Checks the answer and records the result. */
  async check(id: string, how: How): Promise<ExerciseResult> {
    const { path, content, version, pristine } = await this.answers.file(id);
    const result = await this.checks.check(id, content, how, (await this.all())[id]?.kept);
    const { score, maxScore, checks, stages, isQuick } = result;
    // Failing runs are not stored, since another check reproduces them.
    const told = checks.map(({ run: _run, replay: _replay, stepped: _stepped, keep: _keep, ...rest }) => rest);
    const at = new Date().toISOString();
    if (stages !== undefined && !pristine) await this.keepVersion(path, content);
    let measured: Pick<ExerciseResult, "attempts"> = {};
    await this.change(id, (old) => {
      const staged = stages === undefined ? {} : stagesAfter(old, result, { at, version }, content);
      if (staged.attempts?.length) measured = { attempts: staged.attempts.map(({ version: _version, ...one }) => one) };
      const last = { at, version, result: { ...result, ...measured, checks: told } };
      const counted = result.unjudged ? Math.max(old.score, score) : score;
      return {
        ...staged,
        maxScore,
        last,
        ...(isQuick === true ? {} : { score: counted, best: Math.max(old.best, score) }),
      };
    });
    return { ...result, ...measured };
  }

  /** Checks an answer for a cell. Returns null for an unedited stub, so that running a chapter is not an attempt. */
  async checkIfEdited(id: string, how: How): Promise<ExerciseResult | null> {
    return (await this.answers.file(id)).pristine ? null : this.check(id, how);
  }

  private async keepVersion(path: string, content: string): Promise<void> {
    try {
      await this.store.inTurn(() => keepText(this.store, path, content));
    } catch (error) {
      // The result counts on a full or read-only disk, too. Saving the record reports that problem.
      if (errorCode(error) === null) throw error;
    }
  }

  /** Opens the next hint, or all. */
  async hint(id: string, all = false): Promise<ExerciseState> {
    const about = await this.checks.about(id);
    await this.change(id, (old) => {
      const { hints, hintsShown: before, stage } = helpFor(about, old);
      const hintsShown = all ? hints.length : Math.min(before + 1, hints.length);
      return stage === undefined ? { hintsShown } : { stageHints: { ...old.stageHints, [stage.number]: hintsShown } };
    });
    return this.state(id);
  }

  /** The solution. Returns null unless the exercise is passed or the reader has explicitly `asked` for it. */
  async solution(id: string, asked: boolean): Promise<ShownSolution | null> {
    const { passed, stage } = await this.state(id);
    if (!passed && !asked) return null;
    const ofStage = passed ? null : await this.stageSolution(id, stage);
    const content = ofStage ?? (await this.checks.solution(id));
    if (content === null) throw new Missing("This copy of the course has no solutions.");
    if (!passed) await this.change(id, () => ({ solutionShown: true }));
    if (ofStage === null) return { id, content, difference: (await this.checks.about(id)).difference };
    const { number } = stage!;
    return { id, content, difference: "", stage: { number, continued: continuedFrom(number, content) } };
  }

  private async stageSolution(id: string, stage: ExerciseState["stage"]): Promise<string | null> {
    if (stage === undefined || stage.number === stage.count) return null;
    return (await this.checks.stageSolution?.(id, stage.number)) ?? null;
  }

  private change(id: string, change: (old: AttemptRecord) => Partial<AttemptRecord>): Promise<void> {
    return this.record.change((all) => {
      const old = { ...noAttempt, ...(all[id] as Partial<AttemptRecord> | undefined) };
      return { next: { ...all, [id]: { ...old, ...change(old) } }, result: undefined };
    });
  }
}

/** The hints of the exercise or its current stage, and how many of them are open. */
function helpFor(
  { hints, stages }: CheckedExercise,
  { hintsShown, stage = 1, stageHints = {} }: AttemptRecord,
): Pick<CheckedExercise, "hints"> & Pick<AttemptRecord, "hintsShown"> & Pick<ExerciseState, "stage"> {
  if (stages === undefined) return { hints, hintsShown };
  const number = stages[stage - 1] === undefined ? 1 : stage;
  const { title, hints: own } = stages[number - 1]!;
  return { hints: own, hintsShown: stageHints[number] ?? 0, stage: { number, count: stages.length, title } };
}

/** What a check of an exercise with stages adds to its record. */
function stagesAfter(
  old: AttemptRecord,
  result: ExerciseResult,
  now: Pick<LastCheck, "at" | "version">,
  content: string,
): Pick<AttemptRecord, "stage" | "kept" | "attempts" | "checked"> {
  const stagesPassed = result.stages!.filter(({ passed }) => passed).length;
  const checked = [...(old.checked ?? []), { fingerprint: fingerprintOf(content), stagesPassed }];
  const failing = result.checks.flatMap(({ name, keep }) => (keep === undefined ? [] : [[name, keep] as const]));
  const measures = result.checks.flatMap((check) => check.measures ?? []);
  const { attempts: earlier = [] } = old;
  // The same text, checked again, is the same attempt.
  const before = earlier.at(-1)?.version === now.version ? earlier.slice(0, -1) : earlier;
  return {
    // An answer that does not load, or a check that was stopped, says nothing of the stage.
    ...(result.problems.length > 0 ? {} : { stage: stageReached(result), checked }),
    kept: { ...old.kept, ...Object.fromEntries(failing) },
    attempts: measures.length === 0 ? earlier : [...before, { ...now, measures }].slice(-attemptsMost),
  };
}
