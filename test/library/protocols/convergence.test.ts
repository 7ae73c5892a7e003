/** Replicas that answer without waiting for each other still come to hold the same. */
import { expect, test } from "vitest";
import { drop, explore, multiLeader, primaryBackup, simulate, storedValues } from "distlab";
import { quietMeansEqual } from "../../../lib/protocols/replication/multi-leader";

const write = (value: string, at: string) => ({ kind: "write", value, at }) as const;
const clients = { Ann: [write("a1", "A"), write("a2", "A")], Bob: [write("b", "B")] };
const siblings = multiLeader({ replicas: 2, conflicts: "keep all", pauseMs: [1, 1], clients });

test("keep all: two writes cross, and both messages that would bring the third are lost", () => {
  const network = { latencyMs: 1, links: { "A->B": { latencyMs: 20 }, "B->A": { latencyMs: 10 } } };
  const faults = [
    drop({ from: "A", to: "B", message: "Spread", nth: 2 }),
    drop({ from: "A", to: "B", message: "SpreadReply", nth: 1 }),
  ];
  const run = simulate({ protocol: siblings, network, faults });
  expect(["A", "B"].map((node) => storedValues(run, node))).toEqual([
    ["b", "a2"],
    ["b", "a2"],
  ]);
});

test("keep all: whichever two messages are lost, replicas that fall silent are equal", () => {
  const found = explore({ protocol: siblings, properties: [quietMeansEqual], firings: 3, faults: { drops: 2 } });
  expect([found.counterexample?.sentence, found.complete]).toEqual([undefined, true]);
});

test("backups get the log while writes keep coming faster than the lag", () => {
  const Ann = Array.from({ length: 100 }, (_, index) => write(`w${index}`, "A"));
  const protocol = primaryBackup({ lagMs: 100, clients: { Ann } });
  const run = simulate({ protocol, network: { latencyMs: 5 }, untilMs: 1000, trace: false });
  // A write takes 20 ms, so a lag of 100 ms and a message's way are at most six writes.
  expect(storedValues(run, "A").length - storedValues(run, "B").length).toBeLessThanOrEqual(6);
});
