/** Short formatting of values: truncation of long values, and diffs between two values. */
import { sameData } from "../model/data";
import type { Data } from "../protocol";
import { kindOf } from "../step";
import { dataText, messageText } from "./text";

type Fields = { readonly [field: string]: Data };

const isList = (value: Data | undefined): value is readonly Data[] => Array.isArray(value);
const isFields = (value: Data | undefined): value is Fields =>
  typeof value === "object" && value !== null && !isList(value);

/** As `dataText`, in about `width` characters at most. The longest parts are cut first, so numbers stay. */
export function briefData(value: Data, width: number): string {
  const whole = dataText(value);
  if (whole.length <= (typeof value === "string" ? Math.min(width, 81) : width)) return whole;
  if (isList(value)) return briefList(value, width);
  if (isFields(value)) return width < 16 ? "{…}" : `{${briefFields(Object.entries(value), ": ", width).join(", ")}}`;
  const half = Math.min(40, Math.max(6, width >> 1));
  return whole.length <= 2 * half + 1 ? whole : `${whole.slice(0, half)}…${whole.slice(-half)}`;
}

/** As `messageText`, in about `width` characters at most. */
export function briefMessage(message: Data, width: number): string {
  const whole = messageText(message);
  if (whole.length <= width) return whole;
  if (!isFields(message)) return briefData(message, width);
  const kind = kindOf(message);
  const fields = Object.entries(message).filter(([name]) => name !== "kind");
  return [kind, ...briefFields(fields, "=", width - kind.length)].join(" ");
}

/** Abbreviates a list. It prefers the last item, which is usually the newest. */
function briefList(items: readonly Data[], width: number): string {
  if (width < 28) return `[${items.length} ${items.length === 1 ? "item" : "items"}]`;
  if (items.length * 28 <= width || items.length === 1) {
    return `[${items.map((item) => briefData(item, width / items.length - 2)).join(", ")}]`;
  }
  return `[… ${items.length - 1} more, ${briefData(items.at(-1)!, width - 14)}]`;
}

function briefFields(fields: readonly (readonly [string, Data])[], sign: string, width: number): readonly string[] {
  const shown = fields.slice(0, Math.max(6, width >> 3));
  const lengths = shown.map(([, value]) => dataText(value).length).toSorted((one, other) => one - other);
  let left = width - shown.reduce((sum, [name]) => sum + name.length + sign.length + 1, 0);
  // Short values are written whole, and the others share what is left.
  while (lengths.length > 1 && lengths[0]! <= left / lengths.length) left -= lengths.shift()!;
  const each = Math.max(8, left / lengths.length);
  const texts = shown.map(([name, value]) => `${name}${sign}${briefData(value, each)}`);
  return shown.length < fields.length ? [...texts, "…"] : texts;
}

/** The maximum width of a value in a diff, in characters. */
const valueWidth = 140;

/**
 * A field-by-field diff: `term 1 → 2`, `log gains [x]`.
 * @param path the value's name; if empty, field names get no prefix
 */
export function differences(before: Data | undefined, after: Data | undefined, path = ""): readonly string[] {
  if (before === after) return [];
  const named = (text: string): readonly string[] => [path === "" ? text : `${path} ${text}`];
  if (isFields(before) && isFields(after)) {
    const names = [...new Set([...Object.keys(after), ...Object.keys(before)])];
    const own = (fields: Fields, name: string): Data | undefined =>
      Object.hasOwn(fields, name) ? fields[name] : undefined;
    return names.flatMap((name) => differences(own(before, name), own(after, name), path ? `${path}.${name}` : name));
  }
  if (isList(before) && isList(after)) return listChanges(before, after).flatMap(named);
  if (after === undefined) return named("is removed");
  if (before === undefined) return named(`= ${briefData(after, valueWidth)}`);
  return sameData(before, after) ? [] : named(`${briefData(before, valueWidth)} → ${briefData(after, valueWidth)}`);
}

function listChanges(before: readonly Data[], after: readonly Data[]): readonly string[] {
  const text = (items: readonly Data[]): string => briefData(items, valueWidth);
  const common = (from: number): number => {
    let count = 0;
    const most = Math.min(before.length - from, after.length);
    while (count < most && sameData(before[from + count], after[count])) count += 1;
    return count;
  };
  const same = common(0);
  const gains = (from: number): readonly string[] => (from < after.length ? [`gains ${text(after.slice(from))}`] : []);
  if (same === before.length) return gains(same);
  // Detect a removed prefix, as when a snapshot truncates a log.
  const front = same > 0 ? -1 : before.findIndex((_, from) => from > 0 && common(from) === before.length - from);
  if (front > 0) return [`loses ${text(before.slice(0, front))} at its front`, ...gains(before.length - front)];
  if (same === after.length) return [`loses ${text(before.slice(same))}`];
  if (same === 0) return [`${text(before)} → ${text(after)}`];
  return [`ends in ${text(after.slice(same))} instead of ${text(before.slice(same))}`];
}
