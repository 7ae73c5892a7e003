/** Transactions at each isolation level: what the paper says, and what goes wrong between two of them. */
import { describe, expect, test } from "vitest";
import { anomalies, committedRows, explore, isolationLevels, simulate, statements, transactionalStore } from "distlab";
import type { Step, TransactionalStoreOptions } from "distlab";

const { abort, count, lock, read, remove, write } = statements;

/** Berenson and others 1995, table 4, without cursors. Of the two pairs for a phantom, one is "sometimes". */
const published: { readonly [level: string]: string } = {
  "read uncommitted": "no yes yes yes yes yes yes",
  "read committed": "no no yes yes yes yes yes",
  "repeatable read": "no no no no yes no no",
  snapshot: "no no no no sometimes no yes",
  serializable: "no no no no no no no",
  "two-phase locking": "no no no no no no no",
};

test.each(isolationLevels)("%s allows the anomalies of table 4", (isolation) => {
  const names = [...new Set(anomalies.map(({ name }) => name))];
  expect(names).toEqual([
    "dirty write",
    "dirty read",
    "lost update",
    "non-repeatable read",
    "phantom",
    "read skew",
    "write skew",
  ]);
  const found = names.map((name) => {
    const pairs = anomalies.filter((anomaly) => anomaly.name === name);
    const held = pairs.map(({ example }) => explore({ protocol: transactionalStore({ isolation, ...example }) }).holds);
    return held.every(Boolean) ? "no" : held.includes(true) ? "sometimes" : "yes";
  });
  expect(found.join(" ")).toBe(published[isolation]);
});

const add = (amount: number): Step[] => [read("x"), (seen) => write("x", seen("x") + amount)];
const network = { latencyMs: 10 };
const end = (options: TransactionalStoreOptions): { readonly [row: string]: number } =>
  committedRows(simulate({ protocol: transactionalStore(options), network }).states.DB!.database);

describe("a refused transaction", () => {
  const adding = { rows: { x: 1 }, transactions: { T1: add(10), T2: add(100), T3: add(1000) } };

  test.each(["snapshot", "serializable", "two-phase locking"] as const)(
    "runs again, and nothing is lost: %s",
    (isolation) => {
      expect(end({ isolation, ...adding, attempts: 3 })).toEqual({ x: 1111 });
      expect(end({ isolation, ...adding })).toEqual({ x: 11 });
    },
  );

  test("leaves nothing behind, and lets those that wait for it go on", () => {
    const circle = { T1: [write("x", 1), write("y", 1)], T2: [write("y", 2), write("x", 2)] };
    const found = explore({
      protocol: transactionalStore({ isolation: "read committed", rows: {}, transactions: circle }),
    });
    expect(found.holds).toBe(true);
    expect(end({ isolation: "read committed", rows: {}, transactions: circle })).toEqual({ x: 1, y: 1 });
  });
});

describe("locks", () => {
  const jobs = { "job/1": 1, "job/2": 1 };
  const work = (skipLocked: boolean): Step[] => [
    lock("job/", { skipLocked }),
    (_, locked) => (locked("job/") === null ? null : remove(locked("job/")!)),
  ];

  test.each([
    [false, 100],
    [true, 60],
  ])("each worker gets a job of its own; passing over locked ones (%s) ends after %d ms", (skipLocked, endedAtMs) => {
    const transactions = { W1: work(skipLocked), W2: work(skipLocked) };
    const store = transactionalStore({ isolation: "read committed", rows: jobs, transactions });
    const run = simulate({ protocol: store, network });
    expect([committedRows(run.states.DB!.database), run.endedAtMs]).toEqual([{}, endedAtMs]);
  });

  test("a row that is locked first is not overwritten", () => {
    const buy = [lock("x"), ...add(1)];
    const options = { isolation: "read committed", rows: { x: 0 }, transactions: { T1: buy, T2: buy } } as const;
    expect(explore({ protocol: transactionalStore(options) }).holds).toBe(true);
  });

  test("a reader that locks waits for a row that is being removed, and finds it if that is undone", () => {
    const transactions = { T1: [remove("row/1"), abort()], T2: [count("row/")] };
    for (const isolation of ["repeatable read", "two-phase locking"] as const) {
      const found = explore({ protocol: transactionalStore({ isolation, rows: { "row/1": 1 }, transactions }) });
      expect(found.holds).toBe(true);
    }
  });
});

describe("options", () => {
  const good = { isolation: "snapshot", rows: {}, transactions: { T1: [read("x")] } } as const;
  test.each([
    [{ isolation: "strong" }, /isolation is "strong"; it must be "read uncommitted" or/],
    [{ attempts: 0 }, /attempts is 0; it must be a whole number, 1 or more/],
    [{ beginMs: { T2: 5 } }, /unknown option `beginMs.T2`/],
    [{ beginMs: { T1: -5 } }, /beginMs.T1 is -5; it must be 0 or more/],
    [{ transactions: { DB: [] } }, /transactions is "DB"; it must be a client with another name/],
    [{ rows: { x: "many" } }, /rows.x is "many"; it must be a finite number/],
    [{ transactions: { T1: "read" } }, /transactions.T1 is "read"; it must be a list of statements/],
  ])("%j is refused", (wrong, message) => {
    expect(() => transactionalStore({ ...good, ...wrong } as unknown as TransactionalStoreOptions)).toThrow(message);
  });
});

test.each<[string, Step[], number, number]>([
  ["a read finds no row", [lock("x"), read("x"), remove("x"), read("x")], 0, 1],
  ["a lock finds no row", [lock("x"), read("x"), remove("x"), lock("x")], 5, 0],
])("seen and locked each give their latest result when %s", (_name, steps, value, held) => {
  const report: Step[] = [
    (seen) => write("value", seen("x")),
    (_seen, locked) => write("held", locked("x") === null ? 0 : 1),
  ];
  expect(end({ isolation: "serializable", rows: { x: 5 }, transactions: { T1: [...steps, ...report] } })).toEqual({
    value,
    held,
  });
});
