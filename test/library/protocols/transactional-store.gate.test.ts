/** The isolation levels, in every interleaving of three transactions. */
import { expect, test } from "vitest";
import { explore, isolationLevels, statements, transactionalStore } from "distlab";
import type { IsolationLevel, Step } from "distlab";

const { read, write } = statements;

test("three transactions of which any two are right together can be wrong together only below serializable", () => {
  const next = (from: string, to: string): Step[] => [read(from), (seen) => write(to, seen(from) + 1)];
  const transactions = { T1: next("x", "y"), T2: next("y", "z"), T3: next("z", "x") };
  const isRight = (isolation: IsolationLevel): boolean =>
    explore({ protocol: transactionalStore({ isolation, rows: { x: 0, y: 0, z: 0 }, transactions }) }).holds;
  expect(isolationLevels.filter(isRight)).toEqual(["repeatable read", "serializable", "two-phase locking"]);
});
