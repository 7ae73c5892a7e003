/**
 * `testSettings`: `explore` agrees with the oracle on generated protocols, over every pair of options, and reaches
 * whatever a legal simulation reaches. `DISTLAB_RUNS=5000` compares at least that many.
 */
import { expect, test } from "vitest";
import { always, canAlwaysReach, sometimes } from "../../../../lib/base/protocol";
import type { AnyProtocol, World } from "../../../../lib/base/protocol";
import { checkSeeds, toSimulation } from "../../../../lib/verify/seeds";
import { simulate } from "../../../../lib/sim/simulate";
import { explore } from "../../../../lib/verify/explore";
import { everyPair } from "../pairs";
import type { Combination } from "../pairs";
import { verdictsAsSearched } from "./as-searched";
import { judge, reachable } from "./oracle";
import type { Reached, System } from "./oracle";
import { phases, smallProtocol } from "./small-protocols";
import type { SmallState } from "./small-protocols";

const crashOfEach = { crashes: { A: 1, B: 1 }, restarts: 1 };
const options = {
  nodes: [
    ["A", "B"],
    ["A", "B", "C"],
  ],
  focus: ["timers", "effects"],
  spreadMs: [0, 3],
  time: ["asynchronous", "synchronous"],
  network: ["unordered", "ordered", "persistent"],
  nodeFaults: [{}, { crashes: 1 }, { crashes: 1, restarts: 1 }, { crashes: 1, restarts: 1, lostSaves: 1 }, crashOfEach],
  drops: [0, 1],
  duplicates: [0, 1],
  firings: [undefined, 2],
  within: [false, true],
  knockedOut: [[], ["has credit"], ["save"]],
  symmetry: [false, true],
  order: ["breadth-first", "depth-first"],
  until: ["everything", "first violation"],
} as const;
type Setting = Combination<typeof options>;

/** `explore` refuses these combinations. */
const clashes = ({ network, drops, duplicates, symmetry, nodeFaults }: Partial<Setting>) =>
  (network === "persistent" && (drops === 1 || duplicates === 1)) || (symmetry === true && nodeFaults === crashOfEach);

const unbounded = { ...options, firings: [undefined], within: [false], knockedOut: [[]] } as const;
const twoNodes = { ...unbounded, nodes: [["A", "B"]] } as const;
const settings: readonly Setting[] = [
  ...everyPair(options, clashes),
  ...everyPair<typeof twoNodes>(twoNodes, clashes),
  // Faults and bounds hide mistakes about time, since they open other ways to the same states or end the run first.
  ...everyPair({
    ...unbounded,
    time: ["synchronous"],
    focus: ["timers"],
    spreadMs: [3],
    nodeFaults: [{}],
    drops: [0],
    duplicates: [0],
  }),
];
const protocolsPerSetting = Math.ceil(Number(process.env["DISTLAB_RUNS"] ?? 1) / settings.length);
/** The oracle gives up on larger systems, and a smaller protocol takes their place. */
const statesMax = 600;

const phasesOf = (world: World) => world.nodes.flatMap((node) => (world.state(node) as SmallState | null)?.phase ?? []);
const properties = phases
  .flatMap((phase) => [
    always(
      `at most one node is in phase ${phase}`,
      (world) => phasesOf(world).filter((each) => each === phase).length < 2,
    ),
    sometimes(`a node is in phase ${phase}`, (world) => phasesOf(world).includes(phase)),
    canAlwaysReach(`a node is in phase ${phase} or later`, (world) => phasesOf(world).some((each) => each >= phase)),
  ])
  .slice(1);

function systemOf(protocol: AnyProtocol, setting: Setting): System {
  const { nodes, time, network, knockedOut, nodeFaults, drops, duplicates, firings, within } = setting;
  return {
    protocol,
    nodes,
    time,
    network,
    knockedOut,
    faults: { ...nodeFaults, drops, duplicates },
    ...(firings !== undefined && { firings }),
    ...(within && { within: (world: World) => !phasesOf(world).includes(3) }),
  };
}

const nodeFacts = (world: World) =>
  world.nodes.map((node) => {
    const state = world.state(node) as SmallState | null;
    const status = state ? `phase ${state.phase} credit ${state.credit} calling ${state.isCalling}` : "down";
    return `${node} ${status} saved ${JSON.stringify(world.saved(node))}`;
  });

/** Everything that a property can see. */
function allFacts(world: World): string[] {
  const messages = world.messages.map(({ from, to, message }) => `${from}→${to} ${JSON.stringify(message)}`);
  const calls = world.history.flatMap(({ client, operation, result, invoked }) => {
    const call = `${client} called ${JSON.stringify([operation, result])}`;
    const earlier = world.history.filter(({ returned = Infinity }) => returned < invoked);
    return [call, ...earlier.map((other) => `${call} after ${other.client}`)];
  });
  return [...nodeFacts(world), ...messages, ...calls];
}

/** Facts as one text. With symmetry, it is the same if A and B are exchanged. */
function textOf(facts: readonly string[], { symmetry }: Setting): string {
  const exchange = (fact: string) => fact.replace(/[AB]/g, (name) => (name === "A" ? "B" : "A"));
  const versions = symmetry ? [facts, facts.map(exchange)] : [facts];
  return versions.map((version) => version.toSorted().join("; ")).toSorted()[0]!;
}

const watcher = (see: (world: World) => unknown) =>
  always("is watched", (world) => {
    see(world);
    return true;
  });
