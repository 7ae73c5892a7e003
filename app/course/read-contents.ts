// The course's table of contents, read from its own files: chapters from notebooks/ (title from the first heading;
// minutes, prerequisites, question and exercises from `metadata.distlab`), exercises also from the folders beside them.
import { existsSync } from "node:fs";
import { open, readdir, readFile, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { messageOf } from "../../lib/base/text/error-message";
import { deeperSectionsOf } from "../notebook/going-deeper-sections";
import { exerciseOf } from "../notebook/exercise";
import { openConflictsIn } from "../notebook/merge";
import { readNotebook, type Notebook as NotebookModel } from "../notebook/notebook";
import { minutesOf } from "../notebook/minutes";
import { eveningTour } from "./evening-tour";
import { cellAfterStop, firstCellOfStop } from "./tour-passages";
import { exerciseFactsIn, labFactsIn, labOffersIn } from "./exercise-metadata";
import { readChapterHeader } from "./chapter-headers";
import type { ExerciseFacts, LabFacts, LabOffer, ProblemRound, TaskIds } from "./api-types";
import { problemRoundsIn } from "./problem-rounds";
import { copiesFolder, isInstalled } from "./folders";
import { searchEntriesIn } from "./search-index";
import type { NotebookSearchEntry } from "./search-index";
import { MergeConflict, parseNotebook } from "../notebook/nbformat";
import type { Notebook } from "../notebook/nbformat";
import { hasPage, isShortAnswer, titleFromId } from "./notebook-ids";
import type { CourseFolders } from "./folders";
import { questionsIn, withAnswersOf } from "./prediction-questions";
import type { ChapterQuestion } from "./prediction-questions";
import { inReadingOrder } from "./reading-order";
import releasedMainTasks from "./released-main-tasks.json";
import { missingChapterWarnings, unreadableNotebookWarning } from "./unreadable-chapter";
import type { Readability } from "./unreadable-chapter";
import type { Json, JsonObject } from "../notebook/json";
import { isObject } from "../notebook/json";

export interface ChapterInfo extends Readability {
  /** The notebook's name without its extension, such as "05-two-generals". */
  readonly id: string;
  /** The notebook's relative path, such as "notebooks/05-two-generals.ipynb". */
  readonly path: string;
  readonly title: string;
  /** The one question that the chapter answers. */
  readonly question: string | null;
  /** The description of a short answer (a brief notebook on one question), for search engines. */
  readonly description?: string | undefined;
  /** The estimated reading time. */
  readonly minutes: number | null;
  /** The ids of the chapters that this chapter or short answer builds on. */
  readonly prerequisites: readonly string[];
  readonly exercises: readonly ExerciseInfo[];
  /** Ids of the code cells, in order. */
  readonly cells: readonly string[];
  /** Predictions with their correct answers. Must not be shown to a reader who has not answered. */
  readonly questions: readonly ChapterQuestion[];
  readonly deeper?: TaskIds | undefined;
  readonly problems?: readonly ProblemRound[] | undefined;
  readonly offers?: readonly LabOffer[] | undefined;
  readonly tourMinutes?: Readonly<Record<string, number>> | undefined;
  /** Omitted unless the chapter is a lab. */
  readonly lab?: LabFacts | undefined;
  /** The chapter's search entries. */
  readonly searchEntries: readonly NotebookSearchEntry[];
  /** True for a notebook that the reader created, as opposed to one of the course's. */
  readonly own: boolean;
}

export interface ExerciseInfo extends ExerciseFacts {
  /** The chapter's id and the exercise's name, such as "05-two-generals/idempotent-receiver". */
  readonly id: string;
  readonly title: string;
  /** The maximum score; null if the notebook's metadata gives none. */
  readonly points: number | null;
}

/** How much to read. A listing skips the search entries, and an overview also the short answers. */
type ReadScope = "all" | "listing" | "overview";

const asText = (value: Json | undefined): string | null => (typeof value === "string" && value !== "" ? value : null);
const asPositiveNumber = (value: Json | undefined): number | null =>
  typeof value === "number" && value > 0 ? value : null;
const asArray = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);

