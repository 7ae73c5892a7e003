/**
 * A chapter's runs on a stub kernel, while a reader runs cells and moves two sliders at seeded times: a run that was
 * asked for ends visibly, no change of a control is lost, and a slider says nothing about kernels.
 */
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { assertProperty } from "./seeds";
import { bad, beginAnew, inTurn, openTab, reads, settle, shownBy, sourceOf, StubKernel } from "./stubs";
import { setSource } from "../../../../app/page/model/cell-operations";
import { storedOriginOf } from "../../../../app/page/state/running/origins";
import { deleteCell, performCommand } from "../../../../app/page/state/chapter/commands";

type Step = { readonly after: number } & ({ readonly run: string } | { readonly move: string; readonly to: number });

/** Plays the steps, and lets everything end. */
async function played(steps: readonly Step[], kernel: StubKernel) {
  beginAnew();
  const chapter = await openTab(kernel);
  for (const step of steps) {
    await vi.advanceTimersByTimeAsync(step.after);
    if ("run" in step) chapter.run(step.run);
    else chapter.redraw.setControl(step.move, 0, step.to, false);
  }
  await settle();
  await chapter.close();
  return { chapter, shown: (id: string) => shownBy(chapter, id) };
}

const after = fc.constantFrom(0, 10, 500, 2020, 3000);
const stepsWith = (values: readonly number[], runnable: readonly string[]) =>
  fc.array<Step>(
    fc.oneof(
      fc.record({ after, run: fc.constantFrom(...runnable) }),
      fc.record({ after, move: fc.constantFrom("a", "b"), to: fc.constantFrom(...values) }),
    ),
    { maxLength: 7 },
  );
const kernels = fc.tuple(fc.boolean(), fc.array(fc.constantFrom(5, 400, 5000), { minLength: 1, maxLength: 6 }));
const kernelOf = ([isShared, times]: readonly [boolean, readonly number[]]) => new StubKernel(isShared, inTurn(times));

test("a run that was asked for ends visibly, also beside a slider whose cell fails", async () => {
  const property = fc.property(stepsWith([1, 2, bad], ["other"]), kernels, async (steps, made) => {
    const kernel = kernelOf(made);
    const { chapter, shown } = await played(steps, kernel);
    expect(kernel.interrupted.filter((id) => id === "other" || id === "base")).toEqual([]);
    const wasAsked = steps.some((step) => "run" in step);
    expect(chapter.runner.runs.peek().get("other")).toEqual(
      wasAsked ? expect.objectContaining({ kind: "done", outcome: "ok" }) : undefined,
    );
    expect(shown("other")).toEqual(["0"]);
  });
  await assertProperty(property);
});

test("no change of a control is lost, and nothing is said about kernels", async () => {
  const property = fc.property(stepsWith([0, 1, 2], Object.keys(reads)), kernels, async (steps, made) => {
    const { chapter, shown } = await played(steps, kernelOf(made));
    const last = (id: string) => steps.flatMap((step) => ("move" in step && step.move === id ? [step.to] : [])).at(-1);
    expect([shown("ofA"), shown("ofB")]).toEqual([[String(last("a") ?? 0)], [String(last("b") ?? 0)]]);
    expect(chapter.notices.peek()).toEqual([]);
    const runs = chapter.runner.runs.peek();
    expect(steps.filter((step) => "run" in step && runs.get(step.run)?.kind !== "done")).toEqual([]);
    expect([...runs.values()].filter(({ kind }) => kind !== "done")).toEqual([]);
    expect(chapter.runner.batch.peek()).toBeNull();
  });
  await assertProperty(property);
});

test("a cell that never ends with the old value is ended for the new one, without a word", async () => {
  const times = [5, 1e9];
  const kernel = new StubKernel(false, () => times.shift() ?? 5);
  const moves = [1, 2].map((to) => ({ after: 100, move: "a", to }));
  const { chapter, shown } = await played(moves, kernel);
  expect([kernel.interrupted, shown("ofA"), chapter.notices.peek()]).toEqual([["ofA"], ["2"], []]);
});

const moments = [true, false].flatMap((isShared) => [10, 110, 210].map((wait) => ({ isShared, wait })));

