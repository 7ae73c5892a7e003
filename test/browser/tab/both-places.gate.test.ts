/** PostgreSQL runs in a browser's tab. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { HeadlessKernel } from "../../../app/browser-kernel/headless";
import { openTab } from "../support/both-places";

let kernel: HeadlessKernel;

beforeAll(async () => void (kernel = await openTab()));
afterAll(() => kernel?.shutdown());

test("PostgreSQL in a tab keeps a prepared transaction across a restart", async () => {
  const { outputs } = await kernel.execute(`import { openPostgres } from "distlab";
const before = await openPostgres("/tmp/bank");
for (const sql of ["begin", "create table account (id int)", "prepare transaction 'deposit'"]) await before!.query(sql);
await before!.close();
const after = await openPostgres("/tmp/bank");
console.log("prepared:", (await after!.query("select gid from pg_prepared_xacts"))[0]!["gid"]);`);
  expect(JSON.stringify(outputs)).toContain("prepared: deposit");
});
