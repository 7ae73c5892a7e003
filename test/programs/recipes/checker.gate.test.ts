/** The checker of `distlab new --template postgres` gives no verdict on a mistaken test, and finds each kind of bug. */
import { setTimeout } from "node:timers/promises";
import { Pool } from "pg";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { startService, type Scenario, type ServiceOptions } from "../../../app/cli/template/postgres/checker/index.ts";
import { useDatabase, withServer } from "./deployment";

const databaseUrl = useDatabase();

const poolAt = (connectionString: string) =>
  new Pool({ connectionString }).on("error", () => {}).on("connect", (client) => client.on("error", () => {}));

const deposit = (pool: Pool) => pool.query("update account set cents = cents + 10").then(() => "done");
const read = async (pool: Pool) => (await pool.query<{ cents: number }>("select cents from account")).rows[0]!.cents;
const both = (request: (pool: Pool) => Promise<unknown>) => ({ requests: { A: request, B: request } });

/** Two deposits that are right, and a test of them that is right too. */
async function bank(options: ServiceOptions = {}, onStart = (_pool: Pool): Disposable | undefined => undefined) {
  const db = poolAt(databaseUrl);
  onTestFinished(() => db.end());
  await db.query(
    "create table if not exists account (cents int); create table if not exists jobs (id int); delete from account",
  );
  function start(url: string) {
    const pool = poolAt(url);
    const job = onStart(pool);
    return { handle: pool, stop: () => (job?.[Symbol.dispose](), pool.end()) };
  }
  const service = await startService(start, { databaseUrl, watchMs: 0, ...options });
  onTestFinished(() => service.stop());
  const scenario: Scenario<Pool> = {
    reset: () => db.query("delete from account; insert into account values (0)"),
    ...both(deposit),
    check: async () => expect(await read(db), "balance").toBe(20),
    spoil: () => deposit(db),
  };
  const search = (changes: Partial<Scenario<Pool>>, faults: ("before" | "after" | "between" | "late")[] = []) =>
    service.search({ ...scenario, ...changes }, { seconds: 0, faults });
  return { db, service, scenario, search };
}

type Mistake = (shop: Awaited<ReturnType<typeof bank>>) => Partial<Scenario<Pool>>;

const mistakes: [string, Mistake, string][] = [
  ["an empty check", () => ({ check() {} }), "`check` passed after `spoil`"],
  ["a check that returns a boolean", ({ db }) => ({ check: async () => (await read(db)) === 20 }), "`check` passed"],
  ["no spoil", () => ({ spoil: undefined as never }), "The scenario has no function `spoil`"],
  ["a mistyped table in the check", ({ db }) => ({ check: () => db.query("table acount") }), "`check` has a mistake"],
  ["a mistyped table in a request", () => both((pool) => pool.query("table acount")), "A statement does not fit"],
  ["a request that is called too early", () => ({ requests: { A: Promise.resolve() as never } }), "`requests` must"],
  ["a request that bypasses its proxy", ({ db }) => both(() => deposit(db)), "A statement reached the database"],
  [
    "a read that bypasses its proxy",
    ({ db }) => both((pool) => read(db).then(() => deposit(pool))),
    "A statement reached",
  ],
  ["one pool for both instances", ({ service }) => both(() => deposit(service.instances["A"]!)), "B sent no statement"],
  ["a missing await", () => both((pool) => read(pool).then(() => void deposit(pool))), "A had ended its request"],
  ["requests that only read", () => ({ ...both(read), check() {} }), "No request changed a row"],
  [
    "a reset that leaves data behind",
    ({ db }) => ({ reset: () => db.query("insert into account select 0 where not exists (table account)") }),
    "A run did not repeat",
  ],
  [
    "a request that always throws",
    () => both((pool) => deposit(pool).then(() => Promise.reject(new Error("no mailer")))),
    "A's request failed in every run",
  ],
];

