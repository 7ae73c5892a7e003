/** A result as the outputs of a notebook's cell: its text, then the run that shows the problem. */
import type { MimeBundle } from "../../draw/drawing";
import { explainResult, tellingFailures } from "./explain";
import type { ExerciseResult } from "../result";

/** Says that an output is a check's: it depends on the reader's answer, so a comparison of chapters leaves it out. */
export const checkMimeType = "application/vnd.distlab.check+json";

const thoroughly = (id: string): string =>
  `The thorough check tries more runs: await check("${id}", undefined, { thorough: true });`;

export function resultBundles(result: ExerciseResult): readonly MimeBundle[] {
  const { id, score, maxScore, checks } = result;
  const mark = { [checkMimeType]: { id, score, maxScore, ...(result.isQuick && { isQuick: true }) } };
  const text = explainResult(result, { diagram: false, seeAll: "the player below" });
  const run = tellingFailures(checks).find(({ run: shown }) => shown?.bundle !== undefined)?.run?.bundle;
  const words = { ...mark, "text/plain": result.isQuick === true ? `${text}\n\n${thoroughly(id)}` : text };
  return run === undefined ? [words] : [words, { ...run, ...mark }];
}
