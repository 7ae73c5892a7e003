/** Formats the grading reports' tables as CSV. Source: RFC 4180, "Definition of the CSV Format". */

export type Cell = string | number;

/** Without a byte order mark, Excel reads UTF-8 in the system's code page. */
export const byteOrderMark = "\uFEFF";

/** The delimiters of a CSV file. */
export interface CsvDelimiters {
  readonly separator: string;
  readonly lineEnd: string;
}

/** Plain CSV for other programs, with no formula escaping. */
export const csvFile = (
  rows: readonly (readonly Cell[])[],
  { separator, lineEnd }: CsvDelimiters = { separator: ",", lineEnd: "\r\n" },
): string =>
  rows.map((row) => row.map((cell) => quoteField(String(cell), separator)).join(separator) + lineEnd).join("");

/** CSV for programs, guarded against formula injection in case it is opened in a spreadsheet. */
export const formulaSafeCsv = (rows: readonly (readonly Cell[])[]): string =>
  csvFile(
    rows.map((row) =>
      row.map((cell) => (/^[=+\-@\t\r]/.test(String(cell)) && typeof cell === "string" ? `'${cell}` : cell)),
    ),
  );

/**
 * CSV for Excel and LibreOffice, escaped so that they show every text literally.
 * @param separator with a semicolon, numbers get a decimal comma, as in most of Europe
 */
export function spreadsheetFile(rows: readonly (readonly Cell[])[], separator = ","): string {
  const formatCell = (cell: Cell): Cell =>
    typeof cell === "number" && separator === ";"
      ? decimalComma(cell)
      : typeof cell === "string"
        ? escapeAsText(cell)
        : cell;
  return (
    byteOrderMark +
    csvFile(
      rows.map((row) => row.map(formatCell)),
      { separator, lineEnd: "\r\n" },
    )
  );
}

const decimalComma = (number: number): string => String(number).replace(".", ",");

/** Rows to append to a `spreadsheetFile`. */
export const spreadsheetRows = (rows: readonly (readonly Cell[])[], delimiters?: CsvDelimiters): string =>
  csvFile(
    rows.map((row) => row.map((cell) => (typeof cell === "string" ? escapeAsText(cell) : cell))),
    delimiters,
  );

const quoteField = (text: string, separator: string): string =>
  /[",;\r\n]/.test(text) || text.includes(separator) ? `"${text.replaceAll('"', '""')}"` : text;

const monthPrefixes =
  "jan|ene|feb|fev|fév|mar|mär|mrz|apr|avr|abr|may|mai|jun|jui|jul|aug|ago|aoû|sep|oct|okt|nov|dec|dez|dic|déc";

/** Texts that spreadsheets convert automatically: formulas, numbers, dates and truth values. */
const autoConvertedPatterns = [
  /^[=+\-@\t\r]/,
  /^[\d\s.,:;/+\-%$€£()'’]*\d[\d\s.,:;/+\-%$€£()'’]*(e[+-]?\d+|[ap]m?)?$/i,
  new RegExp(
    `^\\d*[\\s./-]*(${monthPrefixes})\\p{L}*[\\s./,-]*\\d[\\d\\s./,:-]*$|^\\d+[\\s./-]*(${monthPrefixes})\\p{L}*[\\s./,-]*$`,
    "iu",
  ),
  /^(true|false|wahr|falsch|vrai|faux|verdadero|falso)$/i,
];

/** The longest string literal that a formula allows. */
const maxLiteralLength = 255;

/**
 * Wraps a text that would be converted as `="…"`, so that 00123 keeps its zeros and still works in lookups. A text too
 * long for that gets a leading apostrophe.
 */
function escapeAsText(text: string): string {
  if (!autoConvertedPatterns.some((pattern) => pattern.test(text))) return text;
  return text.length > maxLiteralLength ? `'${text}` : `="${text.replaceAll('"', '""').replaceAll(/\s/g, " ")}"`;
}

/** Unwraps a cell of the form `="…"`. */
export function unescapeCell(cell: string): string {
  const [, text] = /^="((?:[^"]|"")*)"$/s.exec(cell) ?? [];
  return text === undefined ? cell : text.replaceAll('""', '"');
}
