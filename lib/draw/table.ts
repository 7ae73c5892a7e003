/** Tables: rows of named values, with units in the headers and numbers aligned at the right. */
import { ownField } from "../model/data";
import { option, readOptions } from "../options/table";
import type { OptionsOf } from "../options/table";
import type { Drawing, MimeBundle } from "./drawing";
import { textual } from "./drawing";
import { escaped } from "./element";
import { columns as widthOf, padEnd, padStart } from "./measure";
import { fingerprint } from "./player/fingerprint";
import { tableMimeType } from "./player/model";
import { rememberRun } from "./player/recent";
import { TableVerdict } from "./verdict";
import { data, list, number } from "./words";
import type { Data } from "../model/data";

/** A cell's value. `undefined` is an empty cell. */
export type TableCell = Data | undefined;
/** A row: its cells by the names of their columns. */
export type TableRow = { readonly [column: string]: TableCell };

/** One column of a table. */
export interface TableColumn {
  /** The field of the rows that it shows. */
  readonly name: string;
  /** Its header. Default: the field's name in words (`latencyMs` → `latency (ms)`). */
  readonly title?: string;
  /** Its unit, in brackets after the title. */
  readonly unit?: string;
  /** How many significant digits numbers have. Default 4. */
  readonly digits?: number;
  /** A custom formatter for the column's values. */
  readonly format?: (value: TableCell, row: TableRow) => string;
}

const tableOptions = {
  /** Which fields to show, in which order: names, or names with how they are shown. Default: all, as they come. */
  columns: option.any<readonly (string | TableColumn)[]>().optional(),
  caption: option.any<string>().optional(),
};

/** Which columns a table has, and its caption. */
export interface TableOptions extends OptionsOf<typeof tableOptions> {}

interface Ready {
  readonly heads: readonly string[];
  readonly numeric: readonly boolean[];
  readonly cells: readonly (readonly string[])[];
  readonly caption: string | undefined;
  readonly verdicts: readonly { readonly row: number; readonly column: number; readonly verdict: TableVerdict }[];
}

/**
 * A table of rows. A cell that is a `verdict`, or a text that begins with ✓ or ✗, is green or red.
 * @throws RangeError where `columns` names a field that no row has
 * @example
 * table([{ node: "A", role: "leader" }]).toString().includes("leader"); // → true
 */
export function table(rows: readonly object[], options: TableOptions = {}): Drawing {
  readOptions(tableOptions, options);
  const ready = prepared(rows as readonly TableRow[], options);
  return textual(
    () => ({ ...playable(ready), "text/html": html(ready), "text/markdown": markdown(ready) }),
    () => text(ready),
  );
}

function prepared(rows: readonly TableRow[], options: TableOptions): Ready {
  if (!Array.isArray(rows)) throw new TypeError(`rows is ${typeof rows}; it must be a list of objects`);
  const known = [...new Set(rows.flatMap((row) => Object.keys(row)))];
  const shown = (options.columns ?? known).map((column) => (typeof column === "string" ? { name: column } : column));
  for (const { name } of shown) {
    if (rows.length > 0 && !known.includes(name)) {
      throw new RangeError(`columns has ${JSON.stringify(name)}; the rows have ${list(known)}`);
    }
  }
  const numeric = shown.map(({ name }) =>
    rows.every((row) => ["undefined", "number"].includes(typeof (ownField(row, name) ?? undefined))),
  );
  const columns = shown.map((column, at) => {
    const texts = rows.map((row) => cellText(row, column));
    return numeric[at] && column.format === undefined ? groupedAlike(texts) : texts;
  });
  return {
    heads: shown.map((column) => headOf(column)),
    numeric,
    cells: rows.map((_, at) => columns.map((texts) => texts[at]!)),
    caption: options.caption,
    verdicts: rows.flatMap((cells, row) =>
      shown.flatMap(({ name }, column) => {
        const verdict: unknown = ownField(cells, name);
        return verdict instanceof TableVerdict ? [{ row, column, verdict }] : [];
      }),
    ),
  };
}

/** The table for a page that can play the runs of its verdicts, which the kernel knows by their names. */
function playable({ heads, numeric, cells, caption = "", verdicts }: Ready): MimeBundle {
  const runs = verdicts.flatMap(({ row, column, verdict }) => {
    const { run, drawn = {} } = verdict.options;
    if (run === undefined) return [];
    const name = fingerprint(JSON.stringify([row, column, run.trace.events]));
    rememberRun(name, { run, options: drawn });
    return [{ row, column, name }];
  });
  return runs.length === 0 ? {} : { [tableMimeType]: { heads, numeric, cells, caption, runs } };
}

