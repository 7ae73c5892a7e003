/** Typed calls to a node, made from the handlers of its requests. */
import type { NodeId } from "../protocol";
import { call } from "./steps";
import type { Steps } from "./steps";

/** A call has one argument with the request's fields, or none if it has no fields. */
export type TypedCall<Fields, Result> = [Fields] extends [never]
  ? () => Steps<Result>
  : {} extends Fields
    ? (fields?: Fields) => Steps<Result>
    : (fields: Fields) => Steps<Result>;

/** A node that sequential code can call. */
export interface Callable<Calls> {
  /** The calls to the node that has this name: `const db = rowStore({ count: 0 }).at("db")`, then `yield* db.load()`. */
  at(node: NodeId): Calls;
}

export function callsTo<Calls>(node: NodeId, requests: object): Calls {
  const calls = Object.keys(requests).map((kind) => [
    kind,
    (fields: object = {}) => {
      if (typeof fields !== "object" || Array.isArray(fields) || "kind" in fields)
        throw new TypeError(`${kind} takes one object with the request's fields, none of them called kind`);
      return call(node, { kind, ...fields });
    },
  ]);
  return Object.fromEntries(calls) as Calls;
}
