// The course's table of contents, read from its own files: chapters from notebooks/ (title from the first heading;
// minutes, prerequisites, question and exercises from `metadata.distlab`), exercises also from the folders beside them.
import { open, readdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { readNotebook } from "../notebook/notebook";
import { copiesFolder } from "./places";
import { placesIn } from "./find";
import type { Place } from "./find";
import { parseNotebook } from "../notebook/nbformat";
import type { Notebook } from "../notebook/nbformat";
import { hasPage, isShortAnswer } from "./numbered";
import type { Places } from "./places";
import { questionsIn, withAnswersOf } from "./questions";
import type { ChapterQuestion } from "./questions";
import { inReadingOrder } from "./reading-order";
import type { Json } from "../notebook/json";
import { isObject } from "../notebook/json";

export interface ChapterInfo {
  /** "05-two-generals". */
  readonly id: string;
  /** "notebooks/05-two-generals.ipynb". */
  readonly path: string;
  readonly title: string;
  readonly question: string | null;
  /** A short answer's description, for search engines. */
  readonly description?: string | undefined;
  readonly minutes: number | null;
  /** Ids of chapters. A short answer names those that it builds on. */
  readonly prerequisites: readonly string[];
  readonly exercises: readonly ExerciseInfo[];
  /** Ids of the code cells, in order. */
  readonly cells: readonly string[];
  /** Predictions with their correct answers. Must not be shown to a reader who has not answered. */
  readonly questions: readonly ChapterQuestion[];
  /** The chapter's search entries. */
  readonly places: readonly Place[];
  /** Whether it is a notebook of the reader's own and not a chapter of the course. */
  readonly own: boolean;
  /** Why the notebook cannot be read; null when it can. */
  readonly fault: string | null;
}

export interface ExerciseInfo {
  /** "05-two-generals/idempotent-receiver". */
  readonly id: string;
  readonly title: string;
  readonly points: number | null;
}

/** An overview leaves out the course's short answers and the search index (`places`), which take most of the time. */
type Scope = "all" | "overview";

/** "find-disagreement" → "Find disagreement". */
export function titleFromSlug(slug: string): string {
  const words = slug.replace(/^\d+-/, "").replaceAll("-", " ");
  return words.charAt(0).toUpperCase() + words.slice(1);
}

const text = (value: Json | undefined): string | null => (typeof value === "string" && value !== "" ? value : null);
const positive = (value: Json | undefined): number | null => (typeof value === "number" && value > 0 ? value : null);
const list = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);

