/** A traitor forges no signature, but may write any number, invent names, and speak twice. */
import { describe, expect, test } from "vitest";
import { oralMessages, pbft, safetyOf, signedMessages, simulate } from "distlab";
import type { AnyProtocol, Data, PbftState, Run } from "distlab";

type Lie = readonly [to: string, message: Data, atMs?: number];

/** A node that says these things, each at its time, and nothing else. */
function traitor(lies: readonly Lie[]): AnyProtocol {
  return {
    name: "traitor",
    start(_self, _saved, out) {
      lies.forEach(([, , atMs = 0], place) => out.setTimer(`lie ${place}`, [atMs, atMs]));
      return {};
    },
    onMessage() {},
    onTimer(_state, timer, out) {
      const [to, message] = lies[Number(timer.slice("lie ".length))]!;
      out.send(to, message);
    },
  };
}

const toEach = (nodes: string, message: Data, atMs = 0): Lie[] => [...nodes].map((to) => [to, message, atMs]);

describe("PBFT", () => {
  /** What the three honest replicas execute, without the nulls. */
  function executed(traitors: { readonly [node: string]: AnyProtocol }): readonly (readonly Data[])[] {
    const honest = pbft() as unknown as AnyProtocol;
    const protocol = { A: honest, B: honest, C: honest, D: honest, ...traitors };
    const { states } = simulate({ protocol, network: { latencyMs: 10 }, untilMs: 1500, trace: false });
    const replicas = [..."ABCD"].filter((node) => !(node in traitors)).map((node) => states[node] as PbftState);
    return replicas.map((replica) => replica.executed.filter((request) => request !== null));
  }
  const onlyX = [["x"], ["x"], ["x"]];
  const proposal = (sequence: number, request: string) => ({ kind: "PrePrepare", view: 0, sequence, request });

  test.each([2 ** 32, 2 ** 53, 102, 1.5, 0, -1])("a primary proposes under number %d: x is executed", (sequence) => {
    expect(executed({ A: traitor(toEach("BCD", proposal(sequence, "x"))) })).toEqual(onlyX);
  });

  test("a request at the high-water mark leaves the next primary room for the others", () => {
    expect(executed({ A: traitor(toEach("BCD", proposal(101, "y"))) })).toEqual(onlyX.map(() => ["y", "x"]));
  });

  test("a view change brings a far number", () => {
    const prepared = [{ view: 0, sequence: 2 ** 32, request: "x", by: ["A", "B", "C"] }];
    expect(executed({ A: traitor(toEach("BCD", { kind: "ViewChange", view: 1, prepared })) })).toEqual(onlyX);
  });

  test("a primary proposes one request under two numbers: it is executed once", () => {
    const lies = [1, 2].flatMap((sequence) => toEach("BCD", proposal(sequence, "x")));
    expect(executed({ A: traitor(lies) })).toEqual(onlyX);
  });

  test("a certificate with invented names proves nothing", () => {
    const prepared = [{ view: 0, sequence: 1, request: "y", by: ["A", "X", "Y"] }];
    expect(executed({ A: traitor(toEach("BCD", { kind: "ViewChange", view: 1, prepared })) })).toEqual(onlyX);
  });

  test("view changes of invented replicas make no primary", () => {
    const lies = [
      ...toEach("ACD", { kind: "NewView", view: 1, changes: { B: [], X: [], Y: [] } }),
      ...toEach("ACD", { kind: "PrePrepare", view: 1, sequence: 1, request: "y" }, 1),
    ];
    expect(executed({ B: traitor(lies) })).toEqual(onlyX);
  });

  test("nodes that are no replicas have no vote", () => {
    const votes = ["Prepare", "Commit"].map((kind): Lie => ["B", { kind, view: 0, sequence: 1, request: "y" }]);
    const traitors = { A: traitor([["B", proposal(1, "y")]]), X: traitor(votes), Y: traitor(votes) };
    expect(executed(traitors)).toEqual(onlyX);
  });
});

describe("generals with a commander who is a traitor", () => {
  function betrayed(loyal: AnyProtocol, lies: readonly Lie[], seed = 1): Run["violation"] {
    const protocol = { ...Object.fromEntries(loyal.members!.map((node) => [node, loyal])), A: traitor(lies) };
    const network = { latencyMs: [1, 100], reordering: 0.5 } as const;
    return simulate({ protocol, network, seed, properties: safetyOf({ protocol: loyal }) }).violation;
  }

  test("oral messages: a lieutenant that gets two orders passes only the first one on", () => {
    const report = (order: string) => ({ kind: "Report", path: ["A"], order });
    const lies = [...toEach("BC", report("attack")), ...toEach("BD", report("retreat"))];
    const loyal = oralMessages() as unknown as AnyProtocol;
    const violations = Array.from({ length: 20 }, (_, seed) => betrayed(loyal, lies, seed + 1)?.what ?? []);
    expect(violations.flat()).toEqual([]);
  });

  test("signed messages: the signature of an invented general does not lengthen a chain", () => {
    const signatures = [
      { signer: "A", order: "attack", after: [] },
      { signer: "X", order: "attack", after: ["A"] },
    ];
    const lie = { kind: "SignedOrder", order: "attack", signatures };
    expect(betrayed(signedMessages() as unknown as AnyProtocol, [["B", lie]])?.what).toBeUndefined();
  });
});