/** Numbers of four digits have a comma where others in their column have one: 7,193 above 16,635. */
function groupedAlike(texts: readonly string[]): readonly string[] {
  return texts.some((one) => one.includes(","))
    ? texts.map((one) => one.replace(/^(−?\d)(?=\d{3}(?:\.|$))/, "$1,"))
    : texts;
}

function headOf(column: TableColumn): string {
  const title = column.title ?? titleOf(column.name, column.unit === undefined);
  return column.unit === undefined ? title : `${title} (${column.unit})`;
}

const unitsInNames: { readonly [suffix: string]: string } = {
  Ms: "ms",
  Bytes: "bytes",
  Percent: "%",
  Ppm: "ppm",
  Seconds: "s",
};

/** `medianMs` → `median (ms)`, `acksSent` → `acks sent`. */
export function titleOf(name: string, withUnit = true): string {
  const unit = withUnit
    ? Object.entries(unitsInNames).find(([suffix]) => name.endsWith(suffix) && name.length > suffix.length)
    : undefined;
  const stem = unit ? name.slice(0, -unit[0].length) : name;
  const words = /^[a-z][A-Za-z0-9]*$/.test(stem) ? stem.replace(/([a-z0-9])([A-Z])/g, "$1 $2").toLowerCase() : stem;
  return unit ? `${words} (${unit[1]})` : words;
}

function cellText(row: TableRow, column: TableColumn): string {
  const value = ownField(row, column.name);
  if (column.format) return column.format(value, row);
  if (value === undefined || value === null) return "";
  if (value instanceof TableVerdict) return value.toString();
  if (typeof value === "number") return number(value, column.digits ?? 4);
  // Strings get a higher limit, so that sentences are not truncated.
  return data(value, typeof value === "string" ? 240 : 80);
}

function text({ heads, numeric, cells, caption }: Ready): string {
  const widths = heads.map((head, index) => Math.max(widthOf(head), ...cells.map((row) => widthOf(row[index]!))));
  const line = (row: readonly string[]): string =>
    row
      .map((cell, index) => (numeric[index] ? padStart : padEnd)(cell, widths[index]!))
      .join("  ")
      .trimEnd();
  const rule = widths.map((width) => "─".repeat(width)).join("  ");
  const lines = [line(heads), rule, ...cells.map((row) => line(row))];
  return (caption === undefined ? lines : [caption, "", ...lines]).join("\n");
}

function markdown({ heads, numeric, cells, caption }: Ready): string {
  const line = (row: readonly string[]): string =>
    `| ${row.map((cell) => cell.replaceAll("\\", "\\\\").replaceAll("|", "\\|").replaceAll("<", "&lt;").replace(/\s+/g, " ")).join(" | ")} |`;
  const rule = `| ${numeric.map((right) => (right ? "---:" : "---")).join(" | ")} |`;
  const lines = [line(heads), rule, ...cells.map((row) => line(row))];
  return (caption === undefined ? lines : [`*${caption.replaceAll("*", "\\*")}*`, "", ...lines]).join("\n");
}

/**
 * The page has both colours for its light and its dark theme. The fallback values can be read on white and on black.
 */
const colours: { readonly [sign: string]: string } = {
  "✓": ";color:var(--good,#1f8a55)",
  "✗": ";color:var(--bad,#dc3b32)",
};

/** Plain markup: classic notebooks, GitHub and our page each give it their own look. */
function html({ heads, numeric, cells, caption }: Ready): string {
  const style = (index: number, item: string): string =>
    ` style="text-align:${numeric[index] ? "right" : "left"}${colours[item.charAt(0)] ?? ""}"`;
  const row = (tag: string, items: readonly string[], scope = ""): string =>
    `<tr>${items.map((item, index) => `<${tag}${scope}${style(index, item)}>${escaped(item)}</${tag}>`).join("")}</tr>`;
  const title = caption === undefined ? "" : `<caption style="text-align:left">${escaped(caption)}</caption>`;
  return `<table>${title}<thead>${row("th", heads, ' scope="col"')}</thead><tbody>${cells.map((cellsOfRow) => row("td", cellsOfRow)).join("")}</tbody></table>`;
}
