/** The printed recipes keep their guarantees on a PostgreSQL server, and tempting wrong versions fail the same checks. */
import type { Client } from "pg";
import { describe, expect, test } from "vitest";
import { useDeployments, withServer } from "./deployment";
import type { Instance } from "./instance";
import { edited, printedIn, type Recipe } from "./printed";

const deploy = useDeployments();

const deployCredits = (recipe: Recipe) => deploy({ ...recipe, sql: `${recipe.sql} create table credits (id serial)` });
const credit = async (db: Client) => (await db.query("insert into credits default values returning id")).rows[0]!["id"];
const topUp = ({ once }: Instance) => once("Bob", "k", { euros: 30 }, credit);

async function checkDoubleClick(recipe: Recipe): Promise<void> {
  const shop = await deployCredits(recipe);
  await shop.everyOrder(topUp, topUp, {
    async check(replies) {
      const credits = await shop.column("select id from credits");
      expect(credits.length, "credits").toBe(1);
      expect([...replies, await topUp(shop.a)]).toEqual(Array(3).fill(credits[0]));
    },
    spoil: "insert into credits default values",
  });
}

/** The number of the server's processes that still wait for a locked table after their request has failed. */
async function leftWaiting(recipe: Recipe, error: string): Promise<number> {
  const { a, column } = await deployCredits(recipe);
  await column("begin");
  await column("lock table credits");
  await expect(topUp(a)).rejects.toThrow(error);
  const waiting = await column("select pid from pg_locks where relation = 'credits'::regclass and not granted");
  await column("select pg_terminate_backend(pid) from pg_locks where relation = 'credits'::regclass and not granted");
  await column("rollback");
  return waiting.length;
}

describe("an idempotency key", withServer, () => {
  const recipe = printedIn("05-two-generals");

  test("overlapping copies and a repeat have one effect and the same reply", () => checkDoubleClick(recipe));

  test("wrong: a lookup in a transaction, without a unique constraint, credits twice", async () => {
    const lookup = "select $1, $2, $3 where not exists (select from requests where client = $1 and key = $2)";
    const unconstrained = edited(recipe, "sql", /,\s+primary key \(client, key\)/, "");
    const wrong = edited(unconstrained, "ts", /values \(\$1, \$2, \$3\)\s+on conflict .* do nothing/, lookup);
    await expect(checkDoubleClick(wrong)).rejects.toThrow("✗ credits: expected 2 to be 1");
  });

  test("after a lost connection, a retry leaves one effect, even if the failed attempt had committed", async () => {
    const shop = await deployCredits(recipe);
    const creditsAfterErrors = new Set();
    await shop.everyLoss(topUp, {
      async check([result]) {
        if (result instanceof Error) creditsAfterErrors.add((await shop.column("select id from credits")).length);
        expect([await topUp(shop.a)]).toEqual(await shop.column("select id from credits"));
      },
      spoil: "insert into credits default values",
    });
    expect(creditsAfterErrors).toEqual(new Set([0, 1]));
  });

  test("if one copy rolls back, the other does the work", async () => {
    const shop = await deployCredits(recipe);
    const failing = ({ once }: Instance) =>
      once("Bob", "k", { euros: 30 }, (db) => credit(db).then(() => Promise.reject(new Error("a bug")))).catch(String);
    await shop.everyOrder(failing, topUp, {
      async check([, reply]) {
        expect(await shop.column("select id from credits")).toEqual([reply]);
      },
      spoil: "insert into credits default values",
    });
  });

  test("a refused request keeps its connection", async () => {
    const { a } = await deployCredits(recipe);
    await topUp(a);
    await expect(a.once("Bob", "k", { euros: 99 }, credit)).rejects.toThrow("another request");
    expect(a.pool.idleCount).toBe(1);
  });

  test("a transaction that swallows a query's error does not report success", async () => {
    const { a, column } = await deployCredits(recipe);
    const careless = a.transaction((db) => credit(db).then(() => db.query("select 1 / 0").catch(() => {})));
    await expect(careless).rejects.toThrow("rolled back");
    expect(await column("select id from credits")).toEqual([]);
  });

  test("a request that times out behind a lock leaves nothing waiting on the server", async () => {
    const impatient = edited(recipe, "ts", /statement_timeout: \d+/, "statement_timeout: 500");
    expect(await leftWaiting(impatient, "statement timeout")).toBe(0);
  });

  test("wrong: with only the client's timeout, the abandoned query keeps its connection", async () => {
    const wrong = edited(recipe, "ts", /statement_timeout: \d+/, "query_timeout: 500");
    expect(await leftWaiting(wrong, "Query read timeout")).toBe(1);
  });

  test("a key belongs to one client and one request", async () => {
    const { a, column } = await deployCredits(recipe);
    await topUp(a);
    await expect(a.once("Bob", "k", { euros: 99 }, credit)).rejects.toThrow("another request");
    await a.once("Ann", "k", { euros: 30 }, credit);
    expect(await column("select id from credits")).toHaveLength(2);
  });
});

