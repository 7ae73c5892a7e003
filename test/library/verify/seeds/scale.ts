/** `testWithTimers`: with all its timers many times as long, a broken protocol is still caught, and its repair still passes. */
import { adversary, brokenProtocols, checkSeeds, fencedLease, paxos, raftElection, remoteCall } from "distlab";
import { threePhaseCommit, twoPhaseCommit } from "distlab";
import type { AnyProtocol, SimulateOptions } from "distlab";
import { describe, expect, test } from "vitest";

type Protocols = SimulateOptions["protocol"];
type Out = Parameters<AnyProtocol["start"]>[2];

/** The same nodes, with clocks that run `factor` times more slowly. */
function slowed(protocols: Protocols, factor: number): Protocols {
  if (typeof protocols.start !== "function")
    return Object.fromEntries(
      Object.entries(protocols).map(([node, one]) => [node, slowed(one, factor) as AnyProtocol]),
    );
  const protocol = protocols as AnyProtocol;
  const slow = (out: Out): Out => ({
    get localTime() {
      return out.localTime / factor;
    },
    setTimer: (timer, [minMs, maxMs]) => out.setTimer(timer, [minMs * factor, maxMs * factor]),
    cancelTimer: (timer) => out.cancelTimer(timer),
    send: (to, message) => out.send(to, message),
    save: (saved) => out.save(saved),
    choose: (options) => out.choose(options),
    guard: (name, condition) => out.guard(name, condition),
    invoke: (operation) => out.invoke(operation),
    complete: (result) => out.complete(result),
  });
  return {
    ...protocol,
    start: (self, saved, out) => protocol.start(self, saved, slow(out)),
    onMessage: (state, message, from, out) => protocol.onMessage(state, message, from, slow(out)),
    onTimer: (state, timer, out) => protocol.onTimer?.(state, timer, slow(out)),
  };
}

const proposals = { A: "red", C: "blue" };
const payment = () => remoteCall({ calls: ["pay 30"], attempts: 2, remember: "on disk" });

/** By the name of the broken protocol. */
const repairs: { readonly [name: string]: () => Protocols } = {
  "forgotten vote": () => raftElection({ members: 3 }),
  "vote counted twice": () => raftElection({ members: 5 }),
  "forgotten promise": () => paxos({ members: 3, proposals, tries: 1 }),
  "value of the first promise": () => paxos({ members: 3, proposals, tries: 2 }),
  "impatient participant": () => twoPhaseCommit({ participants: 2 }),
  "early commit": () => twoPhaseCommit({ participants: 2, votes: "either" }),
  "three-phase time-out": () => threePhaseCommit({ participants: 2 }),
  "ids in memory only": payment,
  "two-step save": payment,
  "no fencing": () => fencedLease(),
};

function outcomeOf(name: string, factor: number, isRepaired: boolean): string {
  const { protocol, property } = brokenProtocols.find((one) => one.name === name)!;
  const simulation = { protocol: slowed(isRepaired ? repairs[name]!() : protocol, factor), faults: adversary() };
  // About one seed in a thousand shows the forgotten promise, at any scale, so the default number may miss it.
  const seeds = name === "forgotten promise" ? 5000 : 1000;
  const effort = isRepaired ? { seeds: 30 } : { seeds, failuresMax: 1, shrink: false };
  return checkSeeds({ run: () => simulation, properties: [property], ...effort }).outcome;
}

export function testWithTimers(factors: readonly number[]): void {
  describe.each(factors)("with timers × %i", (factor) => {
    const namesWithout = (outcome: string, isRepaired: boolean): readonly string[] =>
      Object.keys(repairs).filter((name) => outcomeOf(name, factor, isRepaired) !== outcome);

    test("every broken protocol is caught", () => expect(namesWithout("violated", false)).toEqual([]));
    test("every repair gets its tick", () => expect(namesWithout("held", true)).toEqual([]));
  });
}
