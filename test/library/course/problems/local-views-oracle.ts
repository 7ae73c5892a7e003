/** The scenes of "You are this node", and `possible`, with which the model checker settles a claim from its words. */
import { expect } from "vitest";
import { always, explore } from "../../../../lib";
import { canonical } from "../../../../lib/base/data/data";
import { kinds } from "../../../../lib/course/problems/kinds";
import { playScript } from "../../../../lib/course/problems/local-views/script";
import { claimsOf } from "../../../../lib/course/problems/local-views/what-a-node-knows";
import type { Scene, SeatKind } from "../../../../lib/course/problems/local-views/what-a-node-knows";
import type { Data, Out, Protocol } from "../../../../lib/base/protocol";

export type Fields = {
  role: string;
  phase: string;
  currentTerm: number;
  requests: number;
  handled: number[];
  charged: number[];
};
type StateOf = (node: string) => Fields | undefined;

const phases = {
  "decided to commit": "commit",
  "decided to abort": "abort",
  "not decided": "collecting votes",
  committed: "commit",
  aborted: "abort",
  "in doubt": "prepared",
  "neither voted nor aborted": "working",
};
const charges = ["not charged you", "charged exactly once", "charged exactly twice", "charged three times"];

/** Every sentence that is true of the nodes that are up. */
export function factsOf(stateOf: StateOf): string[] {
  const bank = stateOf("Bank");
  if (bank)
    return [
      `The bank has ${charges[bank.charged.length]}`,
      ...bank.charged.map((request) => `Request ${request} has caused a charge`),
      bank.handled.includes(1) ? "" : "Request 1 has not been handled",
      bank.handled.length === stateOf("Client")!.requests ? "The bank has handled all you sent" : "",
      /2.*1/.test(bank.handled.join("")) ? "Request 1 was handled after request 2" : "",
    ];
  return ["A", "C", "P1", "P2"].flatMap((node) => {
    const { role, phase, currentTerm } = stateOf(node) ?? {};
    if (phase)
      return Object.entries(phases).flatMap(([words, meant]) =>
        meant === phase ? [`${node} has ${words}`, `${node} is ${words}`] : [],
      );
    const areBoth = node === "A" && role === "leader" && stateOf("C")!.role === "leader";
    return [
      `${node} is a ${role} in term ${currentTerm}`,
      `${node} is still in term ${currentTerm}`,
      areBoth ? "A and C are both leaders" : "",
    ];
  });
}
export const isAmong = (facts: string[], claim: string): boolean =>
  claim.split(", but ").every((part) => facts.includes(part));

/** Each input of the seat in a script, with the messages that it then sends. */
export const storyOf = (scene: Scene, script: string): string[] =>
  playScript(scene.protocol(), script)
    .filter(({ node, move }) => move === undefined || (node === scene.seat && move.kind !== "crash"))
    .map(({ move, taken, sent }) =>
      canonical([
        taken ? [taken.from, taken.message] : move?.kind === "timer" ? move.timer : "boot",
        sent.filter(({ from }) => from === scene.seat).map(({ to, message }) => [to, message]),
      ]),
    );

/** `told` counts the steps of the story so far, and is -1 once the node has left it. */
type Watched = { own: Data; disk: Data; told: number };

function watched(
  protocol: Protocol<Data, Data, string, Data>,
  story: string[],
): Protocol<Watched, Data, string, Omit<Watched, "own">> {
  type Effects = Out<Data, string, Data>;
  const follow = (state: Watched, input: Data, out: Effects, handle: (out: Effects) => void): void => {
    const sent: [string, Data][] = [];
    const own = {
      send: (to: string, message: Data) => sent.push([to, message]),
      save: (disk: Data) => (state.disk = disk),
    };
    handle(new Proxy(out, { get: (_, name) => Reflect.get(own, name) ?? Reflect.get(out, name).bind(out) }));
    state.told = canonical([input, sent]) === story[state.told] ? state.told + 1 : -1;
    out.save({ disk: state.disk, told: state.told });
    if (state.told >= 0) for (const [to, message] of sent) out.send(to, message);
  };
  return {
    name: "watched",
    start(self, saved, out) {
      const state: Watched = { own: null, disk: null, told: 0, ...saved };
      follow(state, "boot", out, (own) => (state.own = protocol.start(self, state.disk, own)));
      return state;
    },
    onMessage: (state, message, from, out) =>
      follow(state, [from, message], out, (own) => protocol.onMessage!(state.own, message, from, own)),
    onTimer: (state, timer, out) => follow(state, timer, out, (own) => protocol.onTimer!(state.own, timer, own)),
  };
}

/** The claims that are true in some state in which the seat has seen exactly its story. A loss is an endless delay. */
export function possible(scene: Scene, claims: string[], extra: number, knockedOut: string[] = []): string[] {
  const [protocol, story, found] = [scene.protocol(), storyOf(scene, scene.runs[0]!), new Set<string>()];
  const members = protocol.members!;
  const crashes = 1 + extra;
  const exploration = explore({
    protocol: Object.fromEntries(
      members.map((node) => [node, node === scene.seat ? watched(protocol as never, story) : protocol]),
    ),
    ...(protocol.name === "raft-election"
      ? { firings: Math.max(3, ...scene.runs.map((run) => run.split("election").length - 1)) + extra }
      : { firings: 2 + extra, faults: { crashes, restarts: crashes } }),
    knockedOut,
    within: (world) => (world.state(scene.seat) as Watched | null)?.told !== -1,
    properties: [
      always("notes the claims", (world) => {
        const seat = world.state(scene.seat) as Watched | null;
        if (seat?.told !== story.length) return true;
        const facts = factsOf(
          (node) => (node === scene.seat ? seat.own : members.includes(node) ? world.state(node) : undefined) as Fields,
        );
        const areAllUp = members.every((node) => world.state(node) !== null);
        for (const claim of claims)
          if (isAmong(facts, claim)) found.add(claim);
          else if (areAllUp) found.add(`not: ${claim}`);
        return true;
      }),
    ],
    limits: { states: 4_000_000 },
  });
  expect(exploration.stoppedBy).toBeUndefined();
  return claims.filter((claim) => found.has(claim));
}

export const scenes = kinds
  .filter((kind) => "scenes" in kind)
  .map((kind) => kind as SeatKind)
  .flatMap((kind) =>
    Object.entries(kind.scenes).map(([name, scene]) => {
      const given = { scene: name, claims: claimsOf(scene) };
      const claims = kind.choices(given).slice(0, -1);
      return { kind, name, scene, given, claims, right: claims.filter((claim) => kind.holds(given, claim)) };
    }),
  );

/** The scenes whose searches are small enough for the quick tests. */
export const sample = new Set(["retry-answered-key-in-memory", "voted-in-term-2", "restarted-in-doubt"]);

export function expectExactClaims({ kind, scene, given, claims, right }: (typeof scenes)[number]): void {
  const certain = right.filter((claim) => kind.explain(given, claim).why.startsWith("It is certain"));
  expect(possible(scene, [...claims, ...certain.map((claim) => `not: ${claim}`)], 0)).toEqual(right);
}
