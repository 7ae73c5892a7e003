/** An exercise of each form with three checks, and its judge, for which an answer says how many of them it passes. */
import { ticksOf } from "../../../../lib/course/grading/complaints";
import { hasStages } from "../../../../lib/course/grading/forms";
import type { ExerciseForm, ExerciseResult } from "../../../../lib/course/grading/result";
import { exerciseResult, type Circumstances } from "../../../../lib/course/grading/score";
import { stepsOf } from "../../../../lib/course/grading/stages";
import { failing, passing } from "../../../grading/answers/results";

export const id = "24-sums/my-sum";
export const stub = "0 stub";
export const numbers = [1, 2, 3];

/** An answer passes as many checks, of one point each, as its first character says. With an "x" it does not load. */
export const levelOf = (text: string): number => Number.parseInt(text) || 0;

export function exerciseOf(form: ExerciseForm) {
  const hintsOf = (place: string) => [`First for ${place}.`, `Second for ${place}.`];
  const stages = numbers.map((number) => {
    const step = { goal: `goal ${number}`, hints: hintsOf(`step ${number}`) };
    const parts = {
      ...(form === "lab" && { steps: [step] }),
      ...(form === "repair" && { complaints: [{ ...step, group: [0] }] }),
    };
    return { title: `title ${number}`, hints: hintsOf(`stage ${number}`), ...parts };
  });
  const isStaged = hasStages({ form });
  const checks = numbers.map((number) => ({
    name: `check ${number}`,
    kind: "seeds" as const,
    points: 1,
    ...(isStaged && { stage: number }),
  }));
  const facts = { id, title: "", kind: "write" as const, exports: [], difference: "", maxScore: 3 };
  return { ...facts, form, checks, hints: hintsOf("all"), ...(isStaged && { stages }) };
}

export function judge(form: ExerciseForm, text: string, circumstances: Circumstances = {}): ExerciseResult {
  const exercise = exerciseOf(form);
  const problems = circumstances.problems ?? (text.startsWith("x") ? ["a bracket is missing"] : []);
  if (problems.length > 0) return exerciseResult(exercise, [], { problems });
  const level = levelOf(text);
  const verdicts = numbers
    .slice(0, level + 1)
    .map((number) => (number <= level ? passing : failing)(`check ${number}`, { stage: number, seed: 100 * number }));
  const result = exerciseResult(exercise, verdicts, circumstances);
  const ladder = ticksOf(
    stepsOf(exercise.stages).map((step) => ({ ...step, group: [0] })),
    result.checks,
    true,
  );
  return result.form === "lab" || result.form === "repair" ? { ...result, ladder } : result;
}
