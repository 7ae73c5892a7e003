/** The sentence and the picture with which a page answers a change say what went differently, and nothing else. */
import { describe, expect, test } from "vitest";
import { player } from "../../../../lib/draw/player";
import type { PlayerOptions } from "../../../../lib/draw/player";
import { always } from "../../../../lib/base/protocol";
import type { Data, Protocol } from "../../../../lib/base/protocol";
import { raft, withClients } from "../../../../lib/protocols";
import { playSchedule } from "../../../../lib/verify/seeds";
import type { Move } from "../../../../lib/verify/seeds/schedule";
import { rowStore, sequential } from "../../../../lib/base/sequential";
import { simulate } from "../../../../lib/sim";
import type { Traced } from "../../../../lib/base/trace/replay";
import { explore } from "../../../../lib/verify/explore";
import { answerRequest, differencesBetween, offeredChanges } from "../../../../lib/explain/what-if";
import type { ChangedRun, RunChange } from "../../../../lib/explain/what-if";
import { judgeRescue } from "../../../../lib/explain/what-if/rescue";
import { describeFirstDifference } from "../../../../app/page/player/changed-run-text";

const nameOf = (run: Traced, options?: PlayerOptions) =>
  /data-distlab-player="(\w+)"/.exec(player(run, options).toMimeBundle()["text/html"] as string)![1]!;

function futureOf(run: Traced, change: RunChange, options?: PlayerOptions): ChangedRun {
  const answer = answerRequest({ player: nameOf(run, options), event: 0, changes: [change], show: true });
  if (answer.kind !== "changed") throw new Error(JSON.stringify(answer));
  return answer;
}

/** A tells B and C to add an item to their lists. */
const copying = (items: readonly string[]): Protocol<{ items: string[] }, { kind: "add"; item: string }> => ({
  name: "copying",
  members: ["A", "B", "C"],
  start(self, _saved, out) {
    if (self === "A") for (const to of ["B", "C"]) out.send(to, { kind: "add", item: "z" });
    return { items: self === "A" ? [...items, "z"] : [...items] };
  },
  onMessage: (state, { item }) => void state.items.push(item),
});
const has = (state: Data) => (state as { items: string[] } | null)?.items.includes("z") === true;
const notBoth = always("one copy", (world) => !(has(world.state("B")) && has(world.state("C"))) || "both have z");
const network = { latencyMs: 10 };

describe("a run that counts steps", () => {
  const system = { protocol: copying([]), properties: [notBoth] };
  const { counterexample } = explore(system);
  const to = (node: string) => ({ from: "A", to: node, nth: 1 });
  const after = (run: Traced, at: number, move: Move) => futureOf(run, { at, kind: "play", move });

  test("says that the original's violation is gone, and quotes the message", () => {
    const future = after(counterexample!, 0, { kind: "drop", ...to("C") });
    expect(future.story).toEqual(["“add z” from A to C is lost"]);
    expect(describeFirstDifference(future)).toBe(
      "If the other steps stay the same, the property “one copy” no longer fails (before, both have z).",
    );
    expect([future.turningPoints, future.model.steps.at(-1)!.at]).toEqual([[1], 1]);
  });

  test("does not take another order for a rescue, also where the failure needs a later fault", () => {
    const up = always("B is up", (world) => world.state("B") !== null || "B is down");
    const moves: Move[] = [
      { kind: "deliver", ...to("B") },
      { kind: "crash", node: "B" },
    ];
    const run = playSchedule({ ...system, properties: [up] }, { moves });
    expect(describeFirstDifference(after(run, 0, { kind: "deliver", ...to("C") }))).toBe(
      "If the other steps stay the same, the property “B is up” still fails (B is down).",
    );
  });

  test("without an original, says what has happened so far, and does not look ahead", () => {
    const future = after(playSchedule(system, { moves: [] }), 0, { kind: "deliver", ...to("B") });
    expect(describeFirstDifference(future)).toBe(
      "So far, no property fails, and there is no new answer, leader or decision.",
    );
  });
});

describe("sequential code that saves a count", () => {
  const db = rowStore({ count: 0 }).at("db");
  const ann = sequential(function* () {
    yield* db.save({ count: 1 });
  });
  const run = simulate({ protocol: { ann, db: rowStore({ count: 0 }) }, network, untilMs: 200 });

  test("that a crashed node hears no answer is not the news", () => {
    expect(futureOf(run, { at: 1, kind: "crash", node: "ann" }).differences.slice(0, 2)).toMatchObject([
      { text: "The other nodes reach the same result as before." },
      { text: "ann's “db.save” gets no answer." },
    ]);
  });

  test("both runs are drawn with the cell's `hide` and `values`", () => {
    const options = { hide: ["ok"], values: ["count"] };
    const { model, before } = futureOf(run, { at: 1, kind: "clock", node: "db", byMs: 5 }, options);
    for (const { layout } of [model, before!]) {
      expect(layout.arrows).toHaveLength(1);
      expect(JSON.stringify(layout)).toContain("count = 1");
    }
  });
});

