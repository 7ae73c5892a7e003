/** Tables that belong to the teacher: the grader only adds rows to them. */
import { readIfPresent, writeAtomically } from "../../work/disk/files";
import { byteOrderMark, spreadsheetFile, spreadsheetRows } from "../reports/csv";
import { textOf } from "../submissions/gather";
import { withoutZeros } from "./people";
import { readTable } from "./table";
import type { Columns } from "./table";

type Values<Column extends string> = { readonly [column in Column]: string };

/**
 * Appends the rows whose key is new, in the file's own format. Existing rows are unchanged.
 * @param columns in the order for a new file
 * @param newSeparator the separator for a new file
 */
export async function addRows<Column extends string>(
  path: string,
  columns: Columns<Column>,
  key: Column,
  rows: readonly Values<Column>[],
  newSeparator = ",",
): Promise<void> {
  const names = Object.keys(columns) as Column[];
  const bytes = await readIfPresent(path);
  if (bytes === null || bytes.length === 0) {
    const cells = rows.map((row) => names.map((name) => row[name]));
    return await writeAtomically(path, spreadsheetFile([names, ...cells], newSeparator));
  }
  const { cells, header, places, rows: given, separator } = readTable(bytes, columns);
  // A spreadsheet may have turned 00123 into 123.
  const plain = (text: string): string => (/^\d+$/.test(text) ? withoutZeros(text) : text);
  const known = new Set(given.map(({ values }) => plain(values[key])));
  const fresh = rows.filter((row) => !known.has(plain(row[key])));
  if (places[key] === -1 || fresh.length === 0) return;
  const added = fresh.map((row) =>
    cells[header]!.map((_, place) => {
      const name = names.find((one) => places[one] === place);
      return name === undefined ? "" : row[name];
    }),
  );
  const text = textOf(bytes).text.toString("utf8").replace(byteOrderMark, "");
  const lineEnd = /\r\n?|\n/.exec(text)?.[0] ?? "\r\n";
  const gap = /[\r\n]$/.test(text) ? "" : lineEnd;
  // Always UTF-8, which can encode every name, with a byte order mark for Excel.
  await writeAtomically(path, byteOrderMark + text + gap + spreadsheetRows(added, { separator, lineEnd }));
}
