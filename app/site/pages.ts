/** Writes a static site's HTML: prerendered chapters and a home page, which can be read before any script has run. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { escaped } from "../../lib/draw/element";
import { Prerenderer, clientRenderedPage } from "../course/prerender";
import { fingerprintOf } from "../notebook/fingerprint";
import type { ChapterHydrationData } from "../course/api-types";
import { eveningTour, describeStopEnd, type TourLink, type TourStop, minutesOfStop } from "../course/evening-tour";
import { hasEveningTour } from "../course/tour-passages";
import { emptyRecord } from "../work/attempt-record";
import { standingOf } from "../work/standing";
import { readPublished } from "../course/read-publication";
import { shortCutsIn, type ShortCut } from "../course/short-cuts";
import type { SiteExercise, SiteManifest } from "./formats";
import type { ProgressListener } from "./compile-all";
import type { CourseData } from "./course";
import { coursePreviewImage, withLinkPreview } from "./link-preview";

/** An exercise's file and state for a new reader, as a list of one. Empty for an exercise without a file. */
function initialExerciseState(id: string, exercise: SiteExercise): ChapterHydrationData["exercises"] {
  const { stub, task, kind, choices } = exercise;
  if (stub === null) return [];
  const file = { id, path: `exercises/${id}.ts`, content: stub, version: fingerprintOf(stub), pristine: true, task };
  const state = { id, kind, ...standingOf(exercise, emptyRecord, file), ...(choices && { choices }) };
  const hasSolution = (exercise.stageSolutions?.[0] ?? exercise.solution) !== null;
  // `keptCount` counts the answer's backups.
  return [
    {
      file: { ...file, keptCount: 0 },
      state: { ...state, solutionShown: false, ...(!hasSolution && { hasSolution }) },
    },
  ];
}

/** Preload links for the files that a chapter's first run needs, so that they load in parallel. */
function preloadLinks(path: string, files: SiteManifest["files"]): string {
  const basePath = path.replace(/\.ipynb$/, "");
  const names = ["list.json", "course.json", path, `${basePath}.cells.json`, "cells.js", "library-parts.json"];
  return names.map((name) => `<link rel="preload" href="${files[name]!}" as="fetch" crossorigin />`).join("\n      ");
}

const courseDescription = "A runnable course in distributed systems: every claim is a cell that runs.";

function renderLinkItem({ chapter, target, title, description }: TourLink, note = ""): string {
  const anchor = target === null ? "" : "section" in target ? `#section-${target.section}` : `#cell-${target.cell}`;
  return `<li><a href="${chapter}.html${anchor}">${escaped(title)}</a><br />${escaped(`${description} ${note}`.trim())}</li>`;
}

/** Without scripts, a chapter cannot show a step's opening, so the list has it. */
const renderStop = (stop: TourStop, minutes: number): string =>
  renderLinkItem({ ...stop, description: stop.opening }, `${minutes} min. ${describeStopEnd(stop)}`);

/** Renders "One evening", a short reading route through the course. */
const renderEveningTour = ({ chapters }: CourseData["course"]["map"]): string =>
  [
    `<h2>${escaped(eveningTour.title)}</h2>`,
    `<p>${escaped(eveningTour.summary)}</p>`,
    `<ol>${eveningTour.stops.map((stop) => renderStop(stop, minutesOfStop(stop, chapters))).join("\n")}</ol>`,
    `<p>${escaped(eveningTour.ending)}</p>`,
    `<ul>${renderLinkItem(eveningTour.next)}</ul>`,
  ].join("\n");

const renderShortCut = ({ title, links }: ShortCut): string =>
  `<h2>${escaped(title)}</h2>\n<ol>${links.map((link) => renderLinkItem(link)).join("\n")}</ol>`;

/** The site's home page, with a chapter list for search engines and readers without JavaScript. */
export function withChapterList(indexHtml: string, { course: { map }, descriptions }: CourseData): string {
  const chapters = map.chapters.map(
    ({ id, title }) =>
      `<li><a href="${id}.html">${escaped(title)}</a><br />${escaped(descriptions.get(id) ?? "")}</li>`,
  );
  const list = `<h1>${escaped(map.title)}</h1>\n<ul>\n${chapters.join("\n")}\n</ul>`;
  const tour = map.weeks === undefined && hasEveningTour(map.chapters) ? renderEveningTour(map) : "";
  const cuts = tour === "" ? "" : shortCutsIn(map.chapters).map(renderShortCut).join("\n");
  const preview = { title: map.title, description: courseDescription, ...coursePreviewImage, file: "" };
  // `Home` shows the application's name until the course has loaded.
  const ownTitle = `<title>${escaped(map.title)}</title>\n    <meta name="application-name" content="${escaped(map.title)}" />`;
  const page = map.weeks === undefined ? indexHtml : indexHtml.replace("<title>distlab</title>", () => ownTitle);
  return withLinkPreview(page, preview, map.homepage ?? null).replace(
    "</noscript>",
    () => `<main class="prose" style="padding: 16px">\n${list}\n${tour}${cuts}\n</main>\n</noscript>`,
  );
}

/**
 * Writes each chapter's page, such as `15-raft-log.html`, into the site's `folder`.
 * @param root the course's folder
 * @param indexHtml the text of the site's index.html
 * @param files the URLs of the site's files, by name
 * @param report receives a warning for each chapter that cannot be prerendered
 * @param onWritten called before the first page, and after each
 */
export async function writePages(
  folder: string,
  root: string,
  indexHtml: string,
  { course, exercises: allExercises, descriptions, publication }: CourseData,
  files: SiteManifest["files"],
  report: (message: string) => void,
  onWritten?: ProgressListener,
): Promise<void> {
  const prerenderer = new Prerenderer();
  try {
    onWritten?.(0, course.map.chapters.length);
    for (const [index, { id, path, title }] of course.map.chapters.entries()) {
      const notebook = JSON.parse(await readPublished(join(root, path), publication)) as object;
      const exercises = Object.entries(allExercises).filter(([exercise]) => exercise.startsWith(`${id}/`));
      const hydration = {
        chapter: id,
        // Must match the version that the page computes when it loads the notebook.
        version: fingerprintOf(JSON.stringify(notebook)),
        map: course.map,
        predictions: [],
        exercises: exercises.flatMap(([exercise, definition]) => initialExerciseState(exercise, definition)),
      };
      const template = indexHtml.replace("</template>", () => `${preloadLinks(path, files)}\n    </template>`);
      // If prerendering fails, fall back to rendering in the browser, as the server does.
      const page = await prerenderer.chapterPage(template, hydration, notebook).catch((error: unknown) => {
        report(`${id}.html shows its text only with JavaScript: ${String(error)}`);
        return clientRenderedPage(template, id);
      });
      const preview = { title, description: descriptions.get(id) ?? courseDescription, ...coursePreviewImage };
      await writeFile(join(folder, `${id}.html`), withLinkPreview(page, preview, course.map.homepage ?? null));
      onWritten?.(index + 1, course.map.chapters.length);
    }
  } finally {
    await prerenderer.close();
  }
}
