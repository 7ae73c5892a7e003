/** What was earned and opened in each exercise: points, the last result, hints, and whether the solution was shown. */
import type { ExerciseResult, ExerciseState, LastCheck, ShownSolution } from "../course/contract";
import type { Answers } from "./answers";
import { fieldsIn, WorkRecord, type Unsaved } from "./record";
import { Missing, type Store } from "./store";

export const attemptsPath = ".distlab/exercises.json";

/** What is kept of one exercise. */
export interface AttemptRecord {
  /** The points of the last check, and the most so far. */
  readonly score: number;
  readonly best: number;
  /** What could be had then. How many points there are today, only the course says. */
  readonly maxScore: number;
  readonly hintsShown: number;
  readonly solutionShown: boolean;
  readonly last?: LastCheck;
}

const noAttempt: AttemptRecord = { score: 0, best: 0, maxScore: 0, hintsShown: 0, solutionShown: false };

/** What the course knows of an exercise that has checks. */
export interface CheckedExercise {
  readonly kind: ExerciseState["kind"];
  readonly maxScore: number;
  readonly hints: readonly string[];
  /** What the solution does that other right answers need not do. */
  readonly difference: string;
  /** Of a prediction. */
  readonly choices?: readonly string[] | undefined;
}

/** The course's side. @typeParam How a check can be asked for */
export interface Checks<How = void> {
  about(id: string): Promise<CheckedExercise>;
  /** Null in a copy of the course without solutions. */
  solution(id: string): Promise<string | null>;
  check(id: string, answer: string, how: How): Promise<ExerciseResult>;
}

/** By the exercises' ids. */
export type AllAttempts = { readonly [id: string]: AttemptRecord };

/** For whoever only looks. */
export const attemptsIn = async (store: Store): Promise<AllAttempts> =>
  (fieldsIn((await store.read(attemptsPath))?.text) ?? {}) as AllAttempts;

export class Attempts<How = void> {
  private readonly record: WorkRecord;

  constructor(
    store: Store,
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
    const { kind, maxScore, hints, choices } = await this.checks.about(id);
    const { best, hintsShown, solutionShown, last = null } = { ...noAttempt, ...(await this.all())[id] };
    const shown = { hints: hints.slice(0, hintsShown), hintCount: hints.length, solutionShown, last };
    const isThere = (await this.checks.solution(id)) !== null;
    const more = { ...(isThere ? {} : { hasSolution: false }), ...(choices === undefined ? {} : { choices }) };
    return { id, kind, best, maxScore, passed: best >= maxScore, ...shown, ...more };
  }

  /** Checks the answer and notes the result. */
  async check(id: string, how: How): Promise<ExerciseResult> {
    const { content, version } = await this.answers.file(id);
    const result = await this.checks.check(id, content, how);
    const { score, maxScore, checks } = result;
    // Another check shows the failing runs again.
    const told = checks.map(({ run: _run, replay: _replay, stepped: _stepped, ...rest }) => rest);
    const last = { at: new Date().toISOString(), version, result: { ...result, checks: told } };
    await this.change(id, (old) => ({ score, maxScore, best: Math.max(old.best, score), last }));
    return result;
  }

  /** Opens the next hint, or all. */
  async hint(id: string, all = false): Promise<ExerciseState> {
    const { length } = (await this.checks.about(id)).hints;
    await this.change(id, (old) => ({ hintsShown: all ? length : Math.min(old.hintsShown + 1, length) }));
    return this.state(id);
  }

  /** Null when the exercise has not been passed and it was not `asked` for in so many words. */
  async solution(id: string, asked: boolean): Promise<ShownSolution | null> {
    const { passed } = await this.state(id);
    if (!passed && !asked) return null;
    const content = await this.checks.solution(id);
    if (content === null) throw new Missing("This copy of the course has no solutions.");
    if (!passed) await this.change(id, () => ({ solutionShown: true }));
    return { id, content, difference: (await this.checks.about(id)).difference };
  }

  private change(id: string, change: (old: AttemptRecord) => Partial<AttemptRecord>): Promise<void> {
    return this.record.change((all) => {
      const old = { ...noAttempt, ...(all[id] as Partial<AttemptRecord> | undefined) };
      return { next: { ...all, [id]: { ...old, ...change(old) } }, result: undefined };
    });
  }
}