describe("a mistake in the set-up", withServer, () => {
  test("without one, the test gets a tick", async () => {
    expect(await (await bank()).search({})).toMatch(/^✓ No bug in 2 runs: every order, with no fault/);
  });

  test.each(mistakes)("no verdict for %s", async (_name, mistake, cause) => {
    const shop = await bank();
    await expect(shop.search(mistake(shop))).rejects.toThrow(`? ${cause}`);
  });

  const poll = (pool: Pool) => setInterval(() => void pool.query("select id from jobs").catch(() => {}), 50);

  test("a background job gets no verdict", async () => {
    await expect(bank({ watchMs: 1200 }, poll)).rejects.toThrow(/^\? . sent a statement while no request was running/);
  });

  test("a background job that is ignored does not disturb", async () => {
    expect(await (await bank({ ignore: /from jobs/, watchMs: 100 }, poll)).search({})).toMatch(/^✓ No bug in 2 runs/);
  });

  test("a tick names what `ignore` has let pass", async () => {
    const { search } = await bank({ ignore: /^select/ });
    expect(await search(both((pool) => read(pool).then(() => deposit(pool))))).toMatch(
      /^✓[^]*Not checked, because of `ignore`: select cents from account$/,
    );
  });

  test("work that begins a while after the answer gets no verdict", async () => {
    const { search } = await bank({ watchMs: 400 });
    const answerFirst = async (pool: Pool) => {
      await deposit(pool);
      void setTimeout(200).then(() => deposit(pool));
    };
    await expect(search({ requests: { A: answerFirst } })).rejects.toThrow("? A had ended its request");
  });

  test("a check that crashes on a rejected request gets no verdict", async () => {
    const { db, search } = await bank();
    const check: Scenario<Pool>["check"] = async ({ A }) => {
      if ((A as PromiseFulfilledResult<string>).value.startsWith("done")) expect(await read(db)).toBe(10);
    };
    await expect(search({ requests: { A: deposit }, check }, ["before"])).rejects.toThrow("? `check` has a mistake");
  });

  test("a URL whose parameters would lead around the proxy is refused", async () => {
    const url = new URL(databaseUrl);
    url.searchParams.set("port", url.port);
    await expect(bank({ databaseUrl: url.href })).rejects.toThrow("? The database's URL must have the form");
  });

  test("the proxies follow PGPORT, as the test's own connection does", async () => {
    const url = new URL(databaseUrl);
    vi.stubEnv("PGPORT", url.port);
    onTestFinished(() => void vi.unstubAllEnvs());
    url.port = "";
    expect(await (await bank({ databaseUrl: url.href })).search({})).toMatch(/^✓/);
  });

  test("a request that never ends gets no verdict", async () => {
    const { search } = await bank({ patienceMs: 100 });
    await expect(search(both(() => new Promise(() => {})))).rejects.toThrow("? A and B neither ended");
  });
});

