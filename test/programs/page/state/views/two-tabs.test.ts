/** A question that is open in this tab while the reader answers it in another, or loads a saved file there. */
// @vitest-environment-options { "ownProcess": "two-tabs" }
import { all, attributes, click, mount, texts } from "./dom";
import { beforeEach, expect, test, vi } from "vitest";
import { PredictOutput } from "../../../../../app/page/output/predict";
import { attempts } from "../../../../../app/page/practice/attempts";
import { Round } from "../../../../../app/page/practice/round";
import { followPredictions } from "../../../../../app/page/state/course/predictions";
import { tellOtherTabs } from "../../../../../app/page/state/saving/other-tabs";
import { ProgressRecords } from "../../../../../app/work/progress-records";
import { predictionsPath } from "../../../../../app/work/record-paths";
import { MemoryStore } from "../../../../../app/work/text-store";
import { kinds } from "../../../../../lib/course/problems/kinds";
import { mark, problemAfter } from "../../../../../lib/course/problems/problem";

/** The records that all tabs share. */
let records: ProgressRecords;
/** What is ticked when the reader presses "Tick". */
let ticks: readonly string[] = [];

vi.mock("../../../../../app/page/announcer", () => ({ announce() {} }));
vi.mock("../../../../../app/page/client/backend", () => ({
  readersWork: async () => ({
    predictions: () => records.predictions(),
    predict: records.predict.bind(records),
    practiceAttempts: () => records.practiceAttempts(),
    addPracticeAttempt: records.addPracticeAttempt.bind(records),
  }),
}));
// A figure needs a browser's layout.
vi.mock("../../../../../app/page/practice/choices", async () => {
  const { h } = await import("preact");
  const Choices = ({ onChoose }: { onChoose: (choice: string) => void }) =>
    h("button", { onClick: () => ticks.forEach(onChoose) }, "Tick");
  return { Choices };
});
vi.mock("../../../../../app/page/practice/explanation", () => ({ Explanation: () => null }));
vi.mock("../../../../../app/page/practice/incident/card", () => ({ IncidentCard: () => null }));

/** The listeners of this tab, by the name of their channel or event. */
const listeners = new Map<string, () => void>();

beforeEach(() => {
  records = new ProgressRecords(new MemoryStore({}));
  attempts.value = [];
  listeners.clear();
  Object.assign(Element.prototype, { scrollIntoView() {} });
  vi.stubGlobal("addEventListener", (type: string, listener: () => void) => listeners.set(type, listener));
  vi.stubGlobal(
    "BroadcastChannel",
    class {
      constructor(readonly name: string) {}
      addEventListener = (_type: string, listener: () => void) => listeners.set(this.name, listener);
      postMessage = () => listeners.get(this.name)?.();
      close() {}
    },
  );
});

const secondAnswerText = "You had already answered this elsewhere, and your first answer counts.";

test.each([1, 2])(
  "after %i wrong answers elsewhere, a round counts those, says so, and goes on after them",
  async (count) => {
    const kind = kinds[0]!;
    mount(Round, { id: kind.id, children: null });
    for (let place = 0; place < count; place++) {
      const { given } = problemAfter(kind, place);
      const at = `2020-01-0${place + 1}T00:00:00.000Z`;
      await records.addPracticeAttempt({ id: kind.id, given, answer: [], isRight: false, isInRound: true, place, at });
    }
    ticks = mark(problemAfter(kind, 0), []).right;
    click("Tick");
    click("Check");
    await expect.poll(() => texts("[role=status]")).toEqual([secondAnswerText]);
    expect([texts(".problem-top b"), all(".problem-dots .is-right")]).toEqual([["Right"], []]);
    click("Next problem");
    const view = () => [texts(".problem-top > span"), attributes(".problem-dots", "aria-label")].flat().join();
    const shown = view();
    expect(shown).toMatch(new RegExp(`^Problem ${count + 1} of .*${count} of \\d answered, 0 right$`));
    mount(Round, { id: kind.id, children: null });
    expect(view(), "after a reload").toBe(shown);
  },
);

function ask(id: string): void {
  const value = { id, question: "How many rows?", choices: ["one", "two"] };
  mount(PredictOutput, { value, settlement: null, children: null });
}

test.each([
  ["another tab says so", () => tellOtherTabs(predictionsPath)],
  ["the reader comes back from a terminal or another browser", () => listeners.get("focus")?.()],
])("a question follows the stored prediction when %s", async (name, notice) => {
  const id = `05-generals/${name.length}`;
  followPredictions();
  ask(id);
  // A loaded file can bring a newer answer, too.
  for (const answer of ["two", "one"]) {
    await records.deletePredictions(() => true);
    await records.predict(id, { answer, confidence: 0.7 });
    notice();
    await expect.poll(() => texts(".predict-answered strong")).toEqual([answer]);
  }
});

test("a prediction is made known to the other tabs, and a second one is told that the first counts", async () => {
  const otherTab = vi.fn<() => void>();
  listeners.set(`distlab:${predictionsPath}`, otherTab);
  ask("05-generals/late");
  await records.predict("05-generals/late", { answer: "two", confidence: 0.7 });
  click("one");
  click("90%");
  await expect.poll(() => texts(".predict-answered strong")).toEqual(["two"]);
  expect([texts(".soft"), otherTab.mock.calls.length]).toEqual([[secondAnswerText], 1]);
});