const emptyDocument = "insert into documents values ('hosts', '')";
const append =
  (letter: string, token: bigint) =>
  ({ edit }: Instance) =>
    edit("hosts", token, async (old) => old + letter);

async function checkTwoHolders(recipe: Recipe): Promise<void> {
  const store = await deploy(recipe, emptyDocument);
  const bodies = new Set();
  await store.everyOrder(append("A", 33n), append("B", 34n), {
    async check([old, newer]) {
      const [body] = await store.column("select body from documents");
      expect(newer).toBeUndefined();
      expect(body, "accepted edits").toBe(old instanceof Error ? "B" : "AB");
      bodies.add(body);
    },
    spoil: "update documents set body = 'A'",
  });
  expect(bodies).toEqual(new Set(["B", "AB"]));
}

describe("a fenced read and write", withServer, () => {
  const recipe = printedIn("12-leader-election");

  test("an old holder's edit is refused or kept, in every order", () => checkTwoHolders(recipe));

  test("wrong: with a plain select as the read, an accepted edit is lost", async () => {
    const select = "select body from documents where name = $1 and token <= $2";
    const wrong = edited(recipe, "ts", /update documents set token = \$2\s+where .* returning body/, select);
    await expect(checkTwoHolders(wrong)).rejects.toThrow("✗ accepted edits: expected 'B' to be 'AB'");
  });

  test("after a lost connection the fence stands, and the write can be repeated until a newer holder reads", async () => {
    const store = await deploy(recipe, emptyDocument);
    const editOnceRead = async ({ fencedRead, fencedWrite }: Instance) => {
      const body = await fencedRead("hosts", 34n).catch(() => fencedRead("hosts", 34n));
      await fencedWrite("hosts", 34n, `${body}B`);
    };
    await store.everyLoss(editOnceRead, {
      async check() {
        await expect(store.b.fencedWrite("hosts", 33n, "A")).rejects.toThrow("newer holder");
        await store.a.fencedWrite("hosts", 34n, "B");
        expect(await store.b.fencedRead("hosts", 35n)).toBe("B");
        await expect(store.a.fencedWrite("hosts", 34n, "B")).rejects.toThrow("newer holder");
      },
      spoil: "update documents set token = 0",
    });
  });
});

const orderLamp = ({ placeOrder }: Instance) => placeOrder("Ann", "k", "lamp");
const oneEvent = `insert into outbox values (1, '{"order": "7"}')`;

/** A broker that records the order of each event. */
function createBroker() {
  const orders: string[] = [];
  const relay = ({ relayOne }: Instance) => relayOne(async (_id, { order }) => void orders.push(order));
  return {
    relay,
    /** Relays what is left, and returns all that was published since the last call. */
    async drain(instance: Instance): Promise<string[]> {
      while (await relay(instance));
      return orders.splice(0);
    },
  };
}

async function checkInterruptedRelay(recipe: Recipe): Promise<void> {
  const shop = await deploy(recipe, oneEvent);
  const { relay, drain } = createBroker();
  const deliveries = new Set<number>();
  await shop.everyLoss(relay, {
    async check() {
      const { length } = await drain(shop.a);
      expect(length, "deliveries").toBeGreaterThan(0);
      deliveries.add(length);
    },
    spoil: () => drain(shop.a),
  });
  expect(deliveries).toEqual(new Set([1, 2]));
}

async function checkInterruptedOrder(recipe: Recipe): Promise<void> {
  const shop = await deploy(recipe);
  const { drain } = createBroker();
  await shop.everyLoss(orderLamp, {
    async check() {
      const published = await drain(shop.b);
      expect(published, "events").toEqual(await shop.column("select id from orders"));
      const order = await orderLamp(shop.a);
      expect([...published, ...(await drain(shop.b))]).toEqual([order]);
      expect(await shop.column("select id from orders")).toEqual([order]);
    },
    spoil: "delete from outbox",
  });
}

