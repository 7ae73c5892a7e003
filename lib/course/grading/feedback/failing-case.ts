/**
 * Attaches a failing case to a check's feedback: the calls that led to the failure, which a learner can follow by hand.
 * The calls are first replayed in a fresh copy of the answer, to detect whether the failure depends on hidden state
 * that earlier calls left behind. A recorded call holds its request (`asked`) and reply (`said`) as JSON, and a `Mark`
 * identifies the first call with a wrong result. A call's `objectId` is 0 for an exported function, and a request's
 * `out` is -1 for a handler without that parameter.
 */
import type { Data } from "../../../base/data/data";
import { argumentsOf, failingCalls, replyOf } from "./call-log";
import type { Call, CallLog, Compared, WhichCopy } from "./call-log";
import { callLines, codeText } from "./call-text";
import type { Mark } from "./call-text";
import { toFailingSimulation } from "../checks/kinds";
import { comparisonText } from "./comparison-text";
import { firstDifferent, isRecord, sameResult } from "./difference";
import type { Outcome } from "../exercise";
import { statesNote } from "./run-ending";

/** The most calls that a case shows. A longer case cannot be followed by hand. */
export const maxCaseCalls = 50;

/** The feedback for an answer that keeps hidden state between calls. */
export const remembers = {
  hasHiddenState: true,
  note: "Your code remembers something from earlier calls: the same input gives different results.",
} as const;

const dependsOnOrder = {
  hasHiddenState: true,
  note: "This result occurs only after other calls: a fresh copy of your answer gives a different result. Your code remembers something from earlier calls.",
} as const;

const hiddenStateHint =
  "Which of your variables still has its value when the next call begins? Servers share no memory, and a restart clears it.";

/** Hidden state between an answer's calls: allowed, detected although forbidden, or not detected. */
export type HiddenStateStatus = "allowed" | "seen" | "not seen";

/** An outcome with the recorded calls from which its `calls` text was generated, unless the check wrote that text. */
export interface CaseOutcome extends Outcome {
  readonly case?: { readonly calls: readonly Call[]; readonly mark: Mark | undefined };
}

/** `Answer.call` turns undefined into null. If the last call returned nothing, says "got undefined" instead. */
export function withMissingResult(outcome: CaseOutcome): CaseOutcome {
  const last = outcome.case?.calls.at(-1);
  if (last?.said !== '{"kind":"value"}' || outcome.happened !== "null") return outcome;
  const corrected = { ...outcome, happened: "undefined" };
  return { ...corrected, message: outcome.message.replace(comparisonText(outcome), () => comparisonText(corrected)) };
}

/** Adds the calls that led to the failure to the outcome of an `example` check. */
export function withCase(outcome: Outcome, log: CallLog, hiddenState: HiddenStateStatus): CaseOutcome {
  const isStateless = hiddenState !== "allowed";
  // If the answer may have hidden state, replaying in the judged copy could change the verdicts of later checks.
  const copyKind = hiddenState === "not seen" ? "any" : "fresh";
  if (outcome.run !== undefined) return outcome;
  if (outcome.calls !== undefined) {
    if (dependsOnEarlierCalls(log)) return { ...outcome, ...dependsOnOrder };
    if (!isStateless || !dependsOnEarlierChecks(log)) return outcome;
    // A fresh copy may fail this check too, so the check's own note stays.
    return {
      ...outcome,
      ...remembers,
      ...(outcome.note !== undefined && { note: `${outcome.note} ${remembers.note}` }),
    };
  }
  if (log.run !== undefined)
    return { ...statesNote(log.run, log.run.states), ...outcome, run: toFailingSimulation(log.run, outcome.message) };
  const allCalls = failingCalls(log, maxCaseCalls);
  if (allCalls.length === 0 || !allCalls.every((call) => canBeFollowed(call))) return withFailingCall(outcome, log);
  const mark = markOf(allCalls, log);
  const calls = allCalls.slice(0, mark === undefined ? undefined : mark.at + 1);
  const formattedCase = formatCase(calls, mark);
  if (formattedCase.calls.length > 4 * maxCaseCalls) return withFailingCall(outcome, log);
  const replayed = replayCalls(calls, copyKind);
  if (replayed === undefined && hiddenState === "seen") return { ...outcome, ...formattedCase, ...remembers };
  if (replayed !== undefined && firstChangedIndex(calls, replayed) !== undefined) {
    const demonstration =
      (isStateless ? findDifferingRepeat(calls, log.calls ?? []) : undefined) ??
      findInterferingCalls(calls, replayed, log.calls ?? []);
    return {
      ...outcome,
      ...(demonstration ?? formattedCase),
      ...dependsOnOrder,
      ...(isStateless ? { hint: hiddenStateHint } : {}),
    };
  }
  const isCallInMessage =
    calls.length === 1 && outcome.message.includes(`${calls[0]!.request.name}(`) && !outcome.message.includes("…");
  const isMessageEnough = isCallInMessage || calls.every((call) => hasOnlyCode(call));
  return withPlainNames(
    isMessageEnough ? { ...outcome, case: formattedCase.case } : { ...outcome, ...formattedCase },
    calls,
    copyKind,
  );
}

