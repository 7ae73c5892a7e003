/** A verdict never says more than was seen: beyond the bounds of a search, nothing is known. */
import { describe, expect, test } from "vitest";
import { verdictTable } from "../../../../lib/explain/experiments/verdict-table";
import { canAlwaysReach } from "../../../../lib/base/protocol";
import type { Property, Protocol } from "../../../../lib/base/protocol";
import { explore } from "../../../../lib/verify/explore";
import { exploreMachine } from "./machine";
import type { Claim, Machine } from "./machine";

type Kind = Property["kind"];
const kinds: readonly Kind[] = ["always", "sometimes", "canAlwaysReach"];

describe("where only a bound ends the way", () => {
  type Count = { x: number };
  const up: Machine<Count> = {
    initial: { x: 0 },
    next: ({ x }) => (x < 10 ? [{ x: x + 1 }] : []),
  };
  const claim = (kind: Kind, holds: (state: Count) => boolean): readonly Claim<Count>[] => [
    { kind, name: "the claim", holds },
  ];

  test("nobody knows whether a counter that only grows comes back", () => {
    const back = claim("canAlwaysReach", ({ x }) => x === 0);
    expect(exploreMachine({ machine: up, properties: back }).verdicts[0]!.outcome).toBe("violated");
    const found = exploreMachine({ machine: up, properties: back, within: ({ x }) => x < 5 });
    expect(found).toMatchObject({ holds: false, verdicts: [{ outcome: "unknown" }] });
    expect(String(found)).toContain(
      "? the claim: unknown: no run gets stuck within the bounds, but some end at them; checked all 6 states",
    );
  });

  test("nor whether it comes further than the bound, so it is not said that it never does", () => {
    const far = claim("sometimes", ({ x }) => x === 8);
    const found = exploreMachine({ machine: up, properties: far, within: ({ x }) => x < 5 });
    expect(found.verdicts[0]).toMatchObject({
      outcome: "unknown",
      text: "not reached within the bounds: checked all 6 states",
    });
  });

  test("what holds within the bounds is said of them alone", () => {
    const low = claim("always", ({ x }) => x < 7);
    const found = exploreMachine({ machine: up, properties: low, within: ({ x }) => x < 5 });
    expect(found.verdicts[0]!.text).toBe("holds in all 6 states within the bounds");
  });

  test("a claim that contradicts itself is not reached by a timer that may not fire", () => {
    const alarm: Protocol<{ rang: boolean }, never, "ring"> = {
      name: "alarm",
      members: ["A"],
      start(_self, _saved, out) {
        out.setTimer("ring", [1, 1]);
        return { rang: false };
      },
      onMessage() {},
      onTimer: (state) => void (state.rang = true),
    };
    const never = canAlwaysReach("nothing", () => false);
    const found = explore({ protocol: alarm, properties: [never], firings: 0 });
    expect(found).toMatchObject({ holds: false, verdicts: [{ outcome: "unknown" }] });
    expect(String(verdictTable(found))).toMatch(
      /Bounds: no crashes[^.]*\. Messages may overtake each other, and no timer fires\./,
    );
    expect(String(found)).not.toContain("at most 0");
    expect(explore({ protocol: alarm, properties: [never] }).verdicts[0]!.outcome).toBe("violated");
  });
});

describe("names that a claim tells apart are not interchangeable", () => {
  type Lock = { holds: { [name: string]: boolean } };
  const lock = (names: readonly string[]): Machine<Lock> => ({
    initial: { holds: Object.fromEntries(names.map((name) => [name, false])) },
    next: ({ holds }) =>
      names.filter(() => !Object.values(holds).includes(true)).map((name) => ({ holds: { ...holds, [name]: true } })),
  });
  const refusal = (claim: string): string =>
    `symmetry says that nodes are interchangeable, but "${claim}" tells them apart: leave symmetry out, or write a ` +
    "property that treats all nodes alike";

  test.each(kinds)("%s", (kind) => {
    const properties = [{ kind, name: "B never has it", holds: ({ holds }: Lock) => !holds["B"] }];
    expect(() => exploreMachine({ machine: lock(["A", "B"]), properties, symmetry: [["A", "B"]] })).toThrow(
      refusal("B never has it"),
    );
  });

  test("within, too", () => {
    const within = ({ holds }: Lock): boolean => !holds["B"];
    expect(() => exploreMachine({ machine: lock(["A", "B"]), within, symmetry: [["A", "B"]] })).toThrow(
      refusal("within"),
    );
  });

  test("and a claim about any one of three", () => {
    const names = ["A", "B", "C"];
    for (const name of names) {
      const properties = [{ kind: "always" as const, name: "mine", holds: ({ holds }: Lock) => !holds[name] }];
      expect(() => exploreMachine({ machine: lock(names), properties, symmetry: [names] })).toThrow(refusal("mine"));
    }
  });

  test("a name within a longer text is not exchanged, and the error says so", () => {
    const machine: Machine<{ heard: string; from: string }> = {
      initial: { heard: "Prepared r1", from: "" },
      next: ({ heard }) => [{ heard, from: heard.slice("Prepared ".length) }],
    };
    expect(() => exploreMachine({ machine, symmetry: [["r1", "r2"]] })).toThrow(
      'The string "Prepared r1" has the name r1 in it, and only a string that is just a name is exchanged.',
    );
  });

  test("a claim that treats all alike is judged as without symmetry", () => {
    const one = {
      kind: "always" as const,
      name: "at most one has it",
      holds: ({ holds }: Lock) => Object.values(holds).filter(Boolean).length < 2,
    };
    const symmetry = [["A", "B", "C"]];
    expect(exploreMachine({ machine: lock(["A", "B", "C"]), properties: [one], symmetry })).toMatchObject({
      holds: true,
      distinct: 2,
    });
  });
});

test.each([
  [{}, "no crashes, lost messages or duplicates"],
  [{ drops: 1 }, "at most 1 lost message; no crashes or duplicates"],
  [{ duplicates: 2 }, "at most 2 duplicates; no crashes or lost messages"],
  [{ crashes: 1 }, "at most 1 crash; no restarts, lost messages or duplicates"],
  [{ crashes: 1, restarts: 1, drops: 1, duplicates: 1 }, "at most 1 crash and restart, 1 lost message and 1 duplicate"],
])("the bounds %j name each fault as allowed or as left out", (faults, text) => {
  const idle: Protocol<null, never> = { name: "idle", members: ["A", "B"], start: () => null, onMessage() {} };
  const found = explore({ protocol: idle, properties: [canAlwaysReach("nothing", () => true)], faults });
  expect(String(verdictTable(found))).toContain(`Bounds: ${text}.`);
});
