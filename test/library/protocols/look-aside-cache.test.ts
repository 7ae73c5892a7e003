/** A price that changes in the database and in the cache: which ways to change it leave an old one behind. */
import { describe, expect, test } from "vitest";
import { explore, lookAsideCache, noOldPriceStays, simulate } from "distlab";
import type { LookAsideCacheOptions, PriceStep } from "distlab";

const race: LookAsideCacheOptions = { reads: { "web-1": 0 }, changes: { "web-2": 450 } };

test("the second reader finds what the first has put into the cache, and does not ask the database", () => {
  const protocol = lookAsideCache({ reads: { "web-1": 0, "web-2": 60 } });
  const { states, counts } = simulate({ protocol, network: { latencyMs: 5 } });
  expect([states["web-1"], states["web-2"]]).toMatchObject([{ price: 480 }, { price: 480 }]);
  expect(counts.sent).toBe(7);
});

test("a step that there is not is named, with those that there are", () => {
  const steps = ["write", "remove"] as PriceStep[];
  expect(() => lookAsideCache({ steps })).toThrow('steps has "remove"; each must be one of: write, delete, overwrite');
});

describe("in every order of events", () => {
  const outcome = (options: LookAsideCacheOptions, crashes = 0): string => {
    const protocol = lookAsideCache({ ...race, ...options });
    const { verdicts } = explore({ protocol, faults: { crashes: { "web-2": crashes } } });
    expect(verdicts.map(({ property }) => property)).toEqual([noOldPriceStays.name]);
    return verdicts[0]!.outcome;
  };
  const changes = { "web-2": 450, "web-3": 420 };

  test("a late copy is kept for good without leases, and refused with them", () => {
    expect([outcome({}), outcome({ leases: true })]).toEqual(["violated", "held"]);
  });

  test.each<[string, PriceStep[], readonly string[]]>([
    ["write, then delete", ["write", "delete"], ["held", "held", "violated"]],
    ["delete, then write", ["delete", "write"], ["violated", "violated", "violated"]],
    ["write, then overwrite", ["write", "overwrite"], ["held", "violated", "violated"]],
    ["overwrite, then write", ["overwrite", "write"], ["held", "violated", "violated"]],
    ["delete, write and delete again", ["delete", "write", "delete"], ["held", "held", "violated"]],
  ])("with leases: %s, by one server, by two, and by one that may crash", (_name, steps, expected) => {
    const leases = true;
    expect([outcome({ steps, leases }), outcome({ steps, leases, changes }), outcome({ steps, leases }, 1)]).toEqual(
      expected,
    );
  });
});
