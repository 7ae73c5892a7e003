/** `ReadersWork` for a static site, over browser storage and the site's files. */
import { questionsIn, settledPredictions, withAnswersOf } from "../../../course/questions";
import type { CheckRequest, CourseMap, ExerciseResult, KnownChapter, TypeFault } from "../../../course/contract";
import type { SiteCourse, SiteExercise } from "../../../site/contents";
import { Answers, exercisePath } from "../../../work/answers";
import { Attempts, type Checks } from "../../../work/attempts";
import { readersMap } from "../../../work/course-map";
import type { NotebookModel, ReadersWork } from "../../../work/readers-work";
import { keepText } from "../../../work/kept";
import { Records } from "../../../work/records";
import { Missing, type StoredFile } from "../../../work/store";
import { hasUnsavedRecords } from "../../state/unsaved-records";
import { checkInTab } from "../grader";
import { chapterCompiler } from "./compiler";
import { keepNotebook, notebookIn, ownNotebooks, titleOf } from "./kept-notebooks";
import { askToKeep, once, readersStore, siteCourse, siteExercise, siteFiles, siteFindables, siteText } from "./site";

async function exercise(id: string): Promise<SiteExercise> {
  const found = await siteExercise(id);
  if (found === undefined) throw new Missing(`There is no exercise "${id}" here.`);
  return found;
}

const checks: Checks<CheckRequest & { readonly lines?: boolean }> = {
  about: exercise,
  solution: async (id) => (await exercise(id)).solution,
  stageSolution: async (id, stage) => (await exercise(id)).stageSolutions?.[stage - 1] ?? null,
  check: (id, answer, { isThorough = false, ...watching }, kept) =>
    checkInTab(siteFiles, chapterCompiler, id, answer, { isQuick: !isThorough, kept, ...watching }),
};

const theWork = once(async () => {
  const store = await readersStore();
  const answers = new Answers(store, async (id) => (await siteExercise(id))?.stub ?? null);
  const unsaved = (): void => void (hasUnsavedRecords.value = true);
  const attempts = new Attempts(store, answers, checks, unsaved);
  return { store, answers, attempts, records: new Records(store, unsaved) };
});

export const checkForCell = async (id: string, isQuick: boolean): Promise<ExerciseResult | null> =>
  (await theWork()).attempts.checkIfEdited(id, { isThorough: !isQuick, lines: false });

/** The notebooks that the reader has made, as the map lists them. */
async function listedNotebooks(): Promise<CourseMap["chapters"]> {
  const nothing = { question: null, minutes: null, prerequisites: [], exercises: [], cells: [], predictions: [] };
  const listed = ({ path, id, text }: { path: string; id: string; text: string }) =>
    ({ id, path, title: titleOf(id, text), ...nothing, own: true, progress: null }) as const;
  return (await ownNotebooks()).map(listed);
}

/** The chapters' questions, each with what the reader has answered in its cell. */
async function questionsOf(): Promise<SiteCourse["chapters"]> {
  const [{ chapters }, store] = await Promise.all([siteCourse(), readersStore()]);
  const answered = chapters.map(async ({ id, questions }) => {
    const copy = questions.length === 0 ? null : await store.read(`.distlab/notebooks/${id}.ipynb`);
    const notebook = copy === null ? null : notebookIn(copy.text);
    return { id, questions: notebook === null ? questions : withAnswersOf(questionsIn(notebook), questions) };
  });
  return Promise.all(answered);
}

async function courseMap(): Promise<CourseMap> {
  const [{ map }, chapters, { answers, attempts, records }] = await Promise.all([
    siteCourse(),
    questionsOf(),
    theWork(),
  ]);
  const infos = map.chapters.map((chapter) => ({
    ...chapter,
    questions: chapters.find(({ id }) => id === chapter.id)?.questions ?? [],
  }));
  const known = await readersMap(map, infos, { answers, records, earned: await attempts.all() });
  return { ...known, chapters: [...known.chapters, ...(await listedNotebooks())] };
}

