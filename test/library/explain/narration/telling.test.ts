/** How a run becomes stops and pictures: the sentences for faults, merging, and the lines beside a machine. */
import {
  clock,
  crash,
  cutLinks,
  delay,
  drop,
  duplicate,
  narrate,
  partition,
  pause,
  player,
  raftElection,
  raftElectionNarrator,
  sequential,
  service,
  simulate,
  tell,
} from "distlab";
import { playerModel } from "../../../../lib/draw/player/whole-model";
import type { Fault, Narrator } from "distlab";
import { expect, test } from "vitest";
import { canvas } from "../../../../lib/draw/canvas";
import { markup } from "../../../../lib/draw/element";
import type { NarratedModel } from "../../../../lib/draw/narration/node-labels";
import { splitAtNames } from "../../../../lib/draw/narration/model";
import { drawnColours } from "../../../../lib/draw/theme";
import { pictureAt } from "./transcript";

const counter = service({ state: { count: 0 }, requests: { add: (state) => ++state.count } });
const Ann = sequential(function* () {
  for (let call = 0; call < 3; call++) yield* counter.at("B").add();
});
/** Ann's requests reach B at 10, 30 and 50 ms. */
const runWith = (...faults: Fault[]) =>
  simulate({ protocol: { Ann, B: counter, C: counter }, network: { latencyMs: 10 }, faults, untilMs: 100 });
const plain: Narrator = { step: tell.loss, ending: tell.waiting };
const textsOf = ({ stops }: ReturnType<typeof narrate>): string[] => stops.map(({ text }) => text);
const [ends, waits] = ["The run ends.", "Ann still waits for an answer from B."];
const lost = "The message “add” from Ann to B is lost";
const second = { from: "Ann", to: "B", nth: 2 };
const briefly = { atMs: 2, healAtMs: 4 };

test.each<[string, Fault[], string[]]>([
  [
    "a restart",
    [crash("B", { atMs: 5, restartAtMs: 15 })],
    ["B crashes.", `${lost}: B is down.`, "B restarts.", waits],
  ],
  [
    "a caller's crash",
    [crash("Ann", { atMs: 15 })],
    ["Ann crashes.", "The message “1” from B to Ann is lost: Ann is down.", ends],
  ],
  ["a clock's jump", [clock("B", { atMs: 5, jumpMs: -3 })], ["B's clock jumps 3 ms back.", ends]],
  ["a pause", [pause("B", { atMs: 5, untilMs: 15 })], ["B pauses.", "B resumes.", ends]],
  ["a lost request", [drop({ from: "Ann", to: "B", nth: 2 })], [`${lost}.`, waits]],
  [
    "a delay on the way",
    [delay({ ...second, atMs: 21, byMs: 15 })],
    ["The message “add” from Ann to B has been delayed by 15 ms.", ends],
  ],
  [
    "a copy made on the way",
    [duplicate({ ...second, atMs: 21 })],
    ["The message “add” from Ann to B is duplicated.", ends],
  ],
  ["no delay that comes after the arrival", [delay({ ...second, atMs: 31, byMs: 15 })], [ends]],
  [
    "no delay of a message that waits at a paused node",
    [pause("B", { atMs: 25, untilMs: 35 }), delay({ ...second, atMs: 31, byMs: 15 })],
    ["B pauses.", "B resumes.", ends],
  ],
  [
    "a cut in one direction",
    [cutLinks(["C"], ["Ann", "B"], briefly)],
    [
      "Messages from C to Ann and B no longer get through.",
      "The network is repaired: C can reach Ann and B again.",
      ends,
    ],
  ],
  [
    "a cut cable that is repaired in one direction",
    [cutLinks(["C"], ["B"], briefly), cutLinks(["B"], ["C"], { atMs: 2 })],
    ["The link between B and C is cut.", "Messages from C to B get through again.", ends],
  ],
  [
    "a split in three",
    [partition([["Ann"], ["B"], ["C"]], briefly)],
    [
      "The network is cut: it separates Ann from B, and from C.",
      "The network is repaired: Ann can reach B, and C again.",
      ends,
    ],
  ],
  [
    "a cut within another",
    [partition([["Ann", "B"], ["C"]], briefly), cutLinks(["B"], ["C"], { atMs: 1 })],
    [
      "Messages from B to C no longer get through.",
      "The network is cut: it separates C from Ann and B.",
      "One cut is repaired, but another still blocks some of its links.",
      ends,
    ],
  ],
])("%s is told", (_, faults, texts) => {
  expect(textsOf(narrate(runWith(...faults), plain))).toEqual(texts);
});

