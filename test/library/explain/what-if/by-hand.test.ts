/** A run that is played by hand: what can come next, how the properties stand, and whether it can still go wrong. */
import { describe, expect, test } from "vitest";
import { player } from "../../../../lib/draw/player";
import { always, sometimes } from "../../../../lib/base/protocol";
import type { Protocol } from "../../../../lib/base/protocol";
import { raft } from "../../../../lib/protocols/raft/complete";
import { playSchedule } from "../../../../lib/verify/seeds";
import type { ScheduledRun } from "../../../../lib/verify/seeds";
import type { Script } from "../../../../lib/sim";
import type { Traced } from "../../../../lib/base/trace/replay";
import { explore } from "../../../../lib/verify/explore";
import { answerRequest } from "../../../../lib/explain/what-if";
import type { ChangedRun, NextStep, WhatIfRequest } from "../../../../lib/explain/what-if";

/** Whoever is asked says yes, so that both may enter: a lock that is none. */
type Ask = { kind: "MayI" } | { kind: "Yes" };
const polite: Protocol<{ inside: boolean }, Ask, "enter"> = {
  name: "polite",
  members: ["A", "B"],
  start(_self, _saved, out) {
    out.setTimer("enter", [1, 5]);
    return { inside: false };
  },
  onMessage(state, message, from, out) {
    if (message.kind === "MayI") out.send(from, { kind: "Yes" });
    else state.inside = true;
  },
  onTimer: (_state, _timer, out) => out.send("A", { kind: "MayI" }),
  view: ({ inside }) => (inside ? { role: "leader" } : {}),
};
const alone = always(
  "one at a time",
  (world) => !world.nodes.every((node) => (world.state(node) as { inside: boolean } | null)?.inside),
);
const entered = sometimes("somebody enters", (world) =>
  world.nodes.some((node) => (world.state(node) as { inside: boolean } | null)?.inside),
);

function nameOf(run: Traced): string {
  return /data-distlab-player="(\w+)"/.exec(player(run).toMimeBundle()["text/html"] as string)![1]!;
}
const ask = (request: WhatIfRequest) => JSON.parse(JSON.stringify(answerRequest(request))) as unknown;
const lastEvent = ({ model }: ChangedRun) => model.steps.at(-1)!.event;

describe("played from the beginning", () => {
  const run = playSchedule({ protocol: polite, properties: [alone, entered] }, { moves: [] });
  const name = nameOf(run);

  /** Chooses what comes next by its words, one after the other, as a reader does. */
  function choose(...texts: readonly string[]): ChangedRun {
    let [now, event] = [name, run.trace.events.length - 1];
    let changed: ChangedRun | undefined;
    for (const text of texts) {
      const { moves } = ask({ player: now, event }) as NextStep;
      const found = moves.find((next) => next.text === text && next.impossible === undefined);
      if (!found) throw new Error(`"${text}" is not possible; there are ${moves.map((next) => next.text).join(", ")}`);
      changed = ask({ player: now, event, change: { kind: "play", move: found.move } }) as ChangedRun;
      expect(changed.kind, JSON.stringify(changed)).toBe("changed");
      [now, event] = [changed.player, lastEvent(changed)];
    }
    return changed!;
  }

  test("what can come next is said in words, faults last, with how the properties stand", () => {
    expect(ask({ player: name, event: run.trace.events.length - 1 })).toMatchObject({
      kind: "next",
      step: 0,
      moves: [
        { move: { kind: "timer", node: "A", timer: "enter" }, text: "A's timer enter fires", isFault: false },
        { move: { kind: "timer", node: "B", timer: "enter" }, text: "B's timer enter fires", isFault: false },
        { move: { kind: "crash", node: "A" }, text: "A crashes", isFault: true },
        { move: { kind: "crash", node: "B" }, text: "B crashes", isFault: true },
      ],
      standings: [
        { property: "one at a time", state: "holds" },
        { property: "somebody enters", state: "not yet" },
      ],
    });
  });

  test("what cannot come next says why", () => {
    const changed = choose("B's timer enter fires", "A crashes");
    const { moves } = ask({ player: changed.player, event: lastEvent(changed) }) as NextStep;
    expect(moves[0]).toMatchObject({ text: "A receives MayI from B", impossible: "A is down" });
  });

  test("from each step on, it can still go wrong in one step fewer, until it has gone wrong", () => {
    const steps = [
      "A's timer enter fires",
      "B's timer enter fires",
      "A receives MayI from A",
      "A receives MayI from B",
      "A receives Yes from A",
      "B receives Yes from A",
    ];
    expect(ask({ player: name, event: run.trace.events.length - 1, outlook: true })).toMatchObject({ steps: 6 });
    for (let played = 1; played < steps.length; played++) {
      const changed = choose(...steps.slice(0, played));
      expect(ask({ player: changed.player, event: lastEvent(changed), outlook: true })).toMatchObject({
        steps: steps.length - played,
      });
    }
    const broken = choose(...steps);
    expect(broken.model.layout.notes.find(({ bad }) => bad)?.text).toContain("one at a time");
    const { moves, standings } = ask({ player: broken.player, event: lastEvent(broken) }) as NextStep;
    expect(moves).toEqual([]);
    expect(standings[0]).toEqual({ property: "one at a time", state: "broken" });
  });

  test("onward, the network delivers what was sent, in its order", () => {
    const begun = choose("A's timer enter fires");
    const onward = ask({ player: begun.player, event: lastEvent(begun), change: { kind: "onward" } }) as ChangedRun;
    expect(onward.code).toBe(`moves: [
  { kind: "timer", node: "A", timer: "enter" }, // A's timer enter fires
  { kind: "deliver", from: "A", to: "A", nth: 1 }, // A receives MayI from A
  { kind: "deliver", from: "A", to: "A", nth: 2 }, // A receives Yes from A
]`);
  });
});

