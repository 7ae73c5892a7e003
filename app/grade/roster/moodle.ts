/**
 * Recognises Moodle's grading worksheet in any language, by its two "last modified" columns (submission and grade),
 * whose names differ only in the parentheses.
 *
 * Source: Moodle, mod/assign/gradingtable.php, and its language packs.
 */
import { normaliseName } from "./table";

/** The worksheet's column indexes. */
export interface WorksheetColumns {
  /** The column with texts such as `Participant 123`. */
  readonly identifier: number;
  /** The group's name; -1 without group submissions. */
  readonly group: number;
  readonly grade: number;
  /** The maximum grade; -1 if the assignment uses a scale. */
  readonly maxGrade: number;
  /** The submission time; -1 if there is no such column. */
  readonly submitted: number;
  /** The feedback comments; -1 if there is no such column. */
  readonly comments: number;
}

const headingPatterns = {
  grade: /^(grade|bewertung|note|calificacion|nota|valutazione|beoordeling|cijfer|ocena|hodnoceni|betyg)$/,
  maxGrade: /^(maximumgrade|bestwertung|notemaximale|calificacionmaxima|notamaxima|valutazionemassima|maximumcijfer)$/,
  group: /^(group|gruppe|groupe|grupo|gruppo|groep|grupa|skupina|grupp|grup)$/,
  comments:
    /^(feedbackcomments|feedbackalskommentare?|feedbackparcommentaires?|commentairesdefeedback|comentariosderetroalimentacion)$/,
};

/** Locates the worksheet's columns. Returns undefined if row `header` is not a worksheet's header. */
export function findWorksheetColumns(
  rows: readonly (readonly string[])[],
  header: number,
): WorksheetColumns | undefined {
  const headerRow = rows[header] ?? [];
  // Canvas may also have two columns of one name, but its first column has names, not numbered identifiers.
  const identifiers = rows.slice(header + 1).flatMap(([first = ""]) => (first.trim() === "" ? [] : [first.trim()]));
  if (!identifiers.every((text) => /^\D*\d+$/.test(text))) return undefined;
  // Chinese and Japanese headings have full-width brackets.
  const prefixes = headerRow.map((cell) => /^(.+?)\s*\(.+\)$/.exec(cell.normalize("NFKC").trim())?.[1]);
  const gradeModifiedIndex = prefixes.findLastIndex(
    (prefix, index) => prefix !== undefined && prefixes.indexOf(prefix) < index,
  );
  const englishGradeModifiedIndex = headerRow.findIndex((cell) => /^last modified \(grade\)$/i.test(cell.trim()));
  if (gradeModifiedIndex === -1 && englishGradeModifiedIndex === -1) return undefined;
  const submitted = gradeModifiedIndex === -1 ? -1 : prefixes.indexOf(prefixes[gradeModifiedIndex]);
  const headings = headerRow.map(normaliseName);
  const findColumn = (pattern: RegExp): number => headings.findIndex((name) => pattern.test(name));
  // Fall back to Moodle's column order: grade, maximum grade, "grade can be changed", submission time.
  const grade = findColumn(headingPatterns.grade) === -1 ? submitted - 3 : findColumn(headingPatterns.grade);
  if (grade < 1) return undefined;
  const maxGrade =
    findColumn(headingPatterns.maxGrade) === -1 && submitted - grade === 3
      ? submitted - 2
      : findColumn(headingPatterns.maxGrade);
  const comments =
    findColumn(headingPatterns.comments) === -1 && gradeModifiedIndex === headerRow.length - 2
      ? gradeModifiedIndex + 1
      : findColumn(headingPatterns.comments);
  return { identifier: 0, group: findColumn(headingPatterns.group), grade, maxGrade, submitted, comments };
}
