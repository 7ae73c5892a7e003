/**
 * Finds the results that a reader's copy still has from the course. A copy that comes from a saved file or from an
 * update has no record of which code produced its results, and these may be out of date.
 */
import { readNotebook, type Cell } from "../../../notebook/notebook";
import { courseText } from "../../client/course";
import type { Freshness } from "./freshness";
import { resultTextOf } from "./provenance";

/** A cell's execution count and the text of its outputs, without its controls. */
const resultOf = ({ executionCount, outputs }: Cell): string => JSON.stringify([executionCount, resultTextOf(outputs)]);

/** Records that the course's code produced these results, so that the reader's changes mark them as out of date. */
export async function recordCourseResults(chapter: string, freshness: Freshness): Promise<void> {
  const course = readNotebook(await courseText(chapter));
  const ids = course.cells.flatMap((courseCell) => {
    const cell = freshness.document.cell(courseCell.id);
    return cell?.kind === "code" && resultOf(cell) === resultOf(courseCell) ? [cell.id] : [];
  });
  await freshness.recordRestoredOutputs(ids, course);
}
