/** Calls on the wire: a request has a `kind` and an `id`, and its reply is `{ kind: "ok", id, result }`. */
import { ownField } from "../model/data";
import { printed } from "../options/errors";
import type { Data, NodeId } from "../protocol";

/** What a caller asks for: a kind, and any other fields except `id`. */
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

/** The latest request in each slot of each caller, and its result once it has one. */
export type Answered = { [slot: string]: { readonly id: Data; readonly result?: Data } };

const partsOf = (id: Data): readonly number[] | undefined =>
  typeof id === "string" && /^\d+\.\d+(?:\.\d+)?$/.test(id) ? id.split(".").map(Number) : undefined;

/** Ids of any other form share one slot. */
const slotOf = (from: NodeId, id: Data): string => `${from} ${partsOf(id)?.[2] ?? 0}`;

/**
 * What to do with a request that may take effect only once, and that the server is not working on. It is `ignored` if
 * its caller has gone on to a later call. One that was answered gets the same reply again. Any other is `new` and is
 * noted, also one that was left unfinished by a crash.
 */
export function admit(answered: Answered, from: NodeId, id: Data): "new" | "ignored" | CallReply {
  const latest = answered[slotOf(from, id)];
  if (latest?.id === id && latest.result !== undefined) return replyTo(id, latest.result);
  const [mine, known] = [partsOf(id), latest && partsOf(latest.id)];
  if (mine && known && (mine[0]! - known[0]! || mine[1]! - known[1]!) < 0) return "ignored";
  answered[slotOf(from, id)] = { id };
  return "new";
}

export function noteResult(answered: Answered, from: NodeId, id: Data, result: Data): void {
  if (answered[slotOf(from, id)]?.id === id) answered[slotOf(from, id)] = { id, result };
}
