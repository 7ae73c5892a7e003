/** The site's chapters as pages that can be read before any script has run. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Prerenderer, withoutChapter } from "../course/prerender";
import { fingerprintOf } from "../notebook/needs/fingerprint";
import type { KnownChapter } from "../course/contract";
import { evening, hasEvening, whenToReturn, type Link } from "../course/evening";
import { readPublished } from "../course/summaries";
import { xml } from "../course/xml";
import type { SiteExercise, SiteList } from "./contents";
import type { WholeCourse } from "./course";
import { coursePicture, withPreview } from "./link-preview";

/** An exercise's initial state, for a new reader. */
function untouched(
  id: string,
  { stub, task, kind, maxScore, hints, choices, stages }: SiteExercise,
): KnownChapter["exercises"] {
  if (stub === null) return [];
  const file = { id, path: `exercises/${id}.ts`, content: stub, version: fingerprintOf(stub), pristine: true, task };
  const state = {
    id,
    kind,
    best: 0,
    maxScore,
    passed: false,
    hints: [],
    hintCount: hints.length,
    ...(choices && { choices }),
    ...(stages && { stage: { number: 1, count: stages.length, title: stages[0]!.title } }),
  };
  return [{ file: { ...file, keptCount: 0 }, state: { ...state, solutionShown: false, last: null } }];
}

/** Preload links for the files that a chapter's first run needs, so that they load in parallel. */
function firstLinks(path: string, files: SiteList["files"]): string {
  const own = path.replace(/\.ipynb$/, "");
  const wanted = ["list.json", "course.json", path, `${own}.cells.json`, "cells.js", "library-parts.json"];
  return wanted.map((name) => `<link rel="preload" href="${files[name]!}" as="fetch" crossorigin />`).join("\n      ");
}

const summary = "A runnable course in distributed systems: every claim is a cell that runs.";

function linkItem({ chapter, place, title, why }: Link, note = ""): string {
  const anchor = place === null ? "" : "section" in place ? `#section-${place.section}` : `#cell-${place.cell}`;
  return `<li><a href="${chapter}.html${anchor}">${xml(title)}</a><br />${xml(`${why} ${note}`.trim())}</li>`;
}

const eveningWithoutScripts = (): string =>
  [
    `<h2>${xml(evening.title)}</h2>`,
    `<p>${xml(evening.summary)}</p>`,
    `<ol>${evening.stops.map((stop) => linkItem(stop, `${stop.minutes} min. ${whenToReturn(stop)}`)).join("\n")}</ol>`,
    `<p>${xml(evening.ending)}</p>`,
    `<ul>${evening.next.map((link) => linkItem(link)).join("\n")}</ul>`,
  ].join("\n");

/** The site's home page, with a chapter list for search engines and readers without JavaScript. */
export function withChapters(index: string, { course: { map }, descriptions }: WholeCourse): string {
  const chapters = map.chapters.map(
    ({ id, title }) => `<li><a href="${id}.html">${xml(title)}</a><br />${xml(descriptions.get(id) ?? "")}</li>`,
  );
  const list = `<h1>${xml(map.title)}</h1>\n<ul>\n${chapters.join("\n")}\n</ul>`;
  const route = hasEvening(map.chapters) ? eveningWithoutScripts() : "";
  const preview = { title: map.title, description: summary, ...coursePicture, file: "" };
  return withPreview(index, preview, map.homepage ?? null).replace(
    "</noscript>",
    () => `<main class="prose" style="padding: 16px">\n${list}\n${route}\n</main>\n</noscript>`,
  );
}

/**
 * Writes `15-raft-log.html` and its like beside the site's index.
 * @param root where the notebooks are
 * @param index the text of the site's index.html
 * @param files the site's parts by their names in the build
 */
export async function writePages(
  folder: string,
  root: string,
  index: string,
  { course, exercises: all, descriptions, withSolutions }: WholeCourse,
  files: SiteList["files"],
  report: (words: string) => void,
): Promise<void> {
  const writer = new Prerenderer();
  try {
    for (const { id, path, title } of course.map.chapters) {
      const notebook = JSON.parse(await readPublished(join(root, path), withSolutions)) as object;
      const exercises = Object.entries(all).filter(([exercise]) => exercise.startsWith(`${id}/`));
      const known = {
        chapter: id,
        // Must match the version that the page computes when it loads the notebook.
        version: fingerprintOf(JSON.stringify(notebook)),
        map: course.map,
        predictions: [],
        exercises: exercises.flatMap(([exercise, about]) => untouched(exercise, about)),
      };
      const own = index.replace("</template>", () => `${firstLinks(path, files)}\n    </template>`);
      // If prerendering fails, fall back to rendering in the browser, as the server does.
      const page = await writer.chapterPage(own, known, notebook).catch((error: unknown) => {
        report(`${id}.html shows its text only with JavaScript: ${String(error)}`);
        return withoutChapter(own, id);
      });
      const preview = { title, description: descriptions.get(id) ?? summary, ...coursePicture };
      await writeFile(join(folder, `${id}.html`), withPreview(page, preview, course.map.homepage ?? null));
    }
  } finally {
    await writer.close();
  }
}