const searchOf = ({ order, symmetry }: Setting) => ({ order, symmetry: symmetry && [["A", "B"]] });
const firstMissing = (from: ReadonlySet<string>, texts: Iterable<string>) => [...texts].find((each) => !from.has(each));

/** What the nodes go through in a simulation, for as long as it keeps the system's rules of time. */
function simulated(system: System, setting: Setting, seed: number): string[] {
  const isPrompt = system.time === "synchronous" && system.network !== "persistent";
  const seen: string[] = [];
  const started = new Set<string>();
  let inFlight = 0;
  let isLegal = true;
  const protocol: AnyProtocol = {
    ...system.protocol,
    start(self, saved, out) {
      started.add(self);
      return system.protocol.start(self, saved, out);
    },
    onTimer(state, timer, out) {
      if (isPrompt && inFlight > 0) isLegal = false;
      system.protocol.onTimer!(state, timer, out);
    },
  };
  const watch = watcher((world) => {
    inFlight = world.messages.length;
    if (isLegal && started.size === system.nodes.length) seen.push(textOf(nodeFacts(world), setting));
  });
  const link =
    system.network === "persistent" ? { loss: 0.2, duplication: 0.3 } : { ordered: system.network === "ordered" };
  simulate({
    protocol,
    seed,
    nodes: system.nodes,
    network: { ...link, latencyMs: isPrompt ? 0 : [0, 6] },
    // A simulated restart or duplicate would come halfway between two firings.
    faults: isPrompt ? { ...system.faults, restarts: 0, duplicates: 0 } : system.faults,
    properties: [watch],
    untilMs: 30,
    maxEvents: 60,
  });
  return seen;
}

function expectSameStates(system: System, setting: Setting, all: readonly Reached[], about: string): void {
  const expected = new Set(all.map(({ world }) => textOf(allFacts(world), setting)));
  const found = new Set<string>();
  const foundNodes = new Set<string>();
  const watch = watcher((world) => {
    found.add(textOf(allFacts(world), setting));
    foundNodes.add(textOf(nodeFacts(world), setting));
  });
  explore({ ...system, ...searchOf(setting), properties: [watch] });
  expect(firstMissing(found, expected), `explore misses a state of ${about}`).toBeUndefined();
  expect(firstMissing(expected, found), `explore invents a state of ${about}`).toBeUndefined();
  if (system.knockedOut.length > 0 || all.some(({ isCutShort }) => isCutShort)) return;
  const seen = [1, 2, 3].flatMap((seed) => simulated(system, setting, seed));
  expect(seen.length, `no simulated state of ${about}`).toBeGreaterThan(0);
  expect(firstMissing(foundNodes, seen), `explore misses a simulated state of ${about}`).toBeUndefined();
}

function expectSameVerdicts(system: System, setting: Setting, all: readonly Reached[], about: string): void {
  const found = explore({ ...system, ...searchOf(setting), until: setting.until, properties });
  const verdicts = verdictsAsSearched(found);
  for (const property of properties) {
    const verdict = verdicts.find((each) => each.property === property.name)!;
    const { outcome, steps } = judge(all, property);
    if (found.stoppedBy === "violation" && verdict.outcome === "unknown") continue;
    // Such a verdict says itself that one particular timing may be stuck.
    if (verdict.mergesTimes && property.kind === "canAlwaysReach" && outcome === "violated") continue;
    expect(verdict.outcome, `"${property.name}" in ${about}`).toBe(outcome);
    if (steps === undefined || setting.order === "depth-first") continue;
    expect(verdict.run?.steps, `the steps to "${property.name}" in ${about}`).toBe(steps);
  }
}

/** Simulations that may break the system's rules blame only those goals that the oracle finds out of reach. */
function expectRealDeadlocks(system: System, all: readonly Reached[], about: string): void {
  if (all.some(({ isCutShort }) => isCutShort)) return;
  const goals = properties.filter(({ kind }) => kind === "canAlwaysReach");
  const simulation = toSimulation({ ...system, properties: goals });
  const network = { latencyMs: [0, 2], loss: 0.1 } as const;
  const run = () => ({ ...simulation, network, untilMs: 30, maxEvents: 60 });
  for (const { property } of checkSeeds({ seeds: 3, run, shrink: false }).failing) {
    const goal = goals.find(({ name }) => name === property)!;
    expect(judge(all, goal).outcome, `the deadlock of "${property}" in ${about}`).toBe("violated");
  }
}

/** The seed's protocol, with as many of its rules as the oracle can cope with. */
function smallEnough(seed: number, setting: Setting) {
  for (let density = 1; density > 0.001; density *= 0.6) {
    const { protocol, table } = smallProtocol(seed, { ...setting, density });
    const system = systemOf(protocol as AnyProtocol, setting);
    const all = reachable(system, statesMax);
    if (all) return { system, all, about: `${protocol.name} with ${JSON.stringify(setting)}\n${table}\n` };
  }
  throw new Error(`seed ${seed} gives no protocol with at most ${statesMax} states`);
}

/** @param isChosen is given each index of `settings` */
export function testSettings(isChosen: (index: number) => boolean): void {
  for (const [index, setting] of settings.entries()) {
    if (!isChosen(index)) continue;
    const title = `explore finds the oracle's states and verdicts: options ${index}, ${setting.time} time, ${setting.network} network`;
    test(title, () => {
      for (let round = 0; round < protocolsPerSetting; round++) {
        const { system, all, about } = smallEnough(round * settings.length + index, setting);
        expectSameStates(system, setting, all, about);
        expectSameVerdicts(system, setting, all, about);
        expectRealDeadlocks(system, all, about);
      }
    });
  }
}
