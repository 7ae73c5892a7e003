/** Where keys live: rings, rendezvous, jump hash, copysets, against the figures that were published. */
import { describe, expect, test } from "vitest";
import { hash32, hash53, hashUnit } from "../../../lib/structures/hash";
import { createHashRing, ringOwner, ringOwners, ringShares } from "../../../lib/structures/hash-ring";
import { copysets, jumpHash, moduloOwner, rendezvousOwner, rendezvousOwners } from "../../../lib/structures/placement";
import { createRandom } from "distlab";
import { keys, moved, names } from "./placement-setup";

describe("the hash", () => {
  test("is the same on every machine", () => {
    expect([hash32(""), hash32("a"), hash32("a", 1), hash53("distlab")]).toMatchInlineSnapshot(`
      [
        2872998923,
        2448022055,
        1929913494,
        6734792056786933,
      ]
    `);
  });

  test("spreads consecutive keys evenly: chi-square over 100 buckets within its 99.9% limit", () => {
    const buckets = Array.from({ length: 100 }, () => 0);
    for (const key of keys) buckets[Math.floor(hashUnit(key) * 100)]! += 1;
    const expected = keys.length / 100;
    const chiSquare = buckets.reduce((sum, count) => sum + ((count - expected) * (count - expected)) / expected, 0);
    expect(chiSquare).toBeLessThan(148.2);
  });
});

describe("moving from 4 nodes to 5", () => {
  test("modulo moves four fifths of the keys", () => {
    expect(
      moved(
        (key) => moduloOwner(names(4), key),
        (key) => moduloOwner(names(5), key),
      ),
    ).toBeCloseTo(0.8, 1);
  });
});

describe("a hash ring", () => {
  test("shares add up to one, and replicas are different nodes", () => {
    const ring = createHashRing(names(7), 20);
    expect(Object.values(ringShares(ring)).reduce((sum, share) => sum + share, 0)).toBeCloseTo(1, 12);
    for (const key of keys.slice(0, 500)) {
      const owners = ringOwners(ring, key, 3);
      expect(new Set(owners).size).toBe(3);
      expect(owners[0]).toBe(ringOwner(ring, key));
    }
    expect(ringOwners(ring, "x", 20)).toHaveLength(7);
  });

  test("an empty ring and no places are refused", () => {
    expect(() => ringOwner(createHashRing([]), "x")).toThrow("the ring is empty");
    expect(() => createHashRing(names(2), 0)).toThrow("virtualNodes is 0");
  });
});

describe("rendezvous", () => {
  test("a node that leaves gives up its own keys and no others", () => {
    const without = names(5).filter((name) => name !== "node 2");
    for (const key of keys.slice(0, 3000)) {
      const before = rendezvousOwner(names(5), key);
      if (before !== "node 2") expect(rendezvousOwner(without, key)).toBe(before);
    }
    expect(new Set(rendezvousOwners(names(5), "x", 3)).size).toBe(3);
  });
});

describe("jump hash (Lamping and Veach 2014, figure 1)", () => {
  // Values that other implementations of the published function give.
  test.each([
    [10_863_919_174_838_991n, 11, 6],
    [2_016_238_256_797_177_309n, 11, 3],
    [1_673_758_223_894_951_030n, 11, 5],
    [2n, 100_001, 80_343],
    [2201n, 100_001, 22_152],
    [2202n, 100_001, 15_018],
  ])("key %d of %d buckets is in bucket %d, 64 bits exact", (key, buckets, bucket) => {
    expect(jumpHash(key, buckets)).toBe(bucket);
  });

  test("with one bucket more, a key stays or moves to the new one", () => {
    for (let key = 0; key < 2000; key++) {
      for (const buckets of [1, 2, 9, 40]) {
        const after = jumpHash(key, buckets + 1);
        expect(after === jumpHash(key, buckets) || after === buckets).toBe(true);
      }
    }
  });

  test("no buckets are refused", () => {
    expect(() => jumpHash(1, 0)).toThrow("buckets is 0; it must be a whole number from 1 to 2147483648");
  });
});

describe("copysets (Cidon et al. 2013)", () => {
  const nodes = names(999);

  test("with R = 3 and scatter width 2, every node is in one group of three", () => {
    const groups = copysets(nodes, { replicas: 3, scatterWidth: 2, random: createRandom(1).next });
    expect(groups).toHaveLength(333);
    expect(new Set(groups.flat()).size).toBe(999);
  });
});
