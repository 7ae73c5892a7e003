/** A declared check removes its parts and widens its bounds, and `verdictTable` draws every checker's result. */
import { expect, test } from "vitest";
import {
  always,
  canAlwaysReach,
  checkContract,
  checkSeeds,
  crashEverywhere,
  endings,
  explore,
  follows,
  guard,
  sequential,
  service,
  twoPhaseCommit,
  verdictTable,
} from "distlab";
import type { AnyProtocol } from "distlab";

const counter = service({
  state: { count: 0, last: 0 },
  requests: {
    add(state, { serial }: { serial: number }) {
      if (!guard("ignores a repeat", serial !== state.last)) return;
      Object.assign(state, { count: state.count + 1, last: serial });
    },
  },
});
const ann = sequential(function* () {
  for (let serial = 1; serial <= 3 && guard("stops after two", serial <= 2); serial += 1)
    yield* counter.at("db").add({ serial });
});
const system = { ann, db: counter };
const atMostTwo = always<typeof system>("at most two", (world) => (world.state("db")?.count ?? 0) <= 2 || "it is 3");
const reachesTwo = canAlwaysReach<typeof system>("two are counted", (world) => world.state("db")?.count === 2);
const options = { properties: [atMostTwo, reachesTwo], network: "ordered", time: "synchronous" } as const;
const outcomes = (more: object) =>
  Object.fromEntries(
    checkContract(system, { ...options, assumes: {}, ...more })
      .widen()
      .map(({ change, outcome }) => [change, outcome]),
  );

test("a break is unexplained until an assumption about that node names it", () => {
  expect(outcomes({})).toMatchObject({
    "nothing more": "holds",
    "a lost message": "holds",
    "a crash and restart of ann": "unexplained",
    "a crash and restart of db": "holds",
    "a crash for good of db": "unexplained",
  });
  expect(outcomes({ assumes: { "no crashes of ann": "Ann runs" }, untested: { "no loss": "no model" } })).toMatchObject(
    {
      "a lost message": "does not apply",
      "a crash and restart of ann": "breaks a named assumption",
      "a crash for good of db": "unexplained",
    },
  );
  expect(outcomes({ assumes: { restarts: "Nodes come back" } })).toMatchObject({
    "a crash and restart of ann": "unexplained",
    "a crash for good of db": "breaks a named assumption",
  });
  expect(outcomes({ widened: { limits: { states: 2 } } })["a lost message"]).toBe("undecided");
});

test("an assumption about disks is tested by losing one", () => {
  const faults = { crashes: { db: 1 }, restarts: { db: 1 } };
  expect(outcomes({ faults, assumes: { saves: "Disks keep their data" } })).toMatchObject({
    "nothing more": "holds",
    "a lost disk": "breaks a named assumption",
  });
});

test("guards of services and of sequential code are removed, and a control finds a row that fails anyway", () => {
  const { parts } = checkContract(system, { ...options, properties: [atMostTwo], assumes: {}, faults: { drops: 1 } });
  expect(parts.map(({ name, exploration }) => [name, exploration.violation?.what])).toEqual([
    ["ignores a repeat", "at most two: it is 3"],
    ["stops after two", "at most two: it is 3"],
  ]);
  const controlWith = (faults: object) =>
    outcomes({ parts: [{ guard: "ignores a repeat", faults }] })['the control for "ignores a repeat"'];
  expect([controlWith({ drops: 1 }), controlWith({ crashes: 1, restarts: 1 })]).toEqual(["holds", "unexplained"]);
});

test.each([
  [{ assumes: { ordering: "x" } }, 'assumes names "ordering"'],
  [{ assumes: { "no crashes of bob": "x" } }, "the nodes are ann, db"],
  [{ assumes: ["order"] }, "a sentence for each assumption"],
  [{ assumes: {}, parts: [{ faults: {} }] }, "parts[0]"],
])("%j is refused", (more, message) => {
  expect(() => checkContract(system, { ...options, ...more } as never)).toThrow(message);
});

const faults = { crashes: { ann: 1 }, restarts: { ann: 1 } };
const measure = ({ db }: { db: { count: number } }) => db.count;

test("the drawing has the verdict, the bounds that defaults hide, and the failing run", () => {
  expect(String(verdictTable(explore({ protocol: system, ...options })))).toMatch(
    /at most two +✓ holds in all[^]*no crashes, lost messages or duplicates\. Each link keeps its order, and timers wait/,
  );
  const broken = verdictTable(explore({ protocol: system, ...options, faults }));
  expect(String(broken)).toMatch(
    /✗ breaks after \d+ steps: it is 3\nBounds: at most 1 crash and restart of ann[^]* 1\. /,
  );
  expect(broken.toMimeBundle()["application/vnd.distlab.table+json"]).toMatchObject({ runs: [{ row: 0, column: 1 }] });
  const cutShort = verdictTable(explore({ protocol: system, ...options, limits: { states: 2 } }));
  expect(String(cutShort)).not.toContain("✓");
});

