/** A fault that a run never comes to is named in its notes: the run shows nothing about it. */
import { describe, expect, test } from "vitest";
import { clock, crash, delay, drop, duplicate, linkFault, partition, pause, restart, simulate } from "../../../lib/sim";
import type { Fault } from "../../../lib/sim";
import { stream } from "./small";

const notesOf = (faults: readonly Fault[], more: object = {}): readonly string[] =>
  simulate({ protocol: stream(4, 10), untilMs: 1000, faults, ...more }).notes;

describe("a fault that would begin after the run's end", () => {
  const when = { atMs: 5000, untilMs: 6000 };
  test.each([
    ["partition", partition([["A"], ["B"]], { atMs: 5000 })],
    ["crash", crash("A", { atMs: 5000 })],
    ["pause", pause("A", when)],
    ["clock", clock("A", { atMs: 5000, skewMs: 1 })],
    ["linkFault", linkFault("A", "B", { ...when, loss: 1 })],
    ["drop", drop({ from: "A", to: "B", nth: 1, atMs: 5000 })],
  ])("%s", (name, fault) => {
    expect(notesOf([fault])).toEqual([
      expect.stringMatching(new RegExp(`^${name}\\(.*atMs: 5000.*\\) never began: the run ends at 1000 ms$`)),
    ]);
  });

  test("of two, only the one that is too late", () => {
    const faults = [crash("A", { atMs: 1000 }), restart("A", { atMs: 1001 })];
    expect(notesOf(faults)).toEqual(['restart("A", { atMs: 1001 }) never began: the run ends at 1000 ms']);
  });
});

test("a step that a node never makes, and a message that is never sent", () => {
  const faults = [
    crash("B", { event: 9, effects: 0 }),
    drop({ from: "A", to: "B", nth: 5 }),
    delay({ from: "B", to: "A", nth: 1, byMs: 1 }),
  ];
  expect(notesOf(faults)).toEqual([
    'crash("B", { event: 9, effects: 0 }) never began: B handled only 5 events',
    'drop({ from: "A", to: "B", nth: 5 }) never began: A sent only 4 messages to B',
    'delay({ from: "B", to: "A", nth: 1, byMs: 1 }) never began: B sent only 0 messages to A',
  ]);
  // Where the run was ended before, there might have been more.
  expect(notesOf(faults, { until: () => true })).toEqual([]);
});

test("what happened has no note", () => {
  const faults = [
    crash("B", { event: 5, effects: 0 }),
    duplicate({ from: "A", to: "B", nth: 4 }),
    clock("A", { skewMs: 1 }),
  ];
  expect(notesOf(faults)).toEqual([]);
});

test("a partition loses what is sent or would arrive while it lasts, and nothing else", () => {
  const arrived = (atMs: number, healAtMs: number): number => {
    const faults = [partition([["A"], ["B"]], { atMs, healAtMs })];
    return simulate({ protocol: stream(1, 100), network: { latencyMs: 50 }, faults }).counts.delivered;
  };
  // Sent at 100 ms, it arrives at 150 ms.
  expect([arrived(90, 110), arrived(120, 130), arrived(140, 160), arrived(160, 170)]).toEqual([0, 1, 0, 1]);
});
