/** The SQL model beside the PostgreSQL server at DISTLAB_POSTGRES, statement by statement, on seeded random schedules. */
import { isDeepStrictEqual } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { serve, tablesOf } from "../../../lib/protocols/transactional-store/sql-server";
import type { SqlServer } from "../../../lib/protocols/transactional-store/sql-server";
import { parseTables, parseTransaction } from "../../../lib/protocols/transactional-store/sql-syntax";
import type { Query } from "../../../lib/protocols/transactional-store/sql-syntax";
import type { PostgresDatabase } from "../../../lib/real/postgres/embedded";
import { openOnServer } from "../../../lib/real/postgres/server";
import { createRandom } from "../../../lib/sim/random";
import { versionedRows } from "../../../lib/structures/row-versions";
import type { IsolationLevel } from "../../../lib/structures/row-versions";
import { needs } from "../../support/needs";

const address = process.env["DISTLAB_POSTGRES"] ?? "";
const clients = ["A", "B", "C"];
const { tables } = parseTables("create table t (k text primary key, n int);");
const errors: Record<string, string> = {
  "40001": "serialization failure",
  "23505": "duplicate key",
  // Cancelled by `ask`, as the victim of a deadlock.
  "57014": "deadlock",
};

const statementsOn = (key: string, n: number) => [
  `select n from t where k = '${key}'`,
  `select n from t where k = '${key}' for update`,
  `update t set n = n + ${n} where k = '${key}'`,
  `update t set n = ${n} where k = '${key}'`,
  `insert into t values ('${key}', ${n})`,
  `insert into t values ('z', ${n})`,
  `delete from t where k = '${key}'`,
  "select count(*) from t",
  `select k from t limit 1 for update${n % 2 === 0 ? " skip locked" : ""}`,
];

/** The values or the error that each client got after a statement. A client that waits has no entry. */
type Replies = Record<string, string>;

function askModel(server: SqlServer, level: IsolationLevel, prepared: Map<string, Query>, client: string, sql: string) {
  const text = /^(?:commit|rollback)/.test(sql) ? `begin; ${sql};` : `begin; ${sql}; commit;`;
  prepared.set(sql, parseTransaction(client, text, tables)[0] as Query);
  const replies: Replies = {};
  for (const { to, reply } of serve(server, level, prepared, client, { sql, variables: {} }))
    replies[to] = reply.kind === "error" ? reply.why : reply.kind === "result" ? String(reply.value ?? "") : "";
  return replies;
}

/** Whether a key was deleted, and then inserted again. */
const hasReinsert = ({ database }: SqlServer) =>
  Object.values(database.versions).some((versions) => versions.slice(0, -1).some(({ value }) => value === null));

