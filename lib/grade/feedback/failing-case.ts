/**
 * The case that goes with a failure: the calls that led to it, which a learner can follow by hand. Before they are
 * shown they are played in a fresh copy of the answer, because an answer that remembers something between calls may
 * well get them right there.
 */
import type { Data } from "../../model/data";
import { argumentsOf, failingCalls, replyOf } from "./call-log";
import type { Call, CallLog, Compared, WhichCopy } from "./call-log";
import { callLines, codeText } from "./call-text";
import type { Mark } from "./call-text";
import { simulated } from "../checks/kinds";
import { firstDifferent, isRecord, sameResult } from "./difference";
import type { Outcome } from "../exercise";
import { statesNote } from "./run-ending";

/** Nobody follows more calls than these by hand. */
export const callsMost = 50;

export const memoryNote = "Your code remembers something from earlier calls: the same input gives different results.";

const afterOthersNote =
  "This result occurs only after other calls: a fresh copy of your answer gives a different result. Your code remembers something from earlier calls.";

const memoryHint =
  "Which of your variables still has its value when the next call begins? Servers share no memory, and a restart clears it.";

/** Hidden state between an answer's calls: allowed, detected although forbidden, or not detected. */
export type Memory = "allowed" | "seen" | "not seen";

/** An outcome, with the recorded calls behind its lines if the grader generated those. */
export interface CaseOutcome extends Outcome {
  readonly case?: { readonly calls: readonly Call[]; readonly mark: Mark | undefined };
}

/** Adds the calls that led to it to an example's failure. */
export function withCase(outcome: Outcome, log: CallLog, memory: Memory): CaseOutcome {
  const isStateless = memory !== "allowed";
  // More calls would change what the judged copy remembers, and with it the verdicts of later checks.
  const which = memory === "not seen" ? "any" : "fresh";
  if (outcome.run !== undefined) return outcome;
  if (outcome.calls !== undefined) return dependsOnOthers(log) ? { ...outcome, note: afterOthersNote } : outcome;
  if (log.run !== undefined)
    return { ...statesNote(log.run, log.run.states), ...outcome, run: simulated(log.run, outcome.message) };
  const all = failingCalls(log, callsMost);
  if (all.length === 0 || !all.every((call) => canBeFollowed(call))) return withFailingCall(outcome, log);
  const mark = markOf(all, log);
  const calls = all.slice(0, mark === undefined ? undefined : mark.at + 1);
  const told = toldCase(calls, mark);
  if (told.calls.length > 4 * callsMost) return withFailingCall(outcome, log);
  const again = playedAgain(calls, which);
  if (again === undefined && memory === "seen") return { ...outcome, ...told, note: memoryNote };
  if (again !== undefined && firstChanged(calls, again) !== undefined) {
    const shown =
      (isStateless ? twoResults(calls, log.calls ?? []) : undefined) ?? afterOthers(calls, again, log.calls ?? []);
    return { ...outcome, ...(shown ?? told), note: afterOthersNote, ...(isStateless ? { hint: memoryHint } : {}) };
  }
  const isSaid =
    calls.length === 1 && outcome.message.includes(`${calls[0]!.request.name}(`) && !outcome.message.includes("…");
  const saysAll = isSaid || calls.every((call) => hasOnlyCode(call));
  return withPlainNames(saysAll ? { ...outcome, case: told.case } : { ...outcome, ...told }, calls, which);
}

type ToldCase = Required<Pick<CaseOutcome, "calls" | "case">>;

const toldCase = (calls: readonly Call[], mark: Mark | undefined): ToldCase => ({
  calls: callLines(calls, mark),
  case: { calls, mark },
});

/**
 * Whether the calls behind a check's own lines give other results in a fresh copy. The check's code may keep a count.
 */
function dependsOnOthers(log: CallLog): boolean {
  const calls = failingCalls(log, 4 * callsMost);
  if (calls.length === 0 || calls.some(({ asked }) => asked.includes('"$defined"'))) return false;
  const again = playedAgain(calls, "fresh");
  return again !== undefined && firstChanged(calls, again) !== undefined;
}

