/** Collects a site's files other than its pages: the browser kernel, the course data and the chapters. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Releases } from "../course/releases";
import { readPublished, readSummaries } from "../course/summaries";
import { parseNotebook } from "../notebook/nbformat";
import { text } from "../notebook/canonical";
import { frameDocument, framePolicy } from "./frame";
import { blankPage } from "./blank-file";
import type { SourceCell } from "./compile";
import { compileAll } from "./compile-all";
import { exercisesFile, type RecordedOutput } from "./contents";
import { wholeCourse, type WholeCourse } from "./course";
import { blankFile } from "./one-file";

/** A destination for the site's files. */
export interface Parts {
  /** @param name the name under which the page requests the file */
  add(name: string, content: string | Buffer): Promise<unknown>;
}

export interface WantedParts {
  /** The course's folder. */
  readonly root: string;
  readonly solutions: boolean;
  /** The solutions that are included even if `solutions` is false. */
  readonly releases?: Releases | undefined;
  /** The chapters' notebooks, absolute. Default: all. */
  readonly paths?: readonly string[] | undefined;
}

/**
 * The output iframe's document. Static hosts send no policy header, so it has a meta tag; the page sets the sandbox.
 */
export function siteFrame(): string {
  // These directives are ignored in a meta tag.
  const policy = framePolicy.replace("sandbox allow-scripts; ", "").replace("; frame-ancestors 'self'", "");
  const meta = `<meta http-equiv="Content-Security-Policy" content="${policy}">`;
  return frameDocument.replace('<meta charset="utf-8">', (charset) => charset + meta);
}

/** Adds the course data. Exercises are split by chapter, so that a reader loads only the open chapter's. */
async function addCourse(parts: Parts, { course, findables, exercises }: WholeCourse): Promise<void> {
  await parts.add("course.json", JSON.stringify(course));
  await parts.add("findables.json", JSON.stringify(findables));
  for (const { id } of course.map.chapters) {
    const own = Object.entries(exercises).filter(([exercise]) => exercise.startsWith(`${id}/`));
    await parts.add(exercisesFile(id), JSON.stringify(Object.fromEntries(own)));
  }
}

async function addChapters(parts: Parts, root: string, { course, withSolutions }: WholeCourse): Promise<void> {
  await parts.add("summaries.json", JSON.stringify(await readSummaries(root, course.map.chapters, withSolutions)));
  const names = course.map.chapters.map(({ path }) => path);
  const notebooks = await Promise.all(names.map((name) => readPublished(join(root, name), withSolutions)));
  const compiled = await compileAll(root, notebooks.map(codeCellsOf));
  for (const [at, name] of names.entries()) {
    // Minify the notebook's JSON.
    await parts.add(name, JSON.stringify(JSON.parse(notebooks[at]!)));
    await parts.add(name.replace(/\.ipynb$/, ".cells.json"), compiled[at]!);
  }
}

const codeCellsOf = (notebook: string): readonly SourceCell[] =>
  parseNotebook(notebook)
    .cells.filter(({ cell_type: type }) => type === "code")
    .map(({ source, outputs }) => ({ code: text(source), outputs: (outputs ?? []) as RecordedOutput[] }));

/** @returns the site's course data */
export async function addParts(parts: Parts, { root, solutions, releases, paths }: WantedParts): Promise<WholeCourse> {
  const kernel = join(root, "app/dist/browser-kernel");
  for (const name of await readdir(kernel)) {
    const isLeftOut = name === "solutions.json" && !solutions;
    if (name !== "tab.js") await parts.add(name, isLeftOut ? "{}" : await readFile(join(kernel, name)));
  }
  await parts.add(blankFile, await blankPage(join(root, "app/dist/page"), siteFrame()));
  const whole = await wholeCourse(root, solutions, paths, releases);
  await addCourse(parts, whole);
  await addChapters(parts, root, whole);
  return whole;
}
