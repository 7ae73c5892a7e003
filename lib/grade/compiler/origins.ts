/**
 * Finds the statement of an answer that changed a field or caused an effect. The instrumented copy inspects the node
 * between any two statements, and keeps a stack of calls, so that `x = f()` is not taken for the last line of `f`.
 */
import type ts from "@tslab/typescript-for-tslab";
import type { Compiler } from "./types";

/**
 * For each of `effect 0`, `state.log`, `view.leads` and `error`: the site that did it last, its caller, and when. For a
 * list, `state.log+` is the first site that added or replaced an item, and `state.log-` the first that truncated it.
 */
export type Origins = { [what: string]: readonly [site: number, caller: number, order?: number] };

/** Samples a node: its number of effects so far, and the values whose fields are watched. */
export type Probe = () => { readonly effects: number; readonly state: unknown; readonly view: unknown };

/** The code with calls of `push` and `pop` around the body of each ordinary function. No line moves. */
export function withCallStack(typescript: Compiler, code: string, observer: string): string {
  const tree = typescript.createSourceFile("answer.ts", code, typescript.ScriptTarget.ES2022, true);
  let [result, done] = ["", 0];
  const insert = (at: number, added: string): void => {
    result += code.slice(done, at) + added;
    done = at;
  };
  const visit = (node: ts.Node): void => {
    if (typescript.isCallExpression(node) && node.expression.getText().startsWith(`${observer}.`)) return;
    const owner = node.parent as ts.FunctionLikeDeclaration | undefined;
    const isBody =
      owner?.body === node && typescript.isFunctionLike(owner) && !typescript.isConstructorDeclaration(owner);
    if (!isBody || owner.asteriskToken) return typescript.forEachChild(node, visit);
    const isBlock = typescript.isBlock(node);
    insert(
      node.getStart() + Number(isBlock),
      `${isBlock ? "" : "{"}${observer}.push();try{${isBlock ? "" : "return("}`,
    );
    typescript.forEachChild(node, visit);
    insert(node.end - Number(isBlock), `${isBlock ? "" : ")"}}finally{${observer}.pop()}${isBlock ? "" : "}"}`);
  };
  visit(tree);
  return result + code.slice(done);
}

/** Embedded in the compiled answer as source text, so it must be self-contained. */
export function makeOrigins() {
  // `left` is a budget in characters of JSON: tracking stops in a long loop over a large state.
  const counters = { site: -1, effects: 0, left: 50_000_000 };
  const fresh = (probe?: Probe) => ({
    probe,
    ...counters,
    callers: [] as number[],
    texts: new Map<string, string>(),
    found: {} as Origins,
  });
  let now = fresh();
  let isLooking = false;
  const compare = (name: string, value: unknown, origin: Origins[string]): void => {
    const fields = typeof value === "object" && !Array.isArray(value) ? (value ?? {}) : { state: value };
    for (const [field, part] of Object.entries(fields)) {
      const [what, text = ""] = [`${name}.${field}`, JSON.stringify(part) as string | undefined];
      const [old, items] = [now.texts.get(what), text.slice(1, -1)];
      if (text !== old) now.found[what] = origin;
      const isListChange = text !== old && old !== undefined && Array.isArray(part);
      if (isListChange && !old.includes(items)) now.found[`${what}+`] ??= origin;
      if (isListChange && old.startsWith(items, 1)) now.found[`${what}-`] ??= origin;
      now.texts.set(what, text);
      now.left -= text.length + 200;
    }
  };
  /** Attributes new changes and effects to the current site. @returns whether tracking is active */
  const look = (): boolean => {
    if (now.probe === undefined || isLooking || now.left < 0) return false;
    isLooking = true;
    const origin = [now.site, now.callers.at(-1) ?? -1, -now.left] as const;
    try {
      const { effects, state, view } = now.probe();
      while (now.effects < effects) now.found[`effect ${now.effects++}`] = origin;
      compare("state", state, origin);
      compare("view", view, origin);
    } catch {
      // In the middle of a step, a state need not be plain data.
    }
    now.left -= 200;
    isLooking = false;
    return true;
  };
  return {
    ran(site: number): void {
      if (look()) now.found["error"] = [(now.site = site), now.callers.at(-1) ?? -1];
    },
    push: (): void => void (look() && now.callers.push(now.site)),
    pop(): void {
      const caller = look() ? now.callers.pop()! : -1;
      if (caller >= 0) now.site = caller;
    },
    /** Returns the origins found since the last call. With a probe, the next step is tracked. */
    take(probe?: Probe): Origins {
      look();
      const { found } = now;
      now = fresh(probe);
      return found;
    },
  };
}
