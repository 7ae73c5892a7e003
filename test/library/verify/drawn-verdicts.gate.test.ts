/** Generated results of every checker go through `verdictTable` with every option. It must say what the result says. */
import { expect, test } from "vitest";
import {
  always,
  canAlwaysReach,
  checkContract,
  checkSeeds,
  crashEverywhere,
  endings,
  explore,
  guard,
  knockOut,
  sequential,
  service,
  sometimes,
  twoGenerals,
  verdictTable,
} from "distlab";
import type { AnyProtocol, Data, Exploration } from "distlab";
import { picker } from "../../support/picker";

const db = service({
  state: { count: 0 },
  requests: { add: (state) => void (guard("stops at two", state.count < 2) && (state.count += 1)) },
});
const system = { ann: sequential(() => db.at("db").add()), db };
type System = typeof system;
type Picker = ReturnType<typeof picker>;

const atMost = (most: number) => always<System>(`at most ${most}`, (world) => (world.state("db")?.count ?? 0) <= most);
const reaches = sometimes<System>("one is counted", (world) => world.state("db")?.count === 1);
const goal = canAlwaysReach<System>("it counts", (world) => (world.state("db")?.count ?? 0) > 0);
const propertyLists = [[], [atMost(0)], [atMost(1)], [atMost(2)], [reaches], [atMost(2), reaches], [atMost(0), goal]];
const faultLists = [{}, { drops: 1 }, { crashes: { ann: 2 }, restarts: 2 }, { crashes: { db: 1 }, restarts: 0 }];
const measures = [
  (states: { db: { count: number } }) => states.db.count,
  (states: { db: { count: number } }) => (states.db.count > 0 ? null : 0),
];

const searchOptions = (pick: Picker) => ({
  properties: pick(propertyLists),
  faults: pick(faultLists),
  network: "ordered" as const,
  time: "synchronous" as const,
  firings: 2,
  until: pick(["first violation", "everything"] as const),
  limits: { states: pick([3, 5000, 5000]) },
});

/** A result, the marks that its rows must have, and the texts that must be shown. */
interface Case {
  readonly result: unknown;
  readonly marks: string;
  readonly texts: readonly (string | undefined)[];
  readonly usesExpected?: true;
}
type IsExpected = ((value: Data) => boolean) | undefined;

const markOf = (holds: boolean): string => (holds ? "✓" : "✗");
const textsOf = ({ remarks, advice, bounds, holds }: Exploration) => [
  ...remarks,
  advice,
  holds ? bounds?.replace(/ Switched off.*/, "") : "",
];
const ofSearches = (result: unknown, searches: readonly Exploration[]): Case => ({
  result,
  marks: searches
    .map(({ violation, holds, verdicts }) => (violation ? "✗" : holds && verdicts.length > 0 ? "✓" : "?"))
    .join(""),
  texts: searches.flatMap(textsOf),
});
function ofSearch(result: unknown, search: Exploration): Case {
  const marks = search.verdicts.map(({ outcome }) =>
    outcome === "unknown" ? (search.stoppedBy === "violation" ? "" : "?") : markOf(outcome === "held"),
  );
  return { result, marks: marks.join("") || "?", texts: [...textsOf(search), search.bounds] };
}

const checkers: Record<string, (pick: Picker, isExpected: IsExpected) => Case> = {
  explore(pick) {
    const search = explore({ protocol: system, ...searchOptions(pick) });
    return ofSearch(search, search);
  },
  comparison(pick) {
    const [one, other] = [1, 2].map(() => explore({ protocol: system, ...searchOptions(pick) }));
    return ofSearches({ one, other }, [one!, other!]);
  },
  declared(pick) {
    const check = checkContract(system, { ...searchOptions(pick), assumes: {} });
    return ofSearch(check, check.own);
  },
  parts(pick) {
    const removed = ["stops at two", "is never asked", { guard: "save", faults: pick(faultLists) }];
    const { parts } = checkContract(system, { ...searchOptions(pick), assumes: {}, parts: removed });
    return ofSearches(
      parts,
      parts.map(({ exploration }) => exploration),
    );
  },
  card(pick) {
    const card = checkContract(twoGenerals({ acknowledgements: 1 }), { limits: { states: pick([3, 12, 500]) } });
    return ofSearches(card, [card.own, ...card.switchedOff.map(({ exploration }) => exploration)]);
  },
  knockOut(pick) {
    const report = knockOut({ protocol: system, ...searchOptions(pick) } as never);
    return ofSearches(report, [report.intact, ...report.without.map(({ exploration }) => exploration)]);
  },
  checkSeeds(pick) {
    const properties = pick(propertyLists);
    const result = checkSeeds({ seeds: 2, run: () => ({ protocol: system }), properties });
    const first = properties.length > 0 ? markOf(result.holds) : "?";
    return {
      result,
      marks: first + "?".repeat(result.neverHeld.length + result.notJudged.length),
      texts: result.remarks,
    };
  },
  endings(pick, isExpected) {
    const faults = pick(faultLists);
    const staysDown = "restarts" in faults && faults.restarts === 0;
    const measure = pick(measures);
    const result = endings(system, faults, measure);
    const readable = staysDown ? endings(system, {}, measure).values : result.values;
    const verdicts = isExpected ? [...readable.map(isExpected), ...(staysDown ? [false] : [])] : [];
    const overall = isExpected && (verdicts.includes(false) ? " wrong\n" : "✓ every ending is right");
    return {
      result,
      marks: verdicts.map(markOf).join(""),
      texts: [...result.remarks, result.bounds, overall],
      usesExpected: true,
    };
  },
  crashEverywhere(pick, isExpected) {
    const result = crashEverywhere(system, "ann", pick(measures));
    const holds = isExpected ? result.runs.every(({ value }) => isExpected(value)) : result.holds;
    return { result, marks: markOf(holds), texts: [...result.remarks, result.bounds], usesExpected: true };
  },
};

