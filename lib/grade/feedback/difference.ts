/** Formats an expected and an actual result so that their difference is visible and easy to find. */
import { sameData } from "../../model/data";
import type { Data } from "../../model/data";
import { truncate } from "../../text/truncate";

const maxTextLength = 200;

/** Formats plain data as JSON, truncated for a message. */
export function dataText(value: Data): string {
  return truncate(JSON.stringify(value) ?? "nothing", maxTextLength);
}

/** Like `sameData`, but either value may be undefined. */
export const sameResult = (one: unknown, other: unknown): boolean =>
  one === undefined || other === undefined ? one === other : sameData(one, other);

export const isRecord = (value: Data | undefined): value is { readonly [field: string]: Data } =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** The expected and the actual result as text. Long results are cut to the first part that differs. */
export interface Difference {
  /** The path of the differing part, such as ", at [3].text"; empty if the results are shown whole. */
  readonly place: string;
  readonly expected: string;
  /** The actual result. */
  readonly happened: string;
}

export function differenceOf(expected: Data, actual: Data, path = ""): Difference {
  const place = path === "" ? "" : `, at ${path}`;
  const [expectedJson = "nothing", actualJson = "nothing"] = [expected, actual].map((value) => JSON.stringify(value));
  if (Math.max(expectedJson.length, actualJson.length) <= maxTextLength)
    return { place, expected: expectedJson, happened: actualJson };
  if (Array.isArray(expected) && Array.isArray(actual)) {
    const index = firstDifferent(expected, actual);
    return differenceOf(expected[index] as Data, actual[index] as Data, `${path}[${index}]`);
  }
  if (isRecord(expected) && isRecord(actual)) {
    const [expectedFields, actualFields] = [new Map(Object.entries(expected)), new Map(Object.entries(actual))];
    const name = [...expectedFields.keys(), ...actualFields.keys()].find(
      (field) => !sameResult(expectedFields.get(field), actualFields.get(field)),
    );
    if (name !== undefined)
      return differenceOf(expectedFields.get(name)!, actualFields.get(name)!, `${path}.${name.slice(0, 50)}`);
  }
  const from = Math.max(0, firstDifferent(expectedJson, actualJson) - 40);
  const excerpt = (text: string): string =>
    `${from > 0 ? "…" : ""}${text.slice(from, from + maxTextLength - 2)}${text.length > from + maxTextLength - 2 ? "…" : ""}`;
  return { place, expected: excerpt(expectedJson), happened: excerpt(actualJson) };
}

/** The first index at which two lists differ; the shorter one's length if it is a prefix of the other. */
export function firstDifferent<Item>(
  one: ArrayLike<Item>,
  other: ArrayLike<Item>,
  isSame: (left: Item, right: Item) => boolean = sameData,
): number {
  let index = 0;
  while (index < one.length && index < other.length && isSame(one[index]!, other[index]!)) index += 1;
  return index;
}
