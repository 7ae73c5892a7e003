/** Stand-ins of the quorum store: each counts as one machine, and hands its hints over. */
import { expect, test } from "vitest";
import { crash, partition, quorumStore, simulate, storedValues } from "distlab";
import type { Fault, QuorumOperation, QuorumReplicaState, QuorumStoreOptions, Run } from "distlab";

const write = (value: string | number): QuorumOperation => ({ kind: "write", value });

function sloppy(options: Partial<QuorumStoreOptions>, faults: readonly Fault[], untilMs = 1000): Run {
  const protocol = quorumStore({ standIns: ["D"], clients: { Ann: [write("red")] }, ...options });
  return simulate({ protocol, network: { latencyMs: 5 }, faults, untilMs, trace: false });
}

const noReplica = partition([["A", "B", "C"]], { atMs: 0 });

test.each<[string, Partial<QuorumStoreOptions>, boolean]>([
  ["one stand-in is no W = 3", { writeQuorum: 3 }, false],
  ["one stand-in is no R = 2", { clients: { Ann: [{ kind: "read" }] } }, false],
  ["two stand-ins are no W = 3", { writeQuorum: 3, standIns: ["D", "E"] }, false],
  ["three stand-ins are W = 3", { writeQuorum: 3, standIns: ["D", "E", "F"] }, true],
])("without any replica, %s", (_name, options, returns) => {
  expect(sloppy(options, [noReplica]).history[0]!.returned !== undefined).toBe(returns);
});

test("a stand-in that has answered leaves the next replica to the next stand-in", () => {
  const { history, states } = sloppy({ standIns: ["D", "E"] }, [noReplica, crash("E", { atMs: 0, restartAtMs: 150 })]);
  const hints = ["D", "E"].map((node) => Object.keys((states[node] as QuorumReplicaState).hints));
  expect([history[0]!.result, hints]).toEqual([null, [["A"], ["B"]]]);
});

test("with handoffMs: Infinity a stand-in keeps its hint until it boots again", () => {
  const away = partition([["B", "C"]], { atMs: 0, healAtMs: 300 });
  expect(storedValues(sloppy({ handoffMs: Infinity }, [away]), "B")).toEqual([]);
  const reboot = crash("D", { atMs: 400, restartAtMs: 500 });
  expect(storedValues(sloppy({ handoffMs: Infinity }, [away, reboot]), "B")).toEqual(["red"]);
});

test("hints are handed over while writes keep coming", () => {
  const Ann = Array.from({ length: 100 }, (_, index) => write(index));
  const network = { latencyMs: 5, links: { "Ann->B": { loss: 1 }, "Ann->C": { loss: 1 } } };
  const protocol = quorumStore({ standIns: ["D"], clients: { Ann }, retryMs: 20, handoffMs: 100 });
  expect(storedValues(simulate({ protocol, network, untilMs: 500, trace: false }), "B")).toHaveLength(1);
});
