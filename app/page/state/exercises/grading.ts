/** The grading state of an open exercise: its standing, the running check, the solution and type errors. */
import { batch, computed, signal, type ReadonlySignal, type Signal } from "@preact/signals";
import { winsOf } from "../../../../lib/course/grading/complaints";
import { failuresToShow, predictionVerdict } from "../../../../lib/course/grading/feedback/select-report-parts";
import { hasStages, isQuick, ladderOf } from "../../../../lib/course/grading/forms";
import { ladderRemark, scoreSummary, stepHeading, wasStopped } from "../../../../lib/course/grading/stages";
import type { CheckResult } from "../../../../lib/course/grading/result";
import type { CheckRequest, RecordedResult } from "../../../course/api-types";
import { attemptsPath } from "../../../work/record-paths";
import { announce } from "../../announcer";
import * as course from "../../client/course";
import { reasonOf, type ErrorMark } from "../../model/error-lines";
import { recordBestScore } from "../course/course";
import { tellOtherTabs } from "../saving/other-tabs";

export type GradingPhase =
  | { readonly kind: "idle" | "stopped" }
  /** `hasFirstResult`: the first runs are played, and the others go on. */
  | { readonly kind: "checking"; readonly hasFirstResult: boolean }
  /** `isRequested`: whether the reader started the check, and so is waiting for the result. */
  | { readonly kind: "checked"; readonly isRequested: boolean }
  | { readonly kind: "failed"; readonly reason: string };

/** The standing's `last` check and `failure`, with the runs if this page has watched that check. */
export interface ShownCheck extends course.LastCheck, Pick<course.ExerciseState, "failure" | "outdated"> {
  /** Whether the result comes from the record, and so lacks its runs. */
  readonly isStored: boolean;
  /** The text that was checked, if the page knows it. */
  readonly source: string | undefined;
}

/** The sentence that a screen reader announces when a check has ended. */
export function describeVerdict(result: course.ExerciseResult): string {
  const { passed, problems } = result;
  // `ladder` has the steps of a lab, or the complaints of a repair.
  // A `slip` is a plain programming mistake, such as a thrown error.
  const step = ladderOf(result)?.steps.find(({ number }) => number === ladderOf(result)?.current);
  if (step && result.form === "repair") {
    const news = [...winsOf(ladderOf(result)).map((win) => `${win}.`), ladderRemark(result)];
    return [...news, result.slip?.message ?? stepHeading(step)].filter(Boolean).join(" ");
  }
  if (step && !result.slip) return `${scoreSummary(result)}. Step ${step.number} fails: ${step.goal}`;
  if (passed && isQuick(result)) return `${scoreSummary(result)}.`;
  if (passed) return `Passed: ${scoreSummary(result)}. ${predictionVerdict(result) ?? ""}`.trim();
  const failedCheck = failuresToShow(result)[0];
  const reason =
    problems[0] ??
    result.slip?.message ??
    (failedCheck === undefined ? "" : `${failedCheck.name}: ${failedCheck.message}`);
  return `${scoreSummary(result)}. ${reason}`;
}

/** Converts a type error's offset to an editor mark, with line and column counted from 1. */
function markOf(text: string, { from, message }: course.AnswerTypeError): ErrorMark {
  const linesBefore = text.slice(0, from).split("\n");
  return { line: linesBefore.length, column: linesBefore.at(-1)!.length + 1, message };
}

/** The exercises whose result is shown with their answer, so that their check cell's output can be hidden. */
export const gradedExercises = signal<ReadonlySet<string>>(new Set());

/** Exercise states from the hydration data, by id. */
export const preloadedExerciseStates = new Map<string, course.ExerciseState>();

