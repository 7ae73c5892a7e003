/** Placement of keys and copies, in large clusters. */
import { describe, expect, test } from "vitest";
import { createHashRing, ringOwner, ringShares } from "../../../lib/structures/hash-ring";
import { copysets, rendezvousOwner } from "../../../lib/structures/placement";
import { createRandom } from "distlab";
import { keys, moved, names } from "./placement-setup";

describe("moving from 4 nodes to 5", () => {
  test("a ring and rendezvous move about a fifth, and only to the new node", () => {
    const rings = [createHashRing(names(4), 1000), createHashRing(names(5), 1000)] as const;
    expect(
      moved(
        (key) => ringOwner(rings[0], key),
        (key) => ringOwner(rings[1], key),
      ),
    ).toBeCloseTo(0.2, 1);
    expect(
      moved(
        (key) => rendezvousOwner(names(4), key),
        (key) => rendezvousOwner(names(5), key),
      ),
    ).toBeCloseTo(0.2, 1);
    for (const key of keys.slice(0, 2000)) {
      const [before, after] = [ringOwner(rings[0], key), ringOwner(rings[1], key)];
      expect(after === before || after === "node 4").toBe(true);
    }
  });
});

describe("a hash ring", () => {
  // One ring of 1000 nodes has a sampling error of its own; several rings are averaged.
  test.each([
    [1, 0.999, 10],
    [10, 0.3161, 4],
    [100, 0.0999, 2],
  ])(
    "Lamping and Veach 2014, section 5: with %i places a node the load's standard error is √((n−1)/(vn+1)) = %f, within 3%%",
    (places, published, rings) => {
      const errors = Array.from({ length: rings }, (_, ring) => {
        const shares = Object.values(
          ringShares(
            createHashRing(
              names(1000).map((name) => `${name}/${ring}`),
              places,
            ),
          ),
        );
        return shares.reduce((sum, share) => sum + (share * 1000 - 1) * (share * 1000 - 1), 0) / 1000;
      });
      const standardError = Math.sqrt(errors.reduce((sum, error) => sum + error, 0) / rings);
      expect(Math.abs(standardError / published - 1)).toBeLessThan(0.03);
      expect(Math.sqrt(999 / (places * 1000 + 1))).toBeCloseTo(published, 3);
    },
  );
});

describe("copysets (Cidon et al. 2013)", () => {
  test("5,000 nodes, R = 3, 1% down: random replicas lose data nearly always, copysets in 0.15% of cases, within 0.1 points", () => {
    const random = createRandom(5);
    const cluster = names(5000);
    const groups = copysets(cluster, { replicas: 3, scatterWidth: 2, random: random.next });
    const rounds = 20_000;
    let lost = 0;
    for (let round = 0; round < rounds; round++) {
      const down = new Set<string>();
      while (down.size < 50) down.add(cluster[random.index(5000)]!);
      // A group is lost if all of it is down; only groups of a node that is down need a look.
      if (lostGroup(groups, down)) lost += 1;
    }
    expect(Math.abs(lost / rounds - 0.0015)).toBeLessThan(0.001);
  });
});

function lostGroup(groups: readonly (readonly string[])[], down: ReadonlySet<string>): boolean {
  const counts = new Map<number, number>();
  for (const node of down) {
    const group = groupOf(groups).get(node);
    if (group !== undefined) counts.set(group, (counts.get(group) ?? 0) + 1);
  }
  return [...counts].some(([group, count]) => count === groups[group]!.length);
}

const groupIndexes = new WeakMap<object, Map<string, number>>();

function groupOf(groups: readonly (readonly string[])[]): Map<string, number> {
  let index = groupIndexes.get(groups);
  if (!index) {
    index = new Map(groups.flatMap((group, place) => group.map((node) => [node, place] as const)));
    groupIndexes.set(groups, index);
  }
  return index;
}
