/** `missedFaults`, with which the audit tries every notebook, notices a fault that hits nothing. */
import { expect, test } from "vitest";
import { missedFaults } from "./missed-faults";

test("a crash of a leader that does not exist is noticed, and one of a cache that is not rented", async () => {
  const run =
    'simulate({ protocol: raft(), nodes: ["A", "B", "C"], untilMs: 50, faults: [crash("leader", { atMs: 1 })] })';
  const scene = '{ requests: { view: { perSecond: 1 } }, faults: [{ kind: "crash", what: "cache", atMs: 0 }] }';
  const shop = `servicePlayer({ parts: { machine: { size: "small" } } }, ${scene})`;
  expect(
    await missedFaults([
      { id: "run", source: run },
      { id: "shop", source: shop },
    ]),
  ).toEqual([expect.stringMatching(/^run: .*there was no leader/), expect.stringMatching(/^shop: .*no such machine/)]);
});
