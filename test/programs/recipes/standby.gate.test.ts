/** Chapter 05's recipe on a primary whose synchronous standby is down: a retry succeeds only once the standby has the write. */
import { Client } from "pg";
import { expect, onTestFinished, test } from "vitest";
import { needs } from "../../support/needs";
import { startInstance, type Instance } from "./instance";
import { edited, printedIn } from "./printed";
import { createServers, hasServerPrograms } from "./servers";

const patience = { timeout: 30_000 };
const topUp = ({ once }: Instance) => once("Bob", "k", { euros: 30 }, async () => "credited");

async function connect(connectionString: string): Promise<Client> {
  const client = new Client({ connectionString });
  await client.connect();
  onTestFinished(() => client.end());
  return client;
}

const options = { ...needs("PostgreSQL's server programs", hasServerPrograms) };

test("a retry of an interrupted commit waits for the standby, but not without its lock", options, async () => {
  const recipe = printedIn("05-two-generals");
  const servers = createServers();
  servers.create("a");
  const primaryAddress = await servers.start("a", "b");
  servers.copy("b", primaryAddress);
  const primary = await connect(primaryAddress);
  await primary.query(`set synchronous_commit = local; ${recipe.sql}`);
  const right = startInstance(recipe.ts, primaryAddress);
  const wrong = startInstance(edited(recipe, "ts", " for share", "").ts, primaryAddress);
  onTestFinished(async () => void (await Promise.all([right.pool.end(), wrong.pool.end()])));
  // A commit that the pool's timeout cancelled would succeed without the standby, so its wait must outlast that timeout.
  right.intercept = async (client, send, sql) => {
    if (sql === "commit") await client.query("set local statement_timeout = 200");
    return send();
  };
  const waiting = "from pg_stat_activity where wait_event = 'SyncRep' and now() - query_start > '400 ms'";
  const countWaiting = async (): Promise<number> => (await primary.query(`select pid ${waiting}`)).rows.length;

  const first = topUp(right).catch((error: unknown) => error);
  await expect.poll(countWaiting, patience).toBe(1);
  await primary.query(`select pg_terminate_backend(pid) ${waiting}`);
  expect(await first).toBeInstanceOf(Error);
  await expect.poll(countWaiting, patience).toBe(0);

  expect(await topUp(wrong), "the reply while the only copy is on the primary").toBe("credited");
  const retry = topUp(right);
  await expect.poll(countWaiting, patience).toBe(1);
  const standby = await connect(await servers.start("b", ""));
  expect(await retry).toBe("credited");
  const replies = async (): Promise<unknown> => (await standby.query("select reply from requests")).rows;
  await expect.poll(replies, patience).toEqual([{ reply: "credited" }]);
});
