/**
 * Requests from the page that run no cell. They use Jupyter's comm messages: a comm opens with the request and closes
 * with the reply. The library registers a global handler for each kind of request.
 */

/** The global symbol of the handler for each comm target. */
const handlerSymbols: { readonly [target: string]: symbol } = {
  "distlab.what-if": Symbol.for("distlab.whatIf"),
  "distlab.begin-exercise": Symbol.for("distlab.beginExercise"),
};

/** Calls the target's handler. Returns undefined if it has none. */
export function callCommHandler(target: unknown, request: unknown): unknown {
  const name = typeof target === "string" ? handlerSymbols[target] : undefined;
  const handler = name && (globalThis as { readonly [name: symbol]: unknown })[name];
  return typeof handler === "function" ? (handler as (request: unknown) => unknown)(request) : undefined;
}

/** The comm target that makes the kernel forget names whose declarations the reader has deleted. */
export const forgetTarget = "distlab.forget";

/** The names in a `distlab.forget` request; null for any other target. */
export function namesToForget(target: unknown, request: unknown): readonly string[] | null {
  if (target !== forgetTarget) return null;
  const { names } = request as { readonly names?: unknown };
  return Array.isArray(names)
    ? names.filter((name) => typeof name === "string" && /^[\p{L}\p{N}_$]+$/u.test(name))
    : [];
}

/** The comm target that makes the kernel load its compiler, because the reader has entered an editor. */
export const warmUpTarget = "distlab.warm-up";

/** The comm target for the compiler's diagnostics on a cell that is being edited. */
export const diagnosticsTarget = "distlab.objections";

/** The code of a cell that is being edited, to be checked without running it. */
export interface CellDraft {
  readonly code: string;
  /** The import statements of other cells that the code needs and the kernel has not run yet. */
  readonly imports: string;
}

/** A compiler error in a cell that is being edited. */
export interface CellDiagnostic {
  /** The line, counted from 1. */
  readonly line: number;
  /** The column, counted from 1. */
  readonly column: number;
  readonly message: string;
  /** Whether this is a syntax error, and so independent of what other cells declare. */
  readonly isSyntax: boolean;
  /** True if the cell would run all the same. */
  readonly isWarning?: boolean;
  /** For an unknown name whose uses fit an export of the library, its form in an import: `sweep` or `type Run`. */
  readonly missingImport?: string | undefined;
}
