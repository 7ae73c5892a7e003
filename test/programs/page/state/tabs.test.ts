/**
 * One chapter in two tabs, with a server's kernel or each with its own, while a reader edits, runs, moves sliders and
 * reloads, and replies come in a seeded order.
 */
import { effect } from "@preact/signals";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { fingerprintOf } from "../../../../app/notebook/fingerprint";
import { controlAt } from "../../../../app/page/model/control";
import { setSource } from "../../../../app/page/model/cell-operations";
import { assertProperty } from "./seeds";
import { awaited, beginAnew, inTurn, numberIn, openTab, settle, shownBy, sourceOf, StubKernel } from "./stubs";

// After the stubs, which replace what it imports.
const { resultKeyOf, storedOriginOf, withOrigins } = await import("../../../../app/page/state/running/origins");

type Tab = Awaited<ReturnType<typeof openTab>>;

/** Each tab edits a cell and moves a slider of its own: where both change the same, the reader has to choose. */
const own = [
  { cell: "base", slider: "a" },
  { cell: "other", slider: "b" },
] as const;

const times = (...some: number[]) => fc.array(fc.constantFrom(...some), { minLength: 1, maxLength: 6 });
const step = fc.record({
  after: fc.constantFrom(0, 10, 300, 1010, 3000),
  tab: fc.constantFrom(0, 1),
  act: fc.constantFrom("edit", "move", "other", "other", "ofA", "ofB", "reload"),
});
const evenings = fc.record({
  steps: fc.array(step, { maxLength: 7 }),
  isShared: fc.boolean(),
  kernel: times(5, 400, 2500),
  network: times(1, 30, 700),
});
type Evening = typeof evenings extends fc.Arbitrary<infer Value> ? Value : never;

const numberOf = ({ document }: Tab, id: string): number => numberIn(document.cell(id)!.source);
const valueOf = ({ document }: Tab, id: string) => controlAt(document.cell(id)!.outputs, 0)?.value;

async function played({ steps, isShared, kernel, network }: Evening) {
  beginAnew(inTurn(network));
  const servers = new StubKernel(true, inTurn(kernel));
  /** The numbers that each cell's text has had, in each page that was opened. */
  const histories: number[][] = [];
  const open = async (): Promise<Tab> => {
    const tab = await openTab(isShared ? servers : new StubKernel(false, inTurn(kernel)));
    for (const { cell } of own) {
      const history: number[] = [];
      histories.push(history);
      effect(() => void (tab.document.notebook.value && history.push(numberOf(tab, cell))));
    }
    return tab;
  };
  const tabs = [await open(), await open()];
  const last = { base: 0, other: 0, a: 0, b: 0 };
  const asked: [Tab, string][] = [];
  for (const [at, { after, tab: which, act }] of steps.entries()) {
    await vi.advanceTimersByTimeAsync(after);
    const [tab, { cell, slider }] = [tabs[which]!, own[which]!];
    if (act === "edit") {
      last[cell] += cell === "base" ? 10 : 100;
      tab.document.change((notebook) => setSource(notebook, cell, sourceOf(cell, last[cell])));
    } else if (act === "move") {
      last[slider] = 10 + at;
      tab.redraw.setControl(slider, 0, last[slider], false);
    } else if (act === "reload") {
      await awaited(tab.close());
      tabs[which] = await open();
    } else {
      asked.push([tab, act]);
      tab.run(act);
    }
  }
  await settle();
  return { tabs, last, histories, asked: asked.filter(([tab]) => tabs.includes(tab)) };
}

test("text never goes back, runs end visibly, no move is lost, and just the wrong results are out of date", async () => {
  const property = fc.property(evenings, async (evening) => {
    const { tabs, last, histories, asked } = await played(evening);
    for (const history of histories) expect(history).toEqual(history.toSorted((one, other) => one - other));
    for (const [{ runner, notices }, id] of asked) {
      const isTold = notices.peek().some(({ text }) => text.includes("not run"));
      expect(isTold || runner.runs.peek().get(id)?.kind === "done", `the run of ${id} has ended`).toBe(true);
    }
    // A second browser has nothing of the first one's storage.
    localStorage.clear();
    const elsewhere = await openTab(new StubKernel(false, () => 5));
    await settle();
    for (const tab of [...tabs, elsewhere]) {
      expect([tab.saver.state.peek().kind, tab.runner.batch.peek()]).toEqual(["saved", null]);
      const [base, other] = [numberOf(tab, "base"), numberOf(tab, "other")];
      expect({ base, other, a: valueOf(tab, "a"), b: valueOf(tab, "b") }).toEqual(last);
      for (const [id, right] of Object.entries({ ofA: last.a, ofB: last.b, other: base + other })) {
        const [shown = ""] = shownBy(tab, id);
        // An error says by itself that there is no result.
        if (!/^\d+$/.test(shown)) continue;
        expect(tab.freshness.outdatedReasons.peek().has(id), `${id} shows ${shown} for ${right}`).toBe(
          shown !== String(right),
        );
      }
    }
  });
  await assertProperty(property);
});