describe("an outbox and its relay", withServer, () => {
  const recipe = printedIn("18-sagas");

  test("a relay that loses its connection delivers at least once, and sometimes twice", () =>
    checkInterruptedRelay(recipe));

  test("wrong: a relay that takes the row out before publishing loses the event", async () => {
    const take = 'pool.query("delete from outbox where id = (select min(id) from outbox) returning id, event")';
    const wrong = edited(recipe, "ts", /db\.query\(\s+"select id, event .*"\)/, take);
    await expect(checkInterruptedRelay(wrong)).rejects.toThrow("✗ deliveries: expected 0 to be greater than 0");
  });

  test("an order and its event are saved together, and once despite a retry", () => checkInterruptedOrder(recipe));

  test("wrong: an event that is inserted outside the transaction can lack its order", async () => {
    const wrong = edited(recipe, "ts", 'db.query("insert into outbox', 'pool.query("insert into outbox');
    await expect(checkInterruptedOrder(wrong)).rejects.toThrow(/✗ events: expected \[ '\d+' \] to deeply equal \[\]/);
  });

  test("an event stays if publishing fails", async () => {
    const { a, column } = await deploy(recipe, oneEvent);
    await expect(a.relayOne(() => Promise.reject(new Error("no broker")))).rejects.toThrow("no broker");
    expect(await column("select id from outbox")).toEqual(["1"]);
  });

  test("two relays share two events, in every order", async () => {
    const shop = await deploy(recipe, `${oneEvent}, (2, '{"order": "8"}')`);
    const { relay, drain } = createBroker();
    const verdict = await shop.everyOrder(relay, relay, {
      async check(results) {
        expect(results).toEqual([true, true]);
        expect((await drain(shop.a)).toSorted()).toEqual(["7", "8"]);
      },
      spoil: () => drain(shop.a),
    });
    // Neither relay ever waits, so their three statements after `begin` can be merged in 6! / (3! · 3!) ways.
    expect(verdict).toContain("in 20 runs: every order");
  });

  test("overlapping copies of an order make one event", async () => {
    const shop = await deploy(recipe);
    const { drain } = createBroker();
    await shop.everyOrder(orderLamp, orderLamp, {
      async check([first, second]) {
        expect(second).toBe(first);
        expect(await drain(shop.a)).toEqual([first]);
      },
      spoil: "delete from outbox",
    });
  });

  test("an event that commits after one with a higher id is published too", async () => {
    const { a, b } = await deploy(recipe);
    const { drain } = createBroker();
    await a.transaction(async (db) => {
      await db.query(`insert into outbox (event) values ('{"order": "slow"}')`);
      expect([await orderLamp(b)]).toEqual(await drain(b));
    });
    expect(await drain(b)).toEqual(["slow"]);
  });
});

const bobsAccount = "insert into accounts values ('Bob', 100)";
const adjustBy =
  (amount: number) =>
  ({ adjustOnce }: Instance) =>
    adjustOnce("Bob", `key for ${amount}`, "Bob", amount);

const emptyAccounts = "update accounts set cents = 0";

async function checkTwoDeposits(recipe: Recipe): Promise<void> {
  const bank = await deploy(recipe, bobsAccount);
  await bank.everyOrder(adjustBy(30), adjustBy(50), {
    async check() {
      expect(await bank.column("select cents from accounts"), "balance").toEqual([180]);
    },
    spoil: emptyAccounts,
  });
}

async function checkRetriedDeposit(recipe: Recipe): Promise<void> {
  const bank = await deploy(recipe, bobsAccount);
  await bank.everyLoss(adjustBy(30), {
    async check([result]) {
      const reply = result instanceof Error ? await adjustBy(30)(bank.a) : result;
      expect(await bank.column("select cents from accounts"), "balance").toEqual([130]);
      expect(reply).toEqual({ cents: 130 });
    },
    spoil: emptyAccounts,
  });
}

async function checkTwoPayers(recipe: Recipe): Promise<void> {
  const { a, column } = await deploy(recipe, bobsAccount);
  for (const payer of ["Ann", "Ben"]) await a.adjustOnce(payer, "1", "Bob", 30);
  expect(await column("select cents from accounts"), "balance").toEqual([160]);
}

const twoAccounts = `${bobsAccount}, ('Ann', 100)`;
const balances = "select cents from accounts order by owner";
const pay =
  (from: string, to: string, amount: number) =>
  ({ once, transfer }: Instance) =>
    once(from, "1", { to, transfer: amount }, (db) => transfer(db, from, to, amount));