test("a part gets a note only if its bounds differ from the check's", () => {
  const notesWith = (more: object) => {
    const parts = [{ guard: "stops after two", ...more }];
    return String(verdictTable(checkContract(system, { ...options, assumes: {}, parts }).parts)).match(
      /^\(1\) Bounds/m,
    );
  };
  expect(notesWith({ properties: [atMostTwo] })).toBeNull();
  expect(notesWith({ faults: { drops: 1 } })).not.toBeNull();
});

test("a comparison has a row for each variant, and states shared bounds once", () => {
  const [calm, crashing] = [{}, faults].map((bounds) => explore({ protocol: system, ...options, faults: bounds }));
  expect(String(verdictTable({ calm: calm!, crashing: crashing! }))).toMatch(
    /calm +✓ nothing breaks.*\ncrashing +✗ it is 3 .*\ncalm: Bounds: no crashes.*\ncrashing: Bounds: at most 1 crash/,
  );
  expect(String(verdictTable({ one: calm!, other: calm! })).match(/^.*Bounds/gm)).toEqual(["Bounds"]);
});

test("the drawing takes the result of every checker, and nothing else", () => {
  const ends = endings(system, { crashes: 1 }, measure);
  expect(String(verdictTable(ends, { expected: [2] }))).toMatch(/2 +✓ right\n4 +✗ wrong\n.*crash and restart of ann/);
  expect(String(verdictTable(ends))).not.toMatch(/[✓✗]/);
  expect(String(verdictTable(crashEverywhere(system, "ann", measure)))).toContain("✗ breaks with a crash after db.add");
  const seeds = (property: typeof atMostTwo) =>
    checkSeeds({ seeds: 3, run: () => ({ protocol: system }), properties: [property] });
  expect(String(verdictTable(seeds(atMostTwo)))).toContain("✓ holds in 3 random runs");
  expect(String(verdictTable(seeds(always("never", () => false))))).toContain("✗ breaks in 3 of 3 random runs");
  const card = checkContract(twoPhaseCommit({ participants: 2 }), { switchOff: ["restarts"] });
  expect(String(verdictTable(card))).toMatch(/system model +✓[^]*stay down +✗/);
  const { parts } = checkContract(system, { ...options, assumes: {} });
  expect(String(verdictTable(parts))).toMatch(/^What each part[^]*repeat +✓ nothing breaks[^]*two +✗/);
  expect(() => verdictTable({} as never)).toThrow("a result of explore");
});

test("a widening is undecided if its own bound on timers cuts it short, or if nothing is checked", () => {
  const earlyTimers = (sleeps: number) => {
    const sleeper = sequential(function* (node) {
      for (let turn = 0; turn < sleeps; turn += 1) yield* node.sleep(1);
    });
    return checkContract({ ...system, ann: sleeper }, { ...options, properties: [atMostTwo], assumes: {} })
      .widen()
      .at(-1);
  };
  expect(earlyTimers(2)).toMatchObject({ change: "early timers", outcome: "holds" });
  expect(earlyTimers(3)).toMatchObject({ outcome: "undecided", detail: "nothing breaks within 2 timer firings" });
  expect(Object.values(outcomes({ properties: [] }))).not.toContain("holds");
});

test("nodes that are assumed to stay down explain their own restarts, and no others", () => {
  const assuming = (nodes: string) =>
    outcomes({
      properties: [atMostTwo],
      faults: { crashes: { ann: 1, db: 1 } },
      assumes: { [`crashed for good of ${nodes}`]: "It stays down" },
      widened: { limits: { states: 2000 } },
    });
  expect(assuming("ann, db")["restarts"]).toBe("breaks a named assumption");
  expect(assuming("db")["restarts of ann"]).toBe("unexplained");
});

test("the function guard works in a plain handler, and the run shows what each step changes", () => {
  const till: AnyProtocol = {
    name: "till",
    start: (_self, _saved, out) => (out.setTimer("sell", [1, 1]), { left: 0 }),
    onTimer: (state) => void (guard("has stock", false) && Object.assign(state!, { left: -1 })),
    onMessage() {},
  };
  const properties = [always<{ left: number }>("no debt", (world) => world.state("till")!.left >= 0)];
  const { holds, parts } = checkContract({ till }, { properties, assumes: {} });
  expect(holds).toBe(true);
  expect(parts[0]!.exploration.replay).toContain("1. till's timer sell fires (left 0 → -1)");
  expect(() => explore({ protocol: { till }, properties, faults: { crashes: 1 } })).toThrow("till is down");
});

test("a node follows a rule until the check removes it", () => {
  const till: AnyProtocol = {
    name: "till",
    start: (self, _saved, out) => (out.send(self, null), { left: follows("fills the shelf") ? 1 : 0 }),
    onMessage() {},
  };
  const properties = [always<{ left: number }>("has stock", (world) => world.state("till")!.left > 0)];
  const { holds, parts } = checkContract({ till }, { properties, assumes: {} });
  expect(holds).toBe(true);
  expect(parts.map(({ name, exploration }) => [name, Boolean(exploration.counterexample)])).toEqual([
    ["fills the shelf", true],
  ]);
});
