/**
 * The isolation levels of the library beside those of a PostgreSQL server, where DISTLAB_POSTGRES holds its address:
 * every interleaving of the same small transactions, statement by statement.
 */
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { PostgresDatabase } from "../../../lib/real/postgres/embedded";
import { openOnServer } from "../../../lib/real/postgres/server";
import {
  anomalies,
  statements,
  transactionalStore,
} from "../../../lib/protocols/transactional-store/transactional-store";
import type { Anomaly, Step } from "../../../lib/protocols/transactional-store/transactional-store";
import { askedBy, nextStatement } from "../../../lib/protocols/transactional-store/program";
import type { Progress } from "../../../lib/protocols/transactional-store/program";
import type { World } from "../../../lib/base/protocol";
import { committedRows, execute, versionedRows } from "../../../lib/structures/row-versions";
import type { Answer, IsolationLevel, Statement } from "../../../lib/structures/row-versions";
import { needs } from "../../support/needs";

const names = ["T1", "T2"] as const;
type Name = (typeof names)[number];
type Told = { readonly to: string; readonly answer: Answer };

/** A database that two clients use. An answer that has to wait is told after a later statement. */
interface Engine {
  ask(client: Name, statement: Statement): Promise<readonly Told[]>;
  rows(): Promise<{ readonly [row: string]: number }>;
}

function library(level: IsolationLevel, rows: Anomaly["example"]["rows"]): Engine {
  const database = versionedRows(rows);
  return {
    ask: (client, statement) => Promise.resolve(execute(database, level, client, statement)),
    rows: () => Promise.resolve(committedRows(database)),
  };
}

const { lock, read, remove, write } = statements;
const buy: Step[] = [lock("stock"), read("stock"), (seen) => (seen("stock") > 0 ? write("stock", 0) : null)];
const work = (skipLocked: boolean): Step[] => [
  lock("job/", { skipLocked }),
  (_, locked) => {
    const job = locked("job/");
    return job === null ? null : remove(job);
  },
];
const jobs = { "job/1": 1, "job/2": 1 };
const examples: readonly Anomaly[] = [
  ...anomalies,
  {
    name: "deadlock",
    example: {
      rows: { x: 0, y: 0 },
      transactions: { T1: [write("x", 1), write("y", 1)], T2: [write("y", 2), write("x", 2)] },
    },
  },
  { name: "select for update", example: { rows: { stock: 1 }, transactions: { T1: buy, T2: buy } } },
  { name: "a queue", example: { rows: jobs, transactions: { T1: work(false), T2: work(false) } } },
  { name: "a queue, skip locked", example: { rows: jobs, transactions: { T1: work(true), T2: work(true) } } },
];

/** Every order in which `first` turns of T1 and `second` of T2 can be taken. */
function interleavings(first: number, second: number): Name[][] {
  if (first === 0 && second === 0) return [[]];
  const withFirst = first === 0 ? [] : interleavings(first - 1, second).map((rest): Name[] => ["T1", ...rest]);
  const withSecond = second === 0 ? [] : interleavings(first, second - 1).map((rest): Name[] => ["T2", ...rest]);
  return [...withFirst, ...withSecond];
}

type Rows = { readonly [row: string]: number };
type Client = Progress & { asked: Statement | null; hasEnded: boolean; phase: "committed" | "aborted" };
/** All that was asked and told, the rows in the end, and whether they could have run one after the other. */
type Played = { readonly log: readonly string[]; readonly isSerial: boolean };

/** Runs both transactions in this order. Whoever waits or has ended loses its turn; in the end all may go on. */
async function play(engine: Engine, example: Anomaly["example"], turns: readonly Name[]): Promise<Played> {
  const { transactions } = example;
  const clients = { T1: begun(), T2: begun() };
  const log: string[] = [];
  const turn = async (name: Name): Promise<void> => {
    const client = clients[name];
    if (client.asked !== null || client.hasEnded) return;
    const statement = nextStatement(transactions[name], client);
    client.asked = statement;
    const told = await engine.ask(name, statement);
    log.push(`${name} ${JSON.stringify(statement)}`);
    for (const { to, answer } of told) {
      const receiver = clients[to as Name];
      if (answer.kind === "Committed") receiver.phase = "committed";
      if (answer.kind === "Found") receiver.found.push({ by: askedBy(receiver.asked!), value: answer.value });
      else if (answer.kind !== "Done") receiver.hasEnded = true;
      receiver.asked = null;
      log.push(`${to} ← ${JSON.stringify(answer)}`);
    }
  };
  for (const name of turns) await turn(name);
  while (names.some((name) => !clients[name].hasEnded)) for (const name of names) await turn(name);
  const rows = await engine.rows();
  log.push(JSON.stringify(Object.entries(rows).toSorted()));
  return { log, isSerial: isSerial(example, clients, rows) };
}

