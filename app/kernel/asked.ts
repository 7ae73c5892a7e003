/**
 * Requests from the page that run no cell. They use Jupyter's comm messages: a comm opens with the request and closes
 * with the reply. The library registers a global handler for each kind of request.
 */

/** The global symbol of the handler for each comm target. */
const answerers: { readonly [target: string]: symbol } = {
  "distlab.what-if": Symbol.for("distlab.whatIf"),
  "distlab.begin-exercise": Symbol.for("distlab.beginExercise"),
};

/** Calls the target's handler. Returns undefined if it has none. */
export function answerTo(target: unknown, question: unknown): unknown {
  const name = typeof target === "string" ? answerers[target] : undefined;
  const answer = name && (globalThis as { readonly [name: symbol]: unknown })[name];
  return typeof answer === "function" ? (answer as (question: unknown) => unknown)(question) : undefined;
}

/** The page asks the kernel itself to forget names whose declarations the reader has deleted. */
export const forgetTarget = "distlab.forget";

/** The names in a `distlab.forget` request; null for any other target. */
export function namesToForget(target: unknown, question: unknown): readonly string[] | null {
  if (target !== forgetTarget) return null;
  const { names } = question as { readonly names?: unknown };
  return Array.isArray(names)
    ? names.filter((name) => typeof name === "string" && /^[\p{L}\p{N}_$]+$/u.test(name))
    : [];
}

/** The comm target for the compiler's diagnostics on a cell that is being edited. */
export const objectionsTarget = "distlab.objections";

export interface Draft {
  readonly code: string;
  /** Imports of other cells that the code needs, and the kernel has not had yet. */
  readonly imports: string;
}

export interface Objection {
  /** From 1. */
  readonly line: number;
  /** From 1. */
  readonly column: number;
  readonly message: string;
  /** The code is wrong whatever other cells declare. */
  readonly isSyntax: boolean;
}
