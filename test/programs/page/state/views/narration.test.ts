/** The sentence, the buttons and the thing to try around a narrated run, and the pace between two sentences. */
// @vitest-environment-options { "ownProcess": "narration" }
import { attributes, click, texts } from "./dom";
import { expect, test, vi } from "vitest";
import { PlayerStory } from "../../../../../app/page/player/narration";
import type { PlayerModel } from "../../../../../lib/draw/player/model";
import { nodeColour } from "../../../../../lib/draw/theme";

const stops = [
  { step: 0, at: 0, text: "Ann waits.", lanes: [0], arrows: [] },
  { step: 3, at: 40, text: "Bob hears from Ann.", lanes: [1], arrows: [0, 1] },
  { step: 4, at: 64.6, text: "Ann gives up.", lanes: [0], arrows: [] },
  { step: 4, at: 200, text: "Nothing was paid.", lanes: [], arrows: [] },
] as const;

const modelOf = (isMet = false, more: Partial<PlayerModel> = {}): PlayerModel =>
  ({
    time: "ms",
    picture: "machines",
    steps: [0, 10, 25.2, 40, 64.6].map((at, index) => ({ at, y: 100 * index, text: `event ${index}` })),
    layout: { lanes: [{ colour: 2 }, { colour: 3 }], arrows: [{ sent: 2 }, { sent: 1 }] },
    narration: {
      rules: ["Ask once.", "Then wait."],
      names: ["Ann", "Bob"],
      stops,
      challenge: { text: "Pay.", isMet, isEarned: isMet, actions: ["delay"], stop: 1 },
    },
    ...more,
  }) as unknown as PlayerModel;

function open(original = modelOf(), isChangeable = true) {
  const actions = {
    move: vi.fn<() => void>(),
    toggleDetails: vi.fn<() => void>(),
    beginTask: vi.fn<() => void>(),
    keepGoing: vi.fn<() => void>(),
    isChangeable,
  };
  const story = new PlayerStory(original, actions);
  document.body.replaceChildren(story.head, story.foot);
  const goTo = (place: number, model = original): void => {
    story.stop = stops[place]!;
    story.show(model, story.stop.step, 100 * story.stop.step);
  };
  goTo(0);
  return { story, original, actions, goTo };
}

const words = (): readonly string[] => texts(".dln-sentence, .dln-place");

test("each stop has its sentence, number and time, also where two share a step", () => {
  const { goTo, actions } = open();
  expect(texts(".dln-rules p, li")).toEqual(["Ask once.", "Then wait.", ...stops.map(({ text }) => text)]);
  const seen = stops.map(({ text }, place) => {
    goTo(place);
    expect(texts(".dln-sentence[data-speaks=polite]:not(.is-between), .is-pictured")).toEqual([text, text]);
    return texts("[aria-disabled=false], .dln-place").join(", ");
  });
  expect(seen).toEqual([
    "Next, 1 of 4 · at 0 ms",
    "Back, Next, 2 of 4 · at 40 ms",
    "Back, Next, 3 of 4 · at 65 ms",
    "Back, 4 of 4 · at 200 ms",
  ]);
  for (const button of ["Back", "Next"]) click(button);
  expect(actions.move.mock.calls).toEqual([[-1], [1]]);
});

test("only the nodes that a sentence is about stand out, in their colours", () => {
  open().goTo(1);
  expect(texts(".dln-sentence b")).toEqual(["Bob"]);
  expect(attributes(".dln-sentence b", "style")).toEqual([`color:var(--dl-${nodeColour(3)})`]);
});

test("between two stops the step's caption is shown, and the buttons lead to the nearest stops", () => {
  const { story, original } = open();
  story.show(original, 2, 200);
  expect([words(), attributes(".is-between", "data-speaks")]).toEqual([["event 2", "at 25 ms"], ["off"]]);
  expect([story.neighbour(-1), story.neighbour(1)]).toEqual([stops[0], stops[1]]);
  story.show(original, 3, 310);
  expect([story.neighbour(-1), story.stop, story.neighbour(1)]).toEqual([stops[1], undefined, stops[2]]);
  story.show(original, 4, 400);
  expect(story.stop).toBe(stops[2]);
});