describe("replicas", () => {
  const lists = copying(["a", "b", "c"]);
  const run = simulate({ protocol: lists, network });

  test("no longer agree, or now agree, and only the item that differs is named", () => {
    const future = futureOf(run, { at: 1, kind: "drop", message: 2 });
    expect(future.story).toEqual(["“add z” from A to C is lost at 1 ms"]);
    expect(describeFirstDifference(future)).toBe(
      "A, B and C no longer agree on “items”: C ends with z missing from “items”.",
    );
    const twice = simulate({
      protocol: lists,
      network,
      faults: [{ kind: "duplicate", from: "A", to: "C", nth: 1, afterMs: 1 }],
    });
    expect(twice.states["C"]).toEqual({ items: ["a", "b", "c", "z", "z"] });
    expect(differencesBetween(twice, run)[0]!.text).toMatch(/^A, B and C now agree on “items”: C ends/);
  });

  test("what one of them holds does not follow “the same answers”", () => {
    const clients = { Sam: { operations: [{ kind: "put", key: "seat", value: "Sam" } as const] } };
    const protocol = withClients(raft({ members: 3, firstLeader: "A" }), clients);
    const healthy = simulate({ protocol, network, untilMs: 140 });
    const future = futureOf(healthy, { at: 1, kind: "cut", from: ["A"], to: ["C"] });
    expect(describeFirstDifference(future)).toMatch(/^Clients get the same answers as before/);
    expect(describeFirstDifference(future)).not.toContain(" = ");
    expect(future.differences.map(({ text }) => text).join()).toContain("log = ");
  });

  test("but a single server's data does", () => {
    const protocol: Protocol<{ orders: number }, { kind: "order" | "ok" }> = {
      name: "shop",
      members: ["Ann", "shop"],
      start(self, _saved, out) {
        if (self === "Ann") {
          out.invoke("order");
          out.send("shop", { kind: "order" });
        }
        return { orders: 0 };
      },
      onMessage(state, { kind }, from, out) {
        if (kind === "ok") out.complete("done");
        else if (++state.orders === 1) out.send(from, { kind: "ok" });
      },
    };
    const once = simulate({ protocol, network, untilMs: 500 });
    expect(describeFirstDifference(futureOf(once, { at: 1, kind: "duplicate", message: 1 }))).toMatch(
      /but shop ends with orders = 2/,
    );
  });

  test("no difference is marked before the change", () => {
    const elected = simulate({
      protocol: raft({ members: 3, firstLeader: "A" }),
      network,
      untilMs: 900,
      faults: [{ kind: "cut", from: ["A"], to: ["B", "C"], atMs: 100 }],
    });
    const { differences } = futureOf(elected, { at: 110, kind: "heal", cut: 0 });
    expect(differences.length).toBeGreaterThan(1);
    expect(differences.filter(({ at }) => at < 110)).toEqual([]);
  });
});

describe("a run that fails", () => {
  const run = simulate({ protocol: copying([]), network, properties: [notBoth] });

  test("another failure is not called the same one", () => {
    const verdict = judgeRescue(run, { C: "nobody can read" });
    const future = futureOf(run, { at: 1, kind: "crash", node: "C" }, { verdict });
    expect(future.verdict!.text).toBe("It fails in another way, at 1 ms: C is down, so nobody can read");
    expect(describeFirstDifference(future)).toBe("This failure replaces the original one (before, both have z).");
  });

  test("offers no change once it is over, nor does one that has fallen silent, unless a node can come back", () => {
    const crash = [{ kind: "crash", node: "C", atMs: 1 }] as const;
    const [silent, down] = [[], crash].map((faults) => simulate({ protocol: copying([]), network, faults }));
    const last = ({ trace }: Traced) => trace.events.length - 1;
    for (const over of [run, silent!]) {
      expect(offeredChanges(over, last(over))).toEqual([]);
      expect(answerRequest({ player: nameOf(over), event: last(over) })).toMatchObject({ kind: "refused" });
    }
    expect(offeredChanges(down!, last(down!))).toContainEqual({ at: 11, kind: "restart", node: "C" });
  });
});