export class ExerciseGrading {
  readonly phase = signal<GradingPhase>({ kind: "idle" });
  /** The progress of the running check. */
  readonly progress = signal<course.CheckProgress | null>(null);
  /** The first check that has failed in the running check of a plain exercise. */
  readonly firstFailure = signal<CheckResult | null>(null);
  /** The exercise's points, opened hints and stage. Null if the server has no grader. */
  readonly state: Signal<course.ExerciseState | null>;
  /** The number of hints opened in presentation mode, which hides those that the teacher opened earlier. */
  readonly presentedHintCount = signal(0);
  /** The reference solution; null until the reader asks for it. */
  readonly solution = signal<course.ReferenceSolution | null>(null);
  /** The type errors, and the text that was checked. */
  readonly typeErrors = signal<{ readonly text: string; readonly marks: readonly ErrorMark[] }>({
    text: "",
    marks: [],
  });
  /** The error message if a hint or the solution failed to load. */
  readonly errorMessage = signal<string | null>(null);

  /** The latest result that a check has given this page, with its runs. */
  readonly #watched = signal<RecordedResult | null>(null);
  /** The running check. `file` is the text that it judges, unless another page has started it. */
  #running: { readonly stopper: AbortController; readonly file: course.ExerciseFile | null } | undefined;
  /** Resolves when the latest check has ended. */
  #ended: Promise<unknown> | undefined;
  /** The tail of the promise chain in `#loadState`. */
  #lastLoad: Promise<unknown> = Promise.resolve();

  readonly shown: ReadonlySignal<ShownCheck | null> = computed(() => {
    const { last, outdated = null } = this.state.value ?? {};
    if (!last) return null;
    const watched = this.#watched.value;
    const result = watched?.at === last.at ? watched : last.result;
    const failure = failuresToShow(result)[0] ?? null;
    const judged = [this.file.value, this.#running?.file].find((file) => file?.version === last.version);
    const source = failure?.stepped?.file.text ?? judged?.content;
    return { ...last, result, failure, outdated, isStored: result !== watched, source };
  });

  /** Whether the check that this page has started judges another text than the answer has now. */
  get isCheckingOtherText(): boolean {
    const judged = this.phase.value.kind === "checking" ? this.#running?.file : null;
    return judged ? judged.version !== this.file.value?.version : false;
  }

  /** @param file the answer as it is saved */
  constructor(
    readonly id: string,
    private readonly file: ReadonlySignal<course.ExerciseFile | null>,
  ) {
    this.state = signal(preloadedExerciseStates.get(id) ?? null);
  }

  /** Loads the standing, and follows a check that another page has started, or this one before a reload. */
  async load(): Promise<void> {
    // The state that came with the page may already name such a check.
    if (this.phase.peek().kind === "idle") this.#follow();
    try {
      await this.#loadState();
    } catch {
      // The page keeps the standing that it has, and loads it again when it gets the focus.
      return;
    }
    this.#follow();
  }

  #follow(): void {
    if (this.state.peek()?.running === "checking" && this.phase.peek().kind !== "checking")
      this.#ended = this.#watch(course.followCheck, null, false);
  }

