// Each chapter has a page of its own, /15-raft-log.html, which can be read before any script has run. It is prerendered
// on request, with the reader's current text, outputs and answers.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { FastifyInstance } from "fastify";
import { withFailure } from "../course/failures";
import { failureIn, idWithPage } from "../course/numbered";
import { Prerenderer, withoutChapter } from "../course/prerender";
import type { Answers } from "../work/answers";
import type { Contents } from "./contents";
import type { ContentsModel } from "./contents-model";
import type { CourseMap, Grader, KnownChapter } from "../course/contract";
import { HttpError } from "./errors";
import { MadeJson } from "./large";
import { parameter } from "./requests";

export interface ChapterPageServices {
  readonly contents: Contents;
  readonly answers: Answers;
  readonly grader: Grader | null;
  readonly map: () => Promise<CourseMap>;
  readonly predictions: () => Promise<KnownChapter["predictions"]>;
  /** Called with internal server errors. */
  readonly report: (error: unknown) => void;
}

async function exerciseOf(id: string, { answers, grader }: ChapterPageServices): Promise<KnownChapter["exercises"]> {
  const file = await answers.file(id).catch(() => null);
  if (file === null) return [];
  return [{ file, state: grader?.has(id) === true ? await grader.state(id) : null }];
}

export function chapterPages(app: FastifyInstance, pageFolder: string, services: ChapterPageServices): void {
  const { report } = services;
  const writer = new Prerenderer();
  app.addHook("onClose", () => writer.close());
  // Warm up the renderer when the list of chapters is requested: a chapter usually follows.
  app.addHook("onResponse", async ({ url }) => {
    if (/^\/(?:index\.html)?(?:\?|$)/.test(url)) writer.prepare();
  });

  /** If prerendering fails, the page comes without the chapter; its script then renders it or shows the error. */
  const pageOf = async (id: string): Promise<string> => {
    const index = await readFile(join(pageFolder, "index.html"), "utf8");
    try {
      const read = (content: boolean): Promise<ContentsModel> =>
        services.contents.get(`notebooks/${id}.ipynb`, { type: "notebook", format: null, content, hash: true });
      const [map, predictions, { hash = "" }] = await Promise.all([
        services.map(),
        services.predictions(),
        read(false),
      ]);
      const ids = map.chapters.find((chapter) => chapter.id === id)?.exercises ?? [];
      const exercises = (await Promise.all(ids.map((exercise) => exerciseOf(exercise.id, services)))).flat();
      const known = { chapter: id, version: hash, map, predictions, exercises };
      const kept = await writer.keptPage(index, known);
      if (kept !== null) return kept;
      // The file may have changed since its hash was read.
      const { content, hash: version = "" } = await read(true);
      if (content instanceof MadeJson) return withoutChapter(index, id);
      return await writer.chapterPage(index, { ...known, version }, content as object);
    } catch (error) {
      if (!(error instanceof HttpError)) report(error);
      return withoutChapter(index, id);
    }
  };

  app.get(`/:chapter(^(?:${idWithPage}|failure-[a-z0-9-]+)).html`, async (request, reply) => {
    const name = parameter(request, "chapter");
    const failure = failureIn(name);
    const index = (): Promise<string> => readFile(join(pageFolder, "index.html"), "utf8");
    const page = failure === null ? await pageOf(name) : withFailure(await index(), failure);
    return reply.header("Cache-Control", "no-store").type("text/html; charset=utf-8").send(page);
  });
}
