// Access control and resolution of paths. The learner's files are in the learner's folder, the rest in the course's
// (app/course/places.ts). Every path that comes over the network passes through here, twice: once as it was written,
// once as the disk resolves it (links, short names, other case), and both must be allowed.
import { lstat, realpath } from "node:fs/promises";
import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { ChapterCopies } from "../work/disk/chapter-copies";
import { errorCode, makeFolder } from "../work/disk/files";
import type { Places } from "../course/places";
import { forbidden, fromFileSystem, notFound } from "./errors";

/** What may be done below a top-level folder. Everything that is not listed does not exist for the server. */
const folders: Readonly<Record<string, "read" | "write">> = {
  notebooks: "write",
  exercises: "write",
  docs: "read",
  lib: "read",
};

const neverServed = new Set(["node_modules", "dist", "__pycache__"]);
const rootFile = /^[^/]+\.md$/i;
// Reserved device names on Windows, with any extension.
const device = /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i;
// Forbidden in names: control characters, backslashes and NTFS streams; on Windows, all its reserved characters.
// Elsewhere "What is 1 % of 50?.ipynb" is a name like any other.
const unsafe = process.platform === "win32" ? /[\p{Cc}\\:*?"<>|]/u : /[\p{Cc}\\]|::/u;

export type Access = "read" | "write";

export interface CoursePath {
  /** The API path: separated by `/`, with none at either end. The root is "". */
  readonly api: string;
  /** Where it is on the disk, all links resolved. */
  readonly absolute: string;
  readonly exists: boolean;
  /** For a folder of the learner's: the course's folder of the same name, whose files show there too. */
  readonly below?: string;
  /** For a file of the course's that is saved in the learner's folder: that folder. */
  readonly savedIn?: string;
}

function safeSegment(segment: string): boolean {
  if (segment === "" || segment.startsWith(".") || /[. ]$/.test(segment)) return false;
  return !unsafe.test(segment) && !device.test(segment) && !neverServed.has(segment.toLowerCase());
}

/**
 * Whether the course's rules allow `path` (with `/`, relative to the course). Case does not matter, since it does not
 * matter to some disks.
 */
export function allowed(path: string, access: Access): boolean {
  if (path === "") return access === "read";
  const segments = path.split("/");
  if (!segments.every(safeSegment)) return false;
  const top = topOf(path);
  if (Object.hasOwn(folders, top)) return access === "read" || (folders[top] === "write" && segments.length > 1);
  return access === "read" && segments.length === 1 && rootFile.test(path);
}

/** The real path of the deepest part that exists, and the segments below it that do not. */
async function resolveExisting(absolute: string): Promise<{ real: string; missing: string[] }> {
  const missing: string[] = [];
  let current = absolute;
  for (;;) {
    try {
      return { real: await realpath(current), missing };
    } catch (error) {
      if (errorCode(error) !== "ENOENT") throw error;
    }
    // A dangling symlink is not a free name: writing "through" it would create a file at its target.
    const link = await lstat(current).catch(() => null);
    if (link !== null) throw notFound("That is a link that leads nowhere.");
    missing.unshift(basename(current));
    current = dirname(current);
  }
}

/** The file name of a notebook directly in notebooks/, such as "05-two-generals.ipynb"; otherwise null. */
const chapterName = (path: string): string | null => /^notebooks\/([^/]+\.ipynb)$/i.exec(path)?.[1] ?? null;

/** Converts a task's file system errors to HTTP errors that name the client's path. */
async function explained<Result>(path: string, task: Promise<Result>): Promise<Result> {
  try {
    return await task;
  } catch (error) {
    throw fromFileSystem(error, path) ?? error;
  }
}

/** The folder with all links resolved, whether it is there yet or not. */
function realPlace(folder: string): string {
  return existsSync(folder) ? realpathSync.native(folder) : join(realPlace(dirname(folder)), basename(folder));
}

const topOf = (path: string): string => (path.split("/")[0] ?? "").toLowerCase();

export class CoursePaths implements Places {
  readonly course: string;
  readonly learner: string;
  private readonly copies: ChapterCopies;

  /**
   * @param course the course's folder; it must exist
   * @param learner the learner's folder. Default: the course's
   */
  constructor(course: string, learner = course) {
    this.course = realpathSync.native(course);
    this.learner = realPlace(learner);
    this.copies = new ChapterCopies(this);
  }

  /**
   * Resolves a requested path to a path on disk. Writing goes to the learner's folder, and to the learner's own copy of
   * a chapter, which is made if there is none.
   * @throws HttpError 404 for what the course does not have or does not show, 403 for what may only be read
   */
  async resolve(requested: string, access: Access): Promise<CoursePath> {
    const api = requested.replace(/^\//, "").replace(/\/$/, "");
    this.require(api, access, api);
    const isOne = this.learner === this.course;
    const { inside, ...theirs } = await this.within(this.course, api, isOne ? access : "read");
    if (folders[topOf(api)] !== "write") return { api, ...theirs };
    const own = isOne ? theirs : await this.within(this.learner, api, access);
    const chapter = isOne || !own.exists ? chapterName(inside) : null;
    if (chapter !== null) {
      const copy = access === "write" ? this.copies.make(chapter) : this.copies.find(chapter);
      const absolute = await explained(api, copy);
      if (absolute !== null) return { api, absolute, exists: true };
    }
    if (isOne) return { api, ...theirs };
    if (access === "read" && !own.exists) return { api, ...theirs, savedIn: this.learner };
    if (access === "write") await explained(api, makeFolder(join(this.learner, topOf(api))));
    return { api, absolute: own.absolute, exists: own.exists, ...(theirs.exists ? { below: theirs.absolute } : {}) };
  }

  private async within(
    root: string,
    api: string,
    access: Access,
  ): Promise<{ absolute: string; inside: string; exists: boolean }> {
    const found = await explained(api, resolveExisting(join(root, ...api.split("/"))));
    const absolute = join(found.real, ...found.missing);
    const inside = relative(root, absolute).split(sep).join("/");
    this.require(inside, access, api);
    return { absolute, inside, exists: found.missing.length === 0 };
  }

  private require(path: string, access: Access, shown: string): void {
    if (allowed(path, access)) return;
    if (access === "write" && path !== "" && path.split("/").every(safeSegment)) {
      throw forbidden(`"${shown}" may not be written: the course's page writes in notebooks/ and exercises/ only.`);
    }
    throw notFound(`There is no "${shown}" in this course.`);
  }
}
