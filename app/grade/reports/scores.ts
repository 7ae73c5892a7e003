/**
 * The score tables, with a row per learner: `scores.csv` for programs, and `scores-spreadsheet.csv` for people.
 * Teachers' scripts rely on the plain values and the column order of `scores.csv`, so add new columns at the end.
 */
import type { Measure, SubmissionResult } from "../../../lib/grade/result";
import { costOf } from "./design-costs";
import { formulaSafeCsv, spreadsheetFile } from "./csv";
import type { Cell } from "./csv";
import { totalOf } from "../roster/teacher-inputs";
import { formatLocalTime } from "../roster/times";
import { awaitsGrade, isUnjudged, notGradedMessage, problemsOf } from "./formats";

export interface ScoresFiles {
  readonly forPrograms: string;
  readonly forSpreadsheets: string;
}

/**
 * @param ungraded the learners whose submissions were not reached before the batch was interrupted
 * @param separator between the cells of the file for spreadsheets
 */
export function scoresFiles(
  results: readonly SubmissionResult[],
  ungraded: readonly string[] = [],
  separator = ",",
): ScoresFiles {
  const table = scoresTable(results, ungraded);
  return { forPrograms: formulaSafeCsv(table), forSpreadsheets: spreadsheetFile(table, separator) };
}

function scoresTable(results: readonly SubmissionResult[], ungraded: readonly string[]): readonly (readonly Cell[])[] {
  const ids = [...new Set(results.flatMap(({ exercises }) => exercises.map(({ id }) => id)))].toSorted();
  const costIn = ({ exercises }: SubmissionResult, id: string): Measure | undefined =>
    costOf(exercises.find((exercise) => exercise.id === id) ?? { checks: [] });
  const designs = ids.filter((id) => results.some((result) => costIn(result, id)));
  const costColumns = designs.flatMap((id) => [`${id} cost`, `${id} par`]);
  const extraColumns = ["name", "id", "handed_in_at", "late", "points_by_hand", "comment", "total", ...costColumns];
  const header = ["learner", "score", "max_score", "sandbox", ...ids, "problems", "not_handed_in", ...extraColumns];
  const rows = results.map((result): Cell[] => {
    const { learner, maxScore, sandbox, exercises } = result;
    // "Unjudged" means that checks timed out, so the score is not final.
    const score = isUnjudged(result) ? "" : result.score;
    const byId = new Map(exercises.map((exercise) => [exercise.id, exercise.unjudged ? "" : exercise.score]));
    const missing = exercises.filter((exercise) => exercise.missing).map(({ id }) => id);
    const scores = ids.map((id) => byId.get(id) ?? 0);
    const { name = "", id = "", handedIn, late = "", byHand } = result;
    const time = handedIn === undefined ? "" : formatLocalTime(handedIn);
    const extraCells = [
      name,
      id,
      time,
      late,
      byHand?.points ?? "",
      byHand?.comment ?? "",
      awaitsGrade(result) ? "" : totalOf(result),
      ...designs.map((design) => costIn(result, design)).flatMap((cost) => [cost?.value ?? "", cost?.par ?? ""]),
    ];
    return [
      learner,
      score,
      maxScore,
      sandbox,
      ...scores,
      problemsOf(result).join("; "),
      missing.join("; "),
      ...extraCells,
    ];
  });
  const ungradedRows = ungraded.map((learner) => [
    learner,
    "",
    "",
    "",
    ...ids.map(() => ""),
    notGradedMessage,
    "",
    ...extraColumns.map(() => ""),
  ]);
  return [header, ...rows, ...ungradedRows];
}
