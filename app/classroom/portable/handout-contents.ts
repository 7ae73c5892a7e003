/**
 * Lists the files of a handout. A teacher's folder also holds class lists, submissions and keys, so a file is handed out
 * only if something names it: the publication, entry-files.json, or an import or a link in another file of the handout.
 * entry-files.json has the course's files to which no relative import and no link leads, such as a worker's script.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { exerciseIds } from "../../../lib/course/grading/loader";
import { planFileName } from "../../course/plan/plan";
import type { Publication } from "../../course/plan/publication";
import { filesAt, generatedFolderPattern, picturesShownIn } from "../../course/published-files";
import { notebooksOf, readPublished } from "../../course/read-publication";
import { solutionInFile } from "../../course/released-solutions";
import entryFiles from "./entry-files.json";
import { filesOfExercise, withReferences } from "../../course/references";

/** The folders that have files of the course. No other folder is opened. */
const courseFolders = [
  ".devcontainer",
  ".github",
  ".vscode",
  "app",
  "docs",
  "exercises",
  "lib",
  "notebooks",
  "solutions",
  "test",
];

/** Files of the course that a handout may lack without a word: solutions, known mistakes, and what uses them. */
const teachersPathPattern =
  /^(?:solutions\/|test\/(?!exercises\/)|docs\/api\/|(?:\.ci|bench)$|\.github\/workflows\/(?:nightly|pull-request|jobs|site|systems)\.yml$)/;

export interface HandoutContents {
  /** Relative to the course's folder. */
  readonly paths: readonly string[];
  /** The published text of each notebook among `paths`. */
  readonly notebooks: ReadonlyMap<string, string>;
  /** The files and folders that nothing names, except those of chapters that are not out. */
  readonly leftOut: readonly string[];
}

export async function handoutContentsOf(root: string, publication: Publication): Promise<HandoutContents> {
  // An installed package has no build script, so its `dist` folders must be copied.
  const isPackage = !existsSync(join(root, "app/bin/build.mjs"));
  const isSkipped = (name: string): boolean => generatedFolderPattern.test(name) && !(name === "dist" && isPackage);
  const all = new Set(
    readdirSync(root)
      .filter((name) => !generatedFolderPattern.test(name) && name !== planFileName)
      .flatMap((name) => (courseFolders.includes(name) ? filesAt(root, name, isSkipped) : [name])),
  );
  const notebooks = notebooksOf(root, publication).map((id) => `notebooks/${id}.ipynb`);
  const texts = await Promise.all(notebooks.map((path) => readPublished(join(root, path), publication)));
  // `exerciseIds` misses a stub without checks: an exercise that is graded by hand, or a helper that answers import.
  const stubs = [...all].flatMap((path) => /^exercises\/(\d\d-.+\/.+)\.ts$/.exec(path)?.[1] ?? []);
  const exercises = [...exerciseIds(root), ...stubs.filter((id) => all.has(`test/exercises/${id}.ts`))];
  const isReleasedFile = (path: string): boolean => {
    const solution = solutionInFile(path);
    return solution !== undefined && publication.hasSolution(solution.id, solution.stage);
  };
  const named = withReferences(root, all, [
    ...entryFiles,
    ...notebooks,
    ...picturesShownIn(root, texts),
    ...exercises.filter(publication.hasExercise).flatMap(filesOfExercise),
    ...[...all].filter(isReleasedFile),
  ]);
  const isOut = (path: string): boolean => named.has(path) || /^(?:app|lib)\/dist\//.test(path);
  const heldBack = withReferences(root, all, [
    ...publication.heldBack.map((id) => `notebooks/${id}.ipynb`),
    ...exercises.filter((id) => !publication.hasExercise(id)).flatMap(filesOfExercise),
  ]);
  return {
    paths: [...all].filter(isOut),
    notebooks: new Map(notebooks.map((path, index) => [path, texts[index]!])),
    leftOut: [...all]
      .filter((path) => !isOut(path) && !heldBack.has(path) && !teachersPathPattern.test(path))
      .toSorted(),
  };
}
