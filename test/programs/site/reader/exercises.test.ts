/** What a site asks of its grader, and what it then shows of an exercise. */
import { beforeEach, expect, test, vi } from "vitest";
import { failing, labResultOf, passing } from "../../../grading/answers/results";
import { newReader, publish } from "./browser";

const checkInTab = vi.hoisted(() => vi.fn<(...args: unknown[]) => Promise<object>>());
const prepareCheck = vi.hoisted(() => vi.fn<(files: unknown, id: string) => Promise<void>>());
vi.mock("../../../../app/page/client/grader", () => ({ checkInTab, prepareCheck }));

const id = "24-lab/store";
const path = `exercises/${id}.ts`;

beforeEach(() => {
  const stages = ["One", "Two", "Three"].map((title) => ({ title, hints: [`${title} a`, `${title} b`] }));
  const exercise = {
    stub: "stub",
    form: "lab",
    maxScore: 30,
    hints: [],
    stages,
    solution: "all",
    stageSolutions: ["1", "2", null],
  };
  publish({
    "course.json": { map: { chapters: [{ id: "24-lab", exercises: [{ id, hasFile: true }] }] }, chapters: [] },
    "notebooks/24-lab.exercises.json": { [id]: exercise },
  });
  vi.stubGlobal("navigator", { hardwareConcurrency: 16 });
  checkInTab.mockReset().mockResolvedValue(labResultOf([[passing("elects")], [failing("commits")]]));
});

test("a lab's check, hint and solution are those of the stage that the reader has reached", async () => {
  const reader = await newReader();
  const kept = { elects: "a run" };
  await reader.store.write(".distlab/exercises.json", JSON.stringify({ [id]: { stage: 2, kept } }));
  await reader.store.write(path, "mine");
  const onProgress = vi.fn<() => void>();
  await reader.checkExercise(id, { onProgress });
  expect(checkInTab.mock.calls.map((args) => args.slice(2))).toEqual([
    [id, "mine", { cores: 4, firstStage: 2, kept, onProgress }],
  ]);
  expect((await reader.openHint(id))?.hints).toEqual(["Two a"]);
  expect((await reader.showSolution(id))?.content).toBe("2");
  expect(await reader.resetExercise(id)).toMatchObject({ content: "stub", keptCount: 1 });
  await expect(reader.exerciseState("01-a/b")).rejects.toThrow('There is no exercise "01-a/b" here.');
});

test("cells and a prerendered page get the reader's answer, and a cell's check of it counts", async () => {
  const reader = await newReader();
  const { answerFiles, checkForCell, withAnswers } = await import("../../../../app/page/client/site/readers-work");
  const listed = async () => (await reader.loadMap()).chapters[0]!.exercises;
  const file = await reader.loadExercise(id);
  expect([await checkForCell(id), await listed()]).toMatchObject([null, [{ started: false, best: 0 }]]);
  await reader.saveExercise(id, "mine", file.version);
  await checkForCell(id);
  expect(checkInTab.mock.lastCall![4]).toMatchObject({ lines: false });
  expect(await listed()).toMatchObject([{ started: true, best: 12 }]);
  expect(await answerFiles()).toEqual({ [path]: "mine" });
  expect((await withAnswers({ exercises: [{ file }] } as never)).exercises[0]!.file.content).toBe("mine");
});

test("only the latest edited text is type-checked, and only once the compiler has started", async () => {
  const { typeErrors } = await newReader();
  const { chapterCompiler } = await import("../../../../app/page/client/site/compiler");
  const find = vi.spyOn(chapterCompiler, "findTypeErrors").mockResolvedValue(["an error"] as never);
  expect(await typeErrors(id, "early")).toEqual([]);
  vi.spyOn(chapterCompiler, "isStarted", "get").mockReturnValue(true);
  expect(await Promise.all(["stub", "a", "ab"].map((text) => typeErrors(id, text)))).toEqual([[], [], ["an error"]]);
  expect(find.mock.calls).toEqual([[{ path: `/course/${path}`, content: "ab" }]]);
});

test("a judge is started ahead for a reader who edits an answer, and not for one who only runs cells", async () => {
  const { typeErrors } = await newReader();
  const { chapterCompiler } = await import("../../../../app/page/client/site/compiler");
  vi.spyOn(chapterCompiler, "findTypeErrors").mockResolvedValue([]);
  vi.spyOn(chapterCompiler, "isStarted", "get").mockReturnValue(true);
  prepareCheck.mockClear();
  await typeErrors(id, "stub");
  expect(prepareCheck).not.toHaveBeenCalled();
  await typeErrors(id, "mine");
  expect(prepareCheck.mock.calls).toEqual([[expect.anything(), id]]);
});