test("a topic keeps its last sentence between faults, a once its first, and a window what is inside it", () => {
  const run = runWith(crash("C", { atMs: 35 }));
  const saying = (more: object): Narrator => ({
    ...plain,
    step: ({ received }) => (received?.to === "B" ? { text: `at ${received.at}`, ...more } : undefined),
  });
  expect(textsOf(narrate(run, saying({ topic: "adds" })))).toEqual(["At 30", "C crashes.", "At 50", ends]);
  expect(textsOf(narrate(run, saying({ once: "adds" })))).toEqual(["At 10", "C crashes.", ends]);
  expect(textsOf(narrate(run, saying({}), { from: 30, to: 35 }))).toEqual(["At 30", "C crashes.", waits]);
  expect(textsOf(narrate(run, { step: () => null, ending: () => "the end. it is over. " }))).toEqual([
    "The end. It is over.",
  ]);
  expect(String(player(run, { narrator: saying({}), begin: 30 }))).toMatch(/\n2\. \(30 ms\) At 30$/);
});

test("a pause ends with a resume or a crash, and a crash takes only its own node's timers", () => {
  const faults = [pause("A", { atMs: 1, untilMs: 3 }), pause("B", { atMs: 2, untilMs: 90 }), crash("B", { atMs: 4 })];
  const { steps } = narrate(simulate({ protocol: raftElection({ members: 3 }), faults, untilMs: 10 }), plain);
  expect(steps.map(({ after }) => after.nodes.filter(after.isPaused).join(""))).toEqual(["", "A", "AB", "B", ""]);
  expect([..."ABC"].filter((node) => steps.at(-1)!.after.timer(node, "election"))).toEqual(["A", "C"]);
});

test("a name stands out only as a whole word, and the longest wins", () => {
  const parts = splitAtNames("Bank 2 asks A, not Ann, N-A or the bank (EU).", ["A", "bank", "bank 2", "bank (EU)"]);
  expect(parts.map(({ lane }) => lane).filter((lane) => lane >= 0)).toEqual([2, 0, 3]);
});

test("fixed stops are sorted and checked, may name their own nodes, and show the machines' fields", () => {
  const run = runWith();
  const event = run.trace.events.findLastIndex((one) => one.kind === "deliver" && one.node === "B");
  const stops = [
    { event, text: "B adds.", nodes: ["Ann"] },
    { event: 0, text: "B waits." },
  ];
  const model = playerModel(run, { stops }) as NarratedModel;
  expect(model.narration.stops).toMatchObject([
    { at: 0, lanes: [1] },
    { at: 50, lanes: [0] },
  ]);
  expect(pictureAt(model, model.narration.stops[1]!).descriptions[1]).toBe("B: count: 3");
  const { length } = run.trace.events;
  for (const wrong of [[], [...stops, { event: length, text: "Too late." }]])
    expect(() => player(run, { stops: wrong })).toThrow(`event: 0 to ${length - 1},`);
});

const expectSvg = (svg: string, name: string): Promise<void> =>
  expect(`${svg.replaceAll("><", ">\n<")}\n`).toMatchFileSnapshot(`snapshots/${name}.svg`);

function svgAt(model: NarratedModel, sentence: RegExp, isNarrow: boolean): string {
  const stop = model.narration.stops.find(({ text }) => sentence.test(text))!;
  const { layout, shapes, descriptions } = pictureAt(model, stop, isNarrow);
  return markup(
    canvas(layout, { title: stop.text, description: descriptions.join(". ") }, new Set(drawnColours), shapes),
  );
}

test("an election is drawn with its cuts, crash, pause, timers and tally, and as numbered stops", async () => {
  const faults = [
    crash("E", { atMs: 1 }),
    pause("D", { atMs: 2, untilMs: 900 }),
    partition([["D"]], { atMs: 3 }),
    cutLinks(["A"], ["E"], { atMs: 4 }),
  ];
  const run = simulate({ protocol: raftElection({ members: 5 }), network: { latencyMs: 10 }, faults, untilMs: 320 });
  const options = { narrator: raftElectionNarrator };
  await expectSvg(svgAt(playerModel(run, options) as NarratedModel, /timer runs out/, false), "election");
  await expectSvg(player(run, options).toSvg(), "stops");
});

test.each(["wide", "narrow"])("logs, icons and long names are drawn in the %s layout", (layout) => {
  const entries = Array.from({ length: 14 }, (_, index) => String(index + 1));
  const narrator: Narrator = {
    names: { B: "the bank" },
    step: tell.call,
    ending: tell.waiting,
    machine: (node, { states }) =>
      ({
        Ann: [
          { text: "waits", timer: { setAt: 20, dueAt: 60 } },
          { text: "answers", tally: { from: ["B", "Ann"], of: 4, needed: 3 } },
        ],
        B: [
          { text: `count ${Object(states["B"]).count}`, icon: "disk" },
          { text: "locked", icon: "lock", tone: "bad" },
        ] as const,
      })[node] ?? [{ text: "12 of 14 committed", log: { entries, committed: 12 } }],
  };
  const model = playerModel(runWith(), { narrator }) as NarratedModel;
  return expectSvg(svgAt(model, /answers “2”/, layout === "narrow"), `lines-${layout}`);
});
