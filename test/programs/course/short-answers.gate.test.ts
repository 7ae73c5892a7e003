/** The short answers: they name real chapters, search finds them, and the page of all questions leaves none out. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { buildSearchIndex } from "../../../app/course/search-index";
import { CourseReader, type ChapterInfo } from "../../../app/course/read-contents";
import { isNumberedChapter, isShortAnswer } from "../../../app/course/notebook-ids";
import { minutesOf } from "../../../app/notebook/minutes";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { questionsBySubject } from "../../../app/page/model/question-index";
import { search } from "../../../app/page/model/search";
import { applyProgressChange } from "../../../app/work/progress";
import { commandLine } from "../cli/fakes";

const root = join(import.meta.dirname, "../../..");
let chapters: readonly ChapterInfo[];
let answers: readonly ChapterInfo[];
let entries: Awaited<ReturnType<typeof buildSearchIndex>>;
beforeAll(async () => {
  const notebooks = await new CourseReader({ course: root, learner: join(root, "app/dist/nobody") }).chapters();
  const ofCourse = notebooks.filter(({ own }) => !own);
  chapters = ofCourse.filter(({ id }) => isNumberedChapter(id));
  answers = ofCourse.filter(({ id }) => isShortAnswer(id));
  entries = await buildSearchIndex(ofCourse, join(root, "lib/dist"));
});

test("each builds on chapters, and is the first result for each of its questions", () => {
  expect(answers).not.toEqual([]);
  for (const answer of answers) {
    expect(
      chapters.map(({ id }) => id),
      answer.id,
    ).toEqual(expect.arrayContaining([...answer.prerequisites]));
    const asked = answer.searchEntries.filter(({ kind }) => kind === "question").map(({ name }) => name);
    expect(asked[0]).toBe(answer.title);
    expect(asked.filter((question) => search(entries, question).entries[0]?.chapter !== answer.id)).toEqual([]);
  }
});

const modernDesigns = [
  ["Temporal", "q-durable-execution"],
  ["S3", "q-object-storage"],
  ["Kubernetes", "q-control-loop"],
] as const;

// Other pages that name the product in bold rank as high.
test.each(modernDesigns)("a search for %s has %s among its first three results", (product, id) => {
  const found = search(entries, product).entries.slice(0, 3);
  expect(found.map(({ chapter }) => chapter)).toContain(id);
});

test.each(modernDesigns)("the page about %s states the minutes that it takes", (_product, id) => {
  const { cells, metadata } = parseNotebook(readFileSync(join(root, `notebooks/${id}.ipynb`), "utf8"));
  expect(metadata).toMatchObject({ distlab: { minutes: minutesOf(cells) } });
});

test("the modern designs follow the papers, under one heading", () => {
  const group = questionsBySubject(entries).shortAnswers.find(({ title }) => /papers and modern designs/.test(title));
  expect(group?.notebooks.map(({ main }) => main.chapter)).toEqual([
    "q-gfs",
    "q-mapreduce",
    "q-zookeeper",
    ...modernDesigns.map(([, id]) => id).toSorted(),
  ]);
});

test("the page of all questions has each short answer once, and each chapter with its own questions", () => {
  const page = questionsBySubject(entries);
  const listed = page.shortAnswers.flatMap((subject) => subject.notebooks.map(({ main }) => main.question));
  expect(listed.toSorted()).toEqual(answers.map(({ title }) => title).toSorted());
  expect(page.chapters.map(({ title }) => title)).toEqual(chapters.map(({ title }) => title));
  for (const { main, others } of page.chapters.flatMap((subject) => subject.notebooks)) {
    expect(main.question).toMatch(/\?$/);
    expect(others.length, main.chapter).toBeGreaterThan(0);
    expect(others.filter(({ cell }) => cell === null)).toEqual([]);
  }
});

test("each question in a chapter's header leads to its section, from the page and the search", () => {
  expect(chapters).not.toEqual([]);
  for (const chapter of chapters) {
    const { metadata } = JSON.parse(readFileSync(join(root, chapter.path), "utf8"));
    const asked = Object.entries<string>(metadata.distlab.asked);
    expect(asked, chapter.id).not.toEqual([]);
    const { others } = questionsBySubject(entries).chapters.find(({ title }) => title === chapter.title)!.notebooks[0]!;
    for (const [name, question] of asked) {
      const section = expect.objectContaining({ kind: "section", name, question });
      expect(others).toContainEqual(section);
      expect(search(entries, question).entries.slice(0, 3)).toContainEqual(section);
    }
  }
});

test("reading one does not move the reader's place in the course", () => {
  const inChapter = applyProgressChange(
    { chapters: {}, leftOff: null },
    "05-two-generals",
    { cell: "bob" },
    "2026-01-01",
  );
  expect(applyProgressChange(inChapter, "q-canary", { cell: "why" }, "2026-01-02").leftOff).toEqual(inChapter.leftOff);
});

test("distlab list leaves them out", async () => {
  const [chapter, answer] = ["Two generals", "Why?"].map((title) => `---\ntitle: ${title}\n---\n%% ts a\n1\n`);
  const { out } = await commandLine({ chapters: { "05-two-generals": chapter!, "q-why": answer! } }).type("list");
  expect(out).toContain("Two generals");
  expect(out).not.toContain("Why?");
});
