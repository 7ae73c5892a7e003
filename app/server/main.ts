// Starts the course's server, and cleans up its kernels however the process exits.
import { existsSync, lstatSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { FastifyInstance } from "fastify";
import { errorCode, removeTemporaryFiles } from "../work/disk/files";
import { workingFolder, copiesFolder } from "../course/folders";
import { createApp } from "./app";
import { openInBrowser } from "./open-browser";
import { listenOnPreviousPorts } from "./previous-ports";
import { Kernels } from "./kernels";
import type { StartProcess } from "./kernels";
import { checkOptions, defaultPort, StartError } from "./options";
import type { Settings, StartServerOptions } from "./options";
import { isLoopback, Security } from "./security";

export { StartError } from "./options";
export type { StartServerOptions } from "./options";

export interface CourseServer {
  /** The page's URL, with the token. */
  readonly url: string;
  readonly port: number;
  readonly token: string;
  /** Shuts down the kernels and stops listening. Safe to call more than once. */
  close(): Promise<void>;
}

/** How many ports are tried, starting with the default. */
const maxPortAttempts = 50;

/** Listens on the configured socket or port, or else on the first free port. @returns the port @throws StartError */
async function listen(app: FastifyInstance, { host, port, socket }: Settings): Promise<number> {
  if (socket !== null) return listenOnSocket(app, socket).then(() => 0);
  const candidates =
    port === null ? Array.from({ length: maxPortAttempts }, (_, index) => defaultPort + index) : [port];
  for (const candidate of candidates) {
    try {
      await app.listen({ host, port: candidate });
      const address = app.server.address();
      return typeof address === "object" && address !== null ? address.port : candidate;
    } catch (error) {
      // Windows reports EACCES for ports reserved for other programs, such as Docker.
      const isTaken = ["EADDRINUSE", "EACCES"].includes(errorCode(error) ?? "");
      if (!isTaken || port !== null) throw toStartError(error, host, candidate);
    }
  }
  const lastPort = defaultPort + maxPortAttempts - 1;
  throw new StartError(
    `The ports ${defaultPort} to ${lastPort} are all in use. Name another with --port, or 0 for any free one.`,
  );
}

async function listenOnSocket(app: FastifyInstance, path: string): Promise<void> {
  // A server that was killed leaves its socket file behind, and JupyterHub's proxy reuses the same path.
  if (lstatSync(path, { throwIfNoEntry: false })?.isSocket() === true) rmSync(path);
  await app.listen({ path }).catch((error: unknown) => {
    throw new StartError(`socket is ${path}, and the server cannot listen there (${errorCode(error)}).`);
  });
}

function toStartError(error: unknown, host: string, port: number): unknown {
  switch (errorCode(error)) {
    case "EADDRINUSE":
      return new StartError(
        `Port ${port} is in use by another program. Name another with --port, or leave it out to take a free one.`,
      );
    case "EACCES":
      return new StartError(`Port ${port} may not be used by you: on most systems those below 1024 are reserved.`);
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
      return new StartError(`host is ${JSON.stringify(host)}, which is not an address of this machine.`);
    default:
      return error;
  }
}

/** The host name to put in the page's URL, for the address that the server listens on. */
function urlHost(host: string): string {
  if (host === "0.0.0.0" || host === "::") return "localhost";
  return host.includes(":") ? `[${host}]` : host;
}

/**
 * Closes the server and exits on a signal. A second signal exits at once. @returns a function that removes the handlers
 */
function closeOnSignals(close: () => Promise<void>, log: (line: string) => void): () => void {
  // The conventional exit codes: 128 plus the signal's number.
  const signals = { SIGINT: 130, SIGTERM: 143, SIGHUP: 129 } as const;
  let closing = false;
  const handlers = Object.entries(signals).map(([signal, code]) => {
    const handler = (): void => {
      if (closing) process.exit(code);
      closing = true;
      log("Stopping the kernels …");
      void close().finally(() => process.exit(signal === "SIGINT" ? 0 : code));
    };
    process.on(signal, handler);
    return { signal, handler };
  });
  return () => {
    for (const { signal, handler } of handlers) process.off(signal, handler);
  };
}

interface KernelProcesses {
  readonly start: StartProcess;
  /** Kills all kernel processes immediately. */
  killAll(): void;
}

/** The file that a page shows for a path: the learner's copy of a chapter, their own notebook, or the course's. */
function notebookFile({ root, learner }: Settings, apiPath: string): string | undefined {
  const name = /^notebooks\/([\w-]+\.ipynb)$/.exec(apiPath)?.[1];
  const folders = [join(learner, copiesFolder), join(learner, "notebooks"), join(root, "notebooks")];
  return name && folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
}

/** Starts and kills kernel processes. Their module, with ZeroMQ, is imported lazily so as not to delay the page. */
function kernelProcesses(settings: Settings, warmUp: boolean): KernelProcesses {
  const root = workingFolder({ course: settings.root, learner: settings.learner });
  const encrypted = settings.socket !== null;
  let kill = (): void => {};
  return {
    start: async (apiPath) => {
      const { killAllKernels, RunningKernel } = await import("../kernel/client/running-kernel");
      kill = killAllKernels;
      const notebookPath = notebookFile(settings, apiPath);
      return RunningKernel.start({ kernel: "course", root, encrypted, warmUp, notebookPath });
    },
    killAll: () => kill(),
  };
}

/**
 * Serves the course.
 * @throws StartError with a message for the user: a port in use, a folder that cannot be written,
 *   an option that is not allowed
 */
export async function startServer(options: StartServerOptions): Promise<CourseServer> {
  const settings = checkOptions(options);
  const log = (line: string): void => {
    if (options.quiet !== true) console.log(line);
  };
  const processes = kernelProcesses(settings, options.warmUp ?? true);
  const kernels = new Kernels(processes.start);
  let security: Security | null = null;
  const app = await createApp({
    root: settings.root,
    learner: settings.learner,
    pageFolder: settings.pageFolder,
    security: () => security ?? throwNotReady(),
    kernels,
    grader: settings.grader,
    checkMsMax: settings.checkMsMax,
    report: (error) => console.error(error),
  });
  const port = await listen(app, settings);
  security = new Security({ ...settings, port });
  // Also listen on the ports of earlier starts, so that pages that are still open can reconnect.
  const closePreviousPorts = await listenOnPreviousPorts(app, settings, port);
  const fragment = options.notebook === undefined ? "" : `#/${encodeURIComponent(options.notebook)}`;
  const urlWith = (token: string): string => `http://${urlHost(settings.host)}:${port}/?token=${token}${fragment}`;
  const url = urlWith(settings.token);

  let closePromise: Promise<void> | null = null;
  const stop = async (): Promise<void> => {
    closePreviousPorts();
    // The handlers stay until the end: an unhandled second signal would skip the exit hook.
    await Promise.all([kernels.close(), app.close()]).finally(removeSignalHandlers);
    process.off("exit", processes.killAll);
  };
  const close = (): Promise<void> => (closePromise ??= stop());
  process.on("exit", processes.killAll);
  const removeSignalHandlers = options.handleSignals === false ? () => {} : closeOnSignals(close, log);

  printStartMessage(settings, url, log);
  if (options.openBrowser === true && settings.socket === null) openInBrowser(urlWith(security.issueTicket()));
  const writableFolders = ["notebooks", "exercises", copiesFolder];
  void Promise.all(writableFolders.map((folder) => removeTemporaryFiles(join(settings.learner, folder))));
  return { url, port, token: settings.token, close };
}

function throwNotReady(): never {
  throw new Error("a request came before the server was ready");
}

function printStartMessage(settings: Settings, url: string, log: (line: string) => void): void {
  log(`\ndistlab is ready: ${settings.socket ?? url}\n`);
  if (settings.readOnlyWarning !== null) console.warn(settings.readOnlyWarning);
  // `learner` is the folder of the reader's files, and `root` that of the course.
  else if (settings.learner !== settings.root) log(`Your answers and notebooks are saved in ${settings.learner}`);
  if (!isLoopback(settings.host)) {
    console.warn(
      `Warning: the server listens on ${settings.host}, so other machines can reach it. Whoever knows the address ` +
        "with its token can run programs as you, and the connection is not encrypted.",
    );
  }
  log("Ctrl-C stops it.");
}
