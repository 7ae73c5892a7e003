/**
 * Reads CSV tolerantly: any common separator and encoding, a title above the header, empty rows. Columns are identified
 * by name.
 */
import { dsvFormat } from "d3-dsv";
import { unescapeCell } from "../reports/csv";
import { toUtf8 } from "../../work/disk/encoding";

/** A pattern for each column's name, matched in lower case without accents, spaces or punctuation. */
export type Columns<Column extends string> = { readonly [column in Column]: RegExp };

export interface Row<Column extends string> {
  /** The 1-based line number in the file. */
  readonly line: number;
  /** The trimmed cell values, as a spreadsheet shows them. Empty for a missing column. */
  readonly values: { readonly [column in Column]: string };
}

export interface Table<Column extends string> {
  readonly separator: string;
  /** All rows of the file, as they are. */
  readonly cells: readonly (readonly string[])[];
  /** An index into `cells`, or -1. */
  readonly headerIndex: number;
  /** Each column's index, or -1. */
  readonly columnIndexes: { readonly [column in Column]: number };
  /** The non-empty rows below the header, with their values by column name. */
  readonly rows: readonly Row<Column>[];
  /** The file's line number of the first row in `cells`. */
  readonly firstLine: number;
  /** Whether the character encoding was guessed. */
  readonly isEncodingGuessed: boolean;
}

/** The number of rows that are searched for the header. */
export const maxHeaderSearchRows = 20;

export function readTable<Column extends string>(bytes: Buffer, columns: Columns<Column>): Table<Column> {
  const { text, isGuessed } = toUtf8(bytes);
  const content = text.toString("utf8").replace(/^\uFEFF/, "");
  // Excel's convention: a first line such as `sep=;` declares the separator.
  const [separatorLine, declaredSeparator] = /^"?sep=(.)"?\r?\n/i.exec(content) ?? [""];
  const firstLine = separatorLine === "" ? 1 : 2;
  const body = content.slice(separatorLine.length);
  const separators = declaredSeparator === undefined ? [",", ";", "\t", "|"] : [declaredSeparator];
  const candidates = separators.map((separator) => ({ separator, ...findHeader(parseRows(body, separator), columns) }));
  const best = candidates.toSorted((a, b) => b.matchCount - a.matchCount || b.maxRowLength - a.maxRowLength)[0]!;
  const { separator, cells, headerIndex, columnIndexes } = best;
  const rows = cells.flatMap((row, index) => {
    const isEmpty = row.every((cell) => cell.trim() === "");
    return index <= headerIndex || isEmpty ? [] : [{ line: index + firstLine, values: valuesOf(row, columnIndexes) }];
  });
  return { separator, cells, headerIndex, columnIndexes, rows, firstLine, isEncodingGuessed: isGuessed };
}

/** A table that was copied from a chat or a wiki may have a Markdown fence around it. */
const isFence = (row: readonly string[]): boolean => /^(?:`{3,}|~{3,}) ?\w*$/.test(row.join("").trim());

const parseRows = (text: string, separator: string): string[][] =>
  dsvFormat(separator)
    .parseRows(text.replaceAll(/\r\n?/g, "\n"))
    .map((row) => (isFence(row) ? [""] : row));

/** Finds the header: the first row with the most recognised column names. */
function findHeader<Column extends string>(
  cells: readonly (readonly string[])[],
  columns: Columns<Column>,
): Pick<Table<Column>, "cells" | "headerIndex" | "columnIndexes"> & {
  readonly matchCount: number;
  readonly maxRowLength: number;
} {
  const indexesByRow = cells.slice(0, maxHeaderSearchRows).map((row) => findColumns(row, columns));
  const matchCounts = indexesByRow.map(
    (columnIndexes) => Object.values(columnIndexes).filter((index) => index !== -1).length,
  );
  const maxMatches = Math.max(0, ...matchCounts);
  const headerIndex = maxMatches === 0 ? -1 : matchCounts.indexOf(maxMatches);
  const maxRowLength = Math.max(0, ...cells.map((row) => row.length));
  return {
    cells,
    headerIndex,
    columnIndexes: indexesByRow[headerIndex] ?? findColumns([], columns),
    matchCount: maxMatches,
    maxRowLength,
  };
}

function findColumns<Column extends string>(
  row: readonly string[],
  columns: Columns<Column>,
): Table<Column>["columnIndexes"] {
  const names = row.map((cell) => normaliseName(unescapeCell(cell)));
  const entries = (Object.entries(columns) as [Column, RegExp][]).map(([column, pattern]) => [
    column,
    names.findIndex((name) => pattern.test(name)),
  ]);
  return Object.fromEntries(entries) as Table<Column>["columnIndexes"];
}

function valuesOf<Column extends string>(
  row: readonly string[],
  columnIndexes: Table<Column>["columnIndexes"],
): Row<Column>["values"] {
  const entries = (Object.entries(columnIndexes) as [Column, number][]).map(([column, index]) => [
    column,
    unescapeCell(row[index] ?? "").trim(),
  ]);
  return Object.fromEntries(entries) as Row<Column>["values"];
}

/** Normalises a name for comparison, so that `E-Mail address` equals `email_address`. */
export const normaliseName = (text: string): string =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, "");
