// Creates the Fastify app with all routes. Every request passes the same security checks before any route sees it.
import { join } from "node:path";
import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { CourseReader } from "../course/read-contents";
import { createStubReader } from "../work/disk/answers";
import { Answers } from "../work/answers";
import { notSavedHeader } from "../work/record-paths";
import { ProgressRecords } from "../work/progress-records";
import { NotFoundError } from "../work/store";
import { chapterPageRoutes } from "./chapter-pages";
import { RunningChecks } from "./exercise-routes";
import { courseMap, courseRoutes } from "./course-routes";
import type { Grader } from "../course/api-types";
import { HttpError, notFound } from "./errors";
import { filesRoute, notebookRoutes } from "./file-routes";
import { kernelRoutes } from "./kernel-routes";
import type { Kernels } from "./kernels";
import { parseLargeSaveRequest, largeFileBytes } from "./large-notebooks";
import { loginPage } from "./login";
import { NotebookFiles } from "./notebook-files";
import { pageRoutes } from "./page-files";
import { CoursePaths } from "./paths";
import { queryField } from "./requests";
import { commonHeaders, dataPolicy, pagePolicy, pathPrefix } from "./security";
import type { RequestDetails, Security } from "./security";
import { v1Protocol } from "./websocket-frames";
import { DiskStore } from "../work/disk/disk-store";
import fastifyWebsocket from "@fastify/websocket";
import fastify from "fastify";

/** The body size limit for all requests except saving a notebook. */
const maxBodyBytes = 1024 * 1024;
/** The size limit for a WebSocket message from a page to a kernel. */
const maxMessageBytes = 32 * 1024 * 1024;

export interface AppOptions {
  /** The course's folder. */
  readonly root: string;
  /** The folder in which the learner's work is saved. */
  readonly learner: string;
  /** The folder of the built page. */
  readonly pageFolder: string;
  /** Returns the login and origin checks. They need the port, which is known only after the routes are registered. */
  readonly security: () => Security;
  readonly kernels: Kernels;
  readonly grader: Grader | null;
  /** The timeout for checking an exercise. */
  readonly checkMsMax: number;
  /** Called with internal server errors. */
  readonly report: (error: unknown) => void;
}

const isApiPath = (path: string): boolean => /^\/(api|course|files)(\/|$)/.test(path);

function requestDetailsOf(request: FastifyRequest): RequestDetails {
  return { method: request.method, headers: request.headers, queryToken: queryField(request, "token") ?? null };
}

/** The URL without its token, for the redirect that sets the cookie. */
function withoutToken(url: string): string {
  const parsed = new URL(url, "http://course.invalid");
  parsed.searchParams.delete("token");
  return `${parsed.pathname}${parsed.search}`.replace(/^\/+/, "/");
}

/** Checks host, origin and login before any route runs or a WebSocket opens. */
function addSecurityHook(app: FastifyInstance, options: AppOptions): void {
  app.addHook("onRequest", async (request, reply) => {
    const security = options.security();
    const details = requestDetailsOf(request);
    const path = request.url.split("?", 1)[0] ?? "/";
    setHeaders(reply, path, request.headers.host ?? "");
    const rejectionReason = security.rejectionReason(details);
    if (rejectionReason !== null) throw new HttpError(403, "forbidden", rejectionReason);
    const isPage = request.method === "GET" && !isApiPath(path) && request.headers.upgrade === undefined;
    if (!security.isLoggedIn(details) && !(isPage && security.redeemTicket(details))) {
      if (isPage)
        return reply
          .code(403)
          .type("text/html; charset=utf-8")
          .send(loginPage(details.queryToken !== null));
      throw new HttpError(403, "forbidden", "Forbidden: open the address that the server printed, with its token.");
    }
    if (isPage && details.queryToken !== null && security.needsToken) {
      const prefix = pathPrefix(details);
      return reply.header("Set-Cookie", security.cookie(prefix)).redirect(prefix + withoutToken(request.url), 302);
    }
    return undefined;
  });
}

function setHeaders(reply: FastifyReply, path: string, host: string): void {
  reply.headers(commonHeaders);
  if (isApiPath(path)) reply.header("Content-Security-Policy", dataPolicy).header("Cache-Control", "no-store");
  else reply.header("Content-Security-Policy", pagePolicy(/^[\w.:[\]-]+$/.test(host) ? host : "'self'"));
}

