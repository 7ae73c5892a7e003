/** The adversary keeps to the contract, ends calmly, has each of its ingredients, and leaves plain data behind. */
import { adversary, always, checkSeeds, playSchedule, raftElection, simulate } from "distlab";
import type { AdversaryOptions, Fault, Protocol, Run, TraceEvent } from "distlab";
import { describe, expect, test } from "vitest";
import { faultsOf, runOf, runs, seeds, servers } from "./adversary-setup";

const wordFor = (fault: Fault) => (fault.kind === "link" ? Object.keys(fault.options)[0]! : fault.kind);

describe("some seeds have", () => {
  const share = (has: (run: Run) => boolean) => runs().filter(has).length / runs().length;
  const isStep = ({ kind }: TraceEvent) => kind === "deliver" || kind === "timer";

  test("a message that outlives a restart of its sender and two election timeouts", () => {
    const outlives = ({ trace: { events } }: Run) => {
      const sent = new Map(events.flatMap((event) => (event.kind === "send" ? [[event.id, event.at]] : [])));
      const starts = events.filter((event) => event.kind === "start");
      return events.some(
        (event) =>
          event.kind === "deliver" &&
          event.at - sent.get(event.id)! > 600 &&
          starts.some(({ node, at }) => node === event.from && at > sent.get(event.id)! && at < event.at),
      );
    };
    expect(share(outlives)).toBeGreaterThan(0.1);
  });

  test("a crash right after a step of the same node", () => {
    const reacts = ({ trace: { events } }: Run) =>
      events.some((event, index) => {
        const step = event.kind === "crash" ? events.slice(0, index).findLast(isStep) : undefined;
        return step !== undefined && event.at > step.at && event.at < step.at + 0.02;
      });
    expect(share(reacts)).toBeGreaterThan(0.1);
  });

  test("a crash within a step", () => {
    expect(share((run) => faultsOf(run).some(({ kind }) => kind === "crashInStep"))).toBeGreaterThan(0.1);
  });

  test("a client that restarts, and one that is cut off together with a server", () => {
    expect(share((run) => faultsOf(run).some((one) => one.kind === "crash" && one.node === "Ann"))).toBeGreaterThan(
      0.1,
    );
    const together = (one: Fault) => one.kind === "cut" && one.from.includes("Ann") && one.from.length === 2;
    expect(share((run) => faultsOf(run).some(together))).toBeGreaterThan(0.1);
  });
});

test("it aims at the leader", () => {
  const still: Protocol<string, null> = {
    name: "still",
    start: (self) => (self === "D" ? "leader" : "follower"),
    onMessage() {},
    view: (role) => ({ role }),
  };
  const crashed = seeds(100)
    .flatMap((seed) => faultsOf(simulate({ protocol: still, nodes: 5, seed, faults: adversary() })))
    .flatMap((fault) => (fault.kind === "crash" ? [fault.node] : []));
  const count = (node: string) => crashed.filter((each) => each === node).length;
  expect(count("D")).toBeGreaterThan(1.5 * count("A"));
});

describe("it keeps to the contract", () => {
  const kinds = (options: AdversaryOptions) =>
    [...new Set(seeds(25).flatMap((seed) => faultsOf(runOf(seed, options)).map(wordFor)))].toSorted().join(" ");
  const reliable = { loss: false, duplication: false, reordering: false };

  test.each<readonly [AdversaryOptions["contract"], string]>([
    [{}, "crash crashInStep cut duplication hold latencyMs loss pause reordering"],
    [{ failures: "none", links: reliable }, "hold pause"],
    [{ failures: "none", time: "synchronous" }, "cut duplication loss"],
    [{ time: "synchronous", links: reliable }, "crash crashInStep"],
  ])("%j", (contract, expected) => expect(kinds({ contract: contract! })).toBe(expected));

  test("where nodes stop, fewer than half of the servers do, for good", () => {
    const down = seeds(20).map((seed) => {
      const { trace } = runOf(seed, { contract: { failures: "stop" } });
      expect(trace.events.filter(({ kind, at }) => kind === "start" && at > 0)).toEqual([]);
      return trace.events.flatMap((event) => (event.kind === "crash" ? [event.node] : [])).join("");
    });
    expect(new Set(down)).toEqual(new Set(["", ...servers]));
  });

  test("and spares whom it is told to", () => {
    const faults = seeds(25).flatMap((seed) => faultsOf(runOf(seed, { spared: ["Ann", "B"], driftPpm: 1000 })));
    expect(new Set(faults.flatMap((fault) => ("node" in fault ? [fault.node] : [])))).toEqual(new Set(["A", "C"]));
  });
});

test("checkSeeds shrinks what it finds, and the smallest run plays again", () => {
  const election = raftElection({ members: 3 });
  const properties = [
    always<typeof election>("term 2 is the last", (world) => (world.state("A")?.currentTerm ?? 0) < 3),
  ];
  const run = () => ({ protocol: election, untilMs: 3000, faults: adversary(), properties });
  const { smallest, shrinking } = checkSeeds({ seeds: 3, run });
  expect([shrinking!.to < shrinking!.from, shrinking!.isMinimal]).toEqual([true, true]);
  expect(playSchedule(run(), smallest!.schedule).sentence).toBe(smallest!.sentence);
});

test.each<readonly [object, string]>([
  [{ untilMs: 0 }, "untilMs is 0"],
  [{ untilMs: 5000 }, "at most the run's untilMs, 3000"],
  [{ servers: ["A", "Z"] }, "servers[1]"],
  [{ spared: "Ann" }, "a list of nodes"],
  [{ contract: { failures: "crash" } }, "contract.failures"],
  [{ contract: { links: { los: true } } }, "did you mean `contract.links.loss`"],
  [{ sever: [] }, "unknown option `sever`"],
])("%j is refused", (options, message) => expect(() => runOf(1, options)).toThrow(message));
