/** Random transactions end at every level of isolation. */
import { expect, test } from "vitest";
import { createRandom } from "distlab";
import type { IsolationLevel, Statement } from "../../../lib/structures/row-versions";
import { execute, isolationLevels, versionedRows } from "../../../lib/structures/row-versions";

const rows = { "job/1": 1, "job/2": 1, total: 0 };

/** The transactions that wait for ever, when three of them change a row, run any statement, and end, in any order. */
function stuck(level: IsolationLevel, seed: number): readonly string[] {
  const random = createRandom(seed, "transactions");
  const anyOf = <Item>(...items: readonly Item[]): Item => items[random.index(items.length)]!;
  const change = (row: string) => anyOf<Statement>({ kind: "Remove", row }, { kind: "Write", row, value: 2 });
  const anyRow = () => anyOf(...Object.keys(rows));
  const look = () => anyOf<Statement>({ kind: "Read", row: anyRow() }, { kind: "Count", rows: "job/" });
  const transaction = (row: string): Statement[] => [
    change(row),
    anyOf<Statement>(change(anyRow()), { kind: "Lock", rows: "job/" }, look()),
    anyOf<Statement>({ kind: "Commit" }, { kind: "Commit" }, { kind: "Abort" }),
  ];
  const left = { Ann: transaction("job/1"), Bob: transaction("job/2"), Cid: transaction(anyRow()) };
  const database = versionedRows(rows);
  const ready = Object.keys(left);
  while (ready.length > 0) {
    const name = ready.splice(random.index(ready.length), 1)[0] as keyof typeof left;
    for (const { to, answer } of execute(database, level, name, left[name].shift()!)) {
      if (answer.kind === "Found" || answer.kind === "Done") ready.push(to);
    }
  }
  return database.running.map(({ name }) => name);
}

test.each(isolationLevels)("%s: random transactions all end", (level) => {
  const seeds = Array.from({ length: 2000 }, (_, index) => index + 1);
  expect(seeds.filter((seed) => stuck(level, seed).length > 0)).toEqual([]);
});
