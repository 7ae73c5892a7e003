/** Controls in a chapter: what their outputs hold, what stays while a cell is redrawn, and how many redraws there are. */
import { describe, expect, test, vi } from "vitest";
import {
  controlAt,
  controlsIn,
  mergeRerunOutputs,
  mergeControlChanges,
  withControlValue,
} from "../../../app/page/model/control";
import { controlMime } from "../../../app/notebook/display";
import { merge } from "../../../app/notebook/merge";
import type { Cell, Output } from "../../../app/notebook/notebook";
import { ChapterDocument } from "../../../app/page/state/chapter/document";
import { RedrawScheduler } from "../../../app/page/state/running/rerun-on-control";
import type { Json } from "../../../app/notebook/json";

const slider = (value: number, more: Record<string, Json> = {}): Output => ({
  kind: "display",
  data: { [controlMime]: { control: "slider", initial: 3, value, min: 0, max: 9, step: 1, ...more } },
  metadata: {},
});
const text = (words: string): Output => ({ kind: "stream", name: "stdout", text: words });

describe("a control in a notebook that may come from anywhere", () => {
  test.each([
    ["a slider", { value: 4 }, { kind: "slider", value: 4, min: 0, max: 9, unit: "", label: null }],
    ["no range", { min: 9 }, null],
    ["no step", { step: 0 }, null],
    ["a value that is no number", { value: "<b>" }, null],
    ["another kind", { control: "button" }, null],
    ["a choice", { control: "choice", options: [3, 4] }, { kind: "choice", options: [3, 4] }],
    ["a choice of nothing", { control: "choice", options: null }, null],
  ])("%s", (_what, more, control) => {
    const found = controlAt([slider(3, more as Record<string, Json>)], 0);
    if (control === null) expect(found).toBeNull();
    else expect(found).toMatchObject(control);
  });
});

describe("a merge of two tabs' results", () => {
  const cell = (first: number, second: number, words: string, source = "code"): Cell => {
    const outputs = [slider(first), slider(second, { max: 20 }), text(words)];
    return { id: "a", kind: "code", source, metadata: {}, outputs, executionCount: 1 };
  };
  const notebook = (one: Cell) => ({ cells: [one], metadata: {}, formatMinor: 5 });

  test.each([
    ["takes the result of the side that has moved", cell(3, 3, "mine"), cell(5, 3, "theirs"), cell(5, 3, "theirs")],
    ["keeps a move of each side", cell(4, 3, "mine"), cell(3, 6, "theirs"), cell(4, 6, "mine")],
    ["keeps my value where both have moved one control", cell(4, 3, "mine"), cell(5, 3, "theirs"), cell(4, 3, "mine")],
    ["keeps a move beside an edit", cell(4, 3, "mine"), cell(3, 3, "theirs", "new"), cell(4, 3, "theirs", "new")],
  ])("%s", (_what, mine, theirs, merged) => {
    expect(merge([cell(3, 3, "old")], notebook(mine), notebook(theirs), mergeControlChanges).notebook.cells).toEqual([
      merged,
    ]);
  });
});

describe("what a cell shows while it runs again", () => {
  const shown = [slider(5), text("old"), text("rest")];

  test("old outputs stay until new ones take their places", () => {
    expect(mergeRerunOutputs(shown, [])).toEqual(shown);
    expect(mergeRerunOutputs(shown, [slider(5), text("new")])).toEqual([slider(5), text("new"), text("rest")]);
  });

  test("a control keeps the reader's value, and its place in memory; another control is another one", () => {
    const given = [slider(4)];
    expect(mergeRerunOutputs(shown, [slider(4)], given)[0]).toBe(shown[0]);
    expect(mergeRerunOutputs(shown, [slider(4, { max: 20 })])[0]).toEqual(slider(4, { max: 20 }));
  });

  test("a control from a saved notebook is known again, though its fields have another order there", () => {
    const { data } = slider(7) as Extract<Output, { kind: "display" }>;
    const fields = Object.entries(data[controlMime] as object).toReversed();
    const saved: Output = { kind: "display", data: { [controlMime]: Object.fromEntries(fields) }, metadata: {} };
    expect(mergeRerunOutputs([saved], [slider(4)], [slider(4)])[0]).toBe(saved);
  });
});

test("where a kernel does not know controls, they show the value that it ran with", () => {
  expect(mergeRerunOutputs([slider(5)], [slider(3)])).toEqual([slider(3)]);
});

describe("redraws", () => {
  const make = (more: Record<string, Json> = {}) => {
    const document = new ChapterDocument();
    const cell = { id: "k", kind: "code", source: "", metadata: {}, executionCount: 1 } as const;
    document.notebook.value = { cells: [{ ...cell, outputs: [slider(3, more)] }], metadata: {}, formatMinor: 5 };
    const seen: unknown[] = [];
    const ends: (() => void)[] = [];
    const run = (): Promise<void> => {
      seen.push(controlsIn(document.cell("k")!.outputs)[0]!["value"]);
      return new Promise((resolve) => void ends.push(resolve));
    };
    const end = vi.fn<() => boolean>(() => (ends.at(-1)!(), true));
    const next = async (): Promise<void> => {
      ends.at(-1)!();
      await new Promise((resolve) => setTimeout(resolve));
    };
    return {
      redraw: new RedrawScheduler(document, { run, abortDependent: end, onSettled: () => undefined }),
      seen,
      next,
      end,
    };
  };

  test("at most one waits, and it has the newest value", async () => {
    const { redraw, seen, next } = make();
    for (const value of [4, 5, 6, 7]) redraw.setControl("k", 0, value, true);
    await next();
    redraw.setControl("k", 0, 7, false);
    await next();
    expect(seen).toEqual([4, 7]);
  });

  test("a control for slow cells waits until it is let go", async () => {
    const { redraw, seen, next } = make({ onRelease: true });
    for (const value of [4, 5]) redraw.setControl("k", 0, value, true);
    expect(seen).toEqual([]);
    redraw.setControl("k", 0, 5, false);
    await next();
    expect(seen).toEqual([5]);
  });

  test("one that never ends is ended for a newer value, and only then", async () => {
    vi.useFakeTimers();
    const { redraw, seen, end } = make();
    redraw.setControl("k", 0, 4, false);
    await vi.advanceTimersByTimeAsync(5000);
    expect(end).not.toHaveBeenCalled();
    redraw.setControl("k", 0, 5, false);
    await vi.advanceTimersByTimeAsync(10);
    expect(end).toHaveBeenCalledOnce();
    expect(seen).toEqual([4, 5]);
    vi.useRealTimers();
  });

  test("a control that is gone, or has its value already, starts nothing", () => {
    const { redraw, seen } = make();
    redraw.setControl("k", 0, 3, false);
    redraw.setControl("k", 1, 4, false);
    redraw.setControl("gone", 0, 4, false);
    expect(seen).toEqual([]);
    expect(withControlValue([text("a")], 0, 4)).toEqual([text("a")]);
  });
});
