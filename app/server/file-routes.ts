// The routes for notebooks, and /files, which serves any readable file of the course.
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { extname } from "node:path";
import type { FastifyInstance } from "fastify";
import { maxBytesOf } from "../course/size-limits";
import { badRequest, notFound } from "./errors";
import { SerialisedJson } from "./large-notebooks";
import type { NotebookFiles } from "./notebook-files";
import type { CoursePaths } from "./paths";
import { queryField, requestBody, routeParameter } from "./requests";

/** Keep this address and its fields: a tab that stays open during an update saves its last edits through them. */
const notebookRoute = "/api/contents/*";

export function notebookRoutes(app: FastifyInstance, notebooks: NotebookFiles): void {
  app.get(notebookRoute, async (request, reply) => {
    const model = await notebooks.read(routeParameter(request, "*"), queryField(request, "content") !== "0");
    if (!(model.content instanceof SerialisedJson)) return model;
    const jsonPrefix = JSON.stringify({ ...model, content: undefined }).slice(0, -1);
    const json = Buffer.concat([Buffer.from(`${jsonPrefix},"content":`), model.content.bytes, Buffer.from("}")]);
    return reply.type("application/json; charset=utf-8").send(json);
  });
  app.put(notebookRoute, { bodyLimit: maxBytesOf["a notebook"] }, async (request) => {
    const { content, distlab_base: base } = requestBody(request);
    if (base !== undefined && base !== null && typeof base !== "string")
      throw badRequest("distlab_base must be a hash or null.");
    return notebooks.save(routeParameter(request, "*"), content, base);
  });
  app.delete(notebookRoute, async (request, reply) => {
    await notebooks.delete(routeParameter(request, "*"));
    return reply.code(204).send();
  });
}

const plainText = "text/plain; charset=utf-8";

/** HTML is plain text, so that it is never rendered. So is Markdown, so that a link to the manual shows the file. */
const typesByExtension = new Map([
  [".css", "text/css"],
  [".csv", "text/csv"],
  [".html", plainText],
  [".jpeg", "image/jpeg"],
  [".jpg", "image/jpeg"],
  [".js", "text/javascript"],
  [".json", "application/json"],
  [".md", plainText],
  [".pdf", "application/pdf"],
  [".png", "image/png"],
  [".svg", "image/svg+xml"],
  [".ts", plainText],
  [".txt", plainText],
]);

/** Serves pictures in a chapter's prose, and the manual's pages. */
export function filesRoute(app: FastifyInstance, paths: CoursePaths): void {
  app.get("/files/*", async (request, reply) => {
    const file = await paths.resolve(routeParameter(request, "*"), "read");
    const stats = await stat(file.absolute).catch(() => null);
    if (stats?.isFile() !== true) throw notFound(`There is no file "${file.apiPath}" in this course.`);
    reply.header("Content-Length", stats.size).header("Last-Modified", stats.mtime.toUTCString());
    reply.type(typesByExtension.get(extname(file.apiPath).toLowerCase()) ?? "application/octet-stream");
    return reply.send(createReadStream(file.absolute));
  });
}