/** A notebook's path in the store. Chapter copies are under .distlab/; the reader's own notebooks keep their paths. */
async function placeOf(path: string): Promise<string> {
  const isChapter = (await siteCourse()).map.chapters.some((chapter) => chapter.path === path);
  return isChapter ? path.replace(/^notebooks\//, ".distlab/notebooks/") : path;
}

const nameOf = (path: string): string => path.replace("notebooks/", "");

async function notebookAt(path: string): Promise<StoredFile> {
  const store = await readersStore();
  const copy = await store.read(await placeOf(path));
  if (copy !== null) return copy;
  const text = await siteText(path).catch(() => null);
  if (text === null) throw new Missing(`There is no "${path}" here.`);
  return { text, at: new Date(0).toISOString(), version: store.versionOf(text) };
}

const modelOf = ({ text, at, version }: StoredFile): NotebookModel => ({
  writable: true,
  hash: version,
  last_modified: at,
  content: JSON.parse(text) as unknown,
});

/** Loads a notebook, first updating the reader's copy of a chapter to the site's current version. */
async function loadNotebook(path: string): Promise<NotebookModel> {
  const [store, place] = [await readersStore(), await placeOf(path)];
  if (place !== path && (await store.read(place)) !== null) {
    // Without a connection the copy is shown as it is.
    await store.inTurn(async () => (await import("./chapters")).renew(nameOf(path))).catch(() => undefined);
  }
  return modelOf(await notebookAt(path));
}

async function saveNotebook(
  path: string,
  content: unknown,
  base: string | null | undefined,
): Promise<NotebookModel | null> {
  const [store, place] = [await readersStore(), await placeOf(path)];
  return store.inTurn(async () => {
    const before = await notebookAt(path).catch(() => null);
    if (base !== undefined && base !== (before?.version ?? null)) return null;
    if (place !== path && (await store.read(place)) === null) {
      // Save even if recording the merge base fails: a copy without one can still be updated.
      await import("./chapters").then(({ noteBase }) => noteBase(nameOf(path))).catch(() => undefined);
    }
    await store.write(place, JSON.stringify(content));
    return modelOf(await notebookAt(path));
  });
}

const courseText = async (id: string): Promise<unknown> => JSON.parse(await siteText(`notebooks/${id}.ipynb`));

/** The latest text to type-check for each exercise, so that outdated requests can be skipped. */
const latest = new Map<string, string>();
let looked: Promise<unknown> = Promise.resolve();

/** An answer's type errors. Empty until the compiler is loaded, which reading alone does not trigger. */
async function typeFaults(id: string, content: string): Promise<readonly TypeFault[]> {
  if (!chapterCompiler.isThere || content === (await exercise(id)).stub) return [];
  latest.set(id, content);
  const found = looked.then(() =>
    latest.get(id) === content ? chapterCompiler.typeFaults({ path: `/course/${exercisePath(id)}`, content }) : [],
  );
  looked = found.catch(() => undefined);
  return found;
}

/** Requests persistent storage after a write, and passes the result through. */
function written<Result>(result: Promise<Result>): Promise<Result> {
  void askToKeep().catch(() => undefined);
  return result;
}

export const siteWork = once(async (): Promise<ReadersWork> => {
  const { store, answers, attempts, records } = await theWork();
  return {
    loadMap: async () => ({ map: await courseMap(), isCourse: true }),
    summaries: async () => JSON.parse(await siteFiles.text("summaries.json")),
    findables: siteFindables,
    changeProgress: (chapter, change) => records.changeProgress(chapter, change),

    predictions: () => records.predictions(),
    settledPredictions: async () => settledPredictions(await questionsOf(), await records.predictions()),
    predict: (id, prediction) => written(records.predict(id, prediction)),

    loadExercise: (id) => answers.file(id),
    saveExercise: (id, content, base) => written(answers.save(id, content, base)),
    resetExercise: (id) => answers.reset(id),
    keptTexts: (id) => answers.kept(id),
    keepText: (id, content) => answers.keep(id, content),

    exerciseState: (id) => attempts.state(id),
    checkExercise: (id, request = {}) => attempts.check(id, request),
    openHint: (id) => attempts.hint(id),
    showSolution: (id) => attempts.solution(id, true),
    typeFaults,

    async originalChapter(id) {
      const path = `notebooks/${id}.ipynb`;
      const [notebook, mine] = [await courseText(id), await store.read(await placeOf(path))];
      return { notebook, kept: mine === null ? null : await store.inTurn(() => keepNotebook(path, mine)) };
    },
    courseText,
    loadNotebook,
    deleteNotebook: (path) =>
      store.inTurn(async () => {
        await keepText(store, path, (await notebookAt(path)).text);
        await store.remove(path);
      }),
    saveNotebook: (path, content, base) => written(saveNotebook(path, content, base)),
  };
});

/** Replaces the stubs in a prerendered chapter's data with the reader's answers. */
export async function withAnswers(known: KnownChapter): Promise<KnownChapter> {
  const [store, { answers }] = await Promise.all([readersStore(), theWork()]);
  const exercises = known.exercises.map(async (one) =>
    (await store.read(one.file.path)) === null ? one : { ...one, file: await answers.file(one.file.id) },
  );
  return { ...known, exercises: await Promise.all(exercises) };
}

/** The reader's answers by their paths, for cells that check them. */
export async function answerFiles(): Promise<{ readonly [path: string]: string }> {
  const store = await readersStore();
  const files = (await store.list("exercises")).map(async (path) => [path, (await store.read(path))?.text ?? ""]);
  return Object.fromEntries(await Promise.all(files)) as { readonly [path: string]: string };
}
