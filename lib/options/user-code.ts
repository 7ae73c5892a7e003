/** The functions that a user gave to `service` or `sequential`, so that remarks can read their text. */

type UserCode = { readonly [name: string]: ((...given: never[]) => unknown) | undefined };

/** By the protocol's `onMessage`, which a copy of the protocol has too. */
export const userCode = new WeakMap<object, UserCode>();

export function withUserCode<Made extends { readonly onMessage: object }>(protocol: Made, code: UserCode): Made {
  userCode.set(protocol.onMessage, code);
  return protocol;
}
