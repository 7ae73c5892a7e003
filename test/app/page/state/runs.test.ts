/**
 * A chapter's runs on a stub kernel, while a reader runs cells and moves two sliders at seeded times: a run that was
 * asked for ends visibly, no change of a control is lost, and a slider says nothing about kernels.
 */
import { signal } from "@preact/signals";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { controlMime } from "../../../../app/notebook/display";
import type { Cell } from "../../../../app/notebook/notebook";
import type { ChapterKernel, Given, Message, RunOutcome } from "../../../../app/page/client/kernel";
import { OpenChapter } from "../../../../app/page/state/chapter";
import { renderIn, type Surroundings } from "../../../../app/page/surroundings";

// What needs a browser or a server, and takes no part in runs.
vi.mock("../../../../app/page/announcer", () => ({ announce() {} }));
vi.mock("../../../../app/page/near", () => ({ comesFirst() {} }));
vi.mock("../../../../app/page/client/site/site", () => ({ isSite: false }));
vi.mock("../../../../app/page/state/own-key", () => ({ ownKey: (key: string) => key }));
vi.mock("../../../../app/page/state/leave", () => ({ beforeLeaving: () => () => {} }));
vi.mock("../../../../app/page/state/rerun", () => ({ rerunsByItself: { peek: () => false } }));
vi.mock("../../../../app/page/state/ended-tab", () => ({}));
vi.mock("../../../../app/page/state/recover", () => ({}));
vi.mock("../../../../app/page/state/restore", () => ({}));
vi.mock("../../../../app/page/state/route", () => ({}));
vi.mock("../../../../app/page/state/saver", () => ({
  Saver: class {
    state = { peek: () => ({ kind: "saved" }) };
    open() {}
    close() {}
  },
}));
vi.mock("../../../../app/page/state/progress", () => ({
  Progress: class {
    begin() {}
    place() {}
    noteRun() {}
    send() {}
  },
}));

const stored = new Map<string, string>();
beforeAll(async () => {
  await import("../../../../app/notebook/needs/needs");
  vi.useFakeTimers();
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  });
  vi.stubGlobal("addEventListener", () => {});
  vi.stubGlobal("removeEventListener", () => {});
});
afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** `a` and `b` are sliders. Each other cell prints the variable that it reads; `other` has nothing to do with them. */
const reads: Record<string, string> = { ofA: "a", ofB: "b", other: "base" };
/** With this value of `a`, `ofA` fails. */
const bad = 5;
const slider = (value: number) => ({
  [controlMime]: { control: "slider", initial: 0, value, min: 0, max: 9, step: 1 },
});
const cell = (id: string, source: string, outputs: Cell["outputs"] = []): Cell => ({
  id,
  kind: "code",
  source,
  metadata: {},
  outputs,
  executionCount: 1,
});
const cells = [
  cell("base", "const base = 0;"),
  ...["a", "b"].map((id) =>
    cell(id, `import { slider } from "distlab";\nconst ${id} = slider(0);`, [
      { kind: "display", data: slider(0), metadata: {} },
    ]),
  ),
  ...Object.entries(reads).map(([id, name]) =>
    cell(id, `console.log(${name});`, [{ kind: "stream", name: "stdout", text: "0" }]),
  ),
];

const sleep = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds));

class StubKernel {
  readonly state = signal({ kind: "idle" });
  readonly generation = signal(1);
  readonly interrupted: string[] = [];
  readonly #variables = new Map<string, number>();
  #running: { id: string; stop: () => void } | null = null;

  /** @param isInTab an interrupt then replaces the kernel, as on a site */
  constructor(
    readonly isInTab: boolean,
    readonly takes: () => number,
  ) {}

  get id() {
    return String(this.generation.peek());
  }

  async start() {}
  prepare = async () => true;
  close() {}

