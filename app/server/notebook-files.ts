// Reads, saves and deletes the notebooks that the page opens. A save that is based on an outdated version is refused.
// Saving a chapter writes the learner's copy of it, and deleting that copy restores the original.
import { readFile, stat, unlink } from "node:fs/promises";
import { messageOf } from "../../lib/base/text/error-message";
import { sizeProblem } from "../course/size-limits";
import { checkNotebook, formatNotebook, parseNotebook } from "../notebook/nbformat";
import {
  backUpContent,
  digest,
  readIfPresent,
  withLineEndingsOf,
  withPathLock,
  writeAtomically,
} from "../work/disk/files";
import type { NotebookModel } from "../work/work-api";
import { badRequest, conflict, HttpError, notFound, withHttpErrors } from "./errors";
import { largeFileBytes, readLargeNotebook } from "./large-notebooks";
import type { Access, CoursePaths } from "./paths";

/** @throws HttpError 400 if `content` is not a notebook */
export function encodeNotebook(content: unknown): Buffer {
  // The thread for large notebooks has encoded it already.
  if (content instanceof Uint8Array) return Buffer.from(content.buffer, content.byteOffset, content.byteLength);
  try {
    return Buffer.from(formatNotebook(checkNotebook(content)));
  } catch (error) {
    throw badRequest(messageOf(error));
  }
}

/** @throws if `bytes` are not UTF-8, or not a notebook */
export const decodeNotebook = (bytes: Uint8Array): object =>
  parseNotebook(new TextDecoder("utf-8", { fatal: true }).decode(bytes));

async function readModel(path: string, file: string, withContent: boolean): Promise<NotebookModel> {
  const stats = await stat(file);
  if (!stats.isFile()) throw notFound(`"${path}" is not an ordinary file.`);
  const tooLarge = sizeProblem("a notebook", stats.size);
  if (tooLarge !== undefined) throw new HttpError(413, "too-large", `"${path}" ${tooLarge}.`);
  const bytes = await readFile(file);
  const version = { hash: digest(bytes), last_modified: stats.mtime.toISOString() };
  if (!withContent) return { ...version, content: null };
  try {
    const content = bytes.length >= largeFileBytes ? await readLargeNotebook(bytes) : decodeNotebook(bytes);
    return { ...version, content };
  } catch (error) {
    throw badRequest(`"${path}" cannot be read. ${messageOf(error)}`);
  }
}

/** @throws HttpError 409 unless the file's hash is `base`, where null stands for a missing file */
async function requireUnchanged(path: string, file: string, base: string | null): Promise<void> {
  const bytes = await readIfPresent(file);
  if (base === (bytes === null ? null : digest(bytes))) return;
  const cause = bytes === null ? "is gone" : "was changed in another place meanwhile";
  throw conflict(`"${path}" was not saved: the file ${cause}.`);
}

export class NotebookFiles {
  constructor(private readonly paths: CoursePaths) {}

  /** The content of a large notebook is a `SerialisedJson`. */
  async read(path: string, withContent: boolean): Promise<NotebookModel> {
    return withHttpErrors(path, readModel(path, await this.fileOf(path, "read"), withContent));
  }

  /** @param base as `baseVersion` of `ReadersWork.saveNotebook` */
  async save(path: string, content: unknown, base: string | null | undefined): Promise<NotebookModel> {
    const file = await this.fileOf(path, "write");
    const bytes = encodeNotebook(content);
    const verify = async (): Promise<void> => (base === undefined ? undefined : requireUnchanged(path, file, base));
    const write = async (): Promise<NotebookModel> => {
      await verify();
      await writeAtomically(file, withLineEndingsOf(await readIfPresent(file), bytes), verify);
      return readModel(path, file, false);
    };
    return withHttpErrors(path, withPathLock(this.paths.learner, write));
  }

  /** Keeps a backup in .distlab/kept/. */
  async delete(path: string): Promise<void> {
    const file = await this.fileOf(path, "write");
    await backUpContent(this.paths.learner, path, await withHttpErrors(path, readFile(file)), new Date());
    await withHttpErrors(path, unlink(file));
  }

  private async fileOf(path: string, access: Access): Promise<string> {
    if (!/^[^/].*\.ipynb$/is.test(path)) throw badRequest(`"${path}" is not the relative path of an .ipynb file.`);
    return (await this.paths.resolve(path, access)).absolute;
  }
}
