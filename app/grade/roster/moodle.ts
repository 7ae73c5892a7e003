/**
 * Recognises Moodle's grading worksheet in any language, by its two "last modified" columns (submission and grade),
 * whose names differ only in the parentheses.
 *
 * Source: Moodle, mod/assign/gradingtable.php, and its language packs.
 */
import { plainWord } from "./table";

/** The worksheet's column indexes. */
export interface WorksheetPlaces {
  /** `Participant 123`. */
  readonly identifier: number;
  /** The group's name; -1 without group submissions. */
  readonly group: number;
  readonly grade: number;
  /** The maximum grade; -1 if the assignment uses a scale. */
  readonly most: number;
  /** When the work was handed in. */
  readonly submitted: number;
  /** The feedback comments; -1 if there is no such column. */
  readonly comments: number;
}

const words = {
  grade: /^(grade|bewertung|note|calificacion|nota|valutazione|beoordeling|cijfer|ocena|hodnoceni|betyg)$/,
  most: /^(maximumgrade|bestwertung|notemaximale|calificacionmaxima|notamaxima|valutazionemassima|maximumcijfer)$/,
  group: /^(group|gruppe|groupe|grupo|gruppo|groep|grupa|skupina|grupp|grup)$/,
  comments:
    /^(feedbackcomments|feedbackalskommentare?|feedbackparcommentaires?|commentairesdefeedback|comentariosderetroalimentacion)$/,
};

/** @returns undefined where the row is not the header of a worksheet */
export function worksheetPlaces(rows: readonly (readonly string[])[], header: number): WorksheetPlaces | undefined {
  const head = rows[header] ?? [];
  // Canvas may also have two columns of one name, but its first column has names, not numbered identifiers.
  const identifiers = rows.slice(header + 1).flatMap(([first = ""]) => (first.trim() === "" ? [] : [first.trim()]));
  if (!identifiers.every((text) => /^\D*\d+$/.test(text))) return undefined;
  const halves = head.map((cell) => /^(.+?)\s*\(.+\)$/.exec(cell.trim())?.[1]);
  const changed = halves.findLastIndex((half, index) => half !== undefined && halves.indexOf(half) < index);
  const alone = head.findIndex((cell) => /^last modified \(grade\)$/i.test(cell.trim()));
  if (changed === -1 && alone === -1) return undefined;
  const submitted = changed === -1 ? -1 : halves.indexOf(halves[changed]);
  const named = head.map(plainWord);
  const place = (form: RegExp): number => named.findIndex((name) => form.test(name));
  // Between the grade and the time are its maximum and whether it can be changed.
  const grade = place(words.grade) === -1 ? submitted - 3 : place(words.grade);
  if (grade < 1) return undefined;
  const most = place(words.most) === -1 && submitted - grade === 3 ? submitted - 2 : place(words.most);
  const comments = place(words.comments) === -1 && changed === head.length - 2 ? changed + 1 : place(words.comments);
  return { identifier: 0, group: place(words.group), grade, most, submitted, comments };
}