  /**
   * Requests run one at a time, so that a slow reply cannot replace a newer one.
   * @param update changes other signals together with the state
   */
  #loadState(update?: () => void, request = course.exerciseState): Promise<void> {
    const loaded = this.#lastLoad.then(async () => {
      const state = await request(this.id);
      return batch(() => {
        this.#setState(state);
        update?.();
      });
    });
    this.#lastLoad = loaded.catch(() => undefined);
    return loaded;
  }

  stop(): void {
    this.#running?.stopper.abort();
  }

  /**
   * Checks the saved answer. A running check of another text is stopped first.
   * @returns null when there is no result to show, or when this text is being checked already
   */
  async check(isRequested = true): Promise<course.ExerciseResult | "no grader" | null> {
    const file = this.file.peek();
    if (this.phase.peek().kind === "checking") {
      const { stopper, file: judged } = this.#running!;
      if (judged?.version === file?.version && !stopper.signal.aborted) return null;
      stopper.abort();
      await this.#ended;
      if (this.phase.peek().kind === "checking") return null;
    }
    announce("Checking.");
    const ended = this.#watch(course.checkExercise, file, isRequested);
    this.#ended = ended;
    return ended;
  }

  async #watch(
    start: (id: string, request: CheckRequest) => Promise<RecordedResult | null>,
    file: course.ExerciseFile | null,
    isRequested: boolean,
  ): Promise<course.ExerciseResult | "no grader" | null> {
    const stopper = new AbortController();
    const state = this.state.peek();
    let hasEnded = false;
    this.#running = { stopper, file };
    this.progress.value = this.firstFailure.value = null;
    this.phase.value = { kind: "checking", hasFirstResult: false };
    const showFirst = (first: RecordedResult): void => {
      if (hasEnded) return;
      this.#watched.value = first;
      this.progress.value = null;
      this.phase.value = { kind: "checking", hasFirstResult: true };
      announce(`${describeVerdict(first)} The check goes on.`, "assertive");
      tellOtherTabs(attemptsPath);
    };
    try {
      const result = await start(this.id, {
        // Only a check with stages takes long enough to be stopped.
        ...(state && hasStages(state) && { signal: stopper.signal }),
        onProgress: (progress) => {
          if (this.progress.peek() === null) tellOtherTabs(attemptsPath);
          this.progress.value = progress;
        },
        onFirstResult: (first) => {
          if (hasStages(first)) this.#loadState(() => showFirst(first as RecordedResult)).catch(() => undefined);
          else this.firstFailure.value = first.checks[0] ?? null;
        },
      });
      const isStopped = result !== null && wasStopped(result);
      await this.#loadState(() => {
        hasEnded = true;
        if (result !== null && !isStopped) this.#watched.value = result;
        this.phase.value =
          result === null ? { kind: "idle" } : isStopped ? { kind: "stopped" } : { kind: "checked", isRequested };
      });
      if (result === null) return "no grader";
      const shown = this.shown.peek();
      const isShown = !isStopped && shown?.at === result.at;
      const pointsOnly = isStopped
        ? "The check has ended before its last run."
        : `An earlier text has earned ${scoreSummary(result)}.`;
      announce(isShown ? describeVerdict(result) : pointsOnly, isShown ? "assertive" : "polite");
      tellOtherTabs(attemptsPath);
      return shown?.at === result.at ? shown.result : null;
    } catch (error) {
      hasEnded = true;
      this.#watched.value = null;
      this.phase.value = { kind: "failed", reason: reasonOf(error) };
      announce(`The check failed: ${reasonOf(error)}`, "assertive");
      return null;
    }
  }

  async openHint(): Promise<void> {
    await this.#runReportingErrors(async () => {
      await this.#loadState(undefined, course.openHint);
      tellOtherTabs(attemptsPath);
      const hints = this.state.peek()?.hints ?? [];
      announce(`Hint ${hints.length}: ${hints.at(-1) ?? ""}`);
    });
  }

  async showSolution(): Promise<void> {
    await this.#runReportingErrors(async () => {
      this.solution.value = await course.showSolution(this.id);
      await this.load();
    });
  }

  async checkTypes(text: string): Promise<void> {
    const errors = await course.findAnswerTypeErrors(this.id, text).catch(() => null);
    if (errors !== null) this.typeErrors.value = { text, marks: errors.map((error) => markOf(text, error)) };
  }

  async #runReportingErrors(task: () => Promise<void>): Promise<void> {
    try {
      await task();
      this.errorMessage.value = null;
    } catch (error) {
      this.errorMessage.value = reasonOf(error);
    }
  }

  #setState(state: course.ExerciseState | null): void {
    if (state === null) return;
    // The same check stays the same object, so that its views keep what the reader has opened in them.
    const old = this.state.peek()?.last;
    const isSame = old && old.at === state.last?.at && isQuick(old.result) === isQuick(state.last.result);
    const wasCut = ["stopped", "failed"].includes(this.phase.peek().kind);
    if (wasCut && old?.at !== state.last?.at) this.phase.value = { kind: "idle" };
    this.state.value = isSame ? { ...state, last: old } : state;
    if (!gradedExercises.peek().has(this.id)) gradedExercises.value = new Set([...gradedExercises.peek(), this.id]);
    recordBestScore(this.id, state);
  }
}
