/** Formats an expected and an actual result so that their difference is visible and easy to find. */
import { sameData } from "../../model/data";
import type { Data } from "../../model/data";
import { truncate } from "../../text/truncate";

const textMost = 200;

/** Formats plain data as JSON, truncated for a message. */
export function dataText(value: Data): string {
  return truncate(JSON.stringify(value) ?? "nothing", textMost);
}

/** As `sameData`, where a result may also be missing. */
export const sameResult = (one: unknown, other: unknown): boolean =>
  one === undefined || other === undefined ? one === other : sameData(one, other);

export const isRecord = (value: Data | undefined): value is { readonly [field: string]: Data } =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** The expected and the actual result as text. Long results are cut to the first part that differs. */
export interface Difference {
  /** Where that part is, such as ", at [3].text"; empty if the results are shown whole. */
  readonly place: string;
  readonly expected: string;
  readonly happened: string;
}

export function differenceOf(expected: Data, happened: Data, path = ""): Difference {
  const place = path === "" ? "" : `, at ${path}`;
  const [one = "nothing", other = "nothing"] = [expected, happened].map((value) => JSON.stringify(value));
  if (Math.max(one.length, other.length) <= textMost) return { place, expected: one, happened: other };
  if (Array.isArray(expected) && Array.isArray(happened)) {
    const at = firstDifferent(expected, happened);
    return differenceOf(expected[at] as Data, happened[at] as Data, `${path}[${at}]`);
  }
  if (isRecord(expected) && isRecord(happened)) {
    const [wanted, got] = [new Map(Object.entries(expected)), new Map(Object.entries(happened))];
    const name = [...wanted.keys(), ...got.keys()].find((field) => !sameResult(wanted.get(field), got.get(field)));
    if (name !== undefined) return differenceOf(wanted.get(name)!, got.get(name)!, `${path}.${name.slice(0, 50)}`);
  }
  const from = Math.max(0, firstDifferent(one, other) - 40);
  const part = (text: string): string =>
    `${from > 0 ? "…" : ""}${text.slice(from, from + textMost - 2)}${text.length > from + textMost - 2 ? "…" : ""}`;
  return { place, expected: part(one), happened: part(other) };
}

/** The first index at which two lists differ; the shorter one's length if it is a prefix of the other. */
export function firstDifferent<Item>(
  one: ArrayLike<Item>,
  other: ArrayLike<Item>,
  isSame: (left: Item, right: Item) => boolean = sameData,
): number {
  let at = 0;
  while (at < one.length && at < other.length && isSame(one[at]!, other[at]!)) at += 1;
  return at;
}
