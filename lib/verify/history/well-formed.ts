/** Validates a history, and warns of records that real clients are unlikely to have produced. */
import { canonical, sameData } from "../../model/data";
import { checkGiven, formatForError } from "../../options/errors";
import type { Data, Operation } from "../../protocol";
import { counted } from "../../text/plural";
import { wasRefused } from "./events";

const unansweredAdvice = "Leave `returned` out if the call timed out or never returned";

/**
 * Validates the fields of every operation.
 * @throws RangeError or TypeError that names the first operation that is wrong, and what is wrong with it
 */
export function assertHistory(history: readonly Operation[]): void {
  checkGiven("history", history, "a list of operations, such as run.history");
  for (let index = 0; index < history.length; index++) {
    const { client, operation, invoked, returned } = history[index]!;
    if (typeof client !== "string")
      throw new TypeError(`history[${index}].client is ${formatForError(client)}; it must be a name`);
    if (operation === undefined) throw new TypeError(`history[${index}].operation is missing; it must be plain data`);
    if (!Number.isFinite(invoked)) {
      throw new RangeError(`history[${index}].invoked is ${formatForError(invoked)}; it must be a finite number`);
    }
    if (returned === undefined) continue;
    if (!Number.isFinite(returned)) {
      throw new RangeError(
        `history[${index}].returned is ${formatForError(returned)}; it must be a finite number. ${unansweredAdvice}`,
      );
    }
    if (returned < invoked) {
      throw new RangeError(`history[${index}].returned is ${returned}; it must not be before invoked, ${invoked}`);
    }
  }
}

/** Warnings about the history that weaken its verdict. The history is still checked as given. */
export function remarksOn(history: readonly Operation[]): readonly string[] {
  return [
    remarkOnMissingResults(history),
    remarkOnMissingReturn(history),
    remarkOnFailedWrite(history),
    remarkOnOverlaps(history),
    remarkOnLargeTimes(history),
  ].filter((remark) => remark !== undefined);
}

/** Whether the operation has returned something that a checker can object to. */
export function hasJudgedResult(operation: Operation): boolean {
  return operation.returned !== undefined && !mayBeSilent(operation.operation) && !wasRefused(operation);
}

/** The operations of `validate-operations.ts` whose results are checked, and those whose results are ignored. */
const kindsWithResult = ["read", "get", "contains", "members", "dequeue", "compareAndSet", "transfer"];
const kindsWithoutResult = ["write", "put", "delete", "append", "enqueue"];

/** Whether this is a standard operation whose result is checked, such as a read. */
export function mustAnswer(operation: Data): boolean {
  return kindsWithResult.includes(operationName(operation));
}

/** Whether this is a standard operation whose result is ignored, such as a write. */
export function mayBeSilent(operation: Data): boolean {
  return kindsWithoutResult.includes(operationName(operation));
}

function operationName(operation: Data): string {
  const isNamed = typeof operation === "object" && operation !== null && "kind" in operation;
  return isNamed ? String(operation["kind"]) : "";
}

function remarkOnMissingResults(history: readonly Operation[]): string | undefined {
  const lacksResult = ({ operation, returned, result }: Operation): boolean =>
    returned !== undefined && result === undefined && mustAnswer(operation);
  const first = history.findIndex(lacksResult);
  if (first < 0) return undefined;
  const otherCount = history.filter(lacksResult).length - 1;
  const othersText = otherCount === 0 ? "" : `, and so did ${counted(otherCount, "other")}`;
  return (
    `history[${first}] returned without a result (${describeOperation(history, first)})${othersText}: any answer would do. ` +
    "If it found nothing, its result is null"
  );
}

function remarkOnMissingReturn(history: readonly Operation[]): string | undefined {
  const first = history.findIndex(
    (operation) =>
      operation.returned === undefined &&
      (operation.result ?? null) !== null &&
      !wasRefused(operation) &&
      !looksLikeError(operation.result),
  );
  if (first < 0) return undefined;
  return (
    `history[${first}] has a result but no field \`returned\` (${describeOperation(history, first)}): it counts as ` +
    "unanswered, and its result was not judged. Give it the time at which it returned"
  );
}

const errorPattern = /^(?:time[sd]?[ _-]?out|err(?:or)?|fail(?:ed|ure)?|unknown|unavailable)\b/i;