/** The call in which an answer ran out of steps, after those on which it depends. None of them is made again. */
export function withStoppedCall(outcome: Outcome, log: CallLog): Outcome {
  const last = log.calls?.at(-1);
  if (last === undefined || replyOf(last).kind !== "fault" || outcome.calls !== undefined) return outcome;
  const needed = failingCalls({ calls: log.calls, from: log.calls!.length - 1 }, callsMost);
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

/** Whether a reader can follow a call: not a simulated handler call, which names no node, nor one with a long list. */
function canBeFollowed(call: Call): boolean {
  const { kind, out } = call.request;
  if (kind === "handle") return out === -1 || call.attempt !== undefined;
  const lists = kind === "calls" ? [argumentsOf(call)] : argumentsOf(call);
  return lists.every((argument) => !Array.isArray(argument) || argument.length <= 30);
}

const hasOnlyCode = (call: Call): boolean =>
  call.asked.includes('"$defined"') &&
  argumentsOf(call).every((argument) => isRecord(argument) && "$defined" in argument);

/** The first call whose result is wrong, where that can be determined. */
export function markOf(calls: readonly Call[], { compared, calls: all = [], from }: CallLog): Mark | undefined {
  const last = calls.at(-1)!;
  if (replyOf(last).kind === "fault") return { at: calls.length - 1, text: "fails" };
  const latest = all.slice(from).filter(({ request }) => request.kind !== "create");
  const alike = latest.filter(({ request }) => request.name === last.request.name);
  const isOneStory = latest.every((call, at) => at === 0 || follows(call, latest[at - 1]!));
  const markAt = (call: Call, { expected, happened }: Partial<Compared> = {}): Mark => {
    const isResult = happened !== undefined && sameResult(returnedBy(call), happened);
    return { at: calls.indexOf(call), text: isResult ? `expected ${codeText(expected)}` : "wrong" };
  };
  const { expected, happened, isStepwise = false } = compared ?? {};
  const whole = latest.findLast((call) => happened !== undefined && sameResult(returnedBy(call), happened));
  // An object's methods often return nothing, or the same number, without being what was compared.
  if (whole?.request.kind === "calls" && Array.isArray(expected) && Array.isArray(happened)) {
    const part = firstDifferent(expected, happened);
    return { at: calls.indexOf(whole), part, text: `expected ${codeText(expected[part] as Data)}` };
  }
  if (whole !== undefined && (whole === last || whole.objectId === 0)) return markAt(whole, compared);
  if (Array.isArray(expected) && Array.isArray(happened) && happened.length === expected.length) {
    // A list has one result for each call, or for each call of the function that was called last.
    const areResults = (some: readonly Call[]): boolean =>
      some.length === happened.length && some.every((call, index) => sameResult(happened[index], returnedBy(call)));
    const isOneEach = isStepwise || (!isOneStory && alike.length === latest.length);
    const lastAlike = calls.filter(({ request }) => request.name === last.request.name).slice(-happened.length);
    const each =
      [latest, lastAlike].find((some) => areResults(some)) ??
      [latest, alike].find(({ length }) => isOneEach && length === happened.length);
    const at = firstDifferent(expected, happened);
    const call = each?.[at];
    if (call !== undefined) return markAt(call, { expected: expected[at] as Data, happened: happened[at] as Data });
    if (isStepwise && at === happened.length - 1) return markAt(last);
  }
  return isOneStory || (alike.length === 1 && !Array.isArray(happened)) ? markAt(last) : undefined;
}

/** Whether a call goes on with the state, or the object, of the one before it. */
const follows = (call: Call, before: Call): boolean =>
  call.attempt?.after === before || (call.objectId !== 0 && call.objectId === before.objectId);

/** A call's return value. Undefined for a handler that answers through `out`, and for a call that fails. */
function returnedBy(call: Call): Data | undefined {
  const reply = replyOf(call);
  if (reply.kind === "value") return (reply.value ?? null) as Data;
  return reply.kind === "handled" && call.request.out === -1 ? ((reply.value ?? null) as Data) : undefined;
}

/**
 * Replays the calls in a copy of the answer, and returns them with the new replies; undefined if that fails.
 * @param change rewrites each request first
 */
function playedAgain(
  calls: readonly Call[],
  which: WhichCopy,
  change = (asked: string): string => asked,
): readonly Call[] | undefined {
  try {
    const copy = calls[0]!.copy(which);
    return calls.map((call) => ({ ...call, said: copy(call, change(call.asked)) }));
  } catch {
    return undefined;
  }
}

function firstChanged(calls: readonly Call[], again: readonly Call[]): number | undefined {
  const at = firstDifferent(calls, again, (one, other) => one.said === other.said || sameReply(one, other));
  return at < calls.length ? at : undefined;
}

/** Compares replies, ignoring the ids of new objects and the order of fields. */
export function sameReply(one: Pick<Call, "said">, other: Pick<Call, "said">): boolean {
  const [left, right] = [replyOf(one), replyOf(other)];
  return (left.kind === "created" && right.kind === "created") || sameResult(left, right);
}

/** Names that every object has. */
const inherited = ["constructor", "toString", "valueOf", "hasOwnProperty", "__proto__"];

/** Replaces names such as "constructor" by plain ones. If that changes the results, keeps the name and adds a note. */
function withPlainNames(outcome: CaseOutcome, calls: readonly Call[], which: WhichCopy): CaseOutcome {
  const requests = calls.map(({ asked }) => asked).join("");
  // The check's own code, such as a hash function, may treat two names differently, whatever the answer does.
  if (requests.includes('"$defined"')) return outcome;
  const free = ["x", "y", "z", "v", "w"].filter((name) => !requests.includes(`"${name}"`));
  let told = outcome;
  for (const odd of inherited.filter((name) => requests.includes(`"${name}"`))) {
    const plain = free.shift() ?? "other";
    const rename = (text: string): string => text.replaceAll(new RegExp(String.raw`\b${odd}\b`, "g"), plain);
    const again = playedAgain(calls, which, rename);
    if (again === undefined) continue;
    const renamed = calls.map((call) => ({ ...call, said: rename(call.said) }));
    if (firstChanged(renamed, again) !== undefined) {
      const note = `The name "${odd}" matters here: with a plain name, your code gives other results. Every JavaScript object inherits something called "${odd}", even an empty one.`;
      return { ...told, note, hint: `What does your code find when it looks up "${odd}"?` };
    }
    const { message, expected, happened, calls: lines, case: { calls: before = calls, mark } = {} } = told;
    told = {
      ...told,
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
  return told;
}

/** How many of a check's first calls, or of its first objects, are tried again. */
const storiesMost = 12;

/** The feedback for an answer whose results depend on earlier calls; undefined if the check's first calls show none. */
export function remembering({ first }: CallLog): Pick<CaseOutcome, "message" | "hint" | "calls" | "case"> | undefined {
  const stories = storiesOf(first);
  const step = Math.ceil(stories.length / storiesMost);
  // Backwards and twice, so that every call comes after other calls than it did in the check.
  const tried = stories.filter((_, at) => at % step === 0).toReversed();
  const twice = tried.flatMap((story) => [...story, ...story]);
  const again = twice.length === 0 ? undefined : playedAgain(twice, "judged");
  const changed = again === undefined ? undefined : firstChanged(twice, again);
  if (changed === undefined) return undefined;
  const story = tried.find((one) => one.includes(twice[changed]!))!;
  const at = story.indexOf(twice[changed]!);
  const told = twoResults(story, first) ?? linesOfTwo(story.slice(0, at + 1), again!.slice(changed - at, changed + 1));
  const message = `${twice[changed]!.request.name || "the answer"} gives different results for the same input: your code remembers something from earlier calls`;
  return { message, hint: memoryHint, ...told };
}

/** Groups calls into independent sequences: a function's call by itself, and an object's calls from its creation on. */
function storiesOf(calls: readonly Call[]): readonly (readonly Call[])[] {
  const stories = new Map<Call | number, Call[]>();
  for (const call of calls) {
    const key = call.objectId === 0 ? call : call.objectId;
    if (call.objectId === 0 || call.request.kind === "create") stories.set(key, []);
    const story = stories.get(key);
    if (story !== undefined && story.length < callsMost) story.push(call);
  }
  return [...stories.values()];
}

/** The same calls twice in a fresh copy, with as few others between them as it takes to get two different results. */
function twoResults(story: readonly Call[], all: readonly Call[]): ToldCase | undefined {
  const others = storiesOf(all.slice(0, 200)).filter((other) => !story.includes(other[0]!));
  for (const between of [[], ...others.slice(0, storiesMost), others.flat().slice(0, callsMost / 2)]) {
    const played = playedAgain([...story, ...between, ...story], "fresh");
    if (played === undefined) return undefined;
    const second = story.length + between.length;
    const changed = firstChanged(played.slice(0, story.length), played.slice(second));
    if (changed === undefined) continue;
    return linesOfTwo(played.slice(0, second), played.slice(second, second + changed + 1));
  }
  return undefined;
}

/**
 * The calls in a fresh copy, after as few others as it takes to change a result: the first call may have left it
 * behind.
 * @param alone a fresh copy's replies to these calls alone
 */
function afterOthers(story: readonly Call[], alone: readonly Call[], all: readonly Call[]): ToldCase | undefined {
  const others = storiesOf(all.slice(0, 200)).filter((other) => !story.includes(other[0]!));
  for (const before of [...others.slice(0, storiesMost), others.flat().slice(0, callsMost / 2)]) {
    const played = playedAgain([...before, ...story], "fresh");
    if (played === undefined) return undefined;
    const changed = firstChanged(alone, played.slice(before.length));
    if (changed === undefined) continue;
    const result = returnedBy(alone[changed]!);
    const text = `without the calls before${story.length > 1 ? ` call ${before.length + 1}` : " it"}, this gives ${result === undefined ? "a different result" : codeText(result)}`;
    return toldCase(played.slice(0, before.length + changed + 1), { at: before.length + changed, text });
  }
  return undefined;
}

/** Calls, and then some of them again, up to the one whose result differs. The repeat's objects get negated ids. */
function linesOfTwo(first: readonly Call[], second: readonly Call[]): ToldCase {
  const calls = [...first, ...second.map((call) => ({ ...call, objectId: -call.objectId || 0 }))];
  return toldCase(calls, { at: calls.length - 1, text: "the same input as before, but a different result" });
}
