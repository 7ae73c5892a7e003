/** A property that reads a field which no state has gets a warning, however it is checked. */
import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import { always, everyStep } from "../../../lib/protocol";
import type { Property, Protocol } from "../../../lib/protocol";
import { checkSeeds } from "../../../lib/seeds";
import { simulate } from "../../../lib/sim";
import { explore } from "../../../lib/verify/explore";

type Counts = { [field: string]: number };

/** Counts to 200. The field `rare` exists only at one count. */
function counter(rareAt = 151): Protocol<Counts, never, "tick"> {
  return {
    name: "counter",
    members: ["A"],
    start(_self, _saved, out) {
      out.setTimer("tick", [1, 1]);
      return { count: 0 };
    },
    onMessage() {},
    onTimer(state, _timer, out) {
      state["count"]! += 1;
      if (state["count"] === rareAt) state["rare"] = 1;
      else delete state["rare"];
      if (state["count"]! < 200) out.setTimer("tick", [1, 1]);
    },
  };
}

const protocol = counter();
const claim = (holds: (state: Counts) => boolean): Property[] => [
  always("claim", (world) => holds(world.state("A") as Counts)),
];
const warning =
  'No state that was checked has the field `cuont`, which the property "claim" reads. Did you mean `count`?';

describe.each([
  ["explore", (properties: Property[]) => explore({ protocol, properties })],
  ["simulate", (properties: Property[]) => simulate({ protocol, properties })],
  ["checkSeeds", (properties: Property[]) => checkSeeds({ seeds: 3, run: () => ({ protocol }), properties })],
])("%s", (_name, check) => {
  test("names a misspelt field and the nearest one, and still passes", () => {
    const result = check(claim((state) => state["cuont"] !== 3));
    expect(result.remarks).toEqual([warning]);
    expect(result.violation).toBeUndefined();
  });

  test("lists the fields if none is near", () => {
    expect(check(claim(({ leader }) => leader !== 3)).remarks.join()).toContain(
      "may never have been set. The fields are count, rare.",
    );
  });

  test("notices a field that is read only late in a run", () => {
    expect(check(claim((state) => state["count"]! < 195 || state["cuont"] !== 3)).remarks).toEqual([warning]);
  });

  test("accepts a field that only one state has", () => {
    expect(check(claim((state) => state["rare"] !== 2)).remarks).toEqual([]);
  });

  test("calls a property once in each state, and still watches one that counts its calls", () => {
    const seen: unknown[] = [];
    const record = (state: Counts): boolean => seen.push(state["cuont"]) > 0;
    const result = check(claim(record));
    expect(seen).toHaveLength(201 * ("total" in result ? result.total : 1));
    expect(result.remarks).toEqual([warning]);
  });

  test("watches what a property of steps reads", () => {
    expect(
      check([
        everyStep(
          "claim",
          (state: Counts) => state["cuont"],
          (before, after) => after > before,
        ),
      ]).remarks,
    ).toEqual([warning]);
  });

  test("shows a property nothing but plain data", () => {
    expect(check(claim((state) => isDeepStrictEqual(state, { ...state }))).violation).toBeUndefined();
  });

  test("lets a property serialise a state", () => {
    expect(check(claim((state) => JSON.stringify(state) !== "")).remarks).toEqual([]);
  });

  test("lets a property clone a state", () => {
    expect(check(claim((state) => structuredClone(state)["count"] !== -1)).remarks).toEqual([]);
  });
});

test("one seed that has the field withdraws the warning of the others, also across reports", () => {
  const properties = claim((state) => state["rare"] !== 2);
  const reportOn = (...seeds: number[]) =>
    checkSeeds({ seeds, run: (seed) => ({ protocol: counter(seed) }), properties });
  expect(reportOn(500).mergedWith(reportOn(501)).remarks).toHaveLength(1);
  expect(reportOn(500, 7, 501).remarks).toEqual([]);
  expect(reportOn(500).mergedWith(reportOn(7)).remarks).toEqual([]);
});

test("a plain model's property gets the warning too", () => {
  const found = explore<Counts>({
    model: { initial: [{ count: 0 }], next: () => [{ action: "set", state: { count: 1 } }] },
    properties: [{ kind: "always", name: "claim", holds: (state) => state["cuont"] !== 1 }],
  });
  expect(found.remarks).toEqual([warning]);
});