test("the way to a stop slows down or speeds up so that its messages travel for 0.9 seconds", () => {
  const { story, original } = open();
  expect(story.setOut(stops[1])).toBe(true);
  // The first message is sent after a quarter of the time, which takes 1.2 × √¼ seconds.
  expect([0.3, 0.3, 0.45, 0.42].map((seconds) => story.travel(seconds)?.toFixed(1))).toEqual([
    "5.0",
    "10.0",
    "25.0",
    "39.0",
  ]);
  story.show(original, 3, 300);
  expect([words(), story.neighbour(-1), story.neighbour(1)]).toEqual([["Ann waits.", "at 40 ms"], stops[0], stops[1]]);
  expect(story.travel(0.04)).toBeUndefined();
});

test("a way without messages takes 1.2 seconds, and there is none to a stop of the same step", () => {
  const { story, goTo } = open();
  goTo(2);
  expect(story.setOut(stops[3])).toBe(false);
  goTo(1);
  story.setOut(stops[2]);
  expect([story.travel(0.6), story.travel(0.61)]).toEqual([expect.closeTo(52.3), undefined]);
});

test("the thing to try appears at the last stop and stays, and its success follows the run that is shown", () => {
  const { goTo, original } = open();
  const solved = modelOf(true);
  const at = (place: number, model: PlayerModel) => (
    goTo(place, model),
    [...texts(".dln-try span"), texts(".is-met").length]
  );
  expect([at(2, original), at(3, original), at(1, solved), at(3, solved), at(0, original)]).toEqual([
    ["", 0],
    ["Pay.", 0],
    ["✓ That does it. Press Next to see why.", 1],
    ["✓ You did it: Pay.", 1],
    ["Pay.", 0],
  ]);
});

test("a changed run brings its own sentences, and the thing to try at once", () => {
  open().goTo(0, modelOf(false, { narration: { ...modelOf().narration!, stops: [stops[0], stops[3]] } }));
  expect(texts("li, .dln-place, .dln-try span")).toEqual([
    "Ann waits.",
    "Nothing was paid.",
    "1 of 2 · at 0 ms",
    "Pay.",
  ]);
});

test("Try it goes to the task's stop and names its actions, and a result that came otherwise earns no praise", () => {
  const { goTo, actions, original } = open();
  goTo(3);
  click("Try it");
  goTo(1);
  expect([actions.beginTask.mock.calls, texts(".dln-hint")]).toEqual([
    [[1]],
    ["Here or at a later stop, click a message to delay it."],
  ]);
  const narration = original.narration!;
  const unearned = { ...original, narration: { ...narration, challenge: { ...narration.challenge!, isMet: true } } };
  goTo(3, unearned);
  expect(texts(".dln-try > *")).toEqual(["Try again", expect.stringMatching(/^That has the same result/)]);
  open(unearned).goTo(3);
  expect(texts(".dln-try span")).toEqual(["The thing to try needs the original settings and code."]);
});

test("the last stop of a story that has not settled offers Keep going", () => {
  const { goTo, actions } = open(modelOf(false, { narration: { ...modelOf().narration!, isUnsettled: true } }));
  click("Next");
  goTo(3);
  click("Keep going");
  expect([actions.move.mock.calls, actions.keepGoing.mock.calls]).toEqual([[[1]], [[]]]);
});

test("the hint and the time fit the picture, and a run that cannot be changed invites nothing", () => {
  open();
  expect(texts(".dln-hint")[0]).toMatch(/^Click a machine to crash it/);
  const { picture: _, ...onDiagram } = modelOf(false, { time: "steps" });
  open(onDiagram).goTo(1);
  expect(texts(".dln-place, .dln-hint")).toEqual([
    "2 of 4 · step 40",
    expect.stringMatching(/^Click a machine's line to crash it, or a link \(the gap between two lines\) to cut it/),
  ]);
  open(modelOf(), false).goTo(3);
  expect(texts(".dln-hint, .dln-try")).toEqual([]);
});
