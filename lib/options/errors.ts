/** Errors about options: they name the option, its value and what is allowed. */
import type { Data } from "../model/data";
import { nearest } from "./nearest";

/** An option is wrong. The message names it, its value and what is allowed. */
export class OptionError extends RangeError {
  override readonly name = "OptionError";
  constructor(
    /** For example `faults[2].atMs`. */
    readonly option: string,
    value: unknown,
    allowed: string,
    message = `${option} is ${printed(value)}; it must be ${allowed}`,
  ) {
    super(message);
  }
}

/** Formats a value for an error message. */
export function printed(value: unknown): string {
  if (typeof value === "number" || value === undefined || typeof value === "bigint") return String(value);
  if (typeof value === "function") return `a function (${value.name || "nameless"})`;
  if (Array.isArray(value)) return `[${value.map(printed).join(", ")}]`;
  const text = JSON.stringify(value as Data) ?? String(value);
  return text.length > 200 ? `${text.slice(0, 199)}…` : text;
}

export function checkTime(option: string, value: unknown): void {
  if (typeof value === "number" && value >= 0 && value < Infinity) return;
  throw new OptionError(option, value, "0 or more");
}

export function checkPositive(option: string, value: unknown): void {
  if (typeof value === "number" && value > 0 && value < Infinity) return;
  throw new OptionError(option, value, "a number above 0");
}

export function checkChance(option: string, value: unknown): void {
  if (typeof value === "number" && value >= 0 && value <= 1) return;
  throw new OptionError(option, value, "a probability from 0 to 1");
}

export function checkFinite(option: string, value: unknown): void {
  if (typeof value === "number" && Number.isFinite(value)) return;
  throw new OptionError(option, value, "a finite number");
}

export function checkCount(option: string, value: unknown, least: number): void {
  if (typeof value === "number" && Number.isInteger(value) && value >= least) return;
  throw new OptionError(option, value, `a whole number, ${least} or more`);
}

export function checkWhole(option: string, value: unknown, least: number, most: number): void {
  if (typeof value === "number" && Number.isInteger(value) && value >= least && value <= most) return;
  throw new OptionError(option, value, `a whole number from ${least}${most < Infinity ? ` to ${most}` : ""}`);
}

/** Accepts an option that was left out. */
export function checkWithin(option: string, value: number | undefined, least: number, most: number): void {
  if (value === undefined || (value >= least && value <= most)) return;
  throw new OptionError(option, value, `from ${least} to ${most}`);
}

export function checkBoolean(option: string, value: unknown): void {
  if (typeof value !== "boolean") throw new OptionError(option, value, "true or false");
}

export function checkOneOf(option: string, value: unknown, allowed: readonly string[]): void {
  if (typeof value === "string" && allowed.includes(value)) return;
  throw new OptionError(option, value, allowed.map((choice) => `"${choice}"`).join(" or "));
}

/** Requires a non-empty array. */
export function checkList(option: string, value: unknown): void {
  if (!Array.isArray(value) || value.length === 0)
    throw new OptionError(option, value, "a list with at least one item");
}

/**
 * Every function that takes options refuses one that it does not know: it would silently be without effect.
 * @param path the path of nested options, for example `faults`; empty for the options themselves
 * @throws OptionError that names the option and the nearest known name, or all of them
 */
export function refuseUnknown(path: string, options: object, known: readonly string[]): void {
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || known.includes(name)) continue;
    const whole = (option: string): string => (path === "" ? option : `${path}.${option}`);
    const meant = nearest(name, known);
    const advice = meant === undefined ? `use one of ${known.join(", ")}` : `did you mean \`${whole(meant)}\`?`;
    throw new OptionError(whole(name), value, advice, `unknown option \`${whole(name)}\`; ${advice}`);
  }
}

/**
 * A protocol's rules with some of them replaced. @throws OptionError where `replaced` names a rule that does not exist
 */
export function replaceRules<Rules extends object>(rules: Rules, replaced: Partial<Rules>): Rules {
  refuseUnknown("", replaced, Object.keys(rules));
  return { ...rules, ...replaced };
}
