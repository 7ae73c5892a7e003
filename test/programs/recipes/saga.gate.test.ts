/** Chapter 18's step, compensation and saga log keep their guarantees on a PostgreSQL server, where requests overlap. */
import { describe, expect, test } from "vitest";
import { useDeployments, withServer, type Request } from "./deployment";
import { edited, printedIn, type Recipe } from "./printed";

const deploy = useDeployments();

const recipe = printedIn("18-sagas");
const fullCard = "insert into cards values ('Ann', 100)";
const chargedCard = "insert into cards values ('Ann', 70); insert into charges values ('7', 'done', 'Ann', 30)";
const balance = "select cents from cards";
const emptyCard = "update cards set cents = 0";

const charge: Request = (bank) => bank.charge("7", "Ann", 30);
const refund: Request = (bank) => bank.refund("7");

async function checkOverlap(code: Recipe, rows: string, requests: [Request, Request], cents: number): Promise<void> {
  const bank = await deploy(code, rows);
  await bank.everyOrder(...requests, {
    async check(results) {
      expect(results.filter((result) => result instanceof Error)).toEqual([]);
      expect(await bank.column(balance), "balance").toEqual([cents]);
    },
    spoil: emptyCard,
  });
}

describe("a step and its compensation", withServer, () => {
  test("a refund that overlaps its charge leaves the card full", () =>
    checkOverlap(recipe, fullCard, [charge, refund], 100));

  test("two copies of a refund pay back once", () => checkOverlap(recipe, chargedCard, [refund, refund], 100));

  test("two copies of a charge take the money once", () => checkOverlap(recipe, fullCard, [charge, charge], 70));

  test("two refunds that wait for a slow charge pay back once", async () => {
    const { a, b, column } = await deploy(recipe, fullCard);
    let refunds: Promise<unknown> | undefined;
    a.intercept = async (client, send, sql) => {
      if (sql !== "commit") return send();
      refunds = Promise.all([refund(b), refund(b)]);
      const waiting = `select pid from pg_stat_activity where ${client.processID} = any(pg_blocking_pids(pid))`;
      await expect.poll(() => column(waiting)).toHaveLength(2);
      return send();
    };
    expect(await charge(a)).toBe("done");
    await refunds;
    expect(await column(balance)).toEqual([100]);
  });

  test("a charge and a refund that are repeated after a lost connection count once", async () => {
    const cases = [
      { rows: fullCard, request: charge, cents: 70 },
      { rows: chargedCard, request: refund, cents: 100 },
    ];
    for (const { rows, request, cents } of cases) {
      const bank = await deploy(recipe, rows);
      await bank.everyLoss(request, {
        async check() {
          await request(bank.a);
          expect(await bank.column(balance)).toEqual([cents]);
        },
        spoil: emptyCard,
      });
    }
  });

  test("a refusal is final, and is not refunded", async () => {
    const { a, column } = await deploy(recipe, "insert into cards values ('Ann', 20)");
    expect(await charge(a)).toBe("refused");
    await column("update cards set cents = 50");
    expect(await charge(a)).toBe("refused");
    await refund(a);
    expect(await column(balance)).toEqual([50]);
  });

  test("wrong: without the lock, two copies of a refund pay back twice", async () => {
    const wrong = edited(recipe, "ts", "where id = $1 for update", "where id = $1");
    await expect(checkOverlap(wrong, chargedCard, [refund, refund], 100)).rejects.toThrow(
      "✗ balance: expected [ 130 ]",
    );
  });

  test("wrong: if the record is inserted only after the lock is asked for, the charge stays", async () => {
    const insertsLast = `const { rows } = await db.query("select * from charges where id = $1 for update", [order]);
      await db.query("insert into charges values ($1, 'new') on conflict do nothing", [order]);
      return rows[0] ?? { status: "new" };`;
    const wrong = edited(recipe, "ts", /await db\.query\("insert into charges[^]*?return rows\[0\];/, insertsLast);
    await expect(checkOverlap(wrong, fullCard, [charge, refund], 100)).rejects.toThrow("✗ balance: expected [ 70 ]");
  });
});

async function checkRivalSaves(code: Recipe): Promise<void> {
  const shop = await deploy(code, "insert into sagas values ('7', 2, false)");
  const turnBack: Request = ({ saveSaga }) => saveSaga("7", 2, true);
  const goOn: Request = ({ saveSaga }) => saveSaga("7", 3, false);
  await shop.everyOrder(turnBack, goOn, {
    async check([first, second]) {
      expect(second, "replies").toEqual(first);
      expect(await shop.b.saveSaga("7", 0, false), "after a restart").toEqual(first);
    },
    spoil: "update sagas set step = 9",
  });
}

describe("a saga log", withServer, () => {
  test("two rival saves get the same reply, and so does a restart", () => checkRivalSaves(recipe));

  test.each(["not sagas.undoing and ", " and sagas.step <= $2"])(
    "wrong: without `%s`, they do not",
    async (condition) => {
      await expect(checkRivalSaves(edited(recipe, "ts", condition, ""))).rejects.toThrow("✗ replies");
    },
  );
});
