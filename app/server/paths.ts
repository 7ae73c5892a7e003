// Resolves the paths in requests to files, and controls access to them. The learner's folder overlays the course's
// folder. Each path is checked twice: as requested, and as the file system resolves it (symlinks, Windows short names,
// letter case). Both forms must be allowed.
import { lstat, realpath } from "node:fs/promises";
import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { ChapterCopies } from "../work/disk/chapter-copies";
import { errorCode, makeFolder } from "../work/disk/files";
import type { CourseFolders } from "../course/folders";
import { forbidden, notFound, restartNeeded, withHttpErrors } from "./errors";
import { watchForNewerCourse } from "./detect-update";

/** The access allowed in each top-level folder. The server treats other folders as if they did not exist. */
const folderAccess: Readonly<Record<string, "read" | "write">> = {
  notebooks: "write",
  exercises: "write",
  docs: "read",
  lib: "read",
};

const blockedNames = new Set(["node_modules", "dist", "__pycache__"]);
const rootMarkdownPattern = /^[^/]+\.md$/i;
// Reserved device names on Windows, with any extension.
const deviceNamePattern = /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i;
// Forbidden in names: control characters, backslashes and NTFS streams ("::"). Windows's other reserved characters,
// such as "?", are forbidden only on Windows.
const unsafeCharacterPattern = process.platform === "win32" ? /[\p{Cc}\\:*?"<>|]/u : /[\p{Cc}\\]|::/u;

export type Access = "read" | "write";

export interface CoursePath {
  /** The API path: separated by `/`, with none at either end. The root is "". */
  readonly apiPath: string;
  /** The path on disk, with all symlinks resolved. */
  readonly absolute: string;
  readonly exists: boolean;
}

function isSafeSegment(segment: string): boolean {
  if (segment === "" || segment.startsWith(".") || /[. ]$/.test(segment)) return false;
  return (
    !unsafeCharacterPattern.test(segment) &&
    !deviceNamePattern.test(segment) &&
    !blockedNames.has(segment.toLowerCase())
  );
}

/**
 * Whether this access to `path` (with `/`, relative to the course) is allowed. Ignores case, as some file systems do.
 */
export function isAccessAllowed(path: string, access: Access): boolean {
  if (path === "") return access === "read";
  const segments = path.split("/");
  if (!segments.every(isSafeSegment)) return false;
  const topFolder = topFolderOf(path);
  if (Object.hasOwn(folderAccess, topFolder))
    return access === "read" || (folderAccess[topFolder] === "write" && segments.length > 1);
  return access === "read" && segments.length === 1 && rootMarkdownPattern.test(path);
}

/** Splits a path into the real path of its longest existing prefix, and the remaining segments. */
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

/** Resolves the symlinks in a folder's path, even if the folder does not exist yet. */
function realPathOf(folder: string): string {
  return existsSync(folder) ? realpathSync.native(folder) : join(realPathOf(dirname(folder)), basename(folder));
}

const topFolderOf = (path: string): string => (path.split("/")[0] ?? "").toLowerCase();

export class CoursePaths implements CourseFolders {
  /** The course's folder, with symlinks resolved. */
  readonly course: string;
  /** The folder of the learner's work, with symlinks resolved. */
  readonly learner: string;
  /** Manages the learner's edited copies of chapters. */
  private readonly copies: ChapterCopies;
  private readonly hasNewerCourse: () => boolean;

  /**
   * @param course the course's folder; it must exist
   * @param learner the learner's folder. Default: the course's
   */
  constructor(course: string, learner = course) {
    this.course = realpathSync.native(course);
    this.learner = realPathOf(learner);
    this.copies = new ChapterCopies(this);
    this.hasNewerCourse = watchForNewerCourse(this.course);
  }

  /**
   * Resolves a requested path to a path on disk. Writes go to the learner's folder. Writing a chapter first creates the
   * learner's copy of it, if there is none.
   * @throws HttpError 404 for a path that is not served, 403 for a write to a read-only path, and 423 for a chapter
   * that only a restarted server may merge
   */
  async resolve(requested: string, access: Access): Promise<CoursePath> {
    const apiPath = requested.replace(/^\//, "").replace(/\/$/, "");
    this.requireAccess(apiPath, access, apiPath);
    const isSameFolder = this.learner === this.course;
    const { relativePath, ...courseEntry } = await this.resolveInRoot(
      this.course,
      apiPath,
      isSameFolder ? access : "read",
    );
    if (folderAccess[topFolderOf(apiPath)] !== "write") return { apiPath, ...courseEntry };
    const learnerEntry = isSameFolder ? courseEntry : await this.resolveInRoot(this.learner, apiPath, access);
    const chapter = isSameFolder || !learnerEntry.exists ? chapterName(relativePath) : null;
    if (chapter !== null) {
      // After an update, this server's old code must not merge the new chapter into the learner's copy.
      if (this.hasNewerCourse() && (await this.copies.isBehind(chapter))) throw restartNeeded();
      const copy = access === "write" ? this.copies.ensureCopy(chapter) : this.copies.refresh(chapter);
      const absolute = await withHttpErrors(apiPath, copy);
      if (absolute !== null) return { apiPath, absolute, exists: true };
    }
    if (isSameFolder || (access === "read" && !learnerEntry.exists)) return { apiPath, ...courseEntry };
    if (access === "write") await withHttpErrors(apiPath, makeFolder(join(this.learner, topFolderOf(apiPath))));
    return { apiPath, absolute: learnerEntry.absolute, exists: learnerEntry.exists };
  }

  /** Resolves a path below the course's or the learner's folder, and checks access to the file that it leads to. */
  private async resolveInRoot(
    root: string,
    apiPath: string,
    access: Access,
  ): Promise<{ absolute: string; relativePath: string; exists: boolean }> {
    const resolution = await withHttpErrors(apiPath, resolveExisting(join(root, ...apiPath.split("/"))));
    const absolute = join(resolution.real, ...resolution.missing);
    const relativePath = relative(root, absolute).split(sep).join("/");
    this.requireAccess(relativePath, access, apiPath);
    return { absolute, relativePath, exists: resolution.missing.length === 0 };
  }

  private requireAccess(path: string, access: Access, requestedPath: string): void {
    if (isAccessAllowed(path, access)) return;
    if (access === "write" && path !== "" && path.split("/").every(isSafeSegment)) {
      throw forbidden(
        `"${requestedPath}" may not be written: the course's page writes in notebooks/ and exercises/ only.`,
      );
    }
    throw notFound(`There is no "${requestedPath}" in this course.`);
  }
}
