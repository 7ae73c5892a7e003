/**
 * What can go wrong between two transactions: for each **anomaly** two small ones that suffer from it, where the
 * isolation level allows it. A phantom has two pairs, because a level may prevent one and not the other.
 *
 * Source: Berenson and others, "A critique of ANSI SQL isolation levels", SIGMOD 1995, sections 3 and 4.
 */
import type { Statement } from "../../structures/row-versions";
import type { Step } from "./program";
import { statements } from "./program";

const { abort, count, read, remove, write } = statements;

/** Two transactions, and the rows that they begin with. */
export interface Anomaly {
  readonly name: string;
  /** Options for `transactionalStore`, which lack only the isolation level. */
  readonly example: {
    readonly rows: { readonly [row: string]: number };
    readonly transactions: { readonly T1: readonly Step[]; readonly T2: readonly Step[] };
  };
}

/** A transaction that removes its on-call row if there is another. `seen` looks up an earlier query's result. */
const goOffCall = (row: string): Step[] => [
  count("on call/"),
  (seen): Statement | null => (seen("on call/") > 1 ? remove(row) : null),
];
/** A transaction that books the room if it is free. */
const bookRoom = (row: string): Step[] => [
  count("booking/"),
  (seen): Statement | null => (seen("booking/") === 0 ? write(row, 1) : null),
];
const addOne: Step[] = [read("x"), (seen): Statement => write("x", seen("x") + 1)];

const anomaly = (
  name: string,
  rows: Anomaly["example"]["rows"],
  T1: readonly Step[],
  T2: readonly Step[],
): Anomaly => ({
  name,
  example: { rows, transactions: { T1, T2 } },
});

/** The anomalies, each with two transactions that show it. */
export const anomalies: readonly Anomaly[] = [
  anomaly("dirty write", { x: 0, y: 0 }, [write("x", 1), write("y", 1)], [write("x", 2), write("y", 2)]),
  anomaly("dirty read", { x: 0 }, [write("x", 1), abort()], [read("x")]),
  anomaly("lost update", { x: 0 }, addOne, addOne),
  anomaly("non-repeatable read", { x: 0 }, [read("x"), read("x")], [write("x", 1)]),
  anomaly("phantom", { "row/1": 1 }, [count("row/"), count("row/")], [write("row/2", 1)]),
  anomaly("phantom", {}, bookRoom("booking/1"), bookRoom("booking/2")),
  anomaly("read skew", { x: 50, y: 50 }, [read("x"), read("y")], [write("x", 10), write("y", 90)]),
  anomaly("write skew", { "on call/1": 1, "on call/2": 1 }, goOffCall("on call/1"), goOffCall("on call/2")),
];
