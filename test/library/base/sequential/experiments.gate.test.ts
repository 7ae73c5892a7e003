/** The consumer of a log as sequential code: what crashes do to it, how it can end, and how its runs are drawn. */
import { describe, expect, test } from "vitest";
import { crashEverywhere, endings, logBroker, mailService, overTime, pause, player, rowStore } from "distlab";
import { sequential, service, simulate, spaceTime } from "distlab";
import type { Data, MailCalls, StatesMeasure, Steps } from "distlab";
import { lazy } from "../../../support/lazy";

const broker = logBroker().at("broker");
const db = rowStore({ count: 0, offset: 0 }).at("db");
const mail = mailService().at("mail");

const shop = (loop: () => Steps, records = 12, batch = 4) => ({
  broker: logBroker({ records, batch }),
  counter: sequential(loop),
  db: rowStore({ count: 0, offset: 0 }),
  mail: mailService(),
});
type Measure<Value extends Data> = StatesMeasure<ReturnType<typeof shop>, Value>;
const finalCount: Measure<{ count: number }> = (states) => ({ count: states.db.count });

const counter = (isCommitFirst = false) =>
  function* () {
    let { count } = yield* db.load();
    let offset = yield* broker.committed();
    while (true) {
      const orders = yield* broker.poll(offset);
      offset += orders.length;
      count += orders.length;
      if (isCommitFirst) yield* broker.commit(offset);
      yield* db.save({ count });
      if (!isCommitFirst) yield* broker.commit(offset);
    }
  };

const oneTransaction = (notify?: MailCalls["send"]) =>
  function* () {
    let { count, offset } = yield* db.load();
    while (true) {
      const orders = yield* broker.poll(offset);
      offset += orders.length;
      count += orders.length;
      if (notify) for (const order of orders) yield* notify(order);
      yield* db.save({ count, offset });
    }
  };

describe("crashEverywhere", () => {
  test("a crash between the two writes counts a batch twice", () => {
    expect(String(crashEverywhere(shop(counter()), "counter", finalCount))).toMatchInlineSnapshot(`
      "crash after       final count, one per run  verdict
      ────────────────  ────────────────────────  ───────
      db.load           12                        ✓
      broker.committed  12                        ✓
      broker.poll       12, 12, 12, 12            ✓
      db.save           16, 16, 16                ✗
      broker.commit     12, 12, 12                ✓"
    `);
  });

  test("with the lines swapped it loses a batch, and with one write it does neither", () => {
    const wrong = crashEverywhere(shop(counter(true)), "counter", finalCount).runs.filter(({ isRight }) => !isRight);
    expect(wrong.map(({ after, value }) => `${after} ${value.count}`)).toEqual(Array(3).fill("broker.commit 8"));
    expect(crashEverywhere(shop(oneTransaction()), "counter", finalCount).holds).toBe(true);
    expect(crashEverywhere(shop(oneTransaction()), "counter", finalCount, { expected: { count: 11 } }).holds).toBe(
      false,
    );
  });

  test("it also crashes after a message without a reply, and a server after saving and replying", () => {
    const system = shop(oneTransaction(mail.send), 2);
    const { runs } = crashEverywhere(system, "counter", (states) => Object.values(states.mail.delivered));
    expect(runs.filter(({ after }) => after === "mail.send").map(({ value }) => value)).toEqual([
      [2, 1],
      [2, 2],
    ]);
    const ofServer = crashEverywhere(system, "db", finalCount);
    expect(ofServer.runs.map(({ after }) => after)).toEqual(["reply to counter", "saving", "reply to counter"]);
    expect(ofServer.holds).toBe(true);
  });

  test("what does not exist is named", () => {
    expect(() => crashEverywhere(shop(counter()), "till" as never, finalCount)).toThrow(/node is "till".*counter/);
    expect(() => crashEverywhere(shop(counter()), "counter", finalCount).after("db.safe")).toThrow(/db.safe.*db.save/);
  });
});

