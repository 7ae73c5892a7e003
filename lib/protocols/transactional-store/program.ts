/** A transaction as a list of steps: what a client asks for, and how it follows from earlier answers. */
import { refuseUnknown } from "../../options/errors";
import type { Statement } from "../../structures/row-versions";

/** The statements of a transaction. Row names may share a prefix, as in `job/1` and `job/2`. */
export const statements = {
  read: (row: string): Statement => ({ kind: "Read", row }),
  /** Counts the rows whose names begin with the prefix `rows`. */
  count: (rows: string): Statement => ({ kind: "Count", rows }),
  /** Changes a row, or inserts it. */
  write: (row: string, value: number): Statement => ({ kind: "Write", row, value }),
  remove: (row: string): Statement => ({ kind: "Remove", row }),
  /** `select … for update`: locks the first row that begins with `rows`. `skipLocked` passes over locked ones. */
  lock(rows: string, options: { readonly skipLocked?: boolean } = {}): Statement {
    refuseUnknown("", options, ["skipLocked"]);
    return options.skipLocked === true ? { kind: "Lock", rows, skipLocked: true } : { kind: "Lock", rows };
  },
  /** Ends the transaction without any effect. */
  abort: (): Statement => ({ kind: "Abort" }),
} as const;

/** Looks up this transaction's last result of `read` or `count`, by its argument; 0 if there was no row. */
export type Seen = (rows: string) => number;
/** Looks up the row that `lock` has locked, by its prefix; null if there was none. */
export type Locked = (rows: string) => string | null;
/** A statement, or a function that computes one from earlier results; null skips the step. */
export type Step = Statement | ((seen: Seen, locked: Locked) => Statement | null);

/** How far a transaction has come. */
export type Progress = {
  /** How many of its steps it has begun. */
  steps: number;
  /** The query results so far, in order. `by` is the row or prefix that was queried. */
  found: { readonly by: string; readonly value: number | string | null }[];
};

/** The next statement: steps that yield none are skipped, and a commit follows the last one. */
export function nextStatement(steps: readonly Step[], state: Progress): Statement {
  const resultsFor = (rows: string): (number | string | null)[] =>
    state.found.flatMap(({ by, value }) => (by === rows ? [value] : []));
  const seen: Seen = (rows) => resultsFor(rows).findLast((value) => typeof value === "number") ?? 0;
  const locked: Locked = (rows) => resultsFor(rows).findLast((value) => typeof value === "string") ?? null;
  while (state.steps < steps.length) {
    const step = steps[state.steps]!;
    state.steps += 1;
    const statement = typeof step === "function" ? step(seen, locked) : step;
    if (statement !== null) return statement;
  }
  return { kind: "Commit" };
}

/** The row or the prefix that a statement refers to. */
export const askedBy = (statement: Statement): string =>
  "row" in statement ? statement.row : "rows" in statement ? statement.rows : "";
