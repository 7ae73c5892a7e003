/** Describes the differences between two values. */
import { sameData } from "../model/data";
import type { Data } from "../protocol";
import { briefData, isFields, isList } from "./brief";
import type { Fields } from "./brief";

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