// After 10 ms the kernel is given the imports, after 110 the cell is on its way, after 210 it runs.
test.each(moments)("an interrupt $wait ms after Run ends an endless cell (shared: $isShared)", async (moment) => {
  beginAnew();
  const chapter = await openTab(new StubKernel(moment.isShared, () => 1e9, 100));
  void chapter.runner.run(["other", "ofA"], { imports: 'import { slider } from "distlab";', namesToForget: [] });
  await vi.advanceTimersByTimeAsync(moment.wait);
  expect(chapter.runner.runs.peek().get("other")?.kind).toBe("running");
  void chapter.runner.interrupt();
  await settle();
  const outcome = "aborted";
  expect([...chapter.runner.runs.peek()]).toEqual([["other", expect.objectContaining({ kind: "done", outcome })]]);
  expect(shownBy(chapter, "other")).toEqual([moment.wait < 100 ? "0" : "Interrupted"]);
  await chapter.close();
});

test("the cells behind a queued cell that is deleted still get their imports", async () => {
  beginAnew();
  const kernel = new StubKernel(true, () => 100);
  const [chapter, prepare] = [await openTab(kernel), vi.spyOn(kernel, "executeSilently")];
  void chapter.runner.run(["base"]);
  void chapter.runner.run(["a", "b"], { imports: "the imports", namesToForget: [] });
  deleteCell(chapter, "a");
  await settle();
  expect(prepare).toHaveBeenCalledWith("the imports");
  await chapter.close();
});

test("a cell waits from the moment of Run, before its plan is made", async () => {
  beginAnew();
  const chapter = await openTab(new StubKernel(true, () => 100));
  chapter.run("other");
  expect(chapter.runner.runs.peek().get("other")).toEqual({ kind: "queued" });
  await settle();
  await chapter.close();
});

test.each([
  { state: "running", milliseconds: 1e9, note: "stopped" },
  { state: "finished", milliseconds: 5, note: "done" },
])("undo brings back a $state cell with its output and status, and ends its notice", async (run) => {
  beginAnew();
  const timesAbove = [5];
  const chapter = await openTab(new StubKernel(true, () => timesAbove.shift() ?? run.milliseconds));
  chapter.run("other");
  await vi.advanceTimersByTimeAsync(500);
  const { outputs } = chapter.document.cell("other")!;
  chapter.document.select("other");
  performCommand(chapter, "delete");
  expect([chapter.runner.runs.peek().has("other"), chapter.notices.peek().length]).toEqual([false, 1]);
  performCommand(chapter, "undo");
  await settle();
  expect(chapter.document.cell("other")!.outputs).toEqual(outputs);
  const note = chapter.freshness.outdatedReasons.peek().get("other") ?? chapter.runner.runs.peek().get("other");
  expect(note?.kind).toBe(run.note);
  expect([chapter.runner.pending, chapter.notices.peek()]).toEqual([[], []]);
  await chapter.close();
});

test("a chapter's first run does not wait for the analysis of all its cells, which follows it", async () => {
  beginAnew();
  const chapter = await openTab(new StubKernel(true, () => 5000));
  const isAnalysed = () => storedOriginOf(chapter.document.cell("ofB")!) !== undefined;
  chapter.run("other");
  await vi.advanceTimersByTimeAsync(9000);
  expect(chapter.runner.pending).toEqual(["other"]);
  expect(isAnalysed()).toBe(false);
  await settle();
  expect(isAnalysed()).toBe(true);
  await chapter.close();
});

test("an edit during a chapter's first run marks its results before that run ends", async () => {
  beginAnew();
  const chapter = await openTab(new StubKernel(true, () => 5000));
  chapter.run("ofA");
  await vi.advanceTimersByTimeAsync(6000);
  chapter.document.change((notebook) => setSource(notebook, "base", sourceOf("base", 1)));
  await vi.advanceTimersByTimeAsync(1000);
  expect(chapter.runner.pending).toEqual(["ofA"]);
  expect([...chapter.freshness.outdatedReasons.peek().keys()]).toEqual(["base", "other"]);
  await settle();
  await chapter.close();
});

test("the notices of a failure and of a restart end when a run has made them untrue", async () => {
  beginAnew();
  const kernel = new StubKernel(true, () => 5);
  const chapter = await openTab(kernel);
  const noticesAfter = async (act: () => unknown) => {
    act();
    await settle();
    return chapter.notices.peek().map(({ text }) => text);
  };
  await noticesAfter(() => chapter.redraw.setControl("a", 0, bad, false));
  const skipped = ["One cell was not run, because a cell before failed."];
  expect(await noticesAfter(() => chapter.runner.run(["ofA", "ofB"]))).toEqual(skipped);
  expect(await noticesAfter(() => chapter.run("other"))).toEqual(skipped);
  expect(await noticesAfter(() => chapter.run("ofB"))).toEqual([]);
  expect(await noticesAfter(() => (kernel.generation.value += 1))).toEqual(["Restarted; variables were cleared."]);
  expect(await noticesAfter(() => chapter.run("other"))).toEqual([]);
  await chapter.close();
});