test.each([
  ["each tab has its own kernel", false],
  ["the tabs share a kernel", true],
])("an edited cell's result holds although another tab runs a cell meanwhile, where %s", async (_where, isShared) => {
  const steps: Evening["steps"] = [
    { after: 0, tab: 1, act: "edit" },
    { after: 3000, tab: 1, act: "other" },
    { after: 1010, tab: 0, act: "ofA" },
  ];
  const { tabs } = await played({ steps, isShared, kernel: isShared ? [5, 2500] : [2500], network: [1] });
  expect(shownBy(tabs[1]!, "other")).toEqual(["100"]);
  expect([...tabs[1]!.freshness.outdatedReasons.peek().keys()]).toEqual([]);
});

test.each([
  ["runs its cell", "ofA", false],
  ["runs a cell on the same kernel, which it does not interrupt", "ofB", true],
] as const)("a slider keeps its move although another tab %s", async (_what, act, isShared) => {
  const steps: Evening["steps"] = [
    { after: 0, tab: 1, act },
    { after: 0, tab: 0, act: "move" },
    { after: 10, tab: 0, act: "move" },
  ];
  const { tabs } = await played({ steps, isShared, kernel: [isShared ? 2500 : 5], network: [30, 1] });
  for (const tab of tabs) expect([valueOf(tab, "a"), valueOf(tab, "b"), shownBy(tab, "ofB")]).toEqual([12, 0, ["0"]]);
});

test("a result that a tab has only listened to, without the run's number, holds there too", async () => {
  const { tabs } = await played({
    steps: [{ after: 0, tab: 0, act: "edit" }],
    isShared: true,
    kernel: [5],
    network: [1],
  });
  tabs[0]!.run("other");
  await vi.advanceTimersByTimeAsync(100);
  tabs[1]!.runner.adopt("other", [{ type: "stream", content: { name: "stdout", text: "10" } }], false);
  await settle();
  for (const tab of tabs)
    expect([shownBy(tab, "other"), tab.freshness.outdatedReasons.peek().size]).toEqual([["10"], 0]);
});

test("a run's note comes back when another tab has written what it assumed at the same moment", async () => {
  const { tabs } = await played({
    steps: [{ after: 0, tab: 0, act: "edit" }],
    isShared: true,
    kernel: [5],
    network: [1],
  });
  const old = storedOriginOf(tabs[0]!.document.cell("other")!)!;
  tabs[0]!.run("other");
  await settle();
  const guess = { ...old, result: resultKeyOf(tabs[1]!.document.cell("other")!), isAssumed: true };
  tabs[1]!.document.change((notebook) => withOrigins(notebook, new Map([["other", guess]])));
  await settle();
  for (const tab of tabs)
    expect([shownBy(tab, "other"), tab.freshness.outdatedReasons.peek().size]).toEqual([["10"], 0]);
});

test("a result is out of date where a tab that is gone has changed the shared kernel just before it", async () => {
  const steps: Evening["steps"] = [
    { after: 0, tab: 0, act: "move" },
    { after: 0, tab: 1, act: "ofA" },
    { after: 0, tab: 1, act: "reload" },
  ];
  const { tabs } = await played({ steps, isShared: true, kernel: [5], network: [1] });
  for (const tab of tabs)
    expect([shownBy(tab, "ofA"), tab.freshness.outdatedReasons.peek().has("ofA")]).toEqual([["0"], true]);
  tabs[0]!.run("ofA");
  await settle();
  for (const tab of tabs) expect([shownBy(tab, "ofA"), tab.freshness.outdatedReasons.peek().size]).toEqual([["10"], 0]);
});

test("the origins that 0.13.0 kept in the browser move into the notebook with its next change", async () => {
  const { tabs } = await played({
    steps: [{ after: 0, tab: 0, act: "edit" }],
    isShared: true,
    kernel: [5],
    network: [1],
  });
  const { result: _, isAssumed: __, ...record } = storedOriginOf(tabs[0]!.document.cell("other")!)!;
  const files = beginAnew() as string[];
  files[0] = files[0]!.replace(sourceOf("base", 0), sourceOf("base", 10));
  const seen = { $map: [[`other\n${fingerprintOf("\n0")}`, record]] };
  localStorage.setItem("seen:x.ipynb", JSON.stringify({ text: "", seen }));
  const reading = await openTab(new StubKernel(false, () => 5));
  await settle();
  expect([...reading.freshness.outdatedReasons.peek().keys()]).toEqual(["other"]);
  expect([files.length, localStorage.getItem("seen:x.ipynb")]).toEqual([1, expect.any(String)]);
  reading.run("base");
  await settle();
  expect(localStorage.getItem("seen:x.ipynb")).toBeNull();
  const later = await openTab(new StubKernel(false, () => 5));
  await settle();
  expect([...later.freshness.outdatedReasons.peek().keys()]).toEqual(["other"]);
});

test("opening a notebook does not write it", async () => {
  const files = beginAnew();
  const tab = await openTab(new StubKernel(false, () => 5));
  await tab.freshness.findOutdated();
  await settle();
  expect(files).toHaveLength(1);
});
