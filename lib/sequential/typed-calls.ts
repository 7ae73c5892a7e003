/** Typed calls to a node, made from the handlers of its requests. */
import type { NodeId } from "../protocol";
import { refusing } from "./operation";
import { call } from "./steps";
import type { Steps } from "./steps";

/** A reply is plain data, so a result that may be undefined arrives as null. */
type Replied<Result> = [Result] extends [void] ? Result : Result extends undefined ? null : Result;

/** A call has one argument with the request's fields, or none if it has no fields. */
export type TypedCall<Fields, Result> = [Fields] extends [never]
  ? () => Steps<Replied<Result>>
  : {} extends Fields
    ? (fields?: Fields) => Steps<Replied<Result>>
    : [Fields] extends [{ readonly id: unknown } | { readonly kind: unknown }]
      ? (fields: "each call adds the fields id and kind; rename yours") => Steps<Replied<Result>>
      : (fields: Fields) => Steps<Replied<Result>>;

/** A node that sequential code can call. */
export interface Callable<Calls> {
  /**
   * The calls to the node that has this name: `const db = rowStore({ count: 0 }).at("db")`, then `yield* db.load()`.
   */
  at(node: NodeId): Calls;
}

export function callsTo<Calls>(node: NodeId, requests: object): Calls {
  const calls = Object.keys(requests).map((kind) => [
    kind,
    (fields: object = {}) =>
      refusing(() => {
        if (typeof fields !== "object" || Array.isArray(fields) || "kind" in fields)
          throw new TypeError(`${kind} takes one object with the request's fields, none of them called kind`);
        return call(node, { kind, ...fields });
      }),
  ]);
  return Object.fromEntries(calls) as Calls;
}
