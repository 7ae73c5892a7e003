/** The step of a failing run that the editor shows: which lines ran, and what they did. */
import type { CheckResult } from "../../../lib/grade/result";
import type { StoryAction, StoryFrame } from "../../../lib/labs/evidence";
import { keyLinesOf } from "../../../lib/lines/effects";
import { rulesOf } from "../../../lib/lines/reading";
import type { StepValues } from "../model/code-names";

export interface LineMark {
  readonly line: number;
  readonly label: string;
  readonly isBad: boolean;
}

export interface ShownStep {
  readonly title: string;
  /** The message's fields, and what the step printed. */
  readonly details: readonly string[];
  /** The answer as it was checked. The line numbers refer to this text. Default: the editor's text. */
  readonly source?: string | undefined;
  readonly ran: readonly number[];
  readonly marks: readonly LineMark[];
  /** The line that the learner has clicked. */
  readonly target?: number | undefined;
  readonly values?: StepValues | undefined;
}

export const isBad = ({ kind }: StoryAction): boolean => kind === "crash" || kind === "error";

/** A helper's line says little by itself, so its caller is marked too, unless that line has an action of its own. */
function marksOf({ actions }: StoryFrame): readonly LineMark[] {
  return actions.flatMap((action) => {
    const caller =
      action.kind === "error" || actions.some(({ line }) => line === action.calledFrom) ? undefined : action.calledFrom;
    return [action.line ?? [], caller ?? []].flat().map((line) => ({ line, label: action.text, isBad: isBad(action) }));
  });
}

/** @param event an index into the run's trace  @param frame the storyboard's frame for that event, if it has one */
export function stepOf({ stepped }: CheckResult, event: number, frame?: StoryFrame): ShownStep {
  const step = frame?.step === 0 ? stepped?.steps[0] : stepped?.steps.find((one) => one.event === event);
  const files = stepped ? [stepped.file] : [];
  const effects = step ? keyLinesOf(files, step).filter(({ isEffect }) => isEffect) : [];
  const labelled = frame ? marksOf(frame) : [];
  return {
    title: frame ? `Step ${frame.step}: ${frame.title}` : (step?.title ?? "The lines of this step were not recorded."),
    details: [
      frame?.message ? `message: ${frame.message}` : [],
      step?.printed?.map((line) => `printed ${line}`) ?? [],
    ].flat(),
    source: stepped?.file.text,
    ran: step ? rulesOf(files, step).flatMap(({ lines }) => lines) : [],
    marks: labelled.length > 0 ? labelled : effects.map(({ line }) => ({ line: line.number, label: "", isBad: false })),
    values: step,
  };
}

/** A line that an error names. */
export const errorAt = (line: number): ShownStep => ({
  title: `Line ${line}`,
  details: [],
  ran: [],
  marks: [{ line, label: "", isBad: true }],
  target: line,
});
