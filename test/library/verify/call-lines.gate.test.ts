/** How a counterexample of sequential code is printed. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import {
  adversary,
  always,
  canAlwaysReach,
  explore,
  notYet,
  playSchedule,
  sequential,
  service,
  simulate,
} from "distlab";
import type { ExploreOptions, Move, SequentialNode, Steps } from "distlab";
import { callLinesOf } from "../../../lib/verify/call-lines";

const counter = service({
  state: { count: 0 },
  requests: {
    read: (state) => state.count,
    add: (state, { by }: { by: number }) => void (state.count += by),
    reach: (state, { count }: { count: number }) => (state.count >= count ? state.count : notYet),
    fail(): number {
      throw new Error("no");
    },
  },
});
const db = counter.at("db");

type Main = (node: SequentialNode) => Steps<unknown>;
const systemOf = (mains: Record<string, Main>) => ({
  ...Object.fromEntries(Object.entries(mains).map(([name, main]) => [name, sequential(main)])),
  db: counter,
});
const linesIn = (run: unknown): string[] =>
  String(run)
    .split("\n")
    .map((line) => line.replace(/ {2}\/\/ .*/, "").trim());

/** The printed steps of a schedule, without their places and the closing sentence. */
const told = (mains: Record<string, Main>, ...moves: Move[]): string[] =>
  linesIn(playSchedule({ protocol: systemOf(mains), properties: [] }, { moves })).slice(0, -1);
const deliver = (from: string, to: string, nth = 1) => ({ kind: "deliver", from, to, nth }) as const;
const timer = (name: string) => ({ kind: "timer", node: "ann", timer: name }) as const;

const addOne: Main = () => db.add({ by: 1 });
function* readAndAdd(): Steps {
  const count = yield* db.read();
  yield* db.add({ by: count + 1 });
}
const below = (limit: number) => always<{ count: number }>("small", (world) => (world.state("db")?.count ?? 0) < limit);
const counterexampleOf = (options: ExploreOptions) => explore({ onFailure: "report", ...options }).counterexample!;

test("a call and its reply are one line, at the server's step and with the caller's line", () => {
  const run = counterexampleOf({ protocol: systemOf({ ann: readAndAdd }), properties: [below(1)], firings: 0 });
  const line =
    readFileSync(import.meta.filename, "utf8")
      .split("\n")
      .indexOf("  const count = yield* db.read();") + 1;
  expect(String(run).split("\n")).toEqual([
    `  1. ann: db.read() → 0  // call-lines.gate.test.ts:${line}`,
    `  3. ann: db.add({ by: 1 }) (count 0 → 1)  // call-lines.gate.test.ts:${line + 1}`,
    "     ✗ small",
  ]);
  expect(run.lines[1]).toMatch(/^ann receives ok id=1\.1 result=0 from db/);
});

test("a timeout, and the late effect of its call, are named", () => {
  const ann: Main = (node) => node.within(2000, db.add({ by: 1 }));
  expect(told({ ann }, timer("sleep 1"), deliver("ann", "db"))).toEqual([
    "1. ann: db.add({ by: 1 }) times out after 2000 ms",
    "2. ann: db.add({ by: 1 }) takes effect after its timeout (count 0 → 1)",
  ]);
  expect(told({ ann }, deliver("ann", "db"), timer("sleep 1"))[1]).toMatch(
    /times out after 2000 ms, without the reply/,
  );
});

test("a request that a handler gets after its timeout does not read like a second call", () => {
  const api = sequential({ requests: { add: () => db.add({ by: 1 }) } });
  const ann = sequential((node) => node.within(2000, api.at("api").add()));
  const moves = [timer("sleep 1"), deliver("ann", "api")];
  expect(linesIn(playSchedule({ protocol: { ann, api, db: counter }, properties: [] }, { moves }))[1]).toBe(
    "2. ann: api.add() reaches api only now, after its timeout",
  );
});

test("a sleep is no timeout", () => {
  expect(told({ ann: (node) => node.sleep([5, 10]) }, timer("sleep"))).toEqual(["1. ann: node.sleep([5, 10]) ends"]);
});

