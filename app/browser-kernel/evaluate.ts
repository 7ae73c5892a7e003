/** Evaluates a cell's JavaScript in a browser. */

/** @param name the file name in stack traces */
export function evaluate(code: string, name: string): unknown {
  // An indirect eval runs in the global scope. The name is encoded because a `sourceURL` ends at the first space.
  const indirectEval = Reflect.get(globalThis, "eval") as (code: string) => unknown;
  return indirectEval(`${code}\n//# sourceURL=${encodeURI(name)}`);
}
