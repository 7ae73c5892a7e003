/** What a page asks of a run that it shows, and how two futures are told apart. */
import { describe, expect, test } from "vitest";
import { raft } from "../../../../lib/protocols/raft/complete";
import { simulate } from "../../../../lib/sim";
import type { Protocol } from "../../../../lib/base/protocol";
import { differencesBetween, withChanges } from "../../../../lib/explain/what-if";
import type { ChangedRun, OtherPart, Possibilities, RunChange } from "../../../../lib/explain/what-if";
import { lazy } from "../../../support/lazy";
import { ask, eventAt, shown, train } from "./requests-setup";

describe("chapter 15's train: a cable is cut from 100 to 700 ms", () => {
  const { name } = shown(train);

  test("at 200 ms all servers are up, and the cut can be healed", () => {
    const possible = ask({ player: name, event: eventAt(train, 200) }) as Possibilities;
    expect(possible.nodes.filter(({ condition }) => condition === "up")).toHaveLength(7);
    expect(possible.cuts).toMatchObject([{ id: 0, text: "A B Sam ‖ C D E Ben" }]);
  });

  test("healed at 200 ms, Sam gets his seat, and the difference says so", () => {
    const event = eventAt(train, 200);
    const changed = ask({ player: name, event, change: { kind: "heal", cut: 0 } }) as ChangedRun;
    expect(changed.differences.slice(0, 2).map(({ text }) => text)).toEqual([
      // Ben asks only C, D and E, and none of them leads now.
      "Ben's “put seat Ben” gets no answer, Sam's “put seat Sam” is now acknowledged, and A is leader in the end, in place of E.",
      "Sam's “get seat” returns Sam instead of Ben.",
    ]);
    expect(changed.code).toBe(`faults: [
  partition([["A", "B", "Sam"], ["C", "D", "E", "Ben"]], { atMs: 100, healAtMs: 161 }),
]`);
  });

  test("a second change is compared with the original run too, and its changes alone make it again", () => {
    const event = eventAt(train, 200);
    const first = ask({ player: name, event, change: { kind: "crash", node: "C" } }) as ChangedRun;
    const second = ask({
      player: first.player,
      event,
      change: { kind: "pause", node: "E", forMs: 50 },
    }) as ChangedRun;
    expect(second.story).toEqual([`C crashes at ${first.when}`, `E pauses for 50 ms at ${second.when}`]);
    expect(second.differences).toEqual(
      JSON.parse(JSON.stringify(differencesBetween(train, withChanges(train, second.changes).run))),
    );
    expect(ask({ player: name, event: 0, changes: second.changes, show: true })).toEqual(second);
  });

  test("both runs are drawn to one scale", () => {
    const change = { kind: "crash", node: "C" } as const;
    const { model, before } = ask({ player: name, event: eventAt(train, 300), change }) as ChangedRun;
    expect(model.layout.ticks).toEqual(before!.layout.ticks);
    expect(model.layout.ticks.length).toBeGreaterThan(5);
  });
});

test("a protocol of two nodes that the library does not know", () => {
  type Ball = { kind: "Ball"; count: number };
  const pingPong: Protocol<{ seen: number; role: string }, Ball> = {
    name: "ping-pong",
    members: ["A", "B"],
    start(self, _saved, out) {
      if (self === "A") out.send("B", { kind: "Ball", count: 1 });
      return { seen: 0, role: "player" };
    },
    onMessage(state, { count }, from, out) {
      state.seen = count;
      if (count < 6) out.send(from, { kind: "Ball", count: count + 1 });
    },
    view: ({ seen }) => (seen === 6 ? { role: "player", decided: "over" } : { role: "player" }),
  };
  const run = simulate({ protocol: pingPong, network: { latencyMs: 10 } });
  const { name, model } = shown(run);
  const { event } = model.steps.find(({ at }) => at === 20)!;
  const possible = ask({ player: name, event }) as Possibilities;
  expect(possible.messages).toMatchObject([{ id: 3, text: "Ball 3 · A → B", from: "A", to: "B", sentAt: 20 }]);
  const changed = ask({ player: name, event, change: { kind: "drop", message: 3 } }) as ChangedRun;
  expect(changed.differences).toMatchObject([{ at: 60, text: "A no longer decides over." }]);
  expect(changed.model.steps.at(-1)!.text).toContain("is dropped");
  const same = ask({ player: name, event, change: { kind: "clock", node: "A", byMs: 10 } }) as ChangedRun;
  expect(same.differences).toEqual([]);
});

test("what cannot be done is answered, not thrown", () => {
  const run = simulate({ protocol: raft({ members: 3 }), untilMs: 400 });
  const { name } = shown(run);
  expect(ask({ player: "00000000", event: 0 })).toEqual({ kind: "unknown" });
  expect(ask({ player: name, event: 3, change: { kind: "restart", node: "A" } })).toMatchObject({
    kind: "refused",
    reason: expect.stringContaining("A") as string,
  });
});