/** The first heading of level one, without its markup. */
function headingOf(notebook: Notebook): string | null {
  for (const cell of notebook.cells) {
    if (cell.cell_type !== "markdown" || typeof cell.source !== "string") continue;
    const heading = /^#[ \t]+(.+?)[ \t#]*$/m.exec(cell.source)?.[1];
    if (heading !== undefined) return heading.replaceAll(/[*_`]/g, "");
  }
  return null;
}

function parseExerciseInfo(entry: Json, chapter: string): ExerciseInfo | null {
  const fields = isObject(entry) ? entry : { id: entry };
  const name = asText(fields["id"]) ?? asText(fields["name"]);
  if (name === null) return null;
  const id = name.includes("/") ? name : `${chapter}/${name}`;
  const slug = id.slice(id.indexOf("/") + 1);
  return { id, title: asText(fields["title"]) ?? titleFromId(slug), points: asPositiveNumber(fields["points"]) };
}

/** The sorted names, without the extension, of a folder's files with that extension. Empty if the folder is missing. */
async function listBaseNames(folder: string, extension: string): Promise<string[]> {
  const entries = await readdir(folder).catch(() => []);
  const fileNames = entries.filter((name) => name.endsWith(extension) && !name.startsWith("."));
  return fileNames.map((name) => name.slice(0, -extension.length)).toSorted();
}

/** Whether the reader created a notebook: it has no distlab metadata, or is a chapter's copy under another name. */
export const isReadersNotebook = (id: string, metadata: Json | undefined): boolean =>
  !isObject(metadata) || (metadata["id"] ?? id) !== id;

function deeperTasksOf(notebook: NotebookModel): TaskIds | undefined {
  const cells = deeperSectionsOf(notebook.cells).flatMap((section) => section.cells);
  const exercises = cells.flatMap((cell) => exerciseOf(cell) ?? []);
  const predictions = questionsIn({ ...notebook, cells }).map(({ id }) => id);
  return exercises.length + predictions.length === 0 ? undefined : { exercises, predictions };
}

/** The minutes of each stop of the tour in chapter `id`: an exercise's own estimate, or else the cells' reading time. */
function tourMinutesOf(
  id: string,
  notebook: Notebook,
  model: NotebookModel,
  facts: JsonObject,
): ChapterInfo["tourMinutes"] {
  const indexOf = (cell: string | undefined): number => model.cells.findIndex((one) => one.id === cell);
  const entries = eveningTour.stops.flatMap((stop): [string, number][] => {
    if (stop.chapter !== id) return [];
    const from = indexOf(firstCellOfStop(stop, model));
    const to = indexOf(cellAfterStop(stop, model));
    if (from < 0 || to < 0) return [];
    const exercise = stop.endHeading === null ? exerciseOf(model.cells[from + 1]!) : null;
    const minutes =
      exercise === null ? minutesOf(notebook.cells.slice(from, to)) : exerciseFactsIn(facts, exercise).minutes;
    return [[stop.id, minutes ?? 0]];
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

/** @param courseHeader the course's version of the header, for the facts that a copy of an earlier release lacks */
function chapterInfoOf(id: string, notebook: Notebook, scope: ReadScope, courseHeader: JsonObject): ChapterInfo {
  const metadata = notebook.metadata["distlab"];
  const fields = isObject(metadata) ? metadata : {};
  const facts = { ...courseHeader, ...fields };
  const whole = readNotebook(notebook);
  // Where an update has left a cell in two versions, leave out the extra one, so that nothing is listed twice.
  const secondVersions = openConflictsIn(whole.cells);
  const model = { ...whole, cells: whole.cells.filter((cell) => !secondVersions.includes(cell)) };
  const problems = problemRoundsIn(model.cells);
  return {
    id,
    path: `notebooks/${id}.ipynb`,
    title: asText(fields["title"]) ?? headingOf(notebook) ?? titleFromId(id),
    question: asText(fields["question"]),
    description: asText(fields["description"]) ?? undefined,
    minutes: asPositiveNumber(fields["minutes"]),
    prerequisites: asArray(fields["prerequisites"] ?? fields["chapters"]).map(String),
    exercises: asArray(fields["exercises"])
      .flatMap((entry) => parseExerciseInfo(entry, id) ?? [])
      .map((exercise) => ({ ...exercise, ...exerciseFactsIn(facts, exercise.id) })),
    offers: labOffersIn(facts),
    tourMinutes: tourMinutesOf(id, notebook, whole, facts),
    lab: labFactsIn(facts),
    cells: notebook.cells.flatMap((cell) => (cell.cell_type === "code" ? (asText(cell["id"]) ?? []) : [])),
    questions: questionsIn(model),
    deeper: deeperTasksOf(model),
    problems: problems.length === 0 ? undefined : problems,
    searchEntries: scope === "all" ? searchEntriesIn(model) : [],
    own: isReadersNotebook(id, metadata),
    fault: null,
  };
}

async function readChapter(path: string, id: string, scope: ReadScope, course: string): Promise<ChapterInfo> {
  try {
    const notebook = parseNotebook(await readFile(path, "utf8"));
    const isCopy = dirname(path) !== join(course, "notebooks");
    return chapterInfoOf(id, notebook, scope, isCopy ? readChapterHeader(course, id) : {});
  } catch (error) {
    const emptyFields = {
      question: null,
      minutes: null,
      prerequisites: [],
      exercises: [],
      cells: [],
      questions: [],
      searchEntries: [],
    };
    return {
      id,
      path: `notebooks/${id}.ipynb`,
      title: titleFromId(id),
      ...emptyFields,
      // Without metadata, go by the id: only the course's notebooks have an HTML page.
      own: !hasPage(id),
      fault: messageOf(error),
      ...(error instanceof MergeConflict && { conflictLine: error.line }),
    };
  }
}

/**
 * Whether a notebook is one of the course's short answers. For speed, this reads only the metadata at the file's end,
 * and returns false if the file is not formatted as Jupyter writes it.
 */
async function isBuiltInShortAnswer(folder: string, id: string): Promise<boolean> {
  if (!isShortAnswer(id)) return false;
  const file = await open(join(folder, `${id}.ipynb`)).catch(() => undefined);
  if (file === undefined) return false;
  try {
    const buffer = Buffer.alloc(4096);
    const { bytesRead } = await file.read({ buffer, position: Math.max(0, (await file.stat()).size - buffer.length) });
    const tail = buffer.toString("utf8", 0, bytesRead);
    const { metadata } = JSON.parse(`{${tail.slice(tail.lastIndexOf('\n "metadata"'))}`) as Notebook;
    return !isReadersNotebook(id, metadata["distlab"]);
  } catch {
    return false;
  } finally {
    await file.close();
  }
}

/**
 * The ids of the chapters that any release has had. Only these can be reported as missing, since a teacher's own
 * exercises need no chapter.
 */
const releasedChapters = new Set(Object.values(releasedMainTasks).flatMap((chapters) => Object.keys(chapters)));

/** Reads the chapters and the learner's notebooks, and caches each until its file changes. */
export class CourseReader {
  /** Parsed notebooks by path. */
  private readonly cache = new Map<string, { readonly mtimeAndSize: string; readonly chapter: Promise<ChapterInfo> }>();
  /** Notebook folders by priority. The learner's copies of chapters come last, since they may be out of date. */
  private readonly folders: readonly string[];
  /** The folder of the learner's edited copies of chapters. */
  private readonly copiesPath: string;

  constructor(
    private readonly roots: CourseFolders,
    private readonly scope: ReadScope = "all",
  ) {
    const { learner, course } = roots;
    this.copiesPath = join(learner, copiesFolder);
    this.folders = [join(learner, "notebooks"), join(course, "notebooks"), this.copiesPath];
  }

  /**
   * All chapters, or `only` these, in reading order. One that cannot be read is listed with its error message.
   * @param warn gets a message about each such notebook, and each chapter that is missing beside its exercises
   */
  async chapters(only?: readonly string[], warn = this.roots.warn): Promise<ChapterInfo[]> {
    const namesByFolder = await Promise.all(this.folders.map((folder) => listBaseNames(folder, ".ipynb")));
    const ids = inReadingOrder([...new Set(namesByFolder.flat())]);
    const missing = this.missingChapters(namesByFolder.slice(0, -1).flat());
    const warnings = missingChapterWarnings(missing.filter((id) => only?.includes(id) !== false));
    const chapters = await Promise.all(
      ids.map(async (id) => {
        if (only?.includes(id) === false) return [];
        const folder = this.folders[namesByFolder.findIndex((folderIds) => folderIds.includes(id))]!;
        if (this.scope !== "overview") return this.chapter(id, folder, warnings);
        if (await isBuiltInShortAnswer(folder, id)) return [];
        const chapter = await this.chapter(id, folder, warnings);
        return chapter.own || !isShortAnswer(id) ? chapter : [];
      }),
    );
    for (const warning of warnings.toSorted()) warn?.(warning);
    return chapters.flat().map((chapter) => ({
      ...chapter,
      prerequisites: chapter.prerequisites.map((prefix) => ids.find((id) => id.startsWith(`${prefix}-`)) ?? prefix),
    }));
  }

  /**
   * The released chapters whose notebook is missing although their exercises are there. That excludes a chapter that a
   * teacher holds back, since its exercises are held back too. Empty without any notebook, as in a packed grader. An
   * installed package has no exercises/, so only test/exercises is looked at there.
   * @param present the ids of the notebooks that exist
   */
  private missingChapters(present: readonly string[]): readonly string[] {
    const { course } = this.roots;
    const folders = isInstalled(course) ? ["test/exercises"] : ["test/exercises", "exercises"];
    const hasExercises = (id: string): boolean => folders.every((folder) => existsSync(join(course, folder, id)));
    return present.length === 0 ? [] : [...releasedChapters].filter((id) => !present.includes(id) && hasExercises(id));
  }

  /** Reads a chapter, and adds its exercises and the predictions answered in the learner's copy. */
  private async chapter(id: string, folder: string, warnings: string[]): Promise<ChapterInfo> {
    const [chapter, copy] = await Promise.all([this.read(id, folder), this.read(id, this.copiesPath)]);
    if (chapter.fault !== null && folder !== this.copiesPath) {
      const isCourseChapter = !chapter.own && folder === join(this.roots.course, "notebooks");
      warnings.push(unreadableNotebookWarning(chapter.path, chapter, isCourseChapter ? "chapter" : "own"));
    }
    if (copy.fault !== null && existsSync(join(this.copiesPath, `${id}.ipynb`)))
      warnings.push(unreadableNotebookWarning(`${copiesFolder}/${id}.ipynb`, copy, "copy"));
    return {
      ...chapter,
      exercises: await this.listExercises(chapter),
      questions: withAnswersOf(copy.questions, chapter.questions),
    };
  }

  /** Reads one notebook file through the cache. */
  private async read(id: string, folder: string): Promise<ChapterInfo> {
    const path = join(folder, `${id}.ipynb`);
    const { mtimeMs, size } = await stat(path).catch(() => ({ mtimeMs: 0, size: 0 }));
    const mtimeAndSize = `${mtimeMs} ${size}`;
    const cached = this.cache.get(path);
    const chapter =
      cached?.mtimeAndSize === mtimeAndSize ? cached.chapter : readChapter(path, id, this.scope, this.roots.course);
    this.cache.set(path, { mtimeAndSize, chapter });
    return chapter;
  }

  /** The exercises in the notebook's metadata, followed by any others that have a file in exercises/. */
  private async listExercises(chapter: ChapterInfo): Promise<readonly ExerciseInfo[]> {
    const { course, learner } = this.roots;
    const namesByFolder = [course, learner].map((folder) =>
      listBaseNames(join(folder, "exercises", chapter.id), ".ts"),
    );
    const files = [...new Set((await Promise.all(namesByFolder)).flat())].toSorted();
    const listedIds = new Set(chapter.exercises.map((exercise) => exercise.id));
    const unlistedNames = files.filter((name) => !listedIds.has(`${chapter.id}/${name}`));
    const header = unlistedNames.length === 0 ? {} : readChapterHeader(course, chapter.id);
    const unlisted = unlistedNames.map(async (name) => ({
      id: `${chapter.id}/${name}`,
      ...((await this.readChecks(`${chapter.id}/${name}`)) ?? { title: titleFromId(name), points: null }),
      ...exerciseFactsIn(header, `${chapter.id}/${name}`),
    }));
    return [...chapter.exercises, ...(await Promise.all(unlisted))];
  }

  /** An exercise's title and points, as its checks state them. Null if it has none, or they do not load. */
  private async readChecks(id: string): Promise<Pick<ExerciseInfo, "title" | "points"> | null> {
    try {
      await stat(join(this.roots.course, "test/exercises", `${id}.checks.ts`));
      // Loaded only now, since chapters list nearly all their exercises.
      const { grading } = await import("distlab");
      const { title, checks } = grading.loadExercise(this.roots.course, id);
      return { title, points: grading.pointsOf({ checks }) };
    } catch {
      return null;
    }
  }
}
