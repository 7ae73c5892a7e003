/** The bully election in every run with crashes. */
import { describe, expect, test } from "vitest";
import { bully, explore } from "distlab";

describe("the bully election (Garcia-Molina 1982)", () => {
  test("in synchronous time three nodes that come to rest agree, whoever crashes", () => {
    const verdict = explore({ protocol: bully({ members: 3 }), faults: { crashes: 1 } });
    expect(verdict.verdicts.map(({ outcome }) => outcome)).toEqual(["held", "held", "held", "held"]);
    expect(verdict.distinct).toMatchInlineSnapshot(`297`);
    const four = explore({ protocol: bully({ members: 4 }), network: "ordered", faults: { crashes: 2 } });
    expect([four.holds, four.complete]).toEqual([true, true]);
    expect(four.distinct).toMatchInlineSnapshot(`18054`);
  });

  test.each(["ordered", "unordered"] as const)(
    "with Halt, as in the paper, nodes may come back: %s links",
    (network) => {
      const verdict = (members: number, times: number) =>
        explore({
          protocol: bully({ members, halt: true }),
          network,
          faults: { crashes: times, restarts: times },
        });
      const [three, four] = [verdict(3, 2), verdict(4, 1)];
      expect([three, four].map(({ holds, complete }) => [holds, complete])).toEqual([
        [true, true],
        [true, true],
      ]);
      expect([three.distinct, four.distinct]).toEqual(network === "ordered" ? [15_212, 157_056] : [16_539, 154_565]);
    },
  );
});
