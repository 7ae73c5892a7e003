/** The route of one evening leads to places that exist, refers to no others, and takes as long as it says. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { eveningTour, minutesOfStop } from "../../../app/course/evening-tour";
import { cellAfterStop, firstCellOfStop, hasEveningTour } from "../../../app/course/tour-passages";
import { serviceShortCut, shortCuts } from "../../../app/course/short-cuts";
import { CourseReader } from "../../../app/course/read-contents";
import { mainPathOf } from "../../../app/notebook/going-deeper-sections";
import { exerciseOf } from "../../../app/notebook/exercise";
import { readNotebook } from "../../../app/notebook/notebook";
import { outline } from "../../../app/notebook/outline";
import { withChapterList } from "../../../app/site/pages";
import { exerciseIds } from "../../../lib/course/grading/loader";
import { lazy } from "../../support/lazy";

const root = join(import.meta.dirname, "../../..");
const read = (path: string): string => readFileSync(join(root, path), "utf8");
const notebookOf = (chapter: string) => readNotebook(JSON.parse(read(`notebooks/${chapter}.ipynb`)));
const links = [...eveningTour.stops, eveningTour.next, ...shortCuts.flatMap((shortCut) => shortCut.links)];
const exercises = eveningTour.stops.filter(({ endHeading: until }) => until === null);

test.each(links)("$title: the link leads somewhere", ({ chapter, target: place }) => {
  const notebook = notebookOf(chapter);
  const sections = outline(notebook).map(({ slug }) => ({ section: slug }));
  expect([null, ...sections, ...notebook.cells.map(({ id }) => ({ cell: id }))]).toContainEqual(place);
});

test.each(eveningTour.stops)("$title: it begins on the main path", ({ chapter, target: place }) => {
  const notebook = notebookOf(chapter);
  const cells = mainPathOf(notebook.cells);
  const sections = outline({ ...notebook, cells }).map(({ slug }) => ({ section: slug }));
  expect([...sections, ...cells.map(({ id }) => ({ cell: id }))]).toContainEqual(place);
});

const readChapters = lazy(() => new CourseReader({ course: root, learner: root }, "overview").chapters());

test.each(eveningTour.stops)("$title: it has minutes, and takes at most half an hour", async (stop) => {
  const minutes = minutesOfStop(stop, await readChapters());
  expect(minutes).toBeGreaterThan(0);
  expect(minutes).toBeLessThanOrEqual(30);
});

test.each(exercises)("$title: it exists, and has the minutes that its chapter gives it", async (stop) => {
  const notebook = notebookOf(stop.chapter);
  const task = notebook.cells.findIndex(({ id }) => id === firstCellOfStop(stop, notebook));
  const exercise = exerciseOf(notebook.cells[task + 1]!);
  expect(exerciseIds(root)).toContain(exercise);
  const chapters = await readChapters();
  const { minutes } = chapters.flatMap((chapter) => chapter.exercises).find(({ id }) => id === exercise)!;
  expect(minutesOfStop(stop, chapters)).toBe(minutes);
});

test.each(eveningTour.stops)("$title: neither its text nor its stub refers to a passage off the route", (stop) => {
  const notebook = notebookOf(stop.chapter);
  const [from, to] = [firstCellOfStop, cellAfterStop].map((cellOf) =>
    notebook.cells.findIndex(({ id }) => id === cellOf(stop, notebook)),
  );
  expect(to).toBeGreaterThan(from!);
  const texts = mainPathOf(notebook.cells.slice(from, to)).map((cell) => {
    if (cell.kind === "markdown") return cell.source;
    const exercise = exerciseOf(cell);
    return exercise === null ? "" : read(`test/exercises/${exercise}.ts`);
  });
  expect(
    texts.join("\n").match(/.*(?:\.ipynb|\bchapters?\b|(?<![</])\bsummary\b|\b(?:an|the) exercise\b).*/gi),
  ).toBeNull();
});

test("each step has its own id", () => {
  expect(new Set(eveningTour.stops.map(({ id }) => id)).size).toBe(eveningTour.stops.length);
});

test("it takes a little under two and a half hours, with two exercises", async () => {
  const all = await readChapters();
  const minutes = eveningTour.stops.reduce((sum, stop) => sum + minutesOfStop(stop, all), 0);
  expect([135, 140, 145]).toContain(minutes);
  expect(exercises).toHaveLength(2);
});

test("a site shows it without scripts, unless one of its chapters is missing", () => {
  const ids = [...links.map(({ chapter }) => chapter), "02-a", "03-a", "04-a"];
  const all = [...new Set(ids)].map((id) => ({ id, title: id }));
  const pageWith = (chapters: typeof all): string =>
    withChapterList(read("app/page/index.html"), {
      course: { map: { title: "A course", chapters } },
      descriptions: new Map(),
    } as never);
  expect(pageWith(all)).toContain('<a href="05-two-generals.html#section-one-row">');
  expect(pageWith(all)).toContain('<a href="14-raft-election.html#cell-task-two-leaders">');
  expect(pageWith(all)).toContain(eveningTour.ending);
  expect(pageWith(all)).toContain('<a href="14-raft-election.html#section-what-stops-the-old-leader">');
  expect(pageWith(all)).toContain(serviceShortCut.title);
  const withoutSagas = pageWith(all.filter(({ id }) => id !== "18-sagas"));
  expect(withoutSagas).not.toContain(serviceShortCut.title);
  expect(withoutSagas).toContain("A short cut to Raft");
  expect(hasEveningTour(all.slice(1))).toBe(false);
  expect(pageWith(all.slice(1))).not.toContain(eveningTour.title);
});

function allPrerequisitesOf(chapter: string): readonly string[] {
  const direct: string[] = JSON.parse(read(`notebooks/${chapter}.ipynb`)).metadata.distlab.prerequisites ?? [];
  return direct.flatMap((other) => [other, ...allPrerequisitesOf(other)]);
}

/** The chapter numbers in a text, with "01 to 03" as 1, 2 and 3. */
const numbersIn = (text: string): readonly number[] =>
  [...text.matchAll(/(\d\d)(?: to (\d\d))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) => Number(first) + index),
  );

test.each(shortCuts)("$title names everything that a chapter needs before it gets there", (shortCut) => {
  const named = new Set<number>();
  for (const { chapter, description } of shortCut.links) {
    for (const number of numbersIn(description)) named.add(number);
    const missing = allPrerequisitesOf(chapter).filter((id) => !named.has(Number(id.slice(0, 2))));
    expect(missing, chapter).toEqual([]);
  }
});

test("on the short cut for a service, each chapter from 06 on shows the way to the next, and the last to 07", () => {
  const way = ["06-failure-detection", ...serviceShortCut.links.slice(1).map(({ chapter }) => chapter), "07-clocks"];
  for (const [index, chapter] of way.slice(0, -1).entries()) {
    const signpost = notebookOf(chapter).cells.find(({ source }) => source.includes("*short cut for your service*"));
    expect(/\]\(([\w-]+)\.ipynb/.exec(signpost?.source ?? "")?.[1], chapter).toBe(way[index + 1]);
  }
});
