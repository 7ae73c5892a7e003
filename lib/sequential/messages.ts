/** Calls on the wire: a request has a `kind` and an `id`, and its reply is `{ kind: "ok", id, result }`. */
import { canonical, frozenCopy, ownField, sameData } from "../model/data";
import { printed } from "../options/errors";
import type { Data, NodeId } from "../protocol";
import type { Diagnostics } from "../step/types";

/** A call's request: a kind, and any other fields except `id`. */
export type CallRequest = { readonly kind: string; readonly [field: string]: Data };

/** The answer to the request with the same `id`. It has no `result` where the result is null. */
export type CallReply<Result extends Data = Data> = {
  readonly kind: "ok";
  readonly id: Data;
  readonly result?: Result;
};

export function replyTo(id: Data, result: Data): CallReply {
  return result === null ? { kind: "ok", id } : { kind: "ok", id, result };
}

/** @throws TypeError where the message has no kind */
export function withKind(message: Data): CallRequest {
  if (typeof (message as CallRequest | null)?.kind === "string") return message as CallRequest;
  throw new TypeError(`the message is ${printed(message)}; it must have a kind, as { kind: "read" } has`);
}

/** @throws RangeError where there is no handler for this kind of request */
export function handlerFor<Handler>(requests: { readonly [kind: string]: Handler }, kind: string): Handler {
  const handler = ownField(requests, kind);
  if (handler !== undefined) return handler;
  throw new RangeError(
    `no handler for the request "${kind}"; this node serves ${Object.keys(requests).join(", ") || "none"}`,
  );
}

/**
 * The id of a call: the caller's boot, and the number of the call in that boot. A call that is made while others are
 * open also names its slot. A slot has one call at a time, so a server need only remember the latest of each slot.
 */
export const callId = (boot: number, number: number, slot: number): string =>
  slot === 0 ? `${boot}.${number}` : `${boot}.${number}.${slot}`;

type Position = readonly [boot: number, number: number, slot?: number];

/** Undefined for an id that `callId` did not make. */
const positionOf = (id: Data | undefined): Position | undefined =>
  typeof id === "string" && /^\d+\.\d+(?:\.\d+)?$/.test(id)
    ? (id.split(".").map(Number) as [number, number])
    : undefined;

const isBefore = (one: Position, other: Position): boolean => (one[0] - other[0] || one[1] - other[1]) < 0;

/** Whether two requests of one sender count as one. A message without an id is never a repeat. */
export const isRepeat = (one: CallRequest, other: CallRequest): boolean =>
  "id" in one && "id" in other && one.kind === other.kind && sameData(one["id"], other["id"]);

/** Whether a caller has abandoned the older request, and asks for the same again in a new call. */
export function isRenewal(older: CallRequest, newer: CallRequest): boolean {
  const [before, now] = [positionOf(older["id"]), positionOf(newer["id"])];
  if (!before || !now || before[0] !== now[0] || before[2] !== now[2]) return false;
  return isBefore(before, now) && sameData({ ...older, id: null }, { ...newer, id: null });
}

/** Warns if a message is dropped as a repeat of one with other contents. */
export function remarkOnReusedId(host: Diagnostics, first: CallRequest, repeat: CallRequest): void {
  if (!host.remark || sameData(first, repeat)) return;
  host.remark(
    `two different ${first.kind} messages of one sender have the same id, so the second was taken for a repeat. ` +
      "Give each its own id, or rename the field.",
  );
}

/** A request that has arrived, and its result once it has one. */
type Receipt = {
  readonly id: Data;
  readonly result?: Data;
  /** The whole request, stored only if the sender chose the id itself. */
  readonly request?: CallRequest;
  /** For a slot: the ranges of earlier ids that never arrived. ` 1.2<1.5` stands for 1.3 and 1.4. */
  readonly gaps?: string;
};

/**
 * The deduplication table of `once`: the latest request in each slot of each caller, and every request with an id of
 * another form. Those are in a frozen hash tree, so that a save shares nearly all of it with the save before.
 */
export type Answered = { [key: string]: Data };

function pathOf(from: NodeId, id: Data, kind = ""): readonly string[] {
  const position = positionOf(id);
  if (position) return [`${from} ${position[2] ?? 0}`];
  const key = `${kind} ${canonical(id)}`;
  let hash = 0;
  for (let index = 0; index < key.length; index++) hash = (hash * 31 + key.charCodeAt(index)) % 1021;
  return [`${from} ids`, `#${hash % 32}`, `#${hash >> 5}`, key];
}

const receiptAt = (answered: Answered, path: readonly string[]): Receipt | undefined =>
  path.reduce<Data | undefined>((tree, key) => (tree as Answered | undefined)?.[key], answered) as Receipt | undefined;

function store(tree: Answered, [key, ...rest]: readonly string[], receipt: Receipt): Answered {
  tree[key!] = frozenCopy(rest.length === 0 ? receipt : store({ ...(tree[key!] as Answered) }, rest, receipt));
  return tree;
}

const gapBetween = (low: Position, high: Position): string =>
  isBefore([low[0], low[1] + 1], high) ? ` ${low[0]}.${low[1]}<${high[0]}.${high[1]}` : "";

/**
 * The gaps without this position; undefined if it is in none. Late requests are mostly recent, so it searches
 * backwards.
 */
function withoutPosition(gaps: string, position: Position): string | undefined {
  for (let end = gaps.length; end > 0;) {
    const start = gaps.lastIndexOf(" ", end - 1);
    const [low, high] = gaps
      .slice(start + 1, end)
      .split("<")
      .map(positionOf) as [Position, Position];
    if (!isBefore(position, high)) return undefined;
    if (isBefore(low, position))
      return gaps.slice(0, start) + gapBetween(low, position) + gapBetween(position, high) + gaps.slice(end);
    end = start;
  }
  return undefined;
}

/**
 * Deduplicates a request that may take effect only once, and that the server is not working on. A repeat gets the same
 * reply again, or is `ignored` if its caller has gone on to a later call. Any other is `new` and is recorded: also an
 * abandoned call that arrives late, and one that a crash left unfinished.
 */
export function admit(
  answered: Answered,
  from: NodeId,
  id: Data,
  request?: CallRequest,
  host: Diagnostics = {},
): "new" | "ignored" | CallReply {
  const path = pathOf(from, id, request?.kind);
  const known = receiptAt(answered, path);
  if (known && sameData(known.id, id)) {
    if (known.result === undefined) return "new";
    if (known.request && request) remarkOnReusedId(host, known.request, request);
    return replyTo(id, known.result);
  }
  const [position, latest = [1, 0] as const] = [positionOf(id), positionOf(known?.id)];
  if (!position) store(answered, path, request ? { id, request } : { id });
  else if (known && isBefore(position, latest)) {
    const gaps = withoutPosition(known.gaps ?? "", position);
    if (gaps === undefined) return "ignored";
    store(answered, path, { ...known, gaps });
  } else store(answered, path, { id, gaps: (known?.gaps ?? "") + gapBetween(latest, position) });
  return "new";
}

export function noteResult(answered: Answered, from: NodeId, id: Data, result: Data, kind?: string): void {
  const path = pathOf(from, id, kind);
  const known = receiptAt(answered, path);
  if (known && sameData(known.id, id)) store(answered, path, { ...known, result });
}
