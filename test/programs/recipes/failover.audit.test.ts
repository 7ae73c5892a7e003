/** The list of standbys that chapter 19 prints keeps a commit through two failovers, but only if every server has it. */
import { readFileSync } from "node:fs";
import { Client } from "pg";
import { expect, test } from "vitest";
import { needs } from "../../support/needs";
import { createServers, hasServerPrograms } from "./servers";

const chapter = readFileSync(new URL("../../../notebooks/19-real-systems.ipynb", import.meta.url), "utf8");
const printedList = /synchronous_standby_names = '(.*?)'/.exec(chapter)![1]!;
const patience = { timeout: 30_000 };

/** The first column of a statement's result. Each statement has its own connection, since servers crash in between. */
async function ask(connectionString: string, sql: string): Promise<unknown[]> {
  const client = new Client({ connectionString });
  await client.connect();
  try {
    return (await client.query(sql)).rows.map((row) => Object.values(row)[0]);
  } finally {
    await client.end();
  }
}

/** Server a fails, then b. Each has acknowledged one deposit. Returns the deposits that c has in the end. */
async function failOverTwice(listOnStandbys: string): Promise<unknown[]> {
  const servers = createServers();
  servers.create("a");
  const a = await servers.start("a", printedList);
  for (const name of ["b", "c"]) servers.copy(name, a);
  const b = await servers.start("b", listOnStandbys);
  const c = await servers.start("c", listOnStandbys);
  await ask(a, "create table deposits as select 30 as euros");
  const hasTable = "select count(*)::int from pg_tables where tablename = 'deposits'";
  for (const standby of [b, c]) await expect.poll(() => ask(standby, hasTable), patience).toEqual([1]);
  servers.crash("a");
  await ask(b, "select pg_promote()");

  // Server b crashes as soon as it has acknowledged the deposit, so c catches up only if the deposit waits for it.
  let isAcknowledged = false;
  const deposit = ask(b, "insert into deposits values (50)").then(() => (isAcknowledged = true));
  const waiting = "select pid from pg_stat_activity where wait_event = 'SyncRep'";
  await expect.poll(async () => isAcknowledged || (await ask(b, waiting)).length > 0, patience).toBe(true);
  if (!isAcknowledged) {
    await ask(c, `alter system set primary_conninfo = '${b}'`);
    await ask(c, "select pg_reload_conf()");
  }
  await deposit;
  servers.crash("b");
  await ask(c, "select pg_promote()");
  return ask(c, "select euros from deposits order by euros");
}

const options = { ...needs("PostgreSQL's server programs", hasServerPrograms) };

test("with the list on all three servers, both deposits survive", options, async () => {
  expect(await failOverTwice(printedList)).toEqual([30, 50]);
});

test("wrong: with the list on the first primary alone, the second failover loses a deposit", options, async () => {
  expect(await failOverTwice("")).toEqual([30]);
});
