/** Evaluates a cell's JavaScript in a browser. */

/** @param name what the code is called in stack traces */
export function evaluate(code: string, name: string): unknown {
  // An indirect eval runs in the global scope. The name is encoded because a `sourceURL` ends at the first space.
  const inGlobalScope = Reflect.get(globalThis, "eval") as (code: string) => unknown;
  return inGlobalScope(`${code}\n//# sourceURL=${encodeURI(name)}`);
}
