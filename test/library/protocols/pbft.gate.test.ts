/** PBFT in every run of four replicas, and its broken twins. */
import { describe, expect, test } from "vitest";
import { byzantine, explore } from "distlab";
import type { Data, NodeId, Protocol, World } from "distlab";
import { pbft, sameOrder } from "../../../lib/protocols/byzantine/pbft";
import type { PbftMessage, PbftOptions, PbftState, PreparedCertificate } from "../../../lib/protocols/byzantine/pbft";
import { expectTrace } from "../../support/traces";
import { everything, silentAfter, upToView } from "./pbft-setup";

const lies = ["x", "y"].flatMap((request) =>
  ["PrePrepare", "Prepare", "Commit"].map((kind) => ({ kind, view: 0, sequence: 1, request })),
);

/** A is a traitor and the first primary. */
function betrayed(
  options: PbftOptions,
  atMost: number,
  said = ["PrePrepare", "Prepare", "Commit"],
  heard = Infinity,
): Record<string, never> {
  const honest = pbft({ patienceMs: 100, ...options });
  const others = honest.members!.slice(1);
  const traitor = byzantine({
    to: others.slice(0, heard),
    messages: lies.filter((lie) => said.includes(lie.kind)),
    atMost,
  });
  return Object.fromEntries([["A", traitor], ...others.map((name) => [name, honest])]) as Record<string, never>;
}

describe("a primary that says different things to different replicas", () => {
  test.each([
    ["a quorum of f + 1", { quorum: 2 }],
    ["three replicas", { members: 3 }],
  ])("with %s it is believed twice", (name, options) => {
    const { counterexample } = explore({
      protocol: betrayed(options, 4, ["PrePrepare", "Commit"], 2),
      properties: [sameOrder],
      time: "asynchronous",
      network: "ordered",
      within: (world) => world.nodes.every((node) => ((world.state(node) as PbftState | null)?.view ?? 0) === 0),
      limits: { states: 1_000_000 },
    });
    expect(counterexample?.property).toBe(sameOrder.name);
    expectTrace(counterexample!.trace, `pbft-with-${name.replaceAll(/[^a-z]+/g, "-")}`);
  });
});

describe("every run of four replicas, one request and links that keep their order", () => {
  test("without a fault, in view 0", () => {
    const found = everything({ protocol: pbft(), firings: 0 });
    expect([found.complete, found.counterexample, found.distinct]).toEqual([true, undefined, 96_548]);
  });

  test("with a primary that names x or y to each of the others, and is silent: nobody is led astray in view 0", () => {
    const either = ["B", "C", "D"].map((to) => [to, "PrePrepare", ["x", "y"]] as const);
    const found = everything({ protocol: silentAfter(either), within: upToView(0), firings: 0 });
    expect([found.complete, found.counterexample, found.distinct]).toEqual([true, undefined, 27_008]);
  });

  /** D has heard nothing from the primary, C can execute before the view changes, B leads the next one. */
  const half = (request: Data): ReturnType<typeof silentAfter> =>
    silentAfter([
      ["B", "PrePrepare", [request]],
      ["C", "PrePrepare", [request]],
      ["C", "Commit", [request]],
    ]);

  test("with a primary that dies when one replica can execute: what that one executed survives the view change", () => {
    const found = everything({ protocol: half("x"), within: upToView(1), firings: 2 });
    expect([found.complete, found.counterexample, found.distinct]).toEqual([true, undefined, 259_086]);
  });

  test("a new primary that ignores what was prepared executes something else under the same number", () => {
    const { counterexample } = everything({
      protocol: half("y"),
      within: upToView(1),
      firings: 2,
      knockedOut: ["a new view keeps prepared requests"],
    });
    expect([counterexample?.property, counterexample?.steps]).toEqual([sameOrder.name, 29]);
    expectTrace(counterexample!.trace, "pbft-that-forgets-what-was-prepared");
  });
});

/**
 * B helps C to execute x in view 0, and leads view 1. There it names y, and only then shows the proof, which it cannot
 * forge, that x was prepared; and it swears to whatever it has named.
 */
const usurper: Protocol<{ changes: { [from: NodeId]: PreparedCertificate[] }; leads: boolean }, PbftMessage> = {
  name: "usurper",
  start(_self, _saved, out) {
    const words = [
      ["A", "Prepare"],
      ["C", "Prepare"],
      ["C", "Commit"],
    ] as const;
    for (const [to, kind] of words) out.send(to, { kind, view: 0, sequence: 1, request: "x" });
    return { changes: {}, leads: false };
  },
  onMessage(state, message, from, out) {
    if (message.kind !== "ViewChange" || state.leads) return;
    state.changes[from] = message.prepared;
    if (Object.keys(state.changes).length < 3) return;
    state.leads = true;
    for (const to of ["A", "D"]) {
      for (const kind of ["PrePrepare", "Commit"] as const) out.send(to, { kind, view: 1, sequence: 1, request: "y" });
      out.send(to, { kind: "NewView", view: 1, changes: state.changes });
    }
  },
};

/**
 * Up to view 1. D hears nothing of view 0, A no commit there, C nothing of view 1, and only C hears who else wants
 * another primary: these are the words that matter, and so there are not too many runs.
 */
function whatMatters(world: World): boolean {
  const [a, c, d] = ["A", "C", "D"].map((node) => world.state(node) as PbftState);
  const wantsAlone = ({ self, active, changes }: PbftState): boolean =>
    active || Object.keys(changes["1"] ?? {}).every((name) => name === self);
  const hearsNoCommit = a!.slots["0/1"]!.commits.every(({ by }) => by.every((name) => name === "A"));
  const hearsNoOtherView = c!.slots["1/1"] === undefined && d!.slots["0/1"] === undefined;
  const isEarly = [a!, c!, d!].every(({ view }) => view <= 1);
  return isEarly && wantsAlone(a!) && wantsAlone(d!) && hearsNoCommit && hearsNoOtherView;
}

describe("a traitor who leads view 1 and names another request than the one that was prepared", () => {
  const honest = pbft({ patienceMs: 100 });
  const options = {
    protocol: { A: honest, B: usurper, C: honest, D: honest } as never,
    within: whatMatters,
    firings: 2,
  };

  test("is not believed", () => {
    const found = everything(options);
    expect([found.complete, found.counterexample, found.distinct]).toEqual([true, undefined, 238_178]);
  });

  test("is believed by replicas that keep what it said before it showed the proof", () => {
    const knockedOut = ["a new primary proposes prepared requests again"];
    const { counterexample } = everything({ ...options, knockedOut });
    expect([counterexample?.property, counterexample?.steps]).toEqual([sameOrder.name, 30]);
    expectTrace(counterexample!.trace, "pbft-that-does-not-look-at-the-proof");
  });
});
