/**
 * A small course in a folder of its own, served by the real server with real kernels, for the browser tests: chapters
 * whose cells are made for what is tested, an exercise, and notebooks that mean harm.
 */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { isShortAnswer } from "../../../app/course/notebook-ids";
import { inReadingOrder } from "../../../app/course/reading-order";

const root = join(dirname(fileURLToPath(import.meta.url)), "../../..");

export interface CellSource {
  readonly id: string;
  readonly type?: "code" | "markdown";
  readonly source: string;
  readonly outputs?: readonly unknown[];
  readonly metadata?: Readonly<Record<string, unknown>>;
}

export interface ChapterSource {
  readonly id: string;
  readonly distlab?: Readonly<Record<string, unknown>>;
  readonly cells: readonly CellSource[];
}

/** A display output as it stands in a saved notebook. */
export function shown(data: Readonly<Record<string, unknown>>): unknown {
  return { output_type: "display_data", data, metadata: {} };
}

export function notebookOf(chapter: ChapterSource): unknown {
  return {
    cells: chapter.cells.map(({ id, type = "code", source, outputs, metadata = {} }) => ({
      cell_type: type,
      id,
      metadata,
      source,
      ...(type === "code" ? { execution_count: outputs === undefined ? null : 1, outputs: outputs ?? [] } : {}),
    })),
    metadata: {
      kernelspec: { name: "tslab", display_name: "TypeScript", language: "typescript" },
      language_info: { name: "typescript" },
      ...(chapter.distlab === undefined ? {} : { distlab: chapter.distlab }),
    },
    nbformat: 4,
    nbformat_minor: 5,
  };
}

export interface CourseFolder {
  readonly path: string;
  /** A chapter's file. */
  notebook(id: string): string;
  exercise(id: string): string;
  /** Writes everything as it was at the start. */
  restore(): void;
  remove(): void;
}

function notebooksOfTheCourse(): readonly string[] {
  const files = readdirSync(join(root, "notebooks")).filter((file) => file.endsWith(".ipynb"));
  return inReadingOrder(files.map((file) => file.slice(0, -".ipynb".length)));
}

/** The chapters of the course itself and its gallery, in reading order. */
export const chaptersOfTheCourse = (): readonly string[] => notebooksOfTheCourse().filter((id) => !isShortAnswer(id));

export const shortAnswers = (): readonly string[] => notebooksOfTheCourse().filter(isShortAnswer);

interface Saved {
  readonly cells: { readonly id: string; readonly cell_type: string; outputs?: unknown[]; execution_count?: unknown }[];
}

/** The ids of a real chapter's code cells, in order. */
export function codeCellsOf(chapter: string): readonly string[] {
  const text = readFileSync(join(root, "notebooks", `${chapter}.ipynb`), "utf8");
  return (JSON.parse(text) as Saved).cells.filter((cell) => cell.cell_type === "code").map((cell) => cell.id);
}

/**
 * The course itself in a new folder.
 * @param outputs "cleared", so that what is seen there was made there, or as they are "committed"
 * @param ids of the notebooks that it has
 */
export function copyOfTheCourse(
  outputs: "cleared" | "committed" = "cleared",
  ids = chaptersOfTheCourse(),
): CourseFolder {
  const path = mkdtempSync(join(tmpdir(), "distlab-browser-"));
  const folder: CourseFolder = {
    path,
    notebook: (id) => join(path, "notebooks", `${id}.ipynb`),
    exercise: (id) => join(path, "exercises", `${id}.ts`),
    restore: () => {
      forgetReaders(join(path, ".distlab"));
      for (const name of ["notebooks", "exercises", "test/exercises", "solutions"]) {
        if (existsSync(join(root, name))) cpSync(join(root, name), join(path, name), { recursive: true });
      }
      for (const id of notebooksOfTheCourse()) if (!ids.includes(id)) rmSync(folder.notebook(id));
      if (outputs === "cleared") for (const chapter of ids) clearOutputs(folder.notebook(chapter));
    },
    remove: () => rmSync(path, { recursive: true, force: true }),
  };
  symlinkSync(join(root, "node_modules"), join(path, "node_modules"));
  symlinkSync(join(root, "package.json"), join(path, "package.json"));
  // Answers are checked by the library's programs.
  symlinkSync(join(root, "lib"), join(path, "lib"));
  folder.restore();
  return folder;
}

