// The server's options, validated before it starts.
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, isAbsolute, join, resolve } from "node:path";
import { messageOf } from "../../lib/base/text/error-message";
import { errorCode } from "../work/disk/files";
import { homeVariable } from "../course/folders";
import type { Grader } from "../course/api-types";
import { newToken } from "./security";

/** The first port to try if none is specified. If it is in use, the following ports are tried. */
export const defaultPort = 8800;

export interface StartServerOptions {
  /** The course's folder. */
  readonly root: string;
  /** The folder in which the learner's work is saved. Default: the course's folder. */
  readonly learner?: string;
  /** The port to listen on; 0 takes any free one. Default: the first free one from 8800 on. */
  readonly port?: number;
  /** The address to listen on. Default 127.0.0.1: only this machine. */
  readonly host?: string;
  /**
   * A Unix socket to listen on instead, for a proxy that has its own login. Only its folder's permissions protect it.
   */
  readonly socket?: string;
  /** The access token. At least 16 characters. Default: a new random one. */
  readonly token?: string;
  /** Opens the page in the browser once the server listens. Default false. */
  readonly openBrowser?: boolean;
  /** The id of the notebook that the printed address shows. Default: the list of chapters. */
  readonly notebook?: string;
  /** Prints only errors. Default false. */
  readonly quiet?: boolean;
  /** Whether a kernel loads its compiler as it starts, if its notebook is not in the cache of cells. Default true. */
  readonly warmUp?: boolean;
  /** Further origins under which browsers reach the server, as behind a proxy: "https://name.example". */
  readonly origins?: readonly string[];
  /** The folder of the built page. Default: app/dist/page in the course's folder. */
  readonly pageFolder?: string;
  /** Ends the kernels and the process on SIGINT, SIGTERM and SIGHUP. Default true. */
  readonly handleSignals?: boolean;
  /** Checks answers, and provides hints and solutions. Default: none. */
  readonly grader?: Grader;
  /** The timeout for checking an exercise, at least 1 ms. Default: an hour, since the grader has its own limits. */
  readonly checkMsMax?: number;
}

/** The validated `StartServerOptions`, with defaults filled in. Fields of the same name mean the same. */
export interface Settings {
  readonly root: string;
  readonly learner: string;
  /** The warning to print if the learner's folder is not writable; otherwise null. */
  readonly readOnlyWarning: string | null;
  readonly host: string;
  /** The port to listen on. With null, the first free one from `defaultPort` on is used. */
  readonly port: number | null;
  readonly socket: string | null;
  readonly token: string;
  /** The key that signs login cookies. */
  readonly secret: string;
  readonly origins: readonly string[];
  readonly pageFolder: string;
  readonly grader: Grader | null;
  readonly checkMsMax: number;
}

/** A start-up error that the user can fix; the message says how. */
export class StartError extends Error {
  override readonly name = "StartError";
}

function checkPort(port: number | undefined): number | null {
  if (port === undefined) return null;
  if (Number.isInteger(port) && port >= 0 && port <= 65_535) return port;
  throw new StartError(`port is ${port}; it must be a whole number from 0 to 65535 (0: any free one).`);
}

function checkSocket({ socket, port, host }: StartServerOptions): string | null {
  if (socket === undefined) return null;
  if (port !== undefined || host !== undefined) throw new StartError("socket cannot be combined with port or host.");
  const path = resolve(socket);
  const folder = statSync(dirname(path), { throwIfNoEntry: false });
  if (folder !== undefined && folder.uid === process.getuid?.() && (folder.mode & 0o077) === 0) return path;
  throw new StartError(`socket is ${path}; it must be in a folder of yours that no other user can open (mode 700).`);
}

function checkToken(token: string | undefined): string {
  if (token === undefined) return newToken();
  if (/^[\w.~-]{16,}$/.test(token)) return token;
  throw new StartError("token must have at least 16 characters, each a letter, a digit or one of - . _ ~");
}

function checkTimeout(milliseconds: number | undefined): number {
  if (milliseconds === undefined) return 3_600_000;
  if (milliseconds >= 1 && milliseconds <= 2 ** 31 - 1) return milliseconds;
  throw new StartError(`checkMsMax is ${milliseconds}; it must be a number of milliseconds from 1 to 2147483647.`);
}

function checkOrigin(origin: string): string {
  const url = URL.canParse(origin) ? new URL(origin) : null;
  if (url !== null && /^https?:$/.test(url.protocol) && url.origin === origin) return origin;
  throw new StartError(
    `origins holds ${JSON.stringify(origin)}; it must look like "https://name.example", without a path.`,
  );
}

/** Returns a warning if .distlab/ is not writable, or null. Tries a real write, as permission checks can be wrong. */
function checkWritable(learner: string): string | null {
  const folder = join(learner, ".distlab");
  try {
    mkdirSync(folder, { recursive: true });
    const probe = join(folder, `.distlab-${randomBytes(6).toString("hex")}.tmp`);
    writeFileSync(probe, "", { flag: "wx" });
    rmSync(probe);
    return null;
  } catch (error) {
    const reason = errorCode(error) ?? messageOf(error);
    return (
      `What you do is not saved: the folder ${learner} cannot be written (${reason}). ` +
      `Name one of your own: ${homeVariable}=FOLDER npx distlab start`
    );
  }
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

function requireCourse(root: string): void {
  if (!isFolder(root)) throw new StartError(`root is ${root}, and there is no such folder.`);
  if (!isFolder(join(root, "notebooks")))
    throw new StartError(`root is ${root}, and it has no folder notebooks/ in it.`);
}

/**
 * The secret that signs cookies: stored on disk if possible, so that a page that is open survives a restart of the
 * server.
 */
function loadOrCreateSecret(learner: string, readOnlyWarning: string | null): string {
  const path = join(learner, ".distlab", "cookie-secret");
  const storedSecret = existsSync(path) ? readFileSync(path, "utf8").trim() : "";
  if (/^[0-9a-f]{64}$/.test(storedSecret)) return storedSecret;
  const secret = randomBytes(32).toString("hex");
  if (readOnlyWarning === null) writeFileSync(path, `${secret}\n`, { mode: 0o600 });
  return secret;
}

/**
 * Turns the options into settings. This may create a folder, and write a secret to a file.
 * @throws StartError that names the option, its value and what is allowed
 */
export function checkOptions(options: StartServerOptions): Settings {
  const root = isAbsolute(options.root) ? options.root : resolve(options.root);
  const port = checkPort(options.port);
  const socket = checkSocket(options);
  const token = checkToken(options.token);
  const origins = (options.origins ?? []).map(checkOrigin);
  requireCourse(root);
  const learner = resolve(options.learner ?? root);
  const readOnlyWarning = checkWritable(learner);
  return {
    root,
    learner,
    readOnlyWarning,
    host: options.host ?? "127.0.0.1",
    port,
    socket,
    token,
    secret: loadOrCreateSecret(learner, readOnlyWarning),
    origins,
    pageFolder: options.pageFolder ?? join(root, "app", "dist", "page"),
    grader: options.grader ?? null,
    checkMsMax: checkTimeout(options.checkMsMax),
  };
}
