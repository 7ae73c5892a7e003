/** Transactions in SQL: what they end with in every order, and what is said about SQL outside the subset. */
import { expect, test } from "vitest";
import { crash, duplicate, endings, isolationLevels, sideBySide, simulate, sqlStore, sqlStoreWith } from "distlab";
import { add, book, read, store, tables, write } from "./sql-store-setup";
import type { Level } from "./sql-store-setup";

const ends = (isolation: Level, bodies: readonly string[], more = {}) =>
  endings(store(isolation, bodies, more), {}, ({ DB }) => DB.tables["t"]!["x"]!).values;
const run = (bodies: readonly string[], more = {}) =>
  simulate({ protocol: store("read committed", bodies, more), network: { latencyMs: 10 } });

test("a reply that comes twice does not carry a client past its commit", () => {
  const faults = [duplicate({ from: "DB", to: "T1", nth: 1 })];
  const { states } = simulate({ protocol: store("read committed", [add]), network: { latencyMs: 10 }, faults });
  expect(states["T1"]).toMatchObject({ phase: "committed" });
});

test("what the clients have read is judged while the database is down, too", () => {
  const judged = (isolation: Level) => {
    const protocol = store(isolation, [read("x").repeat(4), add]);
    const faults = [crash("DB", { atMs: 91 })];
    return simulate({ protocol, network: { latencyMs: 10 }, faults, properties: protocol.DB.contract!.safety });
  };
  expect(judged("read committed").violation?.what).toBe("no order of T1 and T2 gives this result");
  expect(judged("snapshot").violation).toBeUndefined();
});

test("a rule of one's own decides whether a row may be written", () => {
  const transactions = { T1: `begin; ${add} commit;`, T2: `begin; ${add} commit;` };
  const endsWith = (mayWrite: Parameters<typeof sqlStoreWith>[0]["mayWrite"]) => {
    const protocol = sqlStoreWith({ mayWrite })({ isolation: "snapshot", tables, transactions, attempts: 2 });
    return endings(protocol, {}, ({ DB }) => DB.tables["t"]!["x"]!).values;
  };
  expect(endsWith((versions, { snapshot }) => versions.every((one) => (one.committed ?? 0) <= snapshot))).toEqual([2]);
  expect(endsWith(() => true)).toEqual([1, 2]);
  expect(endsWith(() => false)).toEqual([0]);
  expect(() => sqlStoreWith({} as never)).toThrow("mayWrite");
});

test("an update is lost, unless the database adds, the read locks, or a stronger level retries", () => {
  expect(ends("read committed", [add, add])).toEqual([1, 2]);
  expect(ends("read committed", Array(3).fill(write("x", "n + 1")))).toEqual([3]);
  expect(ends("read committed", Array(2).fill(add.replace(";", " for update;")))).toEqual([2]);
  expect(ends("snapshot", [add, add])).toEqual([1, 2]);
  for (const level of ["snapshot", "serializable", "two-phase locking"] as const)
    expect(ends(level, [add, add], { attempts: 3 }), level).toEqual([2]);
});

test("a key is unique, also between concurrent inserts", () => {
  const insert = `insert into booking values (7); ${write("x", "n + 1")}`;
  for (const level of isolationLevels) expect(ends(level, [insert, insert], { attempts: 2 }), level).toEqual([1]);
  expect(run(["delete from duty where who = 1; insert into duty values (1);"]).states["T1"]).toMatchObject({
    phase: "committed",
  });
});

test("a missing row reads as null, which no comparison accepts and no update inserts", () => {
  const body = `${read("none")} if v <> 1 then ${write("x", 5)} end if; ${write("none", 1)}`;
  expect(run([body]).states.DB!.tables["t"]).toEqual({ x: 0, xy: 0 });
  expect(run([read("none") + write("x", "v + 1")]).states["T1"]).toMatchObject({ phase: "aborted" });
});

test("each comparison holds where it should", () => {
  const holdsFor = (is: string) =>
    [1, 2, 3].filter(
      (left) => run([`if ${left} ${is} 2 then ${write("x", 1)} end if;`]).states.DB!.tables["t"]!["x"] === 1,
    );
  expect(["=", "<>", "<", "<=", ">", ">="].map(holdsFor)).toEqual([[2], [1, 3], [1], [1, 2], [3], [2, 3]]);
});

test("skip locked gives two workers a row each without a wait", () => {
  const work = (skip: string) =>
    `select who into w from duty limit 1 for update ${skip}; delete from duty where who = w;`;
  const runs = ["", "skip locked"].map((skip: string) => run([work(skip), work(skip)]));
  expect(runs.map(({ states }) => states.DB!.tables["duty"])).toEqual([{}, {}]);
  expect(runs.map(({ trace }) => trace.events.at(-1)!.at)).toEqual([100, 60]);
});

test.each([
  ["select n from t where n = 1;", 'has "where" after "select n from t"; this small SQL expects "where k ="'],
  [
    write("x", "seen + 1"),
    `has "seen" after "update t set n ="; this small SQL expects a whole number or a 'text' or n`,
  ],
  ["delete from u where k = 1;", "expects a table (t or duty or booking)"],
  ["select n into n from t where k = 'x';", "expects a name that is not in use"],
  ["if 1 = 1 then", "transactions.T1 has the end"],
  ["commit;", "expects nothing after the commit"],
])("%s is refused before it runs", (body, message) => {
  expect(() => store("snapshot", [body])).toThrow(message);
});

test("side by side, columns need not be aligned or filled, and comments end with their column", () => {
  const transactions = sideBySide(`
    Ann | Ben
    BEGIN; -- first | begin;
    ${write("x", 4)}
    commit;   | commit;
  `);
  expect(transactions["Ben"]).toBe("begin;\n\ncommit;");
  expect(
    simulate({ protocol: sqlStore({ isolation: "snapshot", tables, transactions }) }).states.DB!.tables["t"]!["x"]!,
  ).toBe(4);
  expect(() => sideBySide("Ann | Ann")).toThrow("its own name");
  expect(() => sideBySide("Ann\nbegin; | begin;")).toThrow("has 2 columns");
});

test.each([
  ["read committed", "duplicate key"],
  ["snapshot", "duplicate key"],
  ["serializable", "serialization failure"],
] as const)("at %s, the second of two clients that check and insert a key gets: %s", (level, why) => {
  const { trace } = simulate({
    protocol: store(level, [book(1), book(1)], { attempts: 2 }),
    network: { latencyMs: 10 },
  });
  const errors = trace.events.flatMap((event) => (event.kind === "send" ? (event.message.why ?? []) : []));
  expect(errors).toEqual([why]);
});