/** Replaces chapters of a copy of the course by their frozen versions, whose cells and words a test may rely on. */
export function withSampleChapters(course: CourseFolder, ...ids: readonly string[]): CourseFolder {
  const replace = (): void => {
    for (const id of ids) cpSync(join(root, `test/sample-course/${id}.ipynb`), course.notebook(id));
  };
  replace();
  return {
    ...course,
    restore: () => {
      course.restore();
      replace();
    },
  };
}

/** Removes the cells that `isKept` rejects from each notebook of a course, so that it opens and compiles sooner. */
function cutDown(course: CourseFolder, isKept: (cellId: string) => boolean): CourseFolder {
  const cut = (): void => {
    const folder = join(course.path, "notebooks");
    for (const name of readdirSync(folder).filter((file) => file.endsWith(".ipynb"))) {
      const notebook = JSON.parse(readFileSync(join(folder, name), "utf8")) as Saved;
      const cells = notebook.cells.filter(({ id }) => isKept(id));
      writeFileSync(join(folder, name), JSON.stringify({ ...notebook, cells }));
    }
  };
  cut();
  return {
    ...course,
    restore: () => {
      course.restore();
      cut();
    },
  };
}

/** These chapters of the course, with nothing but their titles, their exercises and the section after those. */
export const exercisesOf = (...chapters: readonly string[]): CourseFolder =>
  cutDown(copyOfTheCourse("committed", chapters), (id) =>
    /^(?:title$|exercises$|interview$|task-|file-of-|check-)/.test(id),
  );

function clearOutputs(file: string): void {
  const notebook = JSON.parse(readFileSync(file, "utf8")) as Saved;
  for (const cell of notebook.cells)
    if (cell.cell_type === "code") Object.assign(cell, { outputs: [], execution_count: null });
  writeFileSync(file, `${JSON.stringify(notebook, null, 1)}\n`);
}

/** What the server has written for itself when it started. */
const ofServer = new Set(["cookie-secret", "ports"]);

/** Removes what tests have left in a reader's folder. */
function forgetReaders(folder: string): void {
  const names = existsSync(folder) ? readdirSync(folder) : [];
  for (const name of names) if (!ofServer.has(name)) rmSync(join(folder, name), { recursive: true });
}

/** Writes a course into a new folder below the system's temporary one. */
export function makeCourse(
  chapters: readonly ChapterSource[],
  exercises: Readonly<Record<string, string>>,
): CourseFolder {
  const path = mkdtempSync(join(tmpdir(), "distlab-browser-"));
  mkdirSync(join(path, "notebooks"));
  symlinkSync(join(root, "node_modules"), join(path, "node_modules"));
  const folder: CourseFolder = {
    path,
    notebook: (id) => join(path, "notebooks", `${id}.ipynb`),
    exercise: (id) => join(path, "exercises", `${id}.ts`),
    restore: () => {
      forgetReaders(join(path, ".distlab"));
      for (const chapter of chapters) {
        writeFileSync(folder.notebook(chapter.id), `${JSON.stringify(notebookOf(chapter), null, 1)}\n`);
      }
      for (const [id, stub] of Object.entries(exercises)) {
        for (const file of [folder.exercise(id), join(path, "test/exercises", `${id}.ts`)]) {
          mkdirSync(dirname(file), { recursive: true });
          writeFileSync(file, stub);
        }
      }
    },
    remove: () => rmSync(path, { recursive: true, force: true }),
  };
  folder.restore();
  return folder;
}
