// Puts the routes together behind one guard: every request passes the same checks before any route sees it.
import { join } from "node:path";
import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { CourseReader } from "../course/map";
import { stubOf } from "../work/disk/answers";
import { Answers } from "../work/answers";
import { Records } from "../work/records";
import { Missing } from "../work/store";
import { Contents } from "./contents";
import { contentsRoutes, filesRoute } from "./contents-routes";
import { chapterPages } from "./chapter-pages";
import { courseMap, courseRoutes } from "./course-routes";
import type { Grader } from "../course/contract";
import { HttpError, notFound } from "./errors";
import { eventRoutes } from "./events";
import { jupyterRoutes } from "./jupyter-routes";
import { kernelRoutes, kernelspecRoutes, sessionRoutes } from "./kernel-routes";
import type { Kernels } from "./kernels";
import { decodeLarge, largeBytes } from "./large";
import { loginPage } from "./login";
import { pageRoutes } from "./page-files";
import { CoursePaths } from "./paths";
import { parameter, queryField } from "./requests";
import { commonHeaders, dataPolicy, pagePolicy, pathPrefix } from "./security";
import type { RequestFacts, Security } from "./security";
import { Sessions } from "./sessions";
import { v1Protocol } from "./wire";
import { DiskStore } from "../work/disk/disk-store";
import fastifyWebsocket from "@fastify/websocket";
import fastify from "fastify";

/** The body size limit for all requests except saving a file. */
const bodyBytesMax = 1024 * 1024;
/** The largest message from a page to a kernel. */
const messageBytesMax = 32 * 1024 * 1024;

export interface AppOptions {
  readonly root: string;
  readonly learner: string;
  readonly pageFolder: string;
  /** A getter, because it depends on the port, which is known only after the routes are registered. */
  readonly security: () => Security;
  readonly kernels: Kernels;
  readonly grader: Grader | null;
  readonly checkMsMax: number;
  /** Called with internal server errors. */
  readonly report: (error: unknown) => void;
}

const isApi = (path: string): boolean => /^\/(api|course|files|kernelspecs)(\/|$)/.test(path);

function factsOf(request: FastifyRequest): RequestFacts {
  return { method: request.method, headers: request.headers, queryToken: queryField(request, "token") ?? null };
}

/** The URL without its token, for the redirect that sets the cookie. */
function withoutToken(url: string): string {
  const parsed = new URL(url, "http://course.invalid");
  parsed.searchParams.delete("token");
  return `${parsed.pathname}${parsed.search}`.replace(/^\/+/, "/");
}

/** Checks host, origin and login before any route runs or a WebSocket opens. */
function guard(app: FastifyInstance, options: AppOptions, onUse: () => void): void {
  app.addHook("onRequest", async (request, reply) => {
    const security = options.security();
    const facts = factsOf(request);
    const path = request.url.split("?", 1)[0] ?? "/";
    setHeaders(reply, path, request.headers.host ?? "");
    const refusal = security.refusal(facts);
    if (refusal !== null) throw new HttpError(403, "forbidden", refusal);
    const isPage = request.method === "GET" && !isApi(path) && request.headers.upgrade === undefined;
    if (!security.isLoggedIn(facts)) {
      if (isPage)
        return reply
          .code(403)
          .type("text/html; charset=utf-8")
          .send(loginPage(facts.queryToken !== null));
      throw new HttpError(403, "forbidden", "Forbidden: open the address that the server printed, with its token.");
    }
    if (isPage && facts.queryToken !== null && security.needsToken) {
      const prefix = pathPrefix(facts);
      return reply.header("Set-Cookie", security.cookie(prefix)).redirect(prefix + withoutToken(request.url), 302);
    }
    onUse();
    return undefined;
  });
}

function setHeaders(reply: FastifyReply, path: string, host: string): void {
  reply.headers(commonHeaders);
  if (isApi(path)) reply.header("Content-Security-Policy", dataPolicy).header("Cache-Control", "no-store");
  else reply.header("Content-Security-Policy", pagePolicy(/^[\w.:[\]-]+$/.test(host) ? host : "'self'"));
}

/** Bodies are JSON whatever their type claims: Jupyter's client sends some of them as plain text. */
function readJsonBodies(app: FastifyInstance): void {
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("*", { parseAs: "buffer" }, async (request: FastifyRequest, bytes: Buffer) => {
    if (bytes.length === 0) return undefined;
    // Only a file to be saved may be so large.
    if (bytes.length >= largeBytes) return decodeLarge(parameter(request, "*"), bytes);
    try {
      return JSON.parse(bytes.toString()) as unknown;
    } catch {
      throw new HttpError(400, "bad-request", "The body is not JSON.");
    }
  });
}

function answerErrors(app: FastifyInstance, report: (error: unknown) => void): void {
  app.setErrorHandler((thrown, request, reply) => {
    const error = thrown instanceof Missing ? notFound(thrown.message) : thrown;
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

function answerBadAddress({ statusCode, message }: FastifyError, reply: FastifyReply): void {
  void reply.headers(commonHeaders).header("Content-Security-Policy", dataPolicy);
  void reply.code(statusCode ?? 400).send({ message, reason: "bad-request" });
}

/** The server, ready to listen. */
export async function createApp(options: AppOptions): Promise<FastifyInstance> {
  const { root, learner, kernels } = options;
  const started = new Date();
  let lastActivity = started;
  const app = fastify({
    bodyLimit: bodyBytesMax,
    forceCloseConnections: true,
    // A URL that cannot be decoded reaches neither a route nor the guard.
    frameworkErrors: (error, _request, reply) => answerBadAddress(error, reply as unknown as FastifyReply),
    routerOptions: { ignoreTrailingSlash: true, maxParamLength: 4096 },
  });
  await app.register(fastifyWebsocket, {
    options: {
      maxPayload: messageBytesMax,
      handleProtocols: (offered: Set<string>) => (offered.has(v1Protocol) ? v1Protocol : false),
    },
  });
  readJsonBodies(app);
  answerErrors(app, options.report);
  guard(app, options, () => {
    lastActivity = new Date();
  });
  const paths = new CoursePaths(root, learner);
  const sessions = new Sessions(kernels);
  const contents = new Contents(paths);
  contentsRoutes(app, contents, eventRoutes(app));
  filesRoute(app, paths);
  kernelspecRoutes(app);
  kernelRoutes(app, kernels);
  sessionRoutes(app, sessions);
  jupyterRoutes(app, kernels, { started, lastActivity: () => lastActivity });
  const store = new GuardedStore(paths);
  const course = {
    reader: new CourseReader(paths),
    records: new Records(store),
    answers: new Answers(store, stubOf(paths)),
    grader: options.grader,
    places: paths,
  };
  courseRoutes(app, {
    ...course,
    library: join(root, "lib"),
    kernels,
    checkMsMax: options.checkMsMax,
  });
  chapterPages(app, options.pageFolder, {
    ...course,
    contents,
    map: () => courseMap(course),
    predictions: () => course.records.predictions(),
    report: options.report,
  });
  await pageRoutes(app, options.pageFolder);
  return app;
}

// A `DiskStore` for network requests: paths of answers pass the same access checks as all others.
class GuardedStore extends DiskStore {
  constructor(private readonly paths: CoursePaths) {
    super(paths);
  }

  protected override async place(path: string, access: "read" | "write"): Promise<string> {
    // Paths in .distlab/ come only from the program, never from a request.
    return path.startsWith(".distlab/") ? super.place(path, access) : (await this.paths.resolve(path, access)).absolute;
  }
}
