/** What a reader must find in a drawing without a click. */
import { expect, test } from "vitest";
import { always, chart, explore, playSchedule, raftElection, sequential, service, simulate } from "distlab";
import type { Move } from "distlab";
import { planOf } from "../../../lib/draw/space-time";
import type { SpaceTimeOptions } from "../../../lib/draw/space-time";
import { layoutOf } from "../../../lib/draw/space/coordinates";

const storage = service({
  state: { numbers: [4710], log: "" },
  requests: {
    write(state, { number }: { number: number; token: number }) {
      state.numbers.push(number);
      return "written";
    },
  },
});
const writing = (times: number, sleepMs = 0) => ({
  A: sequential(function* (node) {
    for (let done = 0; done < times; done++) {
      yield* storage.at("storage").write({ number: 4711, token: 34 });
      yield* node.sleep(sleepMs);
    }
  }),
  storage,
});
const runOf = (times: number, sleepMs = 0) =>
  simulate({ protocol: writing(times, sleepMs), network: { latencyMs: 10 }, untilMs: 60_000 });
const labelsOf = (times: number, options: SpaceTimeOptions) =>
  layoutOf(planOf(runOf(times), options)).labels.map(({ text }) => text);

test("long values and messages are written in full where there is room, and cut elsewhere", () => {
  const whole = ["numbers = [4710, 4711, 4711]", "write number 4711 token 34"];
  expect(labelsOf(2, { values: ["numbers"] })).toEqual(expect.arrayContaining(whole));
  expect(labelsOf(1, { width: 240, label: () => "a message with a name that is quite long" }).join()).toContain("…");
});

test("a result that is a word stands alone, and an empty text is a dash", () => {
  expect(labelsOf(1, { values: ["log"] })).toEqual(expect.arrayContaining(["written", "log = –"]));
});

test("a repeated message is named each time among few arrows, and seldom among many", () => {
  const named = (times: number) => labelsOf(times, {}).filter((text) => text === "write").length;
  expect(named(3)).toBe(3);
  expect(named(30)).toBeLessThan(10);
});

test("a violated property is not stated as if it were true", () => {
  const properties = [
    always<{ numbers: number[] }>("one number", (world) => world.state("storage")!.numbers.length < 2),
  ];
  const { notes, labels } = layoutOf(planOf(explore({ protocol: writing(1), properties }).counterexample!, {}));
  expect(notes[0]!.text).toBe("Violated: one number");
  expect(labels.map(({ text }) => text)).toContain("Violated: one number");
});

test("a long quiet time is given in seconds, to fit the margin", () => {
  expect(layoutOf(planOf(runOf(2, 44_000), {})).cuts.map(({ text }) => text)).toContain("+44 s");
});

test("small numbers on a logarithmic axis keep their digits", () => {
  const rows = [0.4, 0.0003].map((y, x) => ({ x, y }));
  expect(chart.line(rows, { x: "x", y: { field: "y", scale: "log" } }).toSvg()).toContain(">0.001<");
});

test("the title of the axis makes room for the number on a bar of full height", () => {
  /** The baseline of the last label with this text, in the chart of one bar. Smaller is higher. */
  function baselineOf(text: string, y: number): number {
    const svg = chart.bar([{ x: "a", y }], { x: "x", y: "y" }).toSvg();
    return Number([...svg.matchAll(new RegExp(`,([-\\d.]+)\\)"[^>]*>${text}<`, "g"))].at(-1)![1]);
  }
  const lineHeight = 14;
  expect(baselineOf("y", 100)).toBeLessThan(baselineOf("100", 100) - lineHeight);
  expect(baselineOf("y", 93)).toBeGreaterThan(baselineOf("y", 100));
});

test.each([360, 420, 480, 780])("at a width of %i, a role's label covers no other node's line", (width) => {
  const moves: Move[] = [
    { kind: "timer", node: "C", timer: "election" },
    { kind: "deliver", from: "C", to: "B", nth: 1 },
    { kind: "deliver", from: "B", to: "C", nth: 1 },
  ];
  const run = playSchedule({ protocol: raftElection({ members: 3 }) }, { moves });
  const { labels, lanes } = layoutOf(planOf(run, { width }));
  expect(labels.find(({ text }) => text === "leader · term 1")!.x).toBeGreaterThan(lanes[1]!.x);
});
