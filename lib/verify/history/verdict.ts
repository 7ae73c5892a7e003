/** The result of a history check, and its text. */
import type { Operation } from "../../protocol";
import { counted } from "../../text/plural";
import { rounded } from "./sentences";
import { remarksOn } from "./well-formed";

/** The result of a history check: the condition held, was violated, or could not be decided within the limits. */
export interface HistoryVerdict<Held extends string = string> {
  /** What was checked, for example `linearizable`: the same word as the verdict where it holds. */
  readonly checked: Held;
  readonly verdict: Held | "violation" | "unknown";
  /** A sentence: what went wrong, or what could not be found out; or that there is an order that explains all. */
  readonly why: string;
  /** If the condition holds: an order of the operations that explains every result, as indices into the history. */
  readonly linearization?: readonly number[];
  /**
   * On a violation: the smallest part that is wrong, as ascending indices into the history. Whatever the other
   * operations did, and whenever they took effect after their calls, these do not fit together; and none of them can
   * be omitted.
   */
  readonly wrong?: readonly number[];
  /** Those of `wrong` that are there only to show where a value came from. */
  readonly origins?: readonly number[];
  /** Warnings that weaken the verdict, such as a missing result. Absent if there are none. */
  readonly remarks?: readonly string[];
  /** How many operations were judged. */
  readonly operations: number;
  /** The number of search states (configurations) explored. */
  readonly explored: number;
  /** The duration of the check. */
  readonly ms: number;
  /**
   * The verdict, its reason and, where it does not hold, the operations that are wrong, one per line; then the remarks.
   */
  toString(): string;
}

export interface VerdictParts<Held extends string> extends Omit<HistoryVerdict<Held>, "toString" | "remarks"> {
  readonly history: readonly Operation[];
  /** A warning about the model. Default: none. */
  readonly remark?: string | undefined;
  /** Whether `checked` is a noun ("monotonic reads") rather than an adjective ("linearizable"). Default false. */
  readonly noun?: boolean;
  /** Describes the operation at this index of the history. */
  readonly describe: (index: number) => string;
}

const linesMax = 20;
const notShown: readonly string[] = ["history", "describe", "noun", "remark"];

/** Builds a printable verdict. It contains neither the history nor anything else that is large. */
export function verdictOf<Held extends string>(parts: VerdictParts<Held>): HistoryVerdict<Held> {
  const { history, describe, remark, wrong = [] } = parts;
  const remarks = remarksOn(history).concat(remark ?? []);
  let text = headline(parts);
  for (const index of wrong.slice(0, linesMax)) text += `\n${line(history, index, describe)}`;
  if (wrong.length > linesMax) text += `\n  and ${wrong.length - linesMax} more`;
  for (const each of remarks) text += `\nNote: ${each}.`;
  const verdict: Record<string, unknown> = {};
  for (const name in parts) if (!notShown.includes(name)) verdict[name] = parts[name as keyof typeof parts];
  if (remarks.length > 0) verdict["remarks"] = remarks;
  Object.defineProperty(verdict, "toString", { value: () => text, enumerable: false });
  return verdict as unknown as HistoryVerdict<Held>;
}

function headline(parts: VerdictParts<string>): string {
  const { checked, verdict, operations, why, noun = false } = parts;
  const size = counted(operations, "operation");
  if (verdict === "violation") return noun ? `${checked} violated: ${why}` : `not ${checked}: ${why}`;
  return verdict === "unknown" ? `${checked}? unknown: ${why}` : `${checked}: ${size}; ${why}`;
}

function line(history: readonly Operation[], index: number, describe: (index: number) => string): string {
  const { client, invoked, returned } = history[index]!;
  const until = returned === undefined ? "never returned" : rounded(returned);
  return `  ${client} ${describe(index)} (${rounded(invoked)} – ${until})`;
}