describe("PostgreSQL at DISTLAB_POSTGRES", needs("PostgreSQL at DISTLAB_POSTGRES", address !== ""), () => {
  let observer: PostgresDatabase;
  const sessions: Record<string, { database: PostgresDatabase; pid: number }> = {};
  const pending = new Map<string, Promise<void>>();
  let received: Replies = {};

  beforeAll(async () => {
    const open = () => openOnServer(`schedules ${process.pid}`, address);
    observer = await open();
    await observer.query("create unlogged table t (k text primary key, n int)");
    for (const client of clients) {
      const database = await open();
      await database.query("set deadlock_timeout = '10min'");
      sessions[client] = { database, pid: Number((await database.query("select pg_backend_pid() as id"))[0]!["id"]) };
    }
  });
  afterAll(async () => {
    for (const { database } of Object.values(sessions)) await database.close();
    await observer.remove();
  });

  async function send(client: string, sql: string) {
    try {
      const rows = await sessions[client]!.database.query(sql.replace("limit", "order by k limit"));
      received[client] = rows.flatMap((row) => Object.values(row)).join();
    } catch (error) {
      await sessions[client]!.database.query("rollback");
      received[client] = errors[(error as { code: string }).code] ?? String(error);
    }
    pending.delete(client);
  }

  /** Waits until each session has answered or is blocked. The server would choose a deadlock's victim by a timer. */
  async function ask(client: string, sql: string): Promise<Replies> {
    received = {};
    pending.set(client, send(client, sql));
    while (pending.size > 0) {
      const waiters = [...pending.keys()];
      const pids = waiters.map((waiter) => sessions[waiter]!.pid);
      const rows = await observer.query(`select pg_blocking_pids(id) as by from unnest('{${pids}}'::int[]) as id`);
      const blockers = new Map(rows.map((row, index) => [pids[index]!, row["by"] as number[]]));
      if (pending.size < waiters.length || [...blockers.values()].some((by) => by.length === 0)) continue;
      const reaches = (from: number, to: number, steps: number): boolean =>
        steps > 0 && (blockers.get(from) ?? []).some((next) => next === to || reaches(next, to, steps - 1));
      const victim = pids.findLastIndex((pid) => reaches(pid, pid, clients.length));
      if (victim < 0) break;
      await observer.query(`select pg_cancel_backend(${pids[victim]})`);
      await pending.get(waiters[victim]!);
    }
    return received;
  }

  /** @returns "the same", one of the differences that docs/examples.md lists, or else the whole schedule */
  async function compare(seed: number, ours: IsolationLevel, theirs: string): Promise<string> {
    const random = createRandom(seed);
    const pick = <X>(list: readonly X[]): X => list[Math.floor(random.next() * list.length)]!;
    const remaining = new Map(clients.slice(0, pick([2, 3])).map((client) => [client, pick([1, 2, 3, 4])]));
    const server: SqlServer = { database: versionedRows({ 't/["x"]': 100, 't/["y"]': 200 }), waiting: [] };
    const prepared = new Map<string, Query>();
    await observer.query("delete from t");
    await observer.query("insert into t values ('x', 100), ('y', 200)");
    for (const client of remaining.keys()) await sessions[client]!.database.query(`begin isolation level ${theirs}`);
    const log = [`seed ${seed}`];
    while (remaining.size > 0) {
      const client = pick([...remaining.keys()].filter((name) => !pending.has(name)));
      const count = remaining.get(client)!;
      const sql = pick(count > 0 ? statementsOn(pick(["x", "y", "z"]), log.length) : ["commit", "commit", "rollback"]);
      const waiting = server.waiting.map(({ request }) => request.sql);
      const wasReinserted = hasReinsert(server);
      const model = askModel(server, ours, prepared, client, sql);
      const real = await ask(client, sql);
      log.push(`${client}: ${sql} → ${JSON.stringify({ model, real })}`);
      if (!isDeepStrictEqual(model, real)) {
        const waitsLonger = (name: string) =>
          real[name] === "serialization failure" && (model[name] ?? "deadlock") === "deadlock";
        if (waitsLonger(client) && !sql.startsWith("insert")) return "PostgreSQL fails without waiting";
        if (wasReinserted) return "a key is deleted and inserted again";
        if (waiting.length > 1) return "two clients wait";
        return waiting.some((text) => text.includes("limit")) ? "limit 1 waits" : log.join("\n");
      }
      if (count > 0) remaining.set(client, count - 1);
      else remaining.delete(client);
      for (const [name, reply] of Object.entries(real))
        if (Object.values(errors).includes(reply)) remaining.delete(name);
    }
    const rows = Object.fromEntries((await observer.query("select k, n from t")).map(({ k, n }) => [k, n]));
    if (isDeepStrictEqual(rows, tablesOf(server.database, tables)["t"])) return "the same";
    return hasReinsert(server) ? "a key is deleted and inserted again" : log.join("\n");
  }

  async function rollBackAll() {
    const open = new Set(clients);
    while (open.size > 0) {
      const client = [...open].find((name) => !pending.has(name))!;
      await ask(client, "rollback");
      open.delete(client);
    }
  }

  test.each([
    ["read committed", "read committed"],
    ["snapshot", "repeatable read"],
  ] as const)("%s differs from its %s only as the manual says", async (ours, theirs) => {
    const counts: Record<string, number> = {};
    for (let seed = 1; seed <= 600; seed++) {
      const result = await compare(seed, ours, theirs);
      counts[result] = (counts[result] ?? 0) + 1;
      if (result !== "the same") await rollBackAll();
    }
    console.log(ours, counts);
    expect(Object.keys(counts).filter((result) => result.startsWith("seed"))).toEqual([]);
    expect(counts["the same"]).toBeGreaterThanOrEqual(570);
  });
});