describe("a bug", withServer, () => {
  test("a lost update is found, and its replay fails in the same way", async () => {
    const { search, service, scenario } = await bank();
    const wrong = both(async (pool) =>
      pool.query("update account set cents = $1", [(await read(pool)) + 10]).then(() => "done"),
    );
    const report = await search(wrong).catch((error: Error) => error.message);
    expect(report).toMatch(/^✗ balance: expected 10 to be 20[^]*replay\(scenario, "A B B A"\)$/);
    await expect(service.replay({ ...scenario, ...wrong }, "A B B A")).rejects.toThrow(report);
  });

  test("a cache that is written after the statement needs a late reply", async () => {
    const { db, search } = await bank();
    let cached = 0;
    const wrong = {
      ...both(async (pool) => {
        const { rows } = await pool.query<{ cents: number }>("update account set cents = cents + 10 returning cents");
        cached = rows[0]!.cents;
      }),
      check: async () => expect(cached, "cache").toBe(await read(db)),
    };
    expect(await search(wrong)).toMatch(/^✓/);
    await expect(search(wrong, ["late"])).rejects.toThrow(/^✗ cache[^]*→ \(10\); this reply is late/);
  });

  test("a transaction that is sent through the pool needs a lost transaction", async () => {
    const { db, search } = await bank();
    async function depositTwice(to: Pick<Pool, "query">) {
      await to.query("begin");
      for (const cents of [10, 10]) await to.query("update account set cents = cents + $1", [cents]);
      await to.query("commit");
    }
    async function onOneClient(pool: Pool) {
      const client = await pool.connect();
      await depositTwice(client).finally(() => client.release(true));
    }
    const check = async () => expect([0, 20]).toContain(await read(db));
    expect(await search({ requests: { A: depositTwice }, check }, ["before", "after"])).toMatch(/^✓/);
    await expect(search({ requests: { A: depositTwice }, check }, ["between"])).rejects.toThrow(
      /^✗[^]*UPDATE 1; then the server closes the connection[^]*"A:between A A"/,
    );
    expect(await search({ requests: { A: onOneClient }, check }, ["between"])).toMatch(/^✓ No bug in 3 runs/);
  });

  test("an answer before the commit needs a lost statement", async () => {
    const { db, search } = await bank();
    async function answerFirst(pool: Pool) {
      const client = await pool.connect();
      const release = () => client.release(true);
      await client.query("begin");
      await client.query("update account set cents = cents + 10").catch((error) => (release(), Promise.reject(error)));
      void client.query("commit").then(release, release);
    }
    const check: Scenario<Pool>["check"] = async ({ A }) =>
      expect(await read(db), "balance").toBe(A!.status === "fulfilled" ? 10 : 0);
    await expect(search({ requests: { A: answerFirst }, check }, ["before"])).rejects.toThrow(
      /^✗ balance[^]*commit → the connection breaks before this arrives\n +A returned/,
    );
  });

  test("a tick names a request that failed of a conflict, but not one that was refused", async () => {
    const { db, search } = await bank();
    async function once(pool: Pool) {
      const client = await pool.connect();
      try {
        await client.query("begin isolation level serializable");
        await client.query("update account set cents = cents + 10");
        await client.query("commit");
      } finally {
        client.release(true);
      }
    }
    const check = async () => expect(await read(db)).toBeLessThanOrEqual(20);
    expect(await search({ ...both(once), check })).toMatch(
      /^✓[^]*`check` accepted a run in which B failed after error 40001: [^]*replay\(scenario, "A B A"\)$/,
    );
    const refuse = (pool: Pool) => once(pool).catch(() => new Response(null, { status: 409 }));
    expect(await search({ ...both(refuse), check })).not.toContain("accepted");
  });

  test("a failure says how long a statement waited for a lock", async () => {
    const { search } = await bank();
    const wrong = both(async (pool) => {
      const db = await pool.connect();
      await db.query("begin");
      await db.query("update account set cents = cents + 10");
      const { rowCount } = await db.query(
        "select from pg_locks join pg_stat_activity using (pid) where not granted and datname = current_database()",
      );
      await db.query(rowCount === 0 ? "commit" : "rollback");
      db.release();
    });
    await expect(search(wrong)).rejects.toThrow(
      /^✗[^]*2\. B: begin; update .* → waits for a lock until step 4; UPDATE 1/,
    );
  });

  test("a transaction that is left open is a bug, and a request that polls for its lock is none", async () => {
    const { search } = await bank({ patienceMs: 1000 });
    const lockFirst = (end: string) => async (pool: Pool) => {
      const db = await pool.connect();
      await db.query("begin");
      while (!(await db.query("select pg_try_advisory_xact_lock(1) as ok")).rows[0]!["ok"]) await setTimeout(1);
      await db.query("update account set cents = cents + 10");
      await db.query(end);
      db.release();
    };
    expect(await search(both(lockFirst("commit")))).toMatch(/^✓/);
    await expect(search({ requests: { A: lockFirst("select 1") } })).rejects.toThrow("✗ A has left a transaction open");
  });
});