/** Judged by the library's own property. */
function isSerial(example: Anomaly["example"], clients: { readonly [node: string]: Client }, rows: Rows): boolean {
  const [property] = transactionalStore({ isolation: "serializable", ...example }).DB.contract!.safety;
  const state = (node: string): unknown => clients[node] ?? { database: versionedRows(rows) };
  return property!.holds({ state } as unknown as World) === true;
}

const begun = (): Client => ({
  steps: 0,
  found: [],
  asked: null,
  hasEnded: false,
  phase: "aborted",
});

const orders = (example: Anomaly["example"]): Name[][] =>
  interleavings(example.transactions.T1.length + 1, example.transactions.T2.length + 1);

test("a waiting transaction goes on when the other has ended", async () => {
  const { example } = anomalies.find(({ name }) => name === "dirty write")!;
  const { log } = await play(library("read committed", example.rows), example, ["T1", "T2", "T1", "T1"]);
  expect(log.slice(0, 3)).toEqual([
    'T1 {"kind":"Write","row":"x","value":1}',
    'T1 ← {"kind":"Done"}',
    'T2 {"kind":"Write","row":"x","value":2}',
  ]);
  expect(log.at(-1)).toBe('[["x",2],["y",2]]');
});

const address = process.env["DISTLAB_POSTGRES"] ?? "";

