/**
 * A handler's calls of `out` are validated only after it has left its realm, when its line is no longer known. If one
 * is rejected, the handler therefore runs once more, and that call throws.
 */
import { HandlerError, Refusal } from "../../step/types";

/** A call of `out` that must throw. */
export interface Rejection {
  /** The index among the handler's effects. Missing for its first query that has no answer. */
  readonly effect?: number;
  /** Worded to follow the handler's name: "called choose with an empty list". */
  readonly reason: string;
}

/** Why `out` has thrown this error. @throws the error itself unless it is the handler's mistake */
export function rejectionReason(error: unknown): string {
  if (error instanceof HandlerError) return error.reason;
  if (error instanceof Refusal) return `called ${error.message}`;
  throw error;
}