test("a counterexample is taken hold of at any of its steps", () => {
  const { counterexample } = explore({ protocol: polite, properties: [alone] });
  const name = nameOf(counterexample!);
  const { events } = counterexample!.trace;
  for (let step = 0; step < counterexample!.steps; step++) {
    const event = events.findLastIndex(({ at, kind }) => at <= step && kind !== "violation");
    expect(ask({ player: name, event, outlook: true })).toMatchObject({ steps: counterexample!.steps - step });
  }
});

test("three Raft servers: two leaders at the same moment, by choosing alone", () => {
  const run: ScheduledRun = playSchedule({ protocol: raft({ members: 3 }) }, { moves: [] });
  let [now, event] = [nameOf(run), run.trace.events.length - 1];
  const chosen = [/^A's timer election/, /^B receives RequestVote.* from A/, /^A receives RequestVoteReply.* from B/];
  let changed: ChangedRun | undefined;
  for (const words of [
    ...chosen,
    /^C's timer election/,
    /^C's timer election/,
    /^B receives RequestVote term=2.* from C/,
    /^C receives RequestVoteReply.* from B/,
  ]) {
    const { moves } = ask({ player: now, event }) as NextStep;
    const found = moves.find(({ text, impossible }) => words.test(text) && impossible === undefined);
    if (!found) throw new Error(`${words}: ${moves.map(({ text }) => text).join("\n")}`);
    changed = ask({ player: now, event, change: { kind: "play", move: found.move } }) as ChangedRun;
    [now, event] = [changed.player, lastEvent(changed)];
  }
  const leaders = changed!.model.layout.marks.filter(({ kind }) => kind === "role");
  expect(leaders).toHaveLength(2);
});

test("two states are the same only if their clients have heard the same", () => {
  type Note = { kind: "Read" } | { kind: "Value"; value: number };
  const store: Protocol<{ next: number }, Note, "tick"> = {
    name: "counting store",
    members: ["S"],
    start(_self, _saved, out) {
      out.setTimer("tick", [1, 9]);
      return { next: 1 };
    },
    onMessage(state, _message, from, out) {
      out.send(from, { kind: "Value", value: state.next });
      state.next += 1;
    },
    onTimer: () => undefined,
  };
  const reader: Script = function* (client) {
    yield client.call({ to: "S", request: { kind: "Read" } });
  };
  // When both have read, everything is as if Ann had been first, but for what they were told.
  const fair = always("Ann reads first", ({ history }) => {
    const values = history.map(
      ({ client, result }) => [client, (result as { value: number } | undefined)?.value] as const,
    );
    return (
      values.some(([, value]) => value === undefined) ||
      values.some(([client, value]) => client === "Ann" && value === 1)
    );
  });
  const run = playSchedule(
    { protocol: store, nodes: ["S"], clients: { Ann: reader, Ben: reader }, properties: [fair] },
    { moves: [] },
  );
  expect(ask({ player: nameOf(run), event: run.trace.events.length - 1, outlook: true })).toMatchObject({ steps: 4 });
});

test("two states are the same only if their clients stand at the same place", () => {
  type Note = { kind: "Welcome" } | { kind: "Thanks" };
  const host: Protocol<{ thanked: boolean }, Note> = {
    name: "host",
    members: ["S"],
    start(_self, _saved, out) {
      out.send("Ann", { kind: "Welcome" });
      return { thanked: false };
    },
    onMessage(state) {
      state.thanked = true;
    },
  };
  // While she sleeps, she hears nothing: then she has nothing to be thankful for.
  const guest: Script = function* (client) {
    yield client.sleep(10);
    if ((yield client.receive()) === null) return;
    yield client.sleep(10);
    yield client.send("S", { kind: "Thanks" });
  };
  const silent = always("Ann says nothing", (world) => !(world.state("S") as { thanked: boolean } | null)?.thanked);
  const run = playSchedule(
    { protocol: host, nodes: ["S"], clients: { Ann: guest }, properties: [silent] },
    { moves: [] },
  );
  // She wakes, is welcomed, sleeps and wakes again, and her thanks arrive.
  expect(ask({ player: nameOf(run), event: run.trace.events.length - 1, outlook: true })).toMatchObject({ steps: 4 });
});

test("two states are the same only if the same operations were over when another began", () => {
  const users: Protocol<{ isReading: boolean }, never, "write ends" | "read"> = {
    name: "users",
    members: ["Ben", "Ann"],
    start(self, _saved, out) {
      if (self === "Ann") out.invoke("write");
      out.setTimer(self === "Ann" ? "write ends" : "read", [1, 9]);
      return { isReading: false };
    },
    onMessage: () => undefined,
    onTimer(state, timer, out) {
      if (timer === "write ends" || state.isReading) return out.complete("done");
      state.isReading = true;
      out.invoke("read");
      out.setTimer("read", [1, 9]);
    },
  };
  const early = always("no read that returns has begun after the write", ({ history: [write, read] }) => {
    return read?.returned === undefined || (write?.returned ?? Infinity) > read.invoked;
  });
  const run = playSchedule({ protocol: users, properties: [early] }, { moves: [] });
  expect(ask({ player: nameOf(run), event: run.trace.events.length - 1, outlook: true })).toMatchObject({ steps: 3 });
});