type FormattedCase = Required<Pick<CaseOutcome, "calls" | "case">>;

const formatCase = (calls: readonly Call[], mark: Mark | undefined): FormattedCase => ({
  calls: callLines(calls, mark),
  case: { calls, mark },
});

/**
 * Whether the failing calls give different results in a fresh copy. False if the check passed in a function
 * (`$defined`), since that function may have state of its own.
 */
function dependsOnEarlierCalls(log: CallLog): boolean {
  const calls = failingCalls(log, 4 * maxCaseCalls);
  if (calls.length === 0 || calls.some(({ asked }) => asked.includes('"$defined"'))) return false;
  const replayed = replayCalls(calls, "fresh");
  return replayed !== undefined && firstChangedIndex(calls, replayed) !== undefined;
}

/** Whether a check's first calls give other results in a copy of the answer that no earlier check has called. */
export function dependsOnEarlierChecks({ first }: CallLog): boolean {
  const replayed = replayCalls(first, "fresh");
  return replayed !== undefined && firstChangedIndex(first, replayed) !== undefined;
}

/** Adds the call in which the answer ran out of steps, and the calls it depends on. Nothing is replayed. */
export function withStoppedCall(outcome: Outcome, log: CallLog): Outcome {
  const last = log.calls?.at(-1);
  if (last === undefined || replyOf(last).kind !== "fault" || outcome.calls !== undefined) return outcome;
  const needed = failingCalls({ calls: log.calls, from: log.calls!.length - 1 }, maxCaseCalls);
  const calls = needed.length > 0 && needed.every((call) => canBeFollowed(call)) ? needed : [last];
  const lines = callLines(calls, { at: calls.length - 1, text: "stopped here" });
  return { ...outcome, calls: lines.filter((line) => line.trim() !== "") };
}

/** For a case that is too long to follow, shows only the call that threw or changed an argument. */
function withFailingCall(outcome: Outcome, { calls }: CallLog): Outcome {
  const last = calls?.at(-1);
  if (last === undefined || replyOf(last).kind !== "fault") return outcome;
  const before = calls!.length > 1 ? ["     (Only the last call is shown.)"] : [];
  return { ...outcome, calls: [...before, ...callLines([last], { at: 0, text: "fails" })] };
}

/** False for a call with a long list, and for a handler call from a simulation, whose node would not be named. */
function canBeFollowed(call: Call): boolean {
  const { kind, out } = call.request;
  if (kind === "handle") return out === -1 || call.attempt !== undefined;
  const lists = kind === "calls" ? [argumentsOf(call)] : argumentsOf(call);
  return lists.every((argument) => !Array.isArray(argument) || argument.length <= 30);
}