/** Parses every body as JSON, regardless of its Content-Type: Jupyter's client labels some bodies as plain text. */
function addJsonParser(app: FastifyInstance): void {
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("*", { parseAs: "buffer" }, async (_request: FastifyRequest, bytes: Buffer) => {
    if (bytes.length === 0) return undefined;
    // Only requests that save a notebook may be this large. They are parsed in a worker thread.
    if (bytes.length >= largeFileBytes) return parseLargeSaveRequest(bytes);
    try {
      return JSON.parse(bytes.toString()) as unknown;
    } catch {
      throw new HttpError(400, "bad-request", "The body is not JSON.");
    }
  });
}

function setErrorHandlers(app: FastifyInstance, report: (error: unknown) => void): void {
  app.setErrorHandler((thrown, request, reply) => {
    const error = thrown instanceof NotFoundError ? notFound(thrown.message) : thrown;
    if (error instanceof HttpError) return reply.code(error.status).send(error.body());
    const { statusCode = 500, message } =
      error instanceof Error ? (error as Error & { statusCode?: number }) : { message: "" };
    if (statusCode >= 400 && statusCode < 500) return reply.code(statusCode).send({ message, reason: "bad-request" });
    report(error);
    return reply
      .code(500)
      .send({ message: `The server failed at ${request.method} ${request.url.split("?", 1)[0]}.`, reason: "failure" });
  });
  app.setNotFoundHandler((request, reply) =>
    reply
      .code(404)
      .send({ message: `There is no ${request.method} ${request.url.split("?", 1)[0]}.`, reason: "not-found" }),
  );
}

function replyToBadUrl({ statusCode, message }: FastifyError, reply: FastifyReply): void {
  void reply.headers(commonHeaders).header("Content-Security-Policy", dataPolicy);
  void reply.code(statusCode ?? 400).send({ message, reason: "bad-request" });
}

/** @returns a function that adds `notSavedHeader` to the next answer of the API, whose body is the same without it */
function addNotSavedHook(app: FastifyInstance): () => void {
  let hasFailed = false;
  app.addHook("onSend", async (request, reply) => {
    if (!hasFailed || !request.url.startsWith("/course")) return;
    hasFailed = false;
    reply.header(notSavedHeader, "1");
  });
  return () => void (hasFailed = true);
}

/** Creates the server, which is not listening yet. */
export async function createApp(options: AppOptions): Promise<FastifyInstance> {
  const { root, learner, kernels } = options;
  const app = fastify({
    bodyLimit: maxBodyBytes,
    forceCloseConnections: true,
    // A URL that cannot be decoded reaches neither a route nor the security hook.
    frameworkErrors: (error, _request, reply) => replyToBadUrl(error, reply as unknown as FastifyReply),
    routerOptions: { ignoreTrailingSlash: true, maxParamLength: 4096 },
  });
  await app.register(fastifyWebsocket, {
    options: {
      maxPayload: maxMessageBytes,
      handleProtocols: (protocols: Set<string>) => (protocols.has(v1Protocol) ? v1Protocol : false),
    },
  });
  addJsonParser(app);
  setErrorHandlers(app, options.report);
  addSecurityHook(app, options);
  const reportSaveError = addNotSavedHook(app);
  options.grader?.onSaveError?.(reportSaveError);
  const paths = new CoursePaths(root, learner);
  const notebooks = new NotebookFiles(paths);
  notebookRoutes(app, notebooks);
  filesRoute(app, paths);
  kernelRoutes(app, kernels);
  const store = new GuardedStore(paths);
  const course = {
    reader: new CourseReader(paths, "listing"),
    records: new ProgressRecords(store, reportSaveError),
    answers: new Answers(store, createStubReader(paths)),
    grader: options.grader,
    checks: new RunningChecks(options.checkMsMax),
    // The course's folder and the learner's.
    places: paths,
  };
  // Read the chapters before the browser opens. The page's own request reports a failure.
  await course.reader.chapters().catch(() => undefined);
  courseRoutes(app, {
    ...course,
    library: join(root, "lib"),
    kernels,
  });
  chapterPageRoutes(app, options.pageFolder, {
    ...course,
    notebooks,
    map: () => courseMap(course),
    predictions: () => course.records.predictions(),
    report: options.report,
  });
  await pageRoutes(app, options.pageFolder);
  return app;
}

// A `DiskStore` that applies the server's access rules, because the paths of exercise files come from requests.
class GuardedStore extends DiskStore {
  constructor(private readonly paths: CoursePaths) {
    super(paths);
  }

  protected override async resolvePath(path: string, access: "read" | "write"): Promise<string> {
    // Paths in .distlab/ come only from the program, never from a request.
    return path.startsWith(".distlab/")
      ? super.resolvePath(path, access)
      : (await this.paths.resolve(path, access)).absolute;
  }
}
