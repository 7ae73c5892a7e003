/** The functions that a user gave to `service` or `sequential`, so that remarks can read their text. */

type UserCode = { readonly [name: string]: ((...given: never[]) => unknown) | undefined };

/** Keyed by the protocol's `onMessage`, which a shallow copy of the protocol shares. */
export const userCode = new WeakMap<object, UserCode>();

export function withUserCode<Made extends { readonly onMessage: object }>(protocol: Made, code: UserCode): Made {
  userCode.set(protocol.onMessage, code);
  return protocol;
}
