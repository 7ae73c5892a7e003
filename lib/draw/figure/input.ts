/** Checks a figure's options. Each check returns a copy, so a later change to the input leaves the figure as it is. */
import { OptionError, refuseUnknown } from "../../options/errors";
import { number } from "../words";

/** Returns the checked value. `path` names it in errors, for example `rows[2].name`. */
export type Check = (value: unknown, path: string) => unknown;
type Fields = { readonly [name: string]: Check };

export const where =
  (test: (value: unknown) => boolean, allowed: string): Check =>
  (value, path) => {
    if (!test(value)) throw new OptionError(path, value, allowed);
    return value;
  };

const lettersMax = 400;
const isText = (value: unknown): boolean => typeof value === "string" && value.length <= lettersMax;
const tones: readonly unknown[] = ["plain", "focus", "good", "bad", "warn", "faded"];

export const name = where((value) => isText(value) && value !== "", `a name of 1 to ${lettersMax} characters`);
export const words: Check = (value, path) => {
  if (typeof value === "number" && !Number.isNaN(value)) return Number.isInteger(value) ? String(value) : number(value);
  return where(isText, `a number, or a text of at most ${lettersMax} characters`)(value, path);
};
export const flag = where((value) => typeof value === "boolean", "true or false");
export const whole = where(Number.isSafeInteger, "a whole number");
export const between = (least: number, most: number): Check =>
  where((value) => typeof value === "number" && value >= least && value <= most, `a number from ${least} to ${most}`);
export const finite = where((value) => typeof value === "number" && Math.abs(value) < 1e300, "a finite number");
export const oneOf = (...allowed: readonly unknown[]): Check =>
  where((value) => allowed.includes(value), `one of ${allowed.map((one) => JSON.stringify(one)).join(", ")}`);
export const tone = where(
  (value) => tones.includes(value) || (Number.isInteger(value) && Number(value) >= 0),
  `${tones.map((one) => `"${String(one)}"`).join(", ")} or a whole number from 0`,
);
export const orFalse =
  (check: Check): Check =>
  (value, path) =>
    value === false ? false : check(value, path);

export const listOf =
  (item: Check, least: number, most: number): Check =>
  (value, path) => {
    if (!Array.isArray(value)) throw new OptionError(path, value, "a list");
    if (value.length < least || value.length > most)
      throw new OptionError(`${path}.length`, value.length, `from ${least} to ${most}`);
    return Array.from(value, (one, index) => item(one, `${path}[${index}]`));
  };

export const pair =
  (first: Check, second: Check): Check =>
  (value, path) => {
    if (!Array.isArray(value) || value.length !== 2) throw new OptionError(path, value, "a list of two");
    return [first(value[0], `${path}[0]`), second(value[1], `${path}[1]`)];
  };

export const record =
  (required: Fields, optional: Fields): Check =>
  (value, path) => {
    if (typeof value !== "object" || value === null || Array.isArray(value))
      throw new OptionError(path || "options", value, "an object");
    const fields = { ...required, ...optional };
    refuseUnknown(path, value, Object.keys(fields));
    const checked = Object.entries(fields).flatMap(([field, check]) => {
      const given: unknown = Reflect.get(value, field);
      if (given === undefined && field in optional) return [];
      return [[field, check(given, path === "" ? field : `${path}.${field}`)]];
    });
    return Object.fromEntries(checked);
  };

/** A record with a name, or a string as shorthand for `{ name }`. */
export const named =
  (optional: Fields): Check =>
  (value, path) =>
    record({ name }, optional)(typeof value === "string" ? { name: value } : value, path);

export const figureFields = { caption: words, title: words, note: words };
export const arrowFields = { text: words, tone, dashed: flag, lost: flag };

type Named = { readonly name: string };

export function checkUnique(path: string, things: readonly Named[]): void {
  const twice = things.findIndex((one, index) => things.findIndex((other) => other.name === one.name) < index);
  if (twice >= 0) throw new OptionError(`${path}[${twice}].name`, things[twice]!.name, "different from the others");
}

/** Refuses a reference to something that the figure does not have. */
export function checkKnown(path: string, used: readonly (string | undefined)[], things: readonly Named[]): void {
  const known = [...new Set(things.map((one) => one.name))];
  const unknown = used.find((one) => one !== undefined && !known.includes(one));
  if (unknown !== undefined) throw new OptionError(`a name in ${path}`, unknown, `one of ${known.join(", ")}`);
}
