/**
 * Notices when an answer keeps data on JavaScript's own objects, where all of its nodes would share it and no crash
 * would lose it. To freeze these objects instead would slow down every list, and refuse keys such as "constructor".
 * Like the rest of the guest, this is set up from its source text, before the answer runs.
 */

type Pair = readonly [name: string, value: unknown];

/**
 * @param given other objects that all nodes share
 * @returns a function for each boot of a node; once it has seen a change, it always throws
 */
export function watchBuiltins(
  given: readonly Pair[],
  Fault: new (fault: string, message: string) => unknown,
): () => void {
  const { getOwnPropertyDescriptor, getPrototypeOf, isExtensible, ownKeys } = Reflect;
  const { is, setPrototypeOf } = Object;
  const forgetMatch = RegExp.prototype.exec.bind(/^/, "");
  /** Only loops and the functions above: the answer may have replaced all others. */
  const contentsOf = (object: object): { readonly [at: number]: unknown; readonly length: number } => {
    const keys = ownKeys(object);
    const contents = setPrototypeOf([getPrototypeOf(object), isExtensible(object)], null) as unknown[];
    for (let at = 0; at < keys.length; at++) {
      const { value, get, set, writable, configurable } = getOwnPropertyDescriptor(object, keys[at]!)!;
      contents[contents.length] = keys[at];
      contents[contents.length] = value ?? get;
      contents[contents.length] = set ?? (writable ? 2 : 0) + (configurable ? 1 : 0);
    }
    return contents;
  };
  const iterators = [[].keys(), new Map().keys(), new Set().keys(), ""[Symbol.iterator](), "".matchAll(/a/g)];
  const names = new Map<unknown, string>([[globalThis, "globalThis"]]);
  for (const [name, value] of given) names.set(value, name);
  for (const one of [...iterators, function* () {}]) names.set(getPrototypeOf(one), "an iterator's prototype");
  const watched: { readonly name: string; readonly object: object; readonly was: ReturnType<typeof contentsOf> }[] = [];
  for (const [object, name] of names as Map<object, string>) {
    const was = contentsOf(object);
    watched.push({ name, object, was });
    for (let at = 0; at < was.length; at++) {
      const [part, key] = [was[at], at < 2 ? "__proto__" : String(was[at - ((at - 2) % 3)])];
      if (Object(part) === part && !names.has(part)) names.set(part, object === globalThis ? key : `${name}.${key}`);
    }
  }
  const firstChanged = (): string | undefined => {
    for (let place = 0; place < watched.length; place++) {
      const { name, object, was } = watched[place]!;
      const now = contentsOf(object);
      for (let at = 0; at < now.length || at < was.length; at++) if (!is(now[at], was[at])) return name;
    }
    return undefined;
  };
  let boots = 0;
  let changed: string | undefined;
  return () => {
    forgetMatch();
    boots += 1;
    // The scan takes as long as a whole run, so only the first boots and every 200th do it.
    if (boots <= 16 || boots % 200 === 0) changed ??= firstChanged();
    if (changed === undefined) return;
    const advice = "keep data in the state, or save it";
    throw new Fault("", `found that the answer has changed ${changed}, which all nodes share; ${advice}`);
  };
}