/** Whether all of a call's arguments are code from the check (`$defined` placeholders), which cannot be shown. */
const hasOnlyCode = (call: Call): boolean =>
  call.asked.includes('"$defined"') &&
  argumentsOf(call).every((argument) => isRecord(argument) && "$defined" in argument);

/**
 * The first call whose result is wrong, where that can be determined. The failed assertion covers the log's calls from
 * the index `from`, and `compared` has its expected and actual (`happened`) values.
 */
export function markOf(calls: readonly Call[], { compared, calls: allCalls = [], from }: CallLog): Mark | undefined {
  const last = calls.at(-1)!;
  if (replyOf(last).kind === "fault") return { at: calls.length - 1, text: "fails" };
  const assertedCalls = allCalls.slice(from).filter(({ request }) => request.kind !== "create");
  const sameNameCalls = assertedCalls.filter(({ request }) => request.name === last.request.name);
  const isOneSequence = assertedCalls.every((call, at) => at === 0 || continuesFrom(call, assertedCalls[at - 1]!));
  const markAt = (call: Call, { expected, happened }: Partial<Compared> = {}): Mark => {
    const isResult = happened !== undefined && sameResult(returnedBy(call), happened);
    return { at: calls.indexOf(call), text: isResult ? `expected ${codeText(expected)}` : "wrong" };
  };
  const { expected, happened, isStepwise = false } = compared ?? {};
  const matchingCall = assertedCalls.findLast(
    (call) => happened !== undefined && sameResult(returnedBy(call), happened),
  );
  // A method may return the compared value by coincidence, so a match counts only in a batch, in the last call or in a
  // plain function.
  if (matchingCall?.request.kind === "calls" && Array.isArray(expected) && Array.isArray(happened)) {
    const part = firstDifferent(expected, happened);
    return { at: calls.indexOf(matchingCall), part, text: `expected ${codeText(expected[part] as Data)}` };
  }
  if (matchingCall !== undefined && (matchingCall === last || matchingCall.objectId === 0))
    return markAt(matchingCall, compared);
  if (Array.isArray(expected) && Array.isArray(happened) && happened.length === expected.length) {
    // A list has one result for each call, or for each call of the function that was called last.
    const areResults = (candidates: readonly Call[]): boolean =>
      candidates.length === happened.length &&
      candidates.every((call, index) => sameResult(happened[index], returnedBy(call)));
    const hasResultPerCall = isStepwise || (!isOneSequence && sameNameCalls.length === assertedCalls.length);
    const lastSameNameCalls = calls.filter(({ request }) => request.name === last.request.name).slice(-happened.length);
    const resultCalls =
      [assertedCalls, lastSameNameCalls].find((candidates) => areResults(candidates)) ??
      [assertedCalls, sameNameCalls].find(({ length }) => hasResultPerCall && length === happened.length);
    const at = firstDifferent(expected, happened);
    const call = resultCalls?.[at];
    if (call !== undefined) return markAt(call, { expected: expected[at] as Data, happened: happened[at] as Data });
    if (isStepwise && at === happened.length - 1) return markAt(last);
  }
  return isOneSequence || (sameNameCalls.length === 1 && !Array.isArray(happened)) ? markAt(last) : undefined;
}

/** Whether a call uses the resulting state, or the same object, of the previous call. */
const continuesFrom = (call: Call, before: Call): boolean =>
  call.attempt?.after === before || (call.objectId !== 0 && call.objectId === before.objectId);

/** A call's return value. Undefined for a handler that answers through `out`, and for a call that fails. */
function returnedBy(call: Call): Data | undefined {
  const reply = replyOf(call);
  if (reply.kind === "value") return (reply.value ?? null) as Data;
  return reply.kind === "handled" && call.request.out === -1 ? ((reply.value ?? null) as Data) : undefined;
}

/**
 * Replays the calls in a copy of the answer, and returns them with the new replies; undefined if that fails.
 * @param rewrite rewrites each request first
 */
