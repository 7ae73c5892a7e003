// Each chapter has a page of its own, /15-raft-log.html, which can be read before any script has run. It is prerendered
// on request, with the reader's current text, outputs and answers.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { FastifyInstance } from "fastify";
import { toFailurePage } from "../course/famous-failures";
import { parseFailurePageName, pageIdPatternSource } from "../course/notebook-ids";
import { Prerenderer, clientRenderedPage } from "../course/prerender";
import type { Answers } from "../work/answers";
import type { CourseMap, Grader, ChapterHydrationData } from "../course/api-types";
import { HttpError } from "./errors";
import type { RunningChecks } from "./exercise-routes";
import { SerialisedJson } from "./large-notebooks";
import type { NotebookFiles } from "./notebook-files";
import { routeParameter } from "./requests";

export interface ChapterPageServices {
  readonly notebooks: NotebookFiles;
  /** The learner's answer files for exercises. */
  readonly answers: Answers;
  readonly grader: Grader | null;
  readonly checks: RunningChecks;
  /** Lists the chapters with the learner's progress. */
  readonly map: () => Promise<CourseMap>;
  /** Reads the learner's answers to the chapters' prediction questions. */
  readonly predictions: () => Promise<ChapterHydrationData["predictions"]>;
  /** Called with internal server errors. */
  readonly report: (error: unknown) => void;
}

/** An exercise's answer file and grading state, as a list of one; empty if the file cannot be read. */
async function loadExerciseData(
  id: string,
  { answers, grader, checks }: ChapterPageServices,
): Promise<ChapterHydrationData["exercises"]> {
  const file = await answers.read(id).catch(() => null);
  if (file === null) return [];
  return [{ file, state: grader?.has(id) === true ? await checks.exerciseState(grader, id) : null }];
}

export function chapterPageRoutes(app: FastifyInstance, pageFolder: string, services: ChapterPageServices): void {
  const { report } = services;
  const prerenderer = new Prerenderer();
  app.addHook("onClose", () => prerenderer.close());
  // Warm up the renderer once the first page has its list of chapters: a chapter usually follows.
  let isHomeLoading = false;
  app.addHook("onResponse", async ({ url }) => {
    if (/^\/(?:index\.html)?(?:\?|$)/.test(url)) isHomeLoading = true;
    else if (isHomeLoading && /^\/course(?:\?|$)/.test(url)) {
      isHomeLoading = false;
      prerenderer.prepare();
    }
  });

  /** Renders a chapter's HTML. On failure it returns the empty page, whose script renders the chapter or the error. */
  const renderChapter = async (id: string): Promise<string> => {
    const index = await readFile(join(pageFolder, "index.html"), "utf8");
    try {
      const path = `notebooks/${id}.ipynb`;
      const [map, predictions, { hash }] = await Promise.all([
        services.map(),
        services.predictions(),
        services.notebooks.read(path, false),
      ]);
      const chapterExercises = map.chapters.find((chapter) => chapter.id === id)?.exercises ?? [];
      const exercises = (
        await Promise.all(chapterExercises.map((exercise) => loadExerciseData(exercise.id, services)))
      ).flat();
      const hydrationData = { chapter: id, version: hash, map, predictions, exercises };
      const cachedPage = await prerenderer.cachedPage(index, hydrationData);
      if (cachedPage !== null) return cachedPage;
      // The file may have changed since its hash was read.
      const { content, hash: version } = await services.notebooks.read(path, true);
      // A very large notebook arrives already serialised, and is not prerendered.
      if (content instanceof SerialisedJson) return clientRenderedPage(index, id);
      return await prerenderer.chapterPage(index, { ...hydrationData, version }, content as object);
    } catch (error) {
      if (!(error instanceof HttpError)) report(error);
      return clientRenderedPage(index, id);
    }
  };

  app.get(`/:chapter(^(?:${pageIdPatternSource}|failure-[a-z0-9-]+)).html`, async (request, reply) => {
    const name = routeParameter(request, "chapter");
    // Each incident in the "Famous failures" gallery also has a page, /failure-ID.html.
    const incidentId = parseFailurePageName(name);
    const index = (): Promise<string> => readFile(join(pageFolder, "index.html"), "utf8");
    const page = incidentId === null ? await renderChapter(name) : toFailurePage(await index(), incidentId);
    return reply.header("Cache-Control", "no-store").type("text/html; charset=utf-8").send(page);
  });
}
