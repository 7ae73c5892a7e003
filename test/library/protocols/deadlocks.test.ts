/** Every transaction ends: a circle of waiting transactions is found, however it came about. */
import { expect, test } from "vitest";
import { simulate, statements, transactionalStore } from "distlab";
import type { Statement } from "../../../lib/structures/row-versions";
import { execute, versionedRows } from "../../../lib/structures/row-versions";

const { write, remove, lock, read } = statements;
const rows = { "job/1": 1, "job/2": 1, total: 0 };

test.each(["read committed", "repeatable read"] as const)(
  "%s: a commit sends a waiting lock on to the next row, which closes a circle",
  (isolation) => {
    const transactions = {
      Ann: [remove("job/1"), read("job/1")],
      Bob: [remove("job/2"), write("total", 1)],
      Cid: [write("total", 2), lock("job/")],
    };
    const protocol = transactionalStore({ isolation, rows, transactions });
    const { states } = simulate({ protocol, network: { latencyMs: 10 } });
    expect([states.Ann!.phase, states.Bob!.phase, states.Cid!.phase]).toEqual(["committed", "committed", "aborted"]);
  },
);

test("the circle that a commit closes may lead through three transactions", () => {
  const database = versionedRows({ ...rows, log: 0 });
  const run = (name: string, statement: Statement) => execute(database, "read committed", name, statement);
  const writes = (name: string, row: string) => run(name, { kind: "Write", row, value: 2 });
  run("Ann", { kind: "Remove", row: "job/1" });
  writes("Bob", "job/2");
  writes("Cid", "total");
  writes("Eve", "log");
  expect([writes("Bob", "log"), writes("Eve", "total"), run("Cid", { kind: "Lock", rows: "job/" })].flat()).toEqual([]);
  expect(run("Ann", { kind: "Commit" })).toEqual([
    { to: "Ann", answer: { kind: "Committed" } },
    { to: "Eve", answer: { kind: "Refused", why: "deadlock" } },
    { to: "Bob", answer: { kind: "Done" } },
  ]);
});
