/** Finds the call in which a failed answer threw, and describes it as a `Slip`, with which the report opens. */
import type { Failure } from "../checks/run-checks";
import type { ErrorPlace } from "../compiler/program";
import { failingCalls, replyOf } from "../feedback/call-log";
import type { Call } from "../feedback/call-log";
import { callLines } from "../feedback/call-text";
import { maxCaseCalls } from "../feedback/failing-case";
import type { GuestReply } from "../realm/guest";
import type { Slip } from "../result";
import { stubErrorText } from "./source-mistakes";

const faultOf = (call: Call) => replyOf(call) as Extract<GuestReply, { kind: "fault" }>;

/** The call that threw, after the calls that it depends on. Empty if no call threw. */
export function throwingCalls({ outcome, log }: Failure): readonly Call[] {
  // A check's callbacks and frozen arguments (`$defined`) may throw on purpose. So an error counts only if the check's
  // message quotes it, or if it is a TypeError or ReferenceError in a call without such arguments.
  const counts = (call: Call): boolean => {
    if (call.threw !== true) return false;
    const message = String(faultOf(call).message);
    if (outcome.message.includes(message.slice(0, 80))) return true;
    return faultOf(call).isSlip === true && !call.asked.includes('"$defined"');
  };
  const { calls = [] } = log;
  const shown = outcome.case?.calls ?? [];
  if (shown.slice(-1).some(counts)) return shown;
  const call = [...log.thrown, ...calls].findLast(counts);
  if (call === undefined) return [];
  const from = calls.indexOf(call);
  const hasPast = from >= 0 && call.request.kind !== "handle";
  const needed = hasPast ? failingCalls({ calls: calls.slice(0, from + 1), from }, maxCaseCalls) : [];
  const creation = log.created.get(call.objectId);
  return [...new Set([...(creation && !needed.includes(creation) ? [creation] : []), ...needed, call])];
}

/** Checks each field, since the reply comes from the answer's realm. */
function placeOf(where: ErrorPlace | null | undefined): Pick<Slip, "file" | "line" | "calledFrom"> {
  if (typeof where?.file !== "string" || !Number.isSafeInteger(where.line)) return {};
  const calledFrom = Array.isArray(where.calledFrom) ? where.calledFrom.slice(0, 4).filter(Number.isSafeInteger) : [];
  return { file: where.file.slice(0, 200), line: where.line, ...(calledFrom.length > 0 && { calledFrom }) };
}

export function thrownSlip(calls: readonly Call[], printed: readonly (readonly string[])[] = []): Slip {
  const { message, where } = faultOf(calls.at(-1)!);
  const lines = callLines(calls, { at: calls.length - 1, text: "fails" }, printed);
  return {
    kind: String(message).endsWith(stubErrorText) ? "stub" : "error",
    message: String(message),
    ...placeOf(where),
    calls: lines.filter((text) => text.trim() !== message),
  };
}
