/** What earlier releases have stored on a disk opens whole. The samples in test/formats/ were made by their code. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { chapterCompletionOf } from "../../../app/course/completion";
import { ChapterCopies } from "../../../app/work/disk/chapter-copies";
import { DiskStore } from "../../../app/work/disk/disk-store";
import { readSource } from "../../../app/work/disk/update/source";
import { mark, readProblem } from "../../../lib/course/problems/problem";
import { formatsFrom } from "../../formats/versions";
import { id, path, workIn } from "./stores";

const formats = join(import.meta.dirname, "../../formats");

/** A copy of a sample, as somebody's folder. */
function copyOf(sample: string): string {
  const folder = mkdtempSync(join(tmpdir(), "distlab-format-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(join(formats, sample), folder, { recursive: true });
  return folder;
}

test.each([
  ["a checkout of format 1", "1/checkout"],
  ...formatsFrom(2).map((format) => [`a learner's folder of format ${format}`, `${format}/learner`]),
])("%s: answers, earlier versions, points, hints, progress and predictions", async (_what, sample) => {
  const learner = copyOf(sample);
  const { answers, attempts, records } = workIn(new DiskStore({ course: learner, learner }));
  expect(await answers.read(id)).toMatchObject({ content: "export const second = 2;\n", pristine: false, path });
  expect((await answers.backups(id)).map(({ content }) => content)).toEqual(["export const first = 1;\n"]);
  const state = await attempts.state(id);
  expect(state).toMatchObject({ best: 10, passed: true, hints: ["Look."], solutionShown: true });
  if (state.last) expect(state.last.version).toBe((await answers.read(id)).version);
  const { chapters, leftOff } = await records.progress();
  expect(chapters["05-two-generals"]).toMatchObject({ cell: "second", ran: ["first-run", "second"] });
  expect(leftOff?.chapter).toBe("05-two-generals");
  expect(await records.predictions()).toMatchObject([{ id: "05-two-generals/x", answer: "never", confidence: 0.8 }]);
});

test.each(formatsFrom(2))(
  "an edited chapter of format %i is brought to a newer one, with what was edited",
  async (format) => {
    const [course, learner] = [copyOf(`${format}/course`), copyOf(`${format}/learner`)];
    const chapter = join(course, "notebooks/05-two-generals.ipynb");
    writeFileSync(chapter, readFileSync(chapter, "utf8").replace("2 + 2", "2 + 3"));
    const copy = await new ChapterCopies({ course, learner }).refresh("05-two-generals.ipynb");
    const text = readFileSync(copy!, "utf8");
    expect([text.includes("1 + 1 // mine"), text.includes("2 + 3"), text.includes("2 + 2")]).toEqual([
      true,
      true,
      false,
    ]);
  },
);

test.each(formatsFrom(7))("format %i: practice, and a hint that was opened out of order", async (format) => {
  const learner = copyOf(`${format}/learner`);
  const { attempts, records } = workIn(new DiskStore({ course: learner, learner }));
  expect((await attempts.state("05-two-generals/idempotent-receiver")).hints).toEqual(["Look again."]);
  const practised = await records.practiceAttempts();
  expect(practised).not.toEqual([]);
  for (const { id: kind, given, answer } of practised)
    expect(mark(readProblem({ kind, given }), answer).isRight).toBe(true);
});

test.each(formatsFrom(15))("format %i: a complaint's next hint follows the one that was opened", async (format) => {
  const learner = copyOf(`${format}/learner`);
  const { attempts } = workIn(new DiskStore({ course: learner, learner }));
  const complaint = { number: 2, stage: 1, goal: "Read less", hints: ["first", "second", "third"] };
  const open = await attempts.hintOfComplaint("03-building-blocks/wrong-gate", complaint, false);
  expect(open).toEqual(["first", "second"]);
});

test.each(formatsFrom(7))("format %i: a cell that both sides have edited is merged by lines", async (format) => {
  const [course, learner] = [copyOf(`${format}/course`), copyOf(`${format}/learner`)];
  const edit = (folder: string, source: string) => {
    const file = join(folder, "notebooks/05-two-generals.ipynb");
    writeFileSync(file, readFileSync(file, "utf8").replace('"2 + 2"', JSON.stringify(source)));
  };
  edit(course, "// above\n2 + 2");
  edit(join(learner, ".distlab"), "2 + 2\n// below");
  const copy = await new ChapterCopies({ course, learner }).refresh("05-two-generals.ipynb");
  const { source } = JSON.parse(readFileSync(copy!, "utf8")).cells.at(-1);
  expect([source].flat().join("")).toBe("// above\n2 + 2\n// below");
});

test.each(formatsFrom(8))("format %i: a chapter stays done when it gains a task", async (format) => {
  const learner = copyOf(`${format}/learner`);
  const { records } = workIn(new DiskStore({ course: learner, learner }));
  const exercises = [
    { id, points: 10, best: 10, passed: true },
    { id: "05-two-generals/new", points: 5, best: 0, passed: false },
  ];
  const [chapter] = await records.withEarnedTasks([{ id: "05-two-generals", exercises, predictions: [] }]);
  expect(chapterCompletionOf(chapter!)).toMatchObject({ passed: 1, exercises: 2, done: true });
});

test.each(formatsFrom(8))("format %i: a copy knows the source of its course", async (format) => {
  expect(await readSource(join(formats, `${format}/course`))).toEqual({
    address: "https://example.org/course.git",
    namedBy: "person",
    branch: "spring",
    commit: "1".repeat(40),
    ...(format > 8 && { head: "2".repeat(40) }),
  });
});

test.each(formatsFrom(17))("format %i: the text that earned the best score outlasts a reset", async (format) => {
  const learner = copyOf(`${format}/learner`);
  const { answers, attempts } = workIn(new DiskStore({ course: learner, learner }));
  await answers.reset(id);
  expect(await attempts.state(id)).toMatchObject({ best: 10, bestText: "export const second = 2;\n" });
});

test.each(formatsFrom(19))(
  "format %i: the route, the place in a step, and an earlier text's verdict",
  async (format) => {
    const learner = copyOf(`${format}/learner`);
    const { answers, attempts, records } = workIn(new DiskStore({ course: learner, learner }));
    expect(await records.progress()).toMatchObject({
      route: { id: "service" },
      chapters: { "05-two-generals": { readAt: expect.any(String), step: { id: "lost-message", cell: "first-run" } } },
    });
    const { file } = await answers.save(id, "export const first = 1;\n", (await answers.read(id)).version);
    expect(await attempts.state(id)).toMatchObject({ outdated: null, last: { version: file.version } });
  },
);