/** The first heading of level one, without its markup. */
function headingOf(notebook: Notebook): string | null {
  for (const cell of notebook.cells) {
    if (cell.cell_type !== "markdown" || typeof cell.source !== "string") continue;
    const heading = /^#[ \t]+(.+?)[ \t#]*$/m.exec(cell.source)?.[1];
    if (heading !== undefined) return heading.replaceAll(/[*_`]/g, "");
  }
  return null;
}

function exerciseFrom(entry: Json, chapter: string): ExerciseInfo | null {
  const fields = isObject(entry) ? entry : { id: entry };
  const name = text(fields["id"]) ?? text(fields["name"]);
  if (name === null) return null;
  const id = name.includes("/") ? name : `${chapter}/${name}`;
  const slug = id.slice(id.indexOf("/") + 1);
  return { id, title: text(fields["title"]) ?? titleFromSlug(slug), points: positive(fields["points"]) };
}

/** Names of files with this ending in a folder, in order; none when the folder is missing. */
async function names(folder: string, ending: string): Promise<string[]> {
  const entries = await readdir(folder).catch(() => []);
  const wanted = entries.filter((name) => name.endsWith(ending) && !name.startsWith("."));
  return wanted.map((name) => name.slice(0, -ending.length)).toSorted();
}

/** Chapters say in their metadata which they are; a copy of a chapter under another name is the reader's own. */
export const isOwn = (id: string, about: Json | undefined): boolean => !isObject(about) || (about["id"] ?? id) !== id;

function chapterFrom(id: string, notebook: Notebook, scope: Scope): ChapterInfo {
  const metadata = notebook.metadata["distlab"];
  const fields = isObject(metadata) ? metadata : {};
  const read = readNotebook(notebook);
  return {
    id,
    path: `notebooks/${id}.ipynb`,
    title: text(fields["title"]) ?? headingOf(notebook) ?? titleFromSlug(id),
    question: text(fields["question"]),
    description: text(fields["description"]) ?? undefined,
    minutes: positive(fields["minutes"]),
    prerequisites: list(fields["prerequisites"] ?? fields["chapters"]).map(String),
    exercises: list(fields["exercises"]).flatMap((entry) => exerciseFrom(entry, id) ?? []),
    cells: notebook.cells.flatMap((cell) => (cell.cell_type === "code" ? (text(cell["id"]) ?? []) : [])),
    questions: questionsIn(read),
    places: scope === "all" ? placesIn(read) : [],
    own: isOwn(id, metadata),
    fault: null,
  };
}

async function readChapter(path: string, id: string, scope: Scope): Promise<ChapterInfo> {
  try {
    return chapterFrom(id, parseNotebook(await readFile(path, "utf8")), scope);
  } catch (error) {
    const nothing = {
      question: null,
      minutes: null,
      prerequisites: [],
      exercises: [],
      cells: [],
      questions: [],
      places: [],
    };
    const fault = error instanceof Error ? error.message : String(error);
    return { id, path: `notebooks/${id}.ipynb`, title: titleFromSlug(id), ...nothing, own: !hasPage(id), fault };
  }
}

/** Reads only the metadata at the end of a notebook in canonical form. False for a notebook in any other form. */
async function isCoursesShortAnswer(folder: string, id: string): Promise<boolean> {
  if (!isShortAnswer(id)) return false;
  const file = await open(join(folder, `${id}.ipynb`)).catch(() => undefined);
  if (file === undefined) return false;
  try {
    const buffer = Buffer.alloc(4096);
    const { bytesRead } = await file.read({ buffer, position: Math.max(0, (await file.stat()).size - buffer.length) });
    const tail = buffer.toString("utf8", 0, bytesRead);
    const { metadata } = JSON.parse(`{${tail.slice(tail.lastIndexOf('\n "metadata"'))}`) as Notebook;
    return !isOwn(id, metadata["distlab"]);
  } catch {
    return false;
  } finally {
    await file.close();
  }
}

/** Reads the chapters and the learner's notebooks, and caches each until its file changes. */
export class CourseReader {
  private readonly known = new Map<string, { readonly stamp: string; readonly chapter: ChapterInfo }>();
  /** Notebook folders by priority. The learner's copies come last, so that the map shows the current chapters. */
  private readonly folders: readonly string[];
  private readonly copies: string;

  constructor(
    private readonly places: Places,
    private readonly scope: Scope = "all",
  ) {
    const { learner, course } = places;
    this.copies = join(learner, copiesFolder);
    this.folders = [join(learner, "notebooks"), join(course, "notebooks"), this.copies];
  }

  /** All chapters in reading order. A notebook that cannot be read is listed with its fault. */
  async chapters(): Promise<ChapterInfo[]> {
    const found = await Promise.all(this.folders.map((folder) => names(folder, ".ipynb")));
    const ids = inReadingOrder([...new Set(found.flat())]);
    const chapters = await Promise.all(
      ids.map(async (id) => {
        const folder = this.folders[found.findIndex((some) => some.includes(id))]!;
        if (this.scope === "all") return this.chapter(id, folder);
        if (await isCoursesShortAnswer(folder, id)) return [];
        const chapter = await this.chapter(id, folder);
        return chapter.own || !isShortAnswer(id) ? chapter : [];
      }),
    );
    return chapters.flat().map((chapter) => ({
      ...chapter,
      prerequisites: chapter.prerequisites.map((wanted) => ids.find((id) => id.startsWith(`${wanted}-`)) ?? wanted),
    }));
  }

  private async chapter(id: string, folder: string): Promise<ChapterInfo> {
    const [chapter, copy] = await Promise.all([this.read(id, folder), this.read(id, this.copies)]);
    return {
      ...chapter,
      exercises: await this.withFiles(chapter),
      questions: withAnswersOf(copy.questions, chapter.questions),
    };
  }

  private async read(id: string, folder: string): Promise<ChapterInfo> {
    const path = join(folder, `${id}.ipynb`);
    const { mtimeMs, size } = await stat(path).catch(() => ({ mtimeMs: 0, size: 0 }));
    const stamp = `${mtimeMs} ${size}`;
    const known = this.known.get(path);
    const chapter = known?.stamp === stamp ? known.chapter : await readChapter(path, id, this.scope);
    this.known.set(path, { stamp, chapter });
    return chapter;
  }

  /** The exercises that the notebook names, then those that only have a file. */
  private async withFiles(chapter: ChapterInfo): Promise<readonly ExerciseInfo[]> {
    const { course, learner } = this.places;
    const found = [course, learner].map((folder) => names(join(folder, "exercises", chapter.id), ".ts"));
    const files = [...new Set((await Promise.all(found)).flat())].toSorted();
    const listed = new Set(chapter.exercises.map((exercise) => exercise.id));
    const others = files.filter((name) => !listed.has(`${chapter.id}/${name}`));
    return [
      ...chapter.exercises,
      ...others.map((name) => ({ id: `${chapter.id}/${name}`, title: titleFromSlug(name), points: null })),
    ];
  }
}
