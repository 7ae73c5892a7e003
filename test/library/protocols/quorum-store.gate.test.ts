/** The quorum store in every run of a few replicas. */
import { describe, expect, test } from "vitest";
import { acknowledgedIsMet, always, canAlwaysReach, explore, quorumRules } from "distlab";
import { isNewerVersion, quorumStore, quorumStoreWith } from "distlab";
import type { Exploration, QuorumClientState, QuorumReplicaState, QuorumRules, QuorumState } from "distlab";
import type { QuorumReplica } from "../../../lib/protocols/replication/quorum-store";
import { expectTrace } from "../../support/traces";
import { every, read, strict, twoWrites, write } from "./quorum-store-setup";

describe("a store of quorums (Dynamo 2007)", () => {
  test("two writers: the second write that ends is above the first, and without that rule it is lost", () => {
    const clients = { Ann: [write("a")], Ben: [write("b")] };
    const options = {
      protocol: quorumStore({ ...strict, clients, retryMs: Infinity }),
      properties: [acknowledgedIsMet(strict), writesAreOrdered],
      symmetry: [["A", "B", "C"]],
      network: "ordered",
    } as const;
    const sound = explore(options);
    expect([sound.complete, sound.counterexample, sound.distinct]).toEqual([true, undefined, 7824]);
    const lost = explore({ ...options, knockedOut: ["writes a newer version than any it has read"] });
    expect(lost.counterexample?.property).toBe(writesAreOrdered.name);
    expectTrace(lost.counterexample!.trace, "quorum-store-without-writes-above-what-it-meets");
  });
});

describe("what overlap does not promise", () => {
  test("W + R > N, one writer: a later read may be older than an earlier one", () => {
    const found = every({ clients: { U: [write("u")], R: [read, read] }, readRepair: false });
    expect(found.verdicts[0]!.outcome).toBe("violated");
    expectTrace(found.counterexample!.trace, "quorum-store-is-not-linearizable");
    expect(found.counterexample!.sentence).toContain("read");
  });
});

describe("broken twins of the quorum store are caught", () => {
  /** A read repair that arrives is written, whatever the replica holds by then. */
  const believing = (nodes: ReturnType<typeof quorumStore>): ReturnType<typeof quorumStore> =>
    Object.fromEntries(
      Object.entries(nodes).map(([name, node]) => {
        if (node.name !== "quorum store replica") return [name, node];
        const good = node as QuorumReplica;
        const onMessage: QuorumReplica["onMessage"] = (state, message, from, out) => {
          if (message.kind !== "Repair") return good.onMessage(state, message, from, out);
          state.held = message.version;
          out.save({ held: state.held, hints: state.hints });
        };
        return [name, { ...good, onMessage }];
      }),
    );

  test("a read repair that comes late and is believed writes the older version over a newer one", () => {
    const nodes = quorumStore({ ...strict, clients: twoWrites, retryMs: Infinity });
    const options = { properties: [acknowledgedIsMet(strict)], network: "ordered" } as const;
    const right = explore({ ...options, protocol: nodes, symmetry: [["A", "B", "C"]] });
    expect([right.complete, right.counterexample, right.distinct]).toEqual([true, undefined, 13_199]);
    const { counterexample } = explore({ ...options, protocol: believing(nodes) });
    expect([counterexample?.property, counterexample?.steps]).toEqual([acknowledgedIsMet(strict).name, 16]);
    expectTrace(counterexample!.trace, "quorum-store-believes-a-late-repair");
  });

  test("a read repair that sends the oldest answer to whoever has a newer one: who has missed the write never gets it", () => {
    const backwards: typeof quorumRules.repairs = (answers) => {
      const versions = Object.values(answers).filter((one) => one !== null);
      const oldest = versions.find((one) => !versions.some((other) => isNewerVersion(one, other)));
      const ahead = Object.keys(answers).filter((replica) => oldest && isNewerVersion(answers[replica]!, oldest));
      return oldest === undefined ? {} : Object.fromEntries(ahead.map((replica) => [replica, oldest]));
    };
    const copies = (rules: Partial<QuorumRules>): Exploration =>
      explore({
        protocol: quorumStoreWith(rules)({ ...strict, clients: { Ann: [write("a"), read] }, retryMs: Infinity }),
        properties: [copiesCanAgree],
        symmetry: [["A", "B", "C"]],
        faults: { drops: 1 },
      });
    const right = copies({});
    expect([right.complete, right.counterexample, right.distinct]).toEqual([true, undefined, 202]);
    const { counterexample } = copies({ repairs: backwards });
    expect([counterexample?.property, counterexample?.steps]).toEqual([copiesCanAgree.name, 3]);
    expectTrace(counterexample!.trace, "quorum-store-repairs-backwards");
  });
});

/** Whoever has missed a write can still come to hold it: with nobody who asks twice, that is up to the read. */
const copiesCanAgree = canAlwaysReach<QuorumState>("all replicas can come to hold the same", (world) => {
  const [first, ...others] = ["A", "B", "C"].map((node) => (world.state(node) as QuorumReplicaState).held);
  return others.every((one) => one?.counter === first?.counter);
});

/** A write that began after another had ended has a higher version. */
const writesAreOrdered = always<QuorumState>("a later write has a higher version", (world) => {
  const last = ["Ann", "Ben"].map((client) => world.state(client) as QuorumClientState);
  const ends = last.map(({ self, acknowledged }) =>
    world.history.find(({ client, operation }) => {
      const { value } = operation as { value?: string };
      return client === self && value === acknowledged?.value;
    }),
  );
  const [ann, ben] = [0, 1].map((one) => ({ version: last[one]!.acknowledged, ...ends[one]! }));
  if (!ann?.version || !ben?.version) return true;
  if (ann.returned! < ben.invoked) return isNewerVersion(ben.version, ann.version);
  if (ben.returned! < ann.invoked) return isNewerVersion(ann.version, ben.version);
  return true;
});