/** Whether a result is one of the usual ways to record a failure: "timeout", `{ error: … }`, `{ ok: false }`. */
export function looksLikeError(result: Data | undefined): boolean {
  if (typeof result === "string") return errorPattern.test(result);
  if (typeof result !== "object" || result === null) return false;
  const { error, ok, kind, status, type } = result as { readonly [field: string]: Data | undefined };
  return Boolean(error) || ok === false || [kind, status, type].some(looksLikeError);
}

/** Warns of a write that counts as a success, because its result is ignored. */
function remarkOnFailedWrite(history: readonly Operation[]): string | undefined {
  const first = history.findIndex(
    (write) =>
      write.returned !== undefined &&
      mayBeSilent(write.operation) &&
      !wasRefused(write) &&
      looksLikeError(write.result),
  );
  if (first < 0) return undefined;
  return (
    `history[${first}] returned ${formatForError(history[first]!.result)} (${describeOperation(history, first)}), and was judged as a ` +
    `success. ${unansweredAdvice}. If it certainly had no effect, its result is { kind: "refused" }`
  );
}

/**
 * Warns of duplicate operations, and of overlapping operations of one client, which should wait for each result. An
 * operation that never returned may overlap later ones, since its client may have timed out.
 */
function remarkOnOverlaps(history: readonly Operation[]): string | undefined {
  const indexByOperation = new Map<Operation, number>();
  for (let index = 0; index < history.length; index++) {
    const operation = history[index]!;
    // A duplicate with a positive duration overlaps itself, and is found below.
    if (operation.invoked < (operation.returned ?? -Infinity)) continue;
    const previousIndex = indexByOperation.get(operation);
    if (previousIndex !== undefined) return describeDuplicate(history, previousIndex, index);
    indexByOperation.set(operation, index);
  }
  const latestByClient = new Map<string, number>();
  for (const index of inOrderOfCalls(history)) {
    const { client, invoked, returned } = history[index]!;
    const previousIndex = latestByClient.get(client);
    if (returned === undefined) continue;
    const previousReturn = previousIndex === undefined ? -Infinity : history[previousIndex]!.returned!;
    if (previousReturn > invoked && returned > history[previousIndex!]!.invoked)
      return describeOverlap(history, previousIndex!, index);
    if (returned >= previousReturn) latestByClient.set(client, index);
  }
  return undefined;
}

function inOrderOfCalls(history: readonly Operation[]): Iterable<number> {
  const isInOrder = history.every(
    (operation, index) => index === 0 || history[index - 1]!.invoked <= operation.invoked,
  );
  if (isInOrder) return history.keys();
  return [...history.keys()].toSorted((a, b) => history[a]!.invoked - history[b]!.invoked || a - b);
}

function describeOverlap(history: readonly Operation[], first: number, second: number): string {
  const earlier = history[first]!;
  const later = history[second]!;
  const isSame = earlier.invoked === later.invoked && earlier.returned === later.returned;
  if (isSame && sameData([earlier.operation, earlier.result ?? null], [later.operation, later.result ?? null])) {
    return describeDuplicate(history, first, second);
  }
  return (
    `history[${first}] and history[${second}] overlap, although both are ${earlier.client}'s: they were judged as if two ` +
    "clients had made them. Give clients that work at the same time names of their own"
  );
}

function describeDuplicate(history: readonly Operation[], first: number, second: number): string {
  return (
    `history[${first}] and history[${second}] are the same (${describeOperation(history, first)}, called at ` +
    `${history[first]!.invoked}): they were judged as two operations. If it was one, leave one out`
  );
}

/** Warns of equal times above 2⁵³, where rounding can give consecutive events the same time. */
function remarkOnLargeTimes(history: readonly Operation[]): string | undefined {
  const isLarge = (time: number | undefined): time is number => Math.abs(time ?? 0) > Number.MAX_SAFE_INTEGER;
  if (!history.some(({ invoked, returned }) => isLarge(invoked) || isLarge(returned))) return undefined;
  const times = history
    .flatMap(({ invoked, returned }) => [invoked, returned].filter(isLarge))
    .toSorted((a, b) => a - b);
  const repeatedTime = times.find((time, index) => index > 0 && times[index - 1] === time);
  if (repeatedTime === undefined) return undefined;
  return (
    `several events happened at ${repeatedTime}, and numbers of this size cannot tell which was first: they count as ` +
    "concurrent. Let times count from the beginning of the run"
  );
}

function describeOperation(history: readonly Operation[], index: number): string {
  const { client, operation } = history[index]!;
  return `${client}'s ${canonical(operation)}`;
}
