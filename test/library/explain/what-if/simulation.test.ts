/** Another future of a simulation: what came before stays as it was, and the change takes effect. */
import { describe, expect, test } from "vitest";
import { simulate } from "../../../../lib/sim";
import type { Run } from "../../../../lib/sim";
import { whatIf } from "../../../../lib/explain/what-if";
import { eventsOf, stream, ticker } from "../../sim/small";

describe("a change takes effect", () => {
  const run = simulate({ protocol: stream(5, 100), network: { latencyMs: 40 } });
  const sent = (number: number) => run.trace.events.findIndex((event) => event.kind === "send" && event.id === number);
  const arrived = (other: Run) => eventsOf(other, "deliver", "B").map(({ id, at }) => [id, at]);

  test("a message that is dropped half-way is lost then, and not when it was sent", () => {
    const { run: other, atMs } = whatIf(run, sent(2), { kind: "drop", message: 2 });
    expect(eventsOf(other, "lose")).toMatchObject([{ id: 2, at: atMs, why: "drop" }]);
    expect(atMs).toBeGreaterThan(200);
    expect(arrived(other).map(([id]) => id)).toEqual([1, 3, 4, 5]);
  });
  test("a message that is delayed twice is later by both", () => {
    const once = whatIf(run, sent(2), { kind: "delay", message: 2, byMs: 30 });
    const twice = whatIf(once.run, sent(2), { kind: "delay", message: 2, byMs: 30 });
    expect(arrived(twice.run)).toEqual([
      [1, 140],
      [2, 300],
      [3, 340],
      [4, 440],
      [5, 540],
    ]);
  });
  test("a copied message arrives twice", () => {
    const { run: other } = whatIf(run, sent(2), { kind: "duplicate", message: 2 });
    expect(arrived(other).slice(0, 3)).toEqual([
      [1, 140],
      [2, 240],
      [2, 241],
    ]);
  });
  test("a node that the reader crashes stays down until the reader restarts it", () => {
    const planned = simulate({
      protocol: ticker,
      faults: [{ kind: "crash", node: "A", atMs: 55, restartAtMs: 65 }],
      untilMs: 200,
    });
    const third = planned.trace.events.findIndex((event) => event.kind === "timer" && event.at === 30);
    const down = whatIf(planned, third, { kind: "crash", node: "A" });
    expect(eventsOf(down.run, "timer", "A")).toHaveLength(3);
    const again = whatIf(down.run, down.run.trace.events.length - 1, { kind: "restart", node: "A" });
    expect(eventsOf(again.run, "timer", "A").length).toBeGreaterThan(10);
    expect(again.run.states["A"]).toEqual({ ticks: eventsOf(again.run, "timer", "A").length });
  });
});

test("what is not possible at that moment is refused by name", () => {
  const run = simulate({ protocol: stream(2, 100), network: { latencyMs: 40 } });
  const last = run.trace.events.length - 1;
  expect(() => whatIf(run, last, { kind: "drop", message: 1 })).toThrow(
    /message is 1; it must be the id of a message on its way/,
  );
  expect(() => whatIf(run, last, { kind: "restart", node: "A" })).toThrow(/node is .*A.*down/);
  expect(() => whatIf(run, last, { kind: "crash", node: "Z" })).toThrow(/node is .*Z.*A, B/);
  expect(() => whatIf(run, 9999, { kind: "crash", node: "A" })).toThrow(/event is 9999/);
});
