/** Chapter 22's consumer counts each record once on a PostgreSQL server, despite a rival and a broken connection. */
import { describe, expect, test } from "vitest";
import { useDeployments, withServer } from "./deployment";
import type { Instance } from "./instance";
import { edited, printedIn, type Recipe } from "./printed";

const deploy = useDeployments();
const recipe = printedIn("22-logs-and-streams");

/** The offsets in one partition, which may have gaps. */
const log = [1n, 2n, 5n];

const deployCounter = (code: Recipe) => deploy({ ...code, sql: `${code.sql} create table counted (record int)` });

/** Saves one batch, from wherever the database says. Returns false if no record was left. */
const consume =
  (size: number) =>
  async ({ resumeAt, saveBatch }: Instance): Promise<boolean> => {
    const start = await resumeAt("counter", 0);
    const batch = log.filter((offset) => offset >= start).slice(0, size);
    if (batch.length === 0) return false;
    await saveBatch("counter", 0, start, batch.at(-1)!, async (db) => {
      await db.query("insert into counted select unnest($1::int[])", [batch]);
    });
    return true;
  };

async function checkConsumers(code: Recipe, trouble: "a rebalance" | "a broken connection"): Promise<void> {
  const shop = await deployCounter(code);
  const judge = {
    async check() {
      while (await consume(2)(shop.b));
      expect(await shop.column("select record from counted order by 1"), "counted").toEqual([1, 2, 5]);
    },
    spoil: "insert into counted values (1)",
  };
  // After a rebalance, the old consumer is still at work, and the two have fetched batches of different lengths.
  await (trouble === "a rebalance"
    ? shop.everyOrder(consume(1), consume(2), judge)
    : shop.everyLoss(consume(2), judge));
}

describe("a consumer that saves its offset with its effect", withServer, () => {
  test.each(["a rebalance", "a broken connection"] as const)("counts each record once despite %s", (trouble) =>
    checkConsumers(recipe, trouble),
  );

  test("wrong: without the condition on the offset, both consumers count a record", async () => {
    const wrong = edited(recipe, "ts", "next_offset = $3", "$3::bigint >= 0");
    await expect(checkConsumers(wrong, "a rebalance")).rejects.toThrow("✗ counted: expected [ 1, 1, 2, 2, 5 ]");
  });

  test("wrong: a consumer that ignores the refusal counts a record twice", async () => {
    const wrong = edited(recipe, "ts", "moved.rowCount === 0", "false");
    await expect(checkConsumers(wrong, "a rebalance")).rejects.toThrow("✗ counted: expected [ 1, 1, 2, 5 ]");
  });

  test("wrong: an effect outside the transaction is repeated", async () => {
    const wrong = edited(recipe, "ts", /await effect\(db\);(?![^]*await effect)/, "await effect(pool);");
    await expect(checkConsumers(wrong, "a broken connection")).rejects.toThrow("✗ counted: expected [ 1, 1, 2, 2, 5 ]");
  });

  test("wrong: an offset that is saved outside the transaction skips a batch", async () => {
    const wrong = edited(recipe, "ts", "moved = await db.", "moved = await pool.");
    await expect(checkConsumers(wrong, "a broken connection")).rejects.toThrow("✗ counted: expected [ 5 ]");
  });

  test("each reader and each partition has its own offset", async () => {
    const { a } = await deployCounter(recipe);
    await Promise.all([a.resumeAt("counter", 1), a.resumeAt("mailer", 0)]);
    await consume(2)(a);
    const offsets = [a.resumeAt("counter", 0), a.resumeAt("counter", 1), a.resumeAt("mailer", 0)];
    expect(await Promise.all(offsets)).toEqual([3n, 0n, 0n]);
  });
});
