/** Formats numbers and plain data for readers, identically on every machine. */
import type { Data } from "../model/data";
import type { NodeView } from "../protocol";
import { kindOf } from "../step/types";
import { plural } from "../text/plural";
import { formatValue, isFields } from "../trace/brief";
import type { ValueStyle } from "../trace/brief";

/** Formats a number, with fractions rounded to about `digits` significant digits: `12,345`, `0.0315`, `2.5e-7`. */
export function number(value: number, digits = 4): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? "–" : value > 0 ? "∞" : "−∞";
  if (value === 0) return "0";
  if (value > 0 && value < 1e4 && Number.isInteger(value)) return String(value);
  const size = Math.abs(value);
  if (Number.isInteger(value) && size < 1e15) return grouped(String(value));
  if (size >= 1e15 || size < 1e-4)
    return Number(value.toPrecision(digits - 1))
      .toString()
      .replace("-", "−")
      .replace("e+", "e");
  const rounded = Number(value.toPrecision(digits));
  return grouped(size >= 1e4 ? String(Math.round(value)) : String(rounded));
}

/** Adds thousands separators from 10,000 on, and uses the Unicode minus sign. */
function grouped(digits: string): string {
  const [whole = "", fraction] = digits.replace("-", "").split(".");
  const parted = whole.length > 4 ? whole.replace(/\B(?=(?:\d{3})+$)/g, ",") : whole;
  return `${digits.startsWith("-") ? "−" : ""}${parted}${fraction === undefined ? "" : `.${fraction}`}`;
}

/** `3 messages`, `1 message`. */
export function count(amount: number, noun: string): string {
  return `${number(amount)} ${plural(amount, noun, noun.endsWith("h") ? `${noun}es` : undefined)}`;
}

/** `212.4 ms` or `step 7`. */
export function timeText(time: "ms" | "steps", at: number): string {
  return time === "ms" ? `${number(Number(at.toFixed(3)), 8)} ms` : `step ${number(at)}`;
}

/** `A`, `A and B`, `A, B and C`. */
export function list(items: readonly string[]): string {
  if (items.length < 2) return items[0] ?? "";
  return `${items.slice(0, -1).join(", ")} and ${items[items.length - 1]!}`;
}

/** Formats plain data compactly: `{term: 2, from: A}`. Cut with an ellipsis after `lengthMax`. */
export function data(value: Data | undefined, lengthMax = 60): string {
  const text = value === undefined ? "" : value === null ? "–" : formatValue(value, drawingStyle);
  return shortened(text, lengthMax);
}

const drawingStyle: ValueStyle = { text: (value) => (typeof value === "number" ? number(value, 6) : undefined) };

/** Formats a message or an operation, its kind first: `Pay amount 30`. */
export function phrase(value: Data, lengthMax = 60): string {
  if (!isFields(value)) return data(value, lengthMax);
  const kind = value["kind"];
  if (typeof kind !== "string") return data(value, lengthMax);
  const others = Object.entries(value).filter(([name]) => name !== "kind");
  const text = [kind, ...others.map(([name, item]) => `${name} ${formatValue(item, drawingStyle)}`)].join(" ");
  return shortened(text, lengthMax);
}

/** Formats an operation, without field names if it has at most three primitive values: `write 3`, `put x 3`. */
export function operation(value: Data, lengthMax = 40): string {
  if (!isFields(value)) return data(value, lengthMax);
  const { kind, ...others } = value;
  const values = Object.values(others);
  if (
    typeof kind !== "string" ||
    values.length > 3 ||
    values.some((item) => typeof item === "object" && item !== null)
  ) {
    return phrase(value, lengthMax);
  }
  return shortened(
    [kind, ...values.map((item) => formatValue(item === null ? "–" : item, drawingStyle))].join(" "),
    lengthMax,
  );
}

/**
 * A message's kind, with its value where that is one word: `Pay 30`, `Decision commit`, `Vote yes`, `Vote, not yes`.
 */
export function brief(message: Data): string {
  const kind = kindOf(message);
  if (!isFields(message)) return kind;
  const others = Object.entries(message).filter(([name]) => name !== "kind");
  const [only] = others;
  if (only === undefined || others.length > 1) return kind;
  const [name, value] = only;
  if (typeof value === "boolean") return value ? `${kind} ${name}` : `${kind}, not ${name}`;
  if (typeof value === "string") return value.length <= 14 ? `${kind} ${value}` : kind;
  // A bare number beside a long name would not say what it counts.
  return typeof value === "number" && kind.length <= 8 ? `${kind} ${number(value)}` : kind;
}

/** A node's decision as a verb phrase in the plural: `decide attack`, `commit up to entry 2`. */
export const decisionText = ({ decided, decision }: NodeView): string => decision ?? `decide ${data(decided, 40)}`;

/** Puts a verb phrase into the third person singular: `decides attack`. */
export const withS = (words: string): string => words.replace(/^\S+/, "$&s");

/** `votedFor` as `voted for`. */
export const spaced = (name: string): string =>
  name.replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

/** Negates a flag's name: `vote not granted`, `is not leader`, `not read only`. */
function denied(words: string): string {
  return words.startsWith("is ") ? `is not ${words.slice(3)}` : words.replace(/\w+ed$|^(?!.*ed$)/, "not $&");
}

/** A message's kind, with its most distinctive fields: `Store (lamp)`, `Vote (term 2, not granted)`. */
export function gist(message: Data): string {
  if (!isFields(message)) return data(message, 30);
  const { kind: _, ...fields } = message;
  if (Object.keys(fields).length === 1 && brief(message) !== kindOf(message)) return brief(message);
  const said = Object.entries(fields).flatMap(([name, value]) => {
    if (typeof value === "boolean") return value ? spaced(name) : denied(spaced(name));
    const inner = name === "value" ? value : isFields(value) ? value["value"] : undefined;
    if (inner !== undefined && typeof inner !== "object") return data(inner, 16);
    return /^(?:term|ballot|round|view|epoch|token)$/.test(name) ? `${name} ${data(value, 24)}` : [];
  });
  return said.length === 0 ? kindOf(message) : `${kindOf(message)} (${said.slice(0, 3).join(", ")})`;
}

/** Formats a node's saved data: `current term 1, voted for A and its log`. A long value is only named. */
export function contents(value: Data): string {
  if (!isFields(value) || Object.keys(value).length === 0) return data(value, 70);
  const fields = Object.entries(value).map(([name, item]) => {
    const text = item === null ? "none" : formatValue(item, drawingStyle);
    if (text.length <= 24) return `${spaced(name)} ${text}`;
    return Array.isArray(item) ? `${spaced(name)} (${count(item.length, "item")})` : `its ${spaced(name)}`;
  });
  return shortened(list(fields), 100);
}

function shortened(text: string, lengthMax: number): string {
  return text.length <= lengthMax ? text : `${text.slice(0, Math.max(1, lengthMax - 1)).trimEnd()}…`;
}
