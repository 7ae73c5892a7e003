/** A claim that was not judged gets no tick, and `showUnlessHolds` is silent only while everything holds. */
import { abdRegister, always, checkContract, checkSeeds, crashEverywhere, endings, explore, knockOut } from "distlab";
import { safetyOf, sequential, service, showUnlessHolds, sometimes, verdict, verdictTable } from "distlab";
import { everyStep, SeedsReport, simulate } from "distlab";
import { describe, expect, test, vi } from "vitest";

const Ann = [{ kind: "write", value: 1 }, { kind: "read" }] as const;
const store = abdRegister({ replicas: 1, clients: { Ann }, retryMs: Infinity });
const protocol = { ...store, monitor: { name: "monitor", start: () => ({}), onMessage() {} } };
const linearizable = safetyOf({ protocol }).find(({ atEnd }) => atEnd)!;
const { kind, name, holds } = linearizable;

describe.each([
  ["an undecided claim", [linearizable]],
  ["its copy", [{ kind, name, holds }]],
])("%s", (_name, properties) => {
  const options = { protocol, properties };

  test.each([
    ["explore", () => explore(options)],
    ["knockOut", () => knockOut(options)],
    ["checkContract", () => checkContract(protocol, { properties, switchOff: [], bounds: { crashes: 0 } })],
    ["a declared check", () => checkContract(protocol, { properties, assumes: {} })],
    ["checkSeeds", () => checkSeeds({ seeds: 2, run: () => options })],
  ])("reads undecided in the report and the table of %s", (_checker, check) => {
    const result = check();
    for (const text of [String(result), String(verdictTable(result))]) {
      expect(text).toContain("undecided");
      expect(text).toContain("more than this store");
      expect(text).not.toMatch(/✓|no violation|nothing breaks/);
    }
  });

  test("fails nothing", () => {
    expect(explore(options)).toMatchObject({ holds: true, verdicts: [{ outcome: "held", isUndecided: true }] });
  });
});

describe("programs find an undecided claim in a field", () => {
  const options = { protocol, properties: [linearizable] };
  const unread = everyStep(
    "rises",
    (state: { term?: number }) => state.term,
    (before, after) => after > before,
  );
  const seedsWith = (state: { term?: number }) =>
    checkSeeds({
      seeds: 2,
      properties: [unread],
      run: () => ({ protocol: { A: { name: "node", start: () => ({ ...state }), onMessage() {} } } }),
    });

  test.each([
    ["explore", () => explore(options)],
    ["simulate", () => simulate(options)],
    ["checkSeeds", () => checkSeeds({ seeds: 2, run: () => options })],
  ])("of %s", (_checker, check) => {
    expect(check().undecided).toEqual([{ property: name, reason: expect.stringContaining("more than this store") }]);
  });

  test("of seeds, whose outcome stays held", () => {
    expect(seedsWith({})).toMatchObject({ holds: true, outcome: "held", isUndecided: true });
    expect(seedsWith({ term: 1 }).isUndecided).toBeUndefined();
  });

  test("of merged batches, unless one of them reads a value", () => {
    const [read, notRead] = [seedsWith({ term: 1 }), seedsWith({})];
    expect(notRead.mergedWith(notRead).isUndecided).toBe(true);
    expect(notRead.mergedWith(read).isUndecided).toBeUndefined();
    expect(read.mergedWith(checkSeeds({ seeds: 1, run: () => options })).isUndecided).toBe(true);
  });

  test("of a stored report that has it only as a remark", () => {
    const remark =
      'No value was read, so the property "rises" is undecided: its first function returned undefined for every state.';
    const stored = { total: 1, failing: [], neverHeld: [], notJudged: [], events: 1, replay: "", remarks: [remark] };
    expect(new SeedsReport(stored).mergedWith(seedsWith({})).undecided).toEqual(seedsWith({}).undecided);
    expect(seedsWith({ term: 1 }).mergedWith(stored).isUndecided).toBeUndefined();
  });
});

function shown(...args: Parameters<typeof showUnlessHolds>): { holds: boolean; text: string } {
  const write = vi.spyOn(console, "log").mockReturnValue();
  try {
    return { holds: showUnlessHolds(...args), text: write.mock.calls.join("") };
  } finally {
    write.mockRestore();
  }
}

describe("showUnlessHolds", () => {
  const bank = service({ state: { taken: 0 }, requests: { pay: (state) => (state.taken = 30) } });
  const shop = { bank, client: sequential(() => bank.at("bank").pay()) };
  const paid = () => endings(shop, {}, (states) => states.bank!.taken);
  const crashed = () => crashEverywhere(shop, "client", (states) => states.bank!.taken);
  const begins = sometimes("begins", ({ history }) => history.length > 0);
  const idles = always("idles", ({ history }) => history.length === 0);

  test.each([
    ["a search", () => shown(explore({ protocol: store }))],
    ["several searches", () => shown({ one: explore({ protocol: store }) })],
    ["seeds", () => shown(checkSeeds({ seeds: 2, run: () => ({ protocol: store }) }))],
    ["endings", () => shown(paid(), { expected: [30] })],
    ["crashes", () => shown(crashed(), { expected: [30] })],
    ["a verdict", () => shown(verdict(true))],
  ])("is silent for %s while all holds", (_name, show) => {
    expect(show()).toEqual({ holds: true, text: "" });
  });

  test.each([
    ["✗ breaks", false, () => shown(explore({ protocol: store, properties: [idles] }))],
    ["? undecided", false, () => shown(explore({ protocol }))],
    ["limit on states", false, () => shown(explore({ protocol: store, limits: { states: 2 } }))],
    ["limit on depth", true, () => shown(explore({ protocol: store, properties: [begins], limits: { depth: 2 } }))],
    ["no property", false, () => shown(explore({ protocol: store, properties: [] }))],
    ["does not look at", true, () => shown(explore({ protocol: store, properties: [always("any", () => true)] }))],
    [
      "does not look at",
      true,
      () =>
        shown({
          one: explore({ protocol: store }),
          other: explore({ protocol: store, properties: [always("any", () => true)] }),
        }),
    ],
    ["every ending is wrong", false, () => shown(paid(), { expected: [45] })],
    ["not reached", true, () => shown(paid(), { expected: [0, 30] })],
    ["can happen", false, () => shown(paid())],
    ["✗ refunds: twice", false, () => shown(verdict(false, { text: "twice" }), { caption: "refunds" })],
  ])("says “%s”", (text, isHeld, show) => {
    expect(show()).toEqual({ holds: isHeld, text: expect.stringContaining(text) });
  });
});
