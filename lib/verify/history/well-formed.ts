/** Validates a history, and warns of records that real clients are unlikely to have produced. */
import { canonical, sameData } from "../../model/data";
import { printed } from "../../options/errors";
import type { Data, Operation } from "../../protocol";
import { counted } from "../../text/plural";

/** @throws RangeError or TypeError that names the first operation that is wrong, and what is wrong with it */
export function assertHistory(history: readonly Operation[]): void {
  for (let index = 0; index < history.length; index++) {
    const { client, operation, invoked, returned } = history[index]!;
    if (typeof client !== "string")
      throw new TypeError(`history[${index}].client is ${printed(client)}; it must be a name`);
    if (operation === undefined) throw new TypeError(`history[${index}].operation is missing; it must be plain data`);
    if (!Number.isFinite(invoked)) {
      throw new RangeError(`history[${index}].invoked is ${printed(invoked)}; it must be a finite number`);
    }
    if (returned === undefined) continue;
    if (!Number.isFinite(returned)) {
      throw new RangeError(`history[${index}].returned is ${printed(returned)}; it must be a finite number`);
    }
    if (returned < invoked) {
      throw new RangeError(`history[${index}].returned is ${returned}; it must not be before invoked, ${invoked}`);
    }
  }
}

/** Warnings about the history that weaken its verdict. The history is still checked as given. */
export function remarksOn(history: readonly Operation[]): readonly string[] {
  return [onMissingResults(history), onOverlaps(history), onTimes(history)].filter((remark) => remark !== undefined);
}

/** The operations of `model.ts` whose results are checked, and those whose results are ignored. */
const answering = ["read", "get", "contains", "members", "dequeue", "compareAndSet", "transfer"];
const silent = ["write", "put", "delete", "append", "enqueue"];

export function mustAnswer(operation: Data): boolean {
  return answering.includes(operationName(operation));
}

export function mayBeSilent(operation: Data): boolean {
  return silent.includes(operationName(operation));
}

function operationName(operation: Data): string {
  const isNamed = typeof operation === "object" && operation !== null && "kind" in operation;
  return isNamed ? String(operation["kind"]) : "";
}

function onMissingResults(history: readonly Operation[]): string | undefined {
  const isSilent = ({ operation, returned, result }: Operation): boolean =>
    returned !== undefined && result === undefined && mustAnswer(operation);
  const first = history.findIndex(isSilent);
  if (first < 0) return undefined;
  const others = history.filter(isSilent).length - 1;
  const more = others === 0 ? "" : `, and so did ${counted(others, "other")}`;
  return (
    `history[${first}] returned without a result (${named(history, first)})${more}: any answer would do. ` +
    "If it found nothing, its result is null"
  );
}

/**
 * A client waits for an answer before it calls again. It may give up waiting: an operation that never returned does not
 * stand in the way of the next.
 */
function onOverlaps(history: readonly Operation[]): string | undefined {
  const known = new Map<Operation, number>();
  for (let index = 0; index < history.length; index++) {
    const operation = history[index]!;
    // A duplicate with a positive duration overlaps itself, and is found below.
    if (operation.invoked < (operation.returned ?? -Infinity)) continue;
    const before = known.get(operation);
    if (before !== undefined) return givenTwice(history, before, index);
    known.set(operation, index);
  }
  const latest = new Map<string, number>();
  for (const index of inOrderOfCalls(history)) {
    const { client, invoked, returned } = history[index]!;
    const before = latest.get(client);
    if (returned === undefined) continue;
    const until = before === undefined ? -Infinity : history[before]!.returned!;
    if (until > invoked && returned > history[before!]!.invoked) return overlap(history, before!, index);
    if (returned >= until) latest.set(client, index);
  }
  return undefined;
}

function inOrderOfCalls(history: readonly Operation[]): Iterable<number> {
  const isInOrder = history.every((each, index) => index === 0 || history[index - 1]!.invoked <= each.invoked);
  if (isInOrder) return history.keys();
  return [...history.keys()].toSorted((a, b) => history[a]!.invoked - history[b]!.invoked || a - b);
}

function overlap(history: readonly Operation[], first: number, second: number): string {
  const [one, other] = [history[first]!, history[second]!];
  const isSame = one.invoked === other.invoked && one.returned === other.returned;
  if (isSame && sameData([one.operation, one.result ?? null], [other.operation, other.result ?? null])) {
    return givenTwice(history, first, second);
  }
  return (
    `history[${first}] and history[${second}] overlap, although both are ${one.client}'s: they were judged as if two ` +
    "clients had made them. Give clients that work at the same time names of their own"
  );
}

function givenTwice(history: readonly Operation[], first: number, second: number): string {
  return (
    `history[${first}] and history[${second}] are the same (${named(history, first)}, called at ` +
    `${history[first]!.invoked}): they were judged as two operations. If it was one, leave one out`
  );
}

/** Above 2⁵³, numbers are further apart than 1: what happened one after the other may have the same time. */
function onTimes(history: readonly Operation[]): string | undefined {
  const isLarge = (time: number | undefined): time is number => Math.abs(time ?? 0) > Number.MAX_SAFE_INTEGER;
  if (!history.some(({ invoked, returned }) => isLarge(invoked) || isLarge(returned))) return undefined;
  const times = history
    .flatMap(({ invoked, returned }) => [invoked, returned].filter(isLarge))
    .toSorted((a, b) => a - b);
  const same = times.find((time, place) => place > 0 && times[place - 1] === time);
  if (same === undefined) return undefined;
  return (
    `several events happened at ${same}, and numbers of this size cannot tell which was first: they count as ` +
    "concurrent. Let times count from the beginning of the run"
  );
}

function named(history: readonly Operation[], index: number): string {
  const { client, operation } = history[index]!;
  return `${client}'s ${canonical(operation)}`;
}
