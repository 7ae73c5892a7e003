/**
 * Scores for the gradebook of the platform that the roster comes from. The exported file is filled in, because it
 * already has the platform's ids for the learners.
 *
 * Sources: Canvas, lib/gradebook_exporter.rb and gradebook_importer.rb; Moodle,
 * mod/assign/feedback/offline/locallib.php.
 */
import type { SubmissionResult } from "../../../lib/grade/result";
import { csvFile } from "../reports/csv";
import { awaitsGrade, problemsOf } from "../reports/formats";
import { xml } from "../../course/xml";
import { totalOf } from "./class";
import { worksheetPlaces } from "./moodle";
import type { WorksheetPlaces } from "./moodle";
import type { Roster } from "./people";
import { plainWord } from "./table";

export interface Gradebook {
  readonly platform: "Canvas" | "Moodle";
  /** The file to import. */
  readonly text: string;
  /** A note for the teacher to read before importing. */
  readonly remark: string;
}

/**
 * @param results by the line of the roster
 * @param assignment its name in the gradebook. Default: the only one that there is, or a new one
 * @returns nothing where the roster is no export of a platform
 */
export function gradebookOf(
  { table }: Roster,
  results: ReadonlyMap<number, SubmissionResult>,
  assignment?: string,
): Gradebook | undefined {
  const { cells, header, firstLine } = table;
  const head = (cells[header] ?? []).map((cell) => cell.trim());
  const resultAt = (index: number): SubmissionResult | undefined => results.get(header + 1 + index + firstLine);
  const file: Filled = { head, rows: cells.slice(header + 1), resultAt };
  // Canvas has names in one column or, depending on the account's settings, in two.
  if (/^(student|lastname,firstname),id(,|$)/i.test(head.join(",")) && head.some(isSection))
    return canvas(file, assignment);
  const places = worksheetPlaces(cells, header);
  return places === undefined ? undefined : worksheet(file, places);
}

interface Filled {
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
  resultAt(index: number): SubmissionResult | undefined;
}

const hasText = (row: readonly string[]): boolean => row.some((cell) => cell.trim() !== "");
const isSection = (cell: string): boolean => /^section$/i.test(cell);

/** A learner with neither an answer nor manual points gets no grade, so the platform's own policy applies. */
function gradeOf(result: SubmissionResult | undefined): number | undefined {
  if (result === undefined || awaitsGrade(result)) return undefined;
  const isGraded = result.exercises.some(({ missing }) => !missing) || (result.byHand?.points ?? 0) !== 0;
  return isGraded ? totalOf(result) : undefined;
}

/** Scales points to the platform's maximum. */
function scaled(points: number, maxScore: number, stated: number): number {
  return stated > 0 && maxScore > 0 ? Math.round((100 * points * stated) / maxScore) / 100 : points;
}

/** Fills in a Canvas gradebook. The identity columns stay; other assignments are omitted, so they cannot change. */
function canvas({ head, rows, resultAt }: Filled, assignment: string | undefined): Gradebook {
  const own = head.findIndex(isSection) + 1;
  const existing = head.slice(own).filter((cell) => / \(\d+\)$/.test(cell));
  const called = (cell: string): string => plainWord(cell.replace(/ \(\d+\)$/, ""));
  const wanted = assignment === undefined ? undefined : existing.find((cell) => called(cell) === plainWord(assignment));
  const column =
    wanted ?? (assignment === undefined && existing.length === 1 ? existing[0]! : (assignment ?? "distlab"));
  const place = head.indexOf(column);
  const isMaximum = (row: readonly string[]): boolean => /^\s*points possible/i.test(row[0] ?? "");
  const maximum = maximumOf(rows, resultAt);
  const stated = place === -1 ? maximum : numberOf(rows.find(isMaximum)?.[place]);
  const filled = rows.map((row, index) => {
    const kept = place === -1 ? "" : (row[place] ?? "");
    const result = resultAt(index);
    const points = gradeOf(result);
    const grade = result === undefined || points === undefined ? kept : scaled(points, result.maxScore, stated);
    return [
      ...head.slice(0, own).map((_, cell) => row[cell] ?? ""),
      isMaximum(row) ? (place === -1 ? String(maximum) : kept) : grade,
    ];
  });
  const isNew = place === -1;
  return {
    platform: "Canvas",
    text: csvFile([[...head.slice(0, own), column], ...filled.filter((row) => hasText(row.map(String)))]),
    remark: isNew
      ? `Canvas will ask whether to create the assignment "${column}"; to use an existing one, name it with --assignment`
      : `it fills in "${column}"${stated > 0 && stated !== maximum ? `; ${scaling(maximum, stated, "Canvas")}` : ""}`,
  };
}

const scaling = (maximum: number, stated: number, platform: string): string =>
  `the grades are scaled from ${maximum} points to ${stated}, the assignment's maximum in ${platform}`;

function maximumOf(rows: Filled["rows"], resultAt: Filled["resultAt"]): number {
  return Math.max(0, ...rows.map((_, index) => resultAt(index)?.maxScore ?? 0));
}

/** Fills in a Moodle worksheet. Moodle requires commas, UTF-8 and its original columns. */
function worksheet({ head, rows, resultAt }: Filled, { grade, most, comments }: WorksheetPlaces): Gradebook {
  const filled = rows.map((row, index) => {
    const result = resultAt(index);
    const points = gradeOf(result);
    if (result === undefined || (points === undefined && result.byHand === undefined)) return row;
    const cells = [...row];
    if (points !== undefined) cells[grade] = String(scaled(points, result.maxScore, numberOf(row[most])));
    if (comments !== -1) cells[comments] = withOwn(row[comments] ?? "", commentOn(result));
    return cells;
  });
  const maximum = maximumOf(rows, resultAt);
  const stated = numberOf(rows.find(hasText)?.[most]) || maximum;
  return {
    platform: "Moodle",
    text: csvFile([head, ...filled.filter(hasText)]),
    remark: `${stated === maximum ? "" : `${scaling(maximum, stated, "Moodle")}. `}${newerGrades}`,
  };
}

/**
 * Without this option, Moodle skips every learner whose grade or feedback has changed since the worksheet was
 * downloaded.
 */
const newerGrades =
  'In Moodle, choose Upload grading worksheet and tick "Allow updating records that have been modified more recently in ' +
  'Moodle than in the spreadsheet"';

const numberOf = (text = ""): number => Number(text.replace(",", "."));

/** Marks the start of the generated comment, which the next run replaces. */
const heading = "Results:";

/** Puts the generated comment below any text that the teacher has typed into Moodle. */
function withOwn(typed: string, comment: string): string {
  const at = typed.lastIndexOf(`${heading}<br>`);
  const own = (at === -1 ? typed : typed.slice(0, at)).replace(/(<br>\s*)+$/, "").trim();
  return [...(own === "" ? [] : [own]), heading, comment].join("<br>");
}

/** The feedback comment, as HTML for Moodle. */
function commentOn(result: SubmissionResult): string {
  const scores = result.exercises.map(({ title, score, maxScore }) => `${title}: ${score} of ${maxScore} points`);
  const failed = result.exercises.flatMap(({ checks, problems, missing }) =>
    missing || problems.length > 0 ? [] : checks.filter(({ passed }) => !passed).slice(0, 1),
  );
  const reasons = failed.map(({ name, message }) => `${name}: ${message}`);
  const own = result.byHand?.comment ?? "";
  return [...(own === "" ? [] : [own]), ...scores, ...reasons, ...problemsOf(result)].map(xml).join("<br>");
}
