/** The grading state of an open exercise: points, result, hints, solution and type errors. */
import { signal, type Signal } from "@preact/signals";
import { predictionVerdict } from "../../../lib/grade/feedback/explain";
import { standing } from "../../../lib/grade/stages";
import { announce } from "../announcer";
import * as course from "../client/course";
import { reasonOf, type Mark } from "../model/errors";
import { noteBest } from "./course";

export type Phase =
  | { readonly kind: "idle" }
  /** Only the checks of an exercise with stages take long enough to be watched and stopped. */
  | { readonly kind: "checking"; readonly stopper?: AbortController }
  /** `asked`: whether the reader requested the check, and so is waiting for the result. */
  | { readonly kind: "checked"; readonly result: course.ExerciseResult; readonly asked: boolean }
  | { readonly kind: "failed"; readonly reason: string };

/** What a screen reader says when a check has ended. */
export function verdict(result: course.ExerciseResult): string {
  const { passed, checks, problems } = result;
  if (passed) return `Passed: ${standing(result)}. ${predictionVerdict(result) ?? ""}`.trim();
  const wrong = checks.find((check) => !check.passed);
  const why = problems[0] ?? (wrong === undefined ? "" : `${wrong.name}: ${wrong.message}`);
  return `${standing(result)}. ${why}`;
}

/** Converts a type error's offset to an editor mark, with line and column counted from 1. */
function markOf(text: string, { from, message }: course.TypeFault): Mark {
  const before = text.slice(0, from).split("\n");
  return { line: before.length, column: before.at(-1)!.length + 1, message };
}

/** The exercises whose result is shown with their answer, so that their check cell's output can be hidden. */
export const gradedExercises = signal<ReadonlySet<string>>(new Set());

/** Exercise states from the hydration data, by id. */
export const knownStates = new Map<string, course.ExerciseState>();

export class ExerciseGrading {
  readonly phase = signal<Phase>({ kind: "idle" });
  /** The progress of the running check. */
  readonly progress = signal<course.CheckProgress | null>(null);
  /** Null where the server has no grader. */
  readonly state: Signal<course.ExerciseState | null>;
  readonly solution = signal<course.ShownSolution | null>(null);
  /** The type errors, and the text that was checked. */
  readonly faults = signal<{ readonly text: string; readonly marks: readonly Mark[] }>({ text: "", marks: [] });
  /** The error message if a hint or the solution failed to load. */
  readonly trouble = signal<string | null>(null);

  constructor(readonly id: string) {
    this.state = signal(knownStates.get(id) ?? null);
  }

  async load(): Promise<void> {
    this.#note(await course.exerciseState(this.id).catch(() => null));
  }

  /** @returns null when there is no result, or when a check is under way already */
  async check(asked = true, isThorough = false): Promise<course.ExerciseResult | "no grader" | null> {
    if (this.phase.peek().kind === "checking") return null;
    const stopper = this.state.peek()?.stage === undefined ? undefined : new AbortController();
    this.progress.value = null;
    this.phase.value = { kind: "checking", ...(stopper && { stopper }) };
    announce("Checking.");
    try {
      const result = await course.checkExercise(this.id, {
        isThorough,
        ...(stopper && { signal: stopper.signal }),
        onProgress: (progress) => void (this.progress.value = progress),
      });
      if (result === null) {
        this.phase.value = { kind: "idle" };
        return "no grader";
      }
      await this.load();
      this.phase.value = { kind: "checked", result, asked };
      announce(verdict(result), "assertive");
      return result;
    } catch (error) {
      this.phase.value = { kind: "failed", reason: reasonOf(error) };
      announce(`The check failed: ${reasonOf(error)}`, "assertive");
      return null;
    }
  }

  async openHint(): Promise<void> {
    await this.#ask(async () => {
      this.#note(await course.openHint(this.id));
      const hints = this.state.peek()?.hints ?? [];
      announce(`Hint ${hints.length}: ${hints.at(-1) ?? ""}`);
    });
  }

  async showSolution(): Promise<void> {
    await this.#ask(async () => {
      this.solution.value = await course.showSolution(this.id);
      await this.load();
    });
  }

  async lookAtTypes(text: string): Promise<void> {
    const found = await course.typeFaults(this.id, text).catch(() => null);
    if (found !== null) this.faults.value = { text, marks: found.map((fault) => markOf(text, fault)) };
  }

  async #ask(task: () => Promise<void>): Promise<void> {
    try {
      await task();
      this.trouble.value = null;
    } catch (error) {
      this.trouble.value = reasonOf(error);
    }
  }

  #note(state: course.ExerciseState | null): void {
    if (state === null) return;
    this.state.value = state;
    if (!gradedExercises.peek().has(this.id)) gradedExercises.value = new Set([...gradedExercises.peek(), this.id]);
    noteBest(this.id, state.best);
  }
}
