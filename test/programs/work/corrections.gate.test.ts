/** A correction arrives and stays: in a cell's metadata, and after a reset or an import. */
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { ChapterCopies } from "../../../app/work/disk/chapter-copies";
import { chapterDigestsOf, parseChapter } from "../../../app/work/disk/chapter-file";
import { importLearnerWork } from "../../../app/work/disk/import-work";
import { readOriginalText, resetChapter } from "../../../app/work/disk/original-chapter";
import { updateCourse } from "../../../app/work/disk/unfinished-update";
import { mergeChapter } from "../../../app/work/disk/update/merge-file";
import { Learner } from "./term/learner";
import { Teacher, write } from "./term/teacher";

let top: string;
beforeEach(() => {
  top = realpathSync(mkdtempSync(join(tmpdir(), "distlab-corrections-")));
  return () => rmSync(top, { recursive: true });
});

const name = "01-a.ipynb";
const chapterIn = (folder: string): string => join(folder, "notebooks", name);
const foldersOf = (course: string) => ({ course, learner: course });
const sourcesAt = (path: string): string[] => parseChapter(readFileSync(path)).cells.map(({ source }) => source);

function addNote(path: string, source: string): void {
  const notebook = JSON.parse(readFileSync(path, "utf8"));
  notebook.cells.push({ id: source, cell_type: "markdown", metadata: {}, source });
  write(path, JSON.stringify(notebook));
}

/** A learner's copy, made before the teacher corrects the first cell and adds a last one. */
async function copyBeforeCorrection(kind: "clone" | "own repository" | "archive") {
  const teacher = new Teacher(top);
  await teacher.publish("commit");
  const { folder } = new Learner(top, kind, teacher);
  teacher.change("cell", 0);
  teacher.change("add cell", 0);
  await teacher.publish("commit");
  return {
    folder,
    teacher,
    update: () => updateCourse(folder, kind === "clone" ? null : teacher.repository, () => {}),
  };
}
const corrected = ["intro 1", "code 0", "end 0", "new 2"];

test("a cell that was run gets the course's new metadata, such as a prediction's right answer", () => {
  const chapter = (metadata: object, ...outputs: object[]): Buffer => {
    const cells = [{ id: "a", cell_type: "code", source: "predict()", metadata, outputs }];
    return Buffer.from(JSON.stringify({ nbformat: 4, metadata: {}, cells }));
  };
  const wrong = { distlab: { prediction: { right: "no", why: "" }, needs: ["b"] } };
  const right = { distlab: { prediction: { right: "yes", why: "" } }, jupyter: { source_hidden: true } };
  const mine = chapter({ ...wrong, tags: ["mine"] }, { output_type: "stream", name: "stdout", text: "run" });
  const [cell] = parseChapter(mergeChapter(chapterDigestsOf(chapter(wrong)), mine, chapter(right)).content).cells;
  expect([cell!.metadata, cell!.outputs.length]).toEqual([{ ...right, tags: ["mine"] }, 1]);
});

for (const kind of ["clone", "archive"] as const)
  test(`${kind}: an old chapter that was saved over the new one stays until it is reset`, async () => {
    const { folder, update } = await copyBeforeCorrection(kind);
    addNote(chapterIn(folder), "mine");
    const tab = readFileSync(chapterIn(folder), "utf8");
    await update();
    write(chapterIn(folder), tab);
    expect([(await update()).changed, readFileSync(chapterIn(folder), "utf8")]).toEqual([0, tab]);
    await resetChapter(foldersOf(folder), name);
    expect(sourcesAt(chapterIn(folder))).toEqual(corrected);
  });

test("a learner who has made one of the corrections by hand gets the others", async () => {
  const { folder, update } = await copyBeforeCorrection("clone");
  write(chapterIn(folder), readFileSync(chapterIn(folder), "utf8").replace("intro 0", "intro 1"));
  addNote(chapterIn(folder), "mine");
  await update();
  expect(sourcesAt(chapterIn(folder)).toSorted()).toEqual([...corrected, "mine"].toSorted());
});

for (const kind of ["own repository", "archive"] as const)
  test(`${kind}: after two updates, a chapter's original is the teacher's newest`, async () => {
    const { folder, teacher, update } = await copyBeforeCorrection(kind);
    await update();
    teacher.change("add cell", 0);
    await teacher.publish("commit");
    await update();
    addNote(chapterIn(folder), "mine");
    expect(await readOriginalText(foldersOf(folder), name)).toBe(readFileSync(chapterIn(teacher.repository), "utf8"));
    const [backupPath] = (await resetChapter(foldersOf(folder), name))!.backupPaths;
    expect([sourcesAt(chapterIn(folder)), sourcesAt(join(folder, backupPath!))]).toEqual([
      [...corrected, "new 3"],
      [...corrected, "new 3", "mine"],
    ]);
  });

test("an import brings the notes of both Jupyter and the page, in one chapter", async () => {
  const { folder, teacher } = await copyBeforeCorrection("clone");
  addNote(chapterIn(folder), "jupyter");
  addNote((await new ChapterCopies(foldersOf(folder)).ensureCopy(name))!, "page");
  const target = join(top, "new");
  cpSync(teacher.repository, target, { recursive: true });
  expect((await importLearnerWork(folder, foldersOf(target))).conflicts).toEqual([]);
  const copy = await new ChapterCopies(foldersOf(target)).refresh(name);
  expect(sourcesAt(copy!).toSorted()).toEqual([...corrected, "jupyter", "page"].toSorted());
});