/** Ann's row comes first in the order of locks, so she is credited before Bob's debit is refused. */
async function checkRefusedTransfer(recipe: Recipe): Promise<void> {
  const { a, column } = await deploy(recipe, twoAccounts);
  expect(await pay("Bob", "Ann", 500)(a)).toEqual({ refused: "insufficient funds" });
  expect(await column(balances), "balances").toEqual([100, 100]);
  expect(await column("select reply from requests")).toEqual([{ refused: "insufficient funds" }]);
}

describe("a read-modify-write", withServer, () => {
  const recipe = printedIn("21-isolation");

  test("two deposits both count, in every order", () => checkTwoDeposits(recipe));

  test("wrong: a transaction without the lock loses a deposit", async () => {
    const wrong = edited(recipe, "ts", " for update", "");
    await expect(checkTwoDeposits(wrong)).rejects.toThrow(/✗ balance: expected \[ 1[35]0 \]/);
  });

  test("a deposit that is retried after a lost connection counts once", () => checkRetriedDeposit(recipe));

  test("wrong: without the key, a retry after a commit with an unknown outcome counts twice", async () => {
    const wrong = edited(recipe, "ts", "once(caller, key, { owner, adjust: amount }, ", "transaction(");
    await expect(checkRetriedDeposit(wrong)).rejects.toThrow("✗ balance: expected [ 160 ]");
  });

  test("two payers who use the same key both pay", () => checkTwoPayers(recipe));

  test("wrong: with the key filed under the account, the second deposit is taken for a repeat", async () => {
    const wrong = edited(recipe, "ts", "once(caller, ", "once(owner, ");
    await expect(checkTwoPayers(wrong)).rejects.toThrow("balance: expected [ 130 ]");
  });

  test("a caller cannot use one key for two accounts", async () => {
    const { a } = await deploy(recipe, twoAccounts);
    await a.adjustOnce("Ben", "1", "Bob", 30);
    await expect(a.adjustOnce("Ben", "1", "Ann", 30)).rejects.toThrow("another request");
  });

  test("a refused transfer changes no account, and its refusal is saved", () => checkRefusedTransfer(recipe));

  test("wrong: a transfer that only returns the refusal commits its credit", async () => {
    const wrong = edited(recipe, "ts", 'await db.query("rollback to savepoint transfer");', "");
    await expect(checkRefusedTransfer(wrong)).rejects.toThrow("balances: expected [ 600, 100 ]");
  });

  test("a transfer to no account, or of a negative amount, moves nothing", async () => {
    const { a, column } = await deploy(recipe, twoAccounts);
    expect(await pay("Ann", "Cat", 30)(a)).toEqual({ refused: "no such account" });
    expect(await pay("Bob", "Ann", -30)(a)).toEqual({ refused: "the amount must be positive" });
    expect(await column(balances)).toEqual([100, 100]);
  });

  test("two transfers in opposite directions do not deadlock, in any order", async () => {
    const bank = await deploy(recipe, twoAccounts);
    await bank.everyOrder(pay("Ann", "Bob", 30), pay("Bob", "Ann", 50), {
      async check(replies) {
        expect(replies).toEqual([{ moved: 30 }, { moved: 50 }]);
        expect(await bank.column(balances)).toEqual([120, 80]);
      },
      spoil: emptyAccounts,
    });
  });

  test("a `bigint` column, which arrives as a string, is refused and not concatenated", async () => {
    const bank = await deploy(edited(recipe, "sql", "cents integer", "cents bigint"), bobsAccount);
    await expect(adjustBy(30)(bank.a)).rejects.toThrow("not an integer: 10030");
    expect(await bank.column("select cents from accounts")).toEqual(["100"]);
  });

  test("of two withdrawals that together overdraw the account, one is refused, and so is its repeat", async () => {
    const bank = await deploy(recipe, bobsAccount);
    await bank.everyOrder(adjustBy(-60), adjustBy(-70), {
      async check(replies) {
        const [cents] = await bank.column("select cents from accounts");
        expect(replies).toEqual(expect.arrayContaining([{ cents }, { refused: "insufficient funds" }]));
        expect([await adjustBy(-60)(bank.b), await adjustBy(-70)(bank.a)]).toEqual(replies);
      },
      spoil: emptyAccounts,
    });
  });
});
