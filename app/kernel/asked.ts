/**
 * What a page asks of the library beside the cells, over Jupyter's comm messages: a comm is opened with a question and
 * closed with the answer. The library leaves a function for each kind of question in the global scope.
 */

/** The kinds of questions, which are the comm's targets, with the name of the function that answers. */
const answerers: { readonly [target: string]: symbol } = {
  "distlab.what-if": Symbol.for("distlab.whatIf"),
  "distlab.begin-exercise": Symbol.for("distlab.beginExercise"),
};

/** The answer, or undefined where nobody answers questions of this kind. */
export function answerTo(target: unknown, question: unknown): unknown {
  const name = typeof target === "string" ? answerers[target] : undefined;
  const answer = name && (globalThis as { readonly [name: symbol]: unknown })[name];
  return typeof answer === "function" ? (answer as (question: unknown) => unknown)(question) : undefined;
}

/** The page asks the kernel itself to forget names whose declarations the reader has deleted. */
export const forgetTarget = "distlab.forget";

/** The names, if the question is this one. */
export function namesToForget(target: unknown, question: unknown): readonly string[] | null {
  if (target !== forgetTarget) return null;
  const { names } = question as { readonly names?: unknown };
  return Array.isArray(names)
    ? names.filter((name) => typeof name === "string" && /^[\p{L}\p{N}_$]+$/u.test(name))
    : [];
}

/** The page asks the kernel itself what the compiler objects to in a cell that is being written. */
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