describe("PostgreSQL at DISTLAB_POSTGRES", needs("PostgreSQL at DISTLAB_POSTGRES", address !== ""), () => {
  const folder = join("isolation", String(process.pid));
  let sessions: { readonly [name in Name]: PostgresDatabase };
  let observer: PostgresDatabase;
  const processes: { [name: string]: unknown } = {};

  beforeAll(async () => {
    observer = await openOnServer(folder, address);
    await observer.query("create table item (name text primary key, value int)");
    sessions = { T1: await openOnServer(folder, address), T2: await openOnServer(folder, address) };
    for (const name of names) {
      await sessions[name].query("set deadlock_timeout = '1min'");
      processes[name] = (await sessions[name].query("select pg_backend_pid() as id"))[0]!["id"];
    }
  });
  afterAll(async () => {
    for (const name of names) await sessions[name].close();
    await observer.remove();
  });

  describe("what chapter 21 says about mixing levels and locks", () => {
    const reset = () =>
      observer.query("delete from item").then(() => observer.query("insert into item values ('x', 0), ('y', 0)"));
    /** Runs the statements in order. @returns "ok", or the code of the first error */
    async function outcomeOf(...steps: (readonly [session: PostgresDatabase, statements: string])[]): Promise<string> {
      await reset();
      try {
        for (const [session, text] of steps) for (const statement of text.split("; ")) await session.query(statement);
        return "ok";
      } catch (error) {
        return (error as { code: string }).code;
      } finally {
        for (const name of names) await sessions[name].query("rollback");
      }
    }

    test.each([
      ["read committed", "ok"],
      ["serializable", "40001"],
    ])("a cycle through a reader at %s ends with %s", async (level, outcome) => {
      const result = await outcomeOf(
        [sessions.T1, "begin isolation level serializable; select sum(value) from item"],
        [sessions.T2, "begin isolation level serializable; update item set value = 20 where name = 'y'; commit"],
        [sessions.T2, `begin isolation level ${level}; select * from item; commit`],
        [sessions.T1, "update item set value = -11 where name = 'x'; commit"],
      );
      expect(result).toBe(outcome);
    });

    test.each([
      ["repeatable read", "23505"],
      ["serializable", "40001"],
    ])("at %s, inserting a key that was absent when it was read ends with %s", async (level, outcome) => {
      const check = `begin isolation level ${level}; select count(*) from item`;
      const insert = "insert into item values ('z', 0); commit";
      const { T1, T2 } = sessions;
      expect(await outcomeOf([T1, check], [T2, check], [T1, insert], [T2, insert])).toBe(outcome);
    });

    test("at repeatable read, locking a changed row fails although nothing is written", async () => {
      const result = await outcomeOf(
        [sessions.T1, "begin isolation level repeatable read; select * from item"],
        [sessions.T2, "update item set value = 1 where name = 'x'"],
        [sessions.T1, "select * from item where name = 'x' for update"],
      );
      expect(result).toBe("40001");
    });

    test.each([
      ["read committed", 1],
      ["repeatable read", 2],
    ])("locking a row that stands for a range, at %s, admits %i", async (level, count) => {
      const begin = `begin isolation level ${level}; select * from item`;
      const book = (name: string) =>
        `select * from item where name = 'x' for update; insert into item select '${name}', 7 where not exists (select from item where value = 7); commit`;
      const { T1, T2 } = sessions;
      expect(await outcomeOf([T1, begin], [T2, begin], [T1, book("Ann")], [T2, book("Ben")])).toBe("ok");
      expect(await observer.query("select * from item where value = 7")).toHaveLength(count);
    });
  });

  const sqlOf = (statement: Statement): string => {
    switch (statement.kind) {
      case "Read":
        return `select value from item where name = '${statement.row}'`;
      case "Count":
        return `select count(*)::int as value from item where name like '${statement.rows}%'`;
      case "Write":
        return `insert into item values ('${statement.row}', ${statement.value})
          on conflict (name) do update set value = excluded.value`;
      case "Remove":
        return `delete from item where name = '${statement.row}'`;
      case "Lock":
        return `select name as value from item where name like '${statement.rows}%' order by name limit 1
          for update ${statement.skipLocked ? "skip locked" : ""}`;
      case "Commit":
        return "commit";
      case "Abort":
        return "rollback";
    }
  };

  const whyRefused: { readonly [code: string]: Answer } = {
    "40001": { kind: "Refused", why: "a row has changed" },
    "40P01": { kind: "Refused", why: "deadlock" },
  };

  async function postgres(level: string, rows: Anomaly["example"]["rows"]): Promise<Engine> {
    // After a failure, a transaction may still be open.
    for (const name of names) await sessions[name].query("rollback");
    await observer.query("truncate item");
    for (const [name, value] of Object.entries(rows))
      await observer.query(`insert into item values ('${name}', ${value})`);
    for (const name of names) await sessions[name].query(`begin isolation level ${level}`);
    const asked = new Map<Name, Promise<void>>();
    let told: Told[] = [];
    const run = async (client: Name, statement: Statement): Promise<void> => {
      const session = sessions[client];
      const answer = await session.query(sqlOf(statement)).then(
        ([row]): Answer => {
          const plain = { Write: "Done", Remove: "Done", Commit: "Committed", Abort: "Aborted" } as const;
          if (statement.kind in plain) return { kind: plain[statement.kind as keyof typeof plain] };
          return { kind: "Found", value: (row?.["value"] ?? null) as number | string | null };
        },
        async (error: { code: string }): Promise<Answer> => {
          await session.query("rollback");
          return whyRefused[error.code] ?? Promise.reject(error);
        },
      );
      told.push({ to: client, answer });
      asked.delete(client);
    };
    /** How many of these wait for a lock. */
    const waitingOf = async (clients: readonly Name[]): Promise<number> => {
      const ids = clients.map((client) => processes[client]).join();
      const [row] = await observer.query(
        `select count(*)::int from unnest('{${ids}}'::int[]) as id where cardinality(pg_blocking_pids(id)) > 0`,
      );
      return Number(row!["count"]);
    };
    return {
      async ask(client, statement) {
        told = [];
        // Of a deadlock's sessions, the one that looks for it is aborted: here the last one that has to wait.
        if (asked.size > 0) await sessions[client].query("set local deadlock_timeout = '1ms'");
        asked.set(client, run(client, statement));
        // Until each session has answered or waits. If all wait, this is a deadlock, which the server ends.
        for (let isSettled = false; !isSettled;) {
          const open = [...asked.keys()];
          const waiting = await waitingOf(open);
          isSettled = asked.size === open.length && waiting === open.length && open.length < names.length;
        }
        // Two sessions answer in any order.
        return told.toSorted((one, other) => Number(other.to === client) - Number(one.to === client));
      },
      async rows() {
        const all = await observer.query("select name, value from item");
        return Object.fromEntries(all.map(({ name, value }) => [String(name), Number(value)]));
      },
    };
  }

  const same = [
    ["read uncommitted", "read committed"],
    ["read committed", "read committed"],
    ["repeatable read", "snapshot"],
  ] as const;
  describe.each(same)("%s is the library's level %s", (theirs, ours) => {
    test.each(examples)(
      "$name",
      async ({ example }) => {
        for (const turns of orders(example)) {
          const expected = await play(library(ours, example.rows), example, turns);
          expect(await play(await postgres(theirs, example.rows), example, turns), turns.join(" ")).toEqual(expected);
        }
      },
      60_000,
    );
  });

  // Its serializable level refuses fewer transactions than the library's, and sooner: only the result must be right.
  test.each(examples)(
    "serializable: $name has the result of a serial order",
    async ({ example }) => {
      for (const turns of orders(example)) {
        const { log, isSerial: isRight } = await play(await postgres("serializable", example.rows), example, turns);
        expect(isRight, log.join("\n")).toBe(true);
      }
    },
    60_000,
  );
});
