/**
 * Finds the statement of an answer that changed a field or caused an effect, for line numbers in feedback. The
 * instrumented answer inspects the node between any two statements. It also maintains a call stack, so that the
 * assignment in `x = f()` is not attributed to the last line of `f`.
 */
import type ts from "typescript";
import type { Origins, Probe } from "./program";
import type { Compiler } from "./types";

/**
 * Wraps each ordinary function's body in calls of the observer's `push` and `pop`. Generators take turns, so each keeps
 * a frame of its own instead, which it hands to `suspend` and `resume` around each `yield*`. Line numbers are preserved.
 */
export function withCallStack(typescript: Compiler, code: string, observer: string): string {
  const tree = typescript.createSourceFile("answer.ts", code, typescript.ScriptTarget.ES2022, true);
  const frame = `${observer}$frame`;
  let result = "";
  let copiedUpTo = 0;
  const insert = (offset: number, text: string): void => {
    result += code.slice(copiedUpTo, offset) + text;
    copiedUpTo = offset;
  };
  const visit = (node: ts.Node): void => {
    if (typescript.isCallExpression(node) && node.expression.getText().startsWith(`${observer}.`)) return;
    const owner = node.parent as ts.FunctionLikeDeclaration | undefined;
    const isBody =
      owner?.body === node && typescript.isFunctionLike(owner) && !typescript.isConstructorDeclaration(owner);
    if (typescript.isYieldExpression(node) && node.asteriskToken && node.expression) {
      const steps = node.expression;
      const callsHelper = typescript.isCallExpression(steps) && typescript.isIdentifier(steps.expression);
      insert(node.getStart(), `${observer}.resume(${frame},`);
      insert(steps.getStart(), `${observer}.suspend(${frame},${callsHelper},`);
      visit(steps);
      return insert(node.end, "))");
    }
    if (isBody && owner.asteriskToken) insert(node.getStart() + 1, `const ${frame}=${observer}.frame();`);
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
  return result + code.slice(copiedUpTo);
}

/** A running generator: the site of its last `yield*`, and that of the outermost `yield*` that has led to it, or -1. */
interface Frame {
  site: number;
  readonly caller: number;
}

/** Creates the origin tracker. Embedded in the compiled answer as source text, so it must be self-contained. */
export function makeOrigins() {
  // The budget stops tracking in a long loop over a large state.
  const counters = { site: -1, effects: 0, jsonCharactersLeft: 50_000_000 };
  const newTracking = (probe?: Probe) => ({
    probe,
    ...counters,
    /** The call stack: the site of each call that has not yet returned. */
    callers: [] as number[],
    /** The caller of the generator that has just yielded, and that of the generator that is about to begin. */
    suspendedCaller: -1,
    nextCaller: -1,
    /** Each watched field's latest JSON, by a key such as `state.log`. */
    texts: new Map<string, string>(),
    origins: {} as Origins,
  });
  let tracking = newTracking();
  let isProbing = false;
  const recordFieldChanges = (name: string, value: unknown, origin: Origins[string]): void => {
    const fields = typeof value === "object" && !Array.isArray(value) ? (value ?? {}) : { state: value };
    for (const [field, fieldValue] of Object.entries(fields)) {
      const key = `${name}.${field}`;
      const text = (JSON.stringify(fieldValue) as string | undefined) ?? "";
      const oldText = tracking.texts.get(key);
      const items = text.slice(1, -1);
      if (text !== oldText) tracking.origins[key] = origin;
      const isListChange = text !== oldText && oldText !== undefined && Array.isArray(fieldValue);
      if (isListChange && !oldText.includes(items)) tracking.origins[`${key}+`] ??= origin;
      if (isListChange && oldText.startsWith(items, 1)) tracking.origins[`${key}-`] ??= origin;
      tracking.texts.set(key, text);
      tracking.jsonCharactersLeft -= text.length + 200;
    }
  };
  /** Attributes new changes and effects to the current site. @returns whether tracking is active */
  const recordChanges = (): boolean => {
    if (tracking.probe === undefined || isProbing || tracking.jsonCharactersLeft < 0) return false;
    isProbing = true;
    const origin = [
      tracking.site,
      tracking.callers.at(-1) ?? tracking.suspendedCaller,
      -tracking.jsonCharactersLeft,
    ] as const;
    try {
      const { effects, state, view } = tracking.probe();
      while (tracking.effects < effects) tracking.origins[`effect ${tracking.effects++}`] = origin;
      recordFieldChanges("state", state, origin);
      recordFieldChanges("view", view, origin);
    } catch {
      // In the middle of a step, a state need not be plain data.
    }
    tracking.jsonCharactersLeft -= 200;
    isProbing = false;
    return true;
  };
  return {
    /** Called before each statement, with the index of its counter. */
    ran(site: number): void {
      if (recordChanges()) tracking.origins["error"] = [(tracking.site = site), tracking.callers.at(-1) ?? -1];
      tracking.suspendedCaller = tracking.nextCaller = -1;
    },
    frame: (): Frame => ({ site: -1, caller: tracking.nextCaller }),
    suspend<Steps>(frame: Frame, callsHelper: boolean, steps: Steps): Steps {
      frame.site = tracking.site;
      tracking.suspendedCaller = frame.caller;
      if (callsHelper) tracking.nextCaller = frame.caller >= 0 ? frame.caller : frame.site;
      return steps;
    },
    resume<Result>(frame: Frame, result: Result): Result {
      if (recordChanges() && frame.site >= 0) tracking.site = frame.site;
      tracking.suspendedCaller = frame.caller;
      tracking.nextCaller = -1;
      return result;
    },
    /** `push` and `pop` are called when one of the answer's functions begins and ends. */
    push: (): void => void (recordChanges() && tracking.callers.push(tracking.site)),
    pop(): void {
      const caller = recordChanges() ? tracking.callers.pop()! : -1;
      if (caller >= 0) tracking.site = caller;
    },
    /** Returns the origins found since the last call. With a probe, the next step is tracked. */
    take(probe?: Probe): Origins {
      recordChanges();
      const { origins } = tracking;
      tracking = newTracking(probe);
      return origins;
    },
  };
}