function replayCalls(
  calls: readonly Call[],
  copyKind: WhichCopy,
  rewrite = (requestJson: string): string => requestJson,
): readonly Call[] | undefined {
  try {
    const copy = calls[0]!.copy(copyKind);
    return calls.map((call) => ({ ...call, said: copy(call, rewrite(call.asked)) }));
  } catch {
    return undefined;
  }
}

function firstChangedIndex(calls: readonly Call[], replayed: readonly Call[]): number | undefined {
  const at = firstDifferent(calls, replayed, (one, other) => one.said === other.said || sameReply(one, other));
  return at < calls.length ? at : undefined;
}

/** Compares replies, ignoring the ids of new objects, the place of an error and the order of fields. */
export function sameReply(one: Pick<Call, "said">, other: Pick<Call, "said">): boolean {
  const left = replyOf(one);
  const right = replyOf(other);
  if (left.kind === "fault" && right.kind === "fault") return left.message === right.message;
  return (left.kind === "created" && right.kind === "created") || sameResult(left, right);
}

/** Names that every object inherits, which break an answer that uses a plain object as a map. */
const inheritedNames = ["constructor", "toString", "valueOf", "hasOwnProperty", "__proto__"];

/** Replaces names such as "constructor" by plain ones. If that changes the results, keeps the name and adds a note. */
function withPlainNames(outcome: CaseOutcome, calls: readonly Call[], copyKind: WhichCopy): CaseOutcome {
  const requests = calls.map(({ asked }) => asked).join("");
  // The check's own code, such as a hash function, may treat two names differently, whatever the answer does.
  if (requests.includes('"$defined"')) return outcome;
  const unusedNames = ["x", "y", "z", "v", "w"].filter((name) => !requests.includes(`"${name}"`));
  let updated = outcome;
  for (const inheritedName of inheritedNames.filter((name) => requests.includes(`"${name}"`))) {
    const plainName = unusedNames.shift() ?? "other";
    const rename = (text: string): string =>
      text.replaceAll(new RegExp(String.raw`\b${inheritedName}\b`, "g"), plainName);
    const replayed = replayCalls(calls, copyKind, rename);
    if (replayed === undefined) continue;
    const renamed = calls.map((call) => ({ ...call, said: rename(call.said) }));
    if (firstChangedIndex(renamed, replayed) !== undefined) {
      const note = `The name "${inheritedName}" matters here: with a plain name, your code gives other results. Every JavaScript object inherits something called "${inheritedName}", even an empty one.`;
      return { ...updated, note, hint: `What does your code find when it looks up "${inheritedName}"?` };
    }
    const { message, expected, happened, calls: lines, case: { calls: before = calls, mark } = {} } = updated;
    updated = {
      ...updated,
      case: {
        calls: before.map((call) => ({ ...call, asked: rename(call.asked), said: rename(call.said) })),
        mark: mark && { ...mark, text: rename(mark.text) },
      },
      message: rename(message),
      ...(expected === undefined ? {} : { expected: rename(expected) }),
      ...(happened === undefined ? {} : { happened: rename(happened) }),
      ...(lines === undefined ? {} : { calls: lines.map((line) => rename(line)) }),
    };
  }
  return updated;
}

/** The most call sequences that are replayed in a search for hidden state. */
const maxSequences = 12;