describe("a run that is too long to be drawn whole", () => {
  const longRun = lazy(() => {
    const run = simulate({ protocol: raft({ members: 5 }), untilMs: 12_000, network: { latencyMs: 5 } });
    return { events: run.trace.events, ...shown(run) };
  });

  test("is read part by part: each event is in the part that is asked for", () => {
    const { events, name, model } = longRun();
    expect(model.beyond).toEqual({ earlier: false, later: true });
    for (let event = 0; event < events.length; event += 97) {
      const part = ask({ player: name, event, part: true }) as OtherPart;
      const { steps, first, beyond } = part.model;
      expect(part.events).toBe(events.length);
      expect(steps[first]!.event).toBeLessThanOrEqual(event);
      expect(steps[first + 1]?.event ?? Infinity).toBeGreaterThan(event);
      expect(steps.length).toBeLessThan(260);
      expect([steps[0]!.event > 0, steps.at(-1)!.at < events.at(-1)!.at]).toEqual([
        beyond?.earlier ?? false,
        beyond?.later ?? false,
      ]);
    }
  });

  test("is shown where it was changed", () => {
    const { events, name } = longRun();
    const event = Math.floor(events.length / 2);
    const changed = ask({ player: name, event, change: { kind: "crash", node: "A" } }) as ChangedRun;
    const { steps, first } = changed.model;
    expect(steps[first]!.text).toBe("A crashes");
    expect(steps.length).toBeLessThan(300);
  });
});

describe("a protocol without a view: a client, a primary and a backup", () => {
  const copying: Protocol<{ value: string | null }, { kind: "Write" | "Copy"; value: string }> = {
    name: "copying",
    members: ["client", "main", "spare"],
    start(self, _saved, out) {
      if (self === "client") out.send("main", { kind: "Write", value: "x" });
      return { value: null };
    },
    onMessage(state, { kind, value }, _from, out) {
      state.value = value;
      if (kind === "Write") out.send("spare", { kind: "Copy", value });
    },
  };
  const run = simulate({ protocol: copying, network: { latencyMs: 10 } });
  const texts = (change: RunChange) => differencesBetween(run, withChanges(run, [change]).run).map(({ text }) => text);

  test("the state that differs is named, and leads to the moment when the original run set it", () => {
    expect(texts({ at: 11, kind: "drop", message: 2 })).toEqual([
      "Clients get the same answers as before, but main and spare no longer agree on “value”: spare ends with value = none instead of x.",
    ]);
    const changed = withChanges(run, [{ at: 11, kind: "drop", message: 2 }]).run;
    expect(differencesBetween(run, changed)).toMatchObject([{ at: 20, where: { run: "before" } }]);
  });

  test("where the states are the same, the messages", () => {
    expect(texts({ at: 11, kind: "duplicate", message: 2 })).toEqual([
      "Clients get the same answers as before.",
      "spare receives 1 message more from main.",
    ]);
  });

  test("one link is cut for a time, and a cut in both directions is repaired in both", () => {
    const cut = { at: 1, kind: "cut", from: ["main"], to: ["spare"], bothWays: true } as const;
    const links = (...changes: RunChange[]) =>
      withChanges(run, changes).run.trace.events.flatMap((one) =>
        one.kind === "cut" || one.kind === "heal" ? `${one.at} ${one.kind} ${one.links.join(" ")}` : [],
      );
    const both = ["1 cut main,spare", "1 cut spare,main", "5 heal main,spare", "5 heal spare,main"];
    expect(links({ ...cut, forMs: 4 })).toEqual(both);
    expect(links(cut, { at: 5, kind: "heal", cut: 1 })).toEqual(both);
    expect(withChanges(run, [{ ...cut, forMs: 4 }]).story).toEqual([
      "the link between main and spare is cut for 4 ms at 1 ms",
    ]);
  });

  test("changes from elsewhere are checked", () => {
    const refused = (change: unknown) => () => withChanges(run, [change as RunChange]);
    expect(refused({ at: 1, kind: "explode" })).toThrow(/changes\[0\].kind is "explode"/);
    expect(refused({ at: -1, kind: "crash", node: "main" })).toThrow(/changes\[0\].at is -1/);
    expect(refused({ at: 1, kind: "pause", node: "main", forMs: "long" })).toThrow(/forMs is "long"/);
    expect(refused({ at: 1, kind: "cut", from: ["main"], to: ["nobody"] })).toThrow(/nobody/);
    expect(refused(null)).toThrow(/changes\[0\] is null/);
  });
});

test.each([
  ["crash", "restart"],
  ["pause", "resume"],
] as const)("after a simultaneous %s, only the chosen node will %s", (kind, undo) => {
  for (const targets of [
    ["A", "B"],
    ["A", "follower"],
    ["leader", "follower"],
  ]) {
    const protocol: Protocol<string, null> = {
      name: "roles",
      start: (self) => self,
      onMessage: () => undefined,
      view: (self) => ({ role: self === "A" ? "leader" : "follower" }),
    };
    const faults = targets.map((node) =>
      kind === "crash" ? { kind, node, atMs: 5 } : { kind, node, atMs: 5, untilMs: 200 },
    );
    const original = simulate({
      protocol,
      nodes: 3,
      untilMs: 100,
      faults: [...faults, { kind: "crash", node: "C", atMs: 90 }],
    });
    for (const node of ["A", "B"]) {
      const { events } = withChanges(original, [{ at: 50, kind: undo, node }]).run.trace;
      expect(events.filter(({ at }) => at === 50)).toMatchObject([{ node }]);
    }
  }
});
