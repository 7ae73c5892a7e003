/** What replicas hold at the end of a run, by one name for every store. */
import { expect, test } from "vitest";
import { crash, gossip, multiLeader, primaryBackup, quorumStore, raft, simulate, storedValues } from "distlab";

const ann = [
  { kind: "write", value: "red", at: "A" },
  { kind: "write", value: "blue", at: "A" },
] as const;
const clients = { ann };
const faults = [crash("C", { atMs: 1 })];

test("a log has all its writes, other stores have the newest value", () => {
  expect(storedValues(simulate({ protocol: primaryBackup({ clients }) }), "B")).toEqual(["red", "blue"]);
  expect(storedValues(simulate({ protocol: multiLeader({ clients }) }), "B")).toEqual(["blue"]);
  expect(storedValues(simulate({ protocol: quorumStore({ clients }) }), "B")).toEqual(["blue"]);
});

test("a replica without a write holds nothing, and a deleted entry is not held", () => {
  expect(storedValues(simulate({ protocol: quorumStore({ clients: {} }) }), "A")).toEqual([]);
  const news = { A: { lamp: { version: 1, value: 9 }, chair: { version: 2, value: null, deletedAtMs: 0 } } };
  expect(storedValues(simulate({ protocol: gossip({ news }) }), "A")).toEqual([9]);
});

test("a node that holds no values is refused by name", () => {
  const run = simulate({ protocol: primaryBackup({ clients }), faults });
  expect(() => storedValues(run, "Z")).toThrow('node is "Z"; the run has A, B, C, ann');
  expect(() => storedValues(run, "C")).toThrow("C is down at the end of the run");
  expect(() => storedValues(run, "ann")).toThrow("ann is not a replica of primaryBackup");
  expect(() => storedValues(simulate({ protocol: raft({ members: 3 }), untilMs: 500 }), "A")).toThrow(
    "A is not a replica",
  );
});
