/** Generates the notebook cell that replays a failing run. Feedback prints it for the learner to paste. */

/** Where the answer is that has been checked: in its file, or in the cell that called. */
export type AnswerPlace = "file" | "cell";

/** The parameters of the generated cell. */
export interface ReplayCell {
  /** `NN-slug/name`. */
  readonly id: string;
  /** Which of the exercise's checks, counted from 1. */
  readonly number: number;
  readonly seedOffset: number;
  /** The seed that fails, where the check can run one by itself. */
  readonly seed?: number | undefined;
  readonly place: AnswerPlace;
  /** The names that an answer exports. */
  readonly exports: readonly string[];
}

/** A notebook's cell, in TypeScript. An answer from a cell is named by what an answer's file would export. */
export function replayText({ id, number, seedOffset, seed, place, exports }: ReplayCell): string {
  const options = [
    ...(place === "cell" ? [`implementation: { ${exports.join(", ")} }`] : []),
    ...(seed !== undefined ? [`seed: ${seed}`] : seedOffset === 0 ? [] : [`seedOffset: ${seedOffset}`]),
  ];
  const more = options.length === 0 ? "" : `, { ${options.join(", ")} }`;
  return [
    ...(place === "file" ? [`// Runs the answer in exercises/${id}.ts.`] : []),
    'import { replay } from "distlab";',
    `await replay("${id}", ${number}${more});`,
  ].join("\n");
}