test("a crash names the open call, which can still take effect", () => {
  const [crash, restart] = [{ kind: "crash", node: "ann" } as const, { kind: "restart", node: "ann" } as const];
  expect(told({ ann: addOne }, crash, restart, deliver("ann", "db", 2), deliver("ann", "db"))).toEqual([
    "1. ann crashes while it waits for db.add({ by: 1 })",
    "2. ann restarts",
    "3. ann: db.add({ by: 1 }) (count 0 → 1)",
    "4. ann: db.add({ by: 1 }) takes effect after ann's crash (count 1 → 2)",
  ]);
});

test.each([
  [0, ["1. ann: db.add({ by: 1 }) arrives", "db crashes before it saves"]],
  [1, ["1. ann: db.add({ by: 1 }) takes effect (count 0 → 1)", "db crashes before it replies to ann"]],
])("a server that crashes after %i effects has changed only what it has saved", (effectsKept, lines) => {
  expect(told({ ann: addOne }, { ...deliver("ann", "db"), effectsKept })).toEqual(lines);
});

test("a lost reply, the retry and its second effect are named", () => {
  const drop = { ...deliver("db", "ann"), kind: "drop" } as const;
  expect(told({ ann: addOne }, deliver("ann", "db"), drop, timer("retry"), deliver("ann", "db", 2)).slice(1)).toEqual([
    "2. ann: db.add({ by: 1 }): its reply is lost",
    "3. ann: db.add({ by: 1 }) is sent again",
    "4. ann: db.add({ by: 1 }) takes effect again (count 1 → 2)",
  ]);
});

test("a held call waits, and is answered in another call's step", () => {
  const ann: Main = () => db.reach({ count: 1 });
  expect(told({ ann, bob: addOne }, deliver("ann", "db"), deliver("bob", "db"))).toEqual([
    "1. ann: db.reach({ count: 1 }) waits",
    "2. bob: db.add({ by: 1 })",
    "ann: db.reach({ count: 1 }) → 1",
    "db: count 0 → 1",
  ]);
});

test("a call that others have overtaken is named as delayed", () => {
  const moves = [deliver("bob", "db"), deliver("db", "bob"), deliver("bob", "db", 2), deliver("ann", "db")];
  expect(told({ ann: addOne, bob: readAndAdd }, ...moves).at(-1)).toBe(
    "4. ann: db.add({ by: 1 }), sent before step 3 and delayed (count 1 → 2)",
  );
});

test("only a save that changes the user's data is shown", () => {
  const ann: Main = (node) => node.local((_, out) => [1, 1].forEach((step) => out.save({ step })));
  expect(told({ ann })).toEqual(["ann saves {step: 1}"]);
});

test("a handler that throws ends the steps", () => {
  const run = counterexampleOf({ protocol: systemOf({ ann: () => db.fail() }), properties: [below(1)], firings: 0 });
  expect(linesIn(run)).toEqual(["1. ann: db.fail() throws", expect.stringMatching(/^✗ .*threw Error: no/)]);
});

test("the reasons of a stuck run have no call ids", () => {
  const protocol = { ann: sequential({ main: readAndAdd, retryMs: Infinity }), db: counter };
  const properties = [canAlwaysReach<{ count: number }>("adds", (world) => world.state("db")?.count === 1)];
  const text = String(counterexampleOf({ protocol, properties, faults: { drops: 1 } }));
  expect(text).toContain("It missed read() from ann (step 1)");
  expect(text).not.toContain("id=");
});

test("in random runs, the printed changes of the count add up to the server's state, without any bookkeeping", () => {
  const api = sequential({ requests: { add: (_: {}, node) => node.within(300, readAndAdd()) } });
  const client: Main = (node) => node.first(1, [api.at("api").add(), node.within(500, api.at("api").add())]);
  const protocol = { ...systemOf({ ann: client, bob: client }), api };
  const texts = Array.from({ length: 30 }, (_, seed) => {
    const run = simulate({ protocol, seed, faults: adversary({ untilMs: 1000 }), untilMs: 20_000, properties: [] });
    const text = [...callLinesOf(run, ({ at }) => at).values()].flat().join("\n");
    const added = [...text.matchAll(/count (\d+) → (\d+)/g)].reduce(
      (sum, [, from, to]) => sum + Number(to) - Number(from),
      0,
    );
    expect(added, text).toBe(run.states.db!.count);
    expect(text).not.toMatch(/\bid\b|boot|waits for [\w.]+ →|undefined/);
    return text;
  });
  for (const words of ["times out", "crashes", "is lost", "again", "has stopped waiting"])
    expect(texts.join()).toContain(words);
});