describe("endings", () => {
  const emails: Measure<Data> = (states) => ({ count: states.db.count, emails: states.mail.delivered["#0"] ?? 0 });
  const keyed = (send: MailCalls["send"]) => oneTransaction((order) => send(order, { key: order }));

  test.each([
    [oneTransaction(mail.send), 0, "count: 3; emails: 1 or 2"],
    [keyed(mail.send), 0, "count: 3; emails: 1"],
    [keyed(mail.send), 1, "count: 3; emails: 0 or 1"],
    [keyed(mail.sendAndWait), 1, "count: 3; emails: 1"],
  ])("emails, case %#", (loop, drops, result) => {
    const faults = `at most 1 crash of counter${drops ? " and 1 lost message" : ""}, ordered links`;
    expect(String(endings(shop(loop, 3, 2), { crashes: 1, drops }, emails))).toBe(`${faults} → ${result}`);
  });

  test("values on the way are no endings, and each ending has its run", () => {
    const found = endings(shop(counter(), 3, 2), { crashes: 1 }, (states) => states.db.count);
    expect(found.values).toEqual([3, 4, 5]);
    expect(String(spaceTime(found.runTo(5), { values: ["count"] }))).toMatch(/counter crashes[^]*db has count = 5/);
    expect(() => found.runTo(2)).toThrow(/value is 2; the runs end with/);
  });

  test("without ordered links, a dead counter's save can overwrite its successor's", () => {
    const system = shop(oneTransaction(), 3, 2);
    expect(endings(system, { crashes: 1 }, (states) => states.db.count).values).toEqual([3]);
    expect(endings(system, { crashes: 1 }, (states) => states.db.count, { network: "unordered" }).values).toEqual([
      2, 3,
    ]);
  });

  test("a node that stays down has no result, and a system without an end is refused", () => {
    const system = { ann: sequential({ state: () => ({ done: true }), *main() {} }) };
    expect(endings(system, { crashes: 1, restarts: 0 }, ({ ann }) => ann.done).values).toEqual([null, true]);
    const clock = service({ state: { ticks: 0 }, requests: { tick: (state) => ++state.ticks } });
    const endless = sequential(function* () {
      while (true) yield* clock.at("clock").tick();
    });
    expect(() => endings({ endless, clock }, {}, () => 0, { states: 100 })).toThrow(/or never stops/);
  });
});

describe("values in drawings", () => {
  const run = lazy(() => crashEverywhere(shop(counter()), "counter", finalCount).after("db.save"));
  const options = {
    nodes: ["broker", "counter", "db"],
    window: { fromMs: 30, toMs: 86 },
    values: ["count", "broker.committed"],
  };

  test("the picture has the numbers that explain the run, and no request ids", () => {
    const labels = [
      ...spaceTime(run(), options)
        .toSvg()
        .matchAll(/<text[^>]*>([^<]*)/g),
    ].map(([, text]) => text);
    const wanted = [
      "count = 0",
      "save count 4",
      "count = 4",
      "committed = 0",
      "ok offset 0",
      "ok [#0, #1, #2, #3]",
      "count = 8",
    ];
    expect(labels).toEqual(expect.arrayContaining(wanted));
    expect(String(spaceTime(run(), options))).not.toMatch(/\bid\b/);
    expect(String(player(run(), options))).toContain("db has count = 8");
  });

  test("hide takes fields, kinds of messages and timers", () => {
    expect(String(spaceTime(run(), { values: [], hide: [] }))).toMatch(/id 1\.1[^]*timer retry/);
    expect(String(spaceTime(run(), { hide: ["poll", "retry"] }))).not.toMatch(/poll|retry/);
    expect(() => spaceTime(run(), { values: ["cuont"] })).toThrow(/values has cuont; the nodes show .*count/);
  });

  test("overTime follows the lag while the counter is frozen", () => {
    const producer = sequential(function* (node) {
      while (true) yield* node.all<unknown>([broker.append("order"), node.sleep(20)]);
    });
    const faults = [pause("counter", { atMs: 200, untilMs: 600 })];
    const frozen = simulate({
      protocol: { ...shop(counter(), 0), producer },
      network: { latencyMs: 5 },
      faults,
      untilMs: 1200,
    });
    const rows = overTime(frozen, 200, ({ broker: topic }) => ({ lag: topic.records.length - topic.committed }));
    expect(rows.map(({ lag }) => lag)).toMatchInlineSnapshot(`
      [
        0,
        1,
        11,
        21,
        7,
        1,
        1,
      ]
    `);
  });
});