  async execute(_code: string, id: string, say: (message: Message) => void, { controls }: Given) {
    const isStopped = await new Promise((resolve) => {
      this.#running = { id, stop: () => resolve(true) };
      setTimeout(resolve, this.takes(), false);
    });
    this.#running = null;
    const fail = (ename: string): RunOutcome => {
      say({ type: "error", content: { ename, evalue: "", traceback: [] } });
      return "error";
    };
    const perform = (): RunOutcome => {
      const name = reads[id];
      if (name === undefined) {
        const { value = 0 } = (controls[0] ?? {}) as { value?: number };
        this.#variables.set(id, value);
        if (id !== "base") say({ type: "display_data", content: { data: slider(value), metadata: {} } });
        return "ok";
      }
      const value = this.#variables.get(name);
      if (value === undefined) return fail("ReferenceError");
      if (id === "ofA" && value === bad) return fail("RangeError");
      say({ type: "stream", content: { name: "stdout", text: String(value) } });
      return "ok";
    };
    return { outcome: isStopped ? fail("Interrupted") : perform(), executionCount: 1 };
  }

  async interrupt() {
    if (this.#running === null) return;
    this.interrupted.push(this.#running.id);
    this.#running.stop();
    if (!this.isInTab) return;
    this.#variables.clear();
    await sleep(50);
    this.generation.value += 1;
  }
}

type Step = { readonly after: number } & ({ readonly run: string } | { readonly move: string; readonly to: number });

/** Plays the steps, and lets everything end. */
async function played(steps: readonly Step[], kernel: StubKernel) {
  stored.clear();
  renderIn({ openKernel: () => kernel as unknown as ChapterKernel } as Partial<Surroundings> as Surroundings);
  const chapter = new OpenChapter("x", "x.ipynb", false);
  chapter.document.notebook.value = { cells, metadata: {}, formatMinor: 5 };
  await chapter.open();
  await chapter.freshness.load();
  for (const step of steps) {
    await vi.advanceTimersByTimeAsync(step.after);
    if ("run" in step) chapter.run(step.run);
    else chapter.redraw.move(step.move, 0, step.to, false);
  }
  await vi.advanceTimersByTimeAsync(600_000);
  await chapter.close();
  const shown = (id: string) =>
    chapter.document.cell(id)!.outputs.map((one) => ("text" in one ? one.text : "name" in one ? one.name : ""));
  return { chapter, shown };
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
function kernelOf([isInTab, times]: readonly [boolean, readonly number[]]): StubKernel {
  let count = 0;
  return new StubKernel(isInTab, () => times[count++ % times.length]!);
}
const seeds = { seed: 1, numRuns: 150 };

test("a run that was asked for ends visibly, also beside a slider whose cell fails", async () => {
  const property = fc.asyncProperty(stepsWith([1, 2, bad], ["other"]), kernels, async (steps, made) => {
    const kernel = kernelOf(made);
    const { chapter, shown } = await played(steps, kernel);
    expect(kernel.interrupted.filter((id) => id === "other" || id === "base")).toEqual([]);
    const wasAsked = steps.some((step) => "run" in step);
    expect(chapter.runner.runs.peek().get("other")).toEqual(
      wasAsked ? expect.objectContaining({ kind: "done", outcome: "ok" }) : undefined,
    );
    expect(shown("other")).toEqual(["0"]);
  });
  await fc.assert(property, seeds);
});

test("no change of a control is lost, and nothing is said about kernels", async () => {
  const property = fc.asyncProperty(stepsWith([0, 1, 2], Object.keys(reads)), kernels, async (steps, made) => {
    const { chapter, shown } = await played(steps, kernelOf(made));
    const last = (id: string) => steps.flatMap((step) => ("move" in step && step.move === id ? [step.to] : [])).at(-1);
    expect([shown("ofA"), shown("ofB")]).toEqual([[String(last("a") ?? 0)], [String(last("b") ?? 0)]]);
    expect(chapter.notices.peek()).toEqual([]);
    const runs = chapter.runner.runs.peek();
    expect(steps.filter((step) => "run" in step && runs.get(step.run)?.kind !== "done")).toEqual([]);
    expect([...runs.values()].filter(({ kind }) => kind !== "done")).toEqual([]);
    expect(chapter.runner.batch.peek()).toBeNull();
  });
  await fc.assert(property, seeds);
});

test("a cell that never ends with the old value is ended for the new one, without a word", async () => {
  const times = [5, 1e9];
  const kernel = new StubKernel(true, () => times.shift() ?? 5);
  const moves = [1, 2].map((to) => ({ after: 100, move: "a", to }));
  const { chapter, shown } = await played(moves, kernel);
  expect([kernel.interrupted, shown("ofA"), chapter.notices.peek()]).toEqual([["ofA"], ["2"], []]);
});