test.each(Object.keys(checkers))("results of %s", (checker) => {
  for (let seed = 1; seed <= 30; seed++) {
    const pick = picker(seed);
    const right = pick<Data[] | undefined>([undefined, [1], [1, 2], [null]]);
    const isExpected = right && ((value: Data) => right.includes(value));
    const options = {
      ...pick([{}, { caption: "A caption" }]),
      ...pick([{}, { claim: "my claim" }]),
      ...pick([{}, { drawn: { values: true } }]),
      ...(right && { expected: pick([right, isExpected!]) }),
    };
    const { result, marks, texts, usesExpected } = checkers[checker]!(pick, isExpected);
    const drawing = verdictTable(result as never, options as never);
    const text = String(drawing);
    const { cells } = drawing.toMimeBundle()["application/vnd.distlab.table+json"] as { cells: string[][] };
    const drawnMarks = cells.flatMap(([, cell]) => /^[✓✗?]/.exec(cell!) ?? []);
    const inOrder = (list: string[]) => (checker === "endings" ? list.toSorted() : list);
    expect.soft(inOrder(drawnMarks), `marks of ${checker}:\n${text}`).toEqual(inOrder([...marks]));
    for (const part of texts) expect.soft(text, `notes of ${checker}:\n`).toContain(part ?? "");
    if ("caption" in options) expect.soft(text).toContain("A caption");
    if ("claim" in options)
      expect.soft(text, `claim of ${checker}:\n`).toMatch(/my claim|option claim was not checked/);
    if (right && !usesExpected)
      expect.soft(text, `expected of ${checker}:\n`).toContain("option expected was not checked");
  }
});

test("searches with the same printed bounds reach the same states", () => {
  const counting: AnyProtocol = {
    name: "counting",
    start(_self, saved, out) {
      out.save(Number(saved) + 1);
      return { boots: Number(saved) + 1 };
    },
    onMessage() {},
  };
  const bounds = [0, 1, 2, 3, { A: 1 }, { B: 1 }, { A: 1, B: 1 }, { A: 2, B: 1 }];
  const statesByText = new Map<string, Set<string>>();
  for (const crashes of bounds.slice(1)) {
    for (const restarts of bounds) {
      const states = new Set<string>();
      const noted = always(
        "is noted",
        (world) => states.add(JSON.stringify([world.state("A"), world.state("B")])).size > 0,
      );
      const text = explore({
        protocol: counting,
        nodes: 2,
        faults: { crashes, restarts } as never,
        properties: [noted],
      }).bounds!;
      expect.soft(states, `bounds:\n${text}`).toEqual(statesByText.get(text) ?? states);
      statesByText.set(text, states);
    }
  }
});

test("endings have one verdict above them", () => {
  const table = verdictTable(endings(system, { crashes: 1 }, measures[0]!), { expected: [1] });
  expect(String(table)).toMatch(/^✗ 1 of 2 endings is wrong\s+possible endings/);
});

test("a null that the test of endings cannot read is wrong", () => {
  const ends = endings(system, {}, (): { count: number } | null => null);
  const expected = (row: { count: number } | null): boolean => row!.count === 1;
  expect(String(verdictTable(ends, { expected }))).toMatch(/null +✗ wrong/);
});

test("a listed result that no run has is named beside the tick", () => {
  const ends = endings(system, {}, (states) => states.db.count);
  expect(String(verdictTable(ends, { expected: [1] }))).toContain("✓ every ending is right\n");
  expect(String(verdictTable(ends, { expected: [0, 1] }))).toContain("✓ every ending is right · ? not reached: “0”\n");
  const crashes = crashEverywhere(system, "ann", (states) => states.db.count > 0);
  expect(String(verdictTable(crashes, { expected: [true, false] }))).toMatch(/✓ holds at .* not reached: “false”/);
});