/** The feedback for an answer whose results depend on earlier calls; undefined if the check's first calls show none. */
export function detectHiddenState({
  first,
}: CallLog): Pick<CaseOutcome, "message" | "hint" | "calls" | "case" | "hasHiddenState"> | undefined {
  const sequences = sequencesOf(first);
  const stride = Math.ceil(sequences.length / maxSequences);
  // Replay backwards and twice, so that each call has different predecessors than it had in the check.
  const sample = sequences.filter((_, at) => at % stride === 0).toReversed();
  const doubledCalls = sample.flatMap((sequence) => [...sequence, ...sequence]);
  const replayed = doubledCalls.length === 0 ? undefined : replayCalls(doubledCalls, "judged");
  const changedIndex = replayed === undefined ? undefined : firstChangedIndex(doubledCalls, replayed);
  if (changedIndex === undefined) return undefined;
  const sequence = sample.find((candidate) => candidate.includes(doubledCalls[changedIndex]!))!;
  const at = sequence.indexOf(doubledCalls[changedIndex]!);
  const formattedCase =
    findDifferingRepeat(sequence, first) ??
    formatRepeat(sequence.slice(0, at + 1), replayed!.slice(changedIndex - at, changedIndex + 1));
  const message = `${doubledCalls[changedIndex]!.request.name || "the answer"} gives different results for the same input: your code remembers something from earlier calls`;
  return { message, hint: hiddenStateHint, hasHiddenState: true, ...formattedCase };
}

/** Groups calls into independent sequences: a function's call by itself, and an object's calls from its creation on. */
function sequencesOf(calls: readonly Call[]): readonly (readonly Call[])[] {
  const sequences = new Map<Call | number, Call[]>();
  for (const call of calls) {
    const key = call.objectId === 0 ? call : call.objectId;
    if (call.objectId === 0 || call.request.kind === "create") sequences.set(key, []);
    const sequence = sequences.get(key);
    if (sequence !== undefined && sequence.length < maxCaseCalls) sequence.push(call);
  }
  return [...sequences.values()];
}

/** Demonstrates hidden state: runs a sequence twice in a fresh copy, with other calls between if they are needed. */
function findDifferingRepeat(sequence: readonly Call[], allCalls: readonly Call[]): FormattedCase | undefined {
  const others = sequencesOf(allCalls.slice(0, 200)).filter((other) => !sequence.includes(other[0]!));
  for (const between of [[], ...others.slice(0, maxSequences), others.flat().slice(0, maxCaseCalls / 2)]) {
    const replayed = replayCalls([...sequence, ...between, ...sequence], "fresh");
    if (replayed === undefined) return undefined;
    const repeatStart = sequence.length + between.length;
    const changedIndex = firstChangedIndex(replayed.slice(0, sequence.length), replayed.slice(repeatStart));
    if (changedIndex === undefined) continue;
    return formatRepeat(replayed.slice(0, repeatStart), replayed.slice(repeatStart, repeatStart + changedIndex + 1));
  }
  return undefined;
}

/**
 * Finds a few other calls that change the sequence's results when they run first in a fresh copy. This exposes hidden
 * state that only the first call sets.
 * @param isolatedCalls a fresh copy's replies to these calls alone
 */
function findInterferingCalls(
  sequence: readonly Call[],
  isolatedCalls: readonly Call[],
  allCalls: readonly Call[],
): FormattedCase | undefined {
  const others = sequencesOf(allCalls.slice(0, 200)).filter((other) => !sequence.includes(other[0]!));
  for (const before of [...others.slice(0, maxSequences), others.flat().slice(0, maxCaseCalls / 2)]) {
    const replayed = replayCalls([...before, ...sequence], "fresh");
    if (replayed === undefined) return undefined;
    const changedIndex = firstChangedIndex(isolatedCalls, replayed.slice(before.length));
    if (changedIndex === undefined) continue;
    const result = returnedBy(isolatedCalls[changedIndex]!);
    const text = `without the calls before${sequence.length > 1 ? ` call ${before.length + 1}` : " it"}, this gives ${result === undefined ? "a different result" : codeText(result)}`;
    return formatCase(replayed.slice(0, before.length + changedIndex + 1), { at: before.length + changedIndex, text });
  }
  return undefined;
}

/** Formats calls and their repeat, which ends at the differing result. The repeat's objects get negated ids. */
function formatRepeat(first: readonly Call[], second: readonly Call[]): FormattedCase {
  const calls = [...first, ...second.map((call) => ({ ...call, objectId: -call.objectId || 0 }))];
  return formatCase(calls, { at: calls.length - 1, text: "the same input as before, but a different result" });
}
