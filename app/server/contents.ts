// Jupyter's contents service over the course's folder: reading, saving, making, renaming and deleting, and the one
// checkpoint per file that Jupyter's clients expect. A save based on an old version is refused; deleted files are
// backed up in .distlab/kept/. A chapter is saved as the learner's copy: deleting that brings the course's own back.
import { appendFile, readdir, readFile, rename, rmdir, stat, unlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { ContentsModel, EntryType, ModelQuery } from "./contents-model";
import { encodeContent, fileBytes, isNotebook, readModel, requireNotebook } from "./contents-model";
import { badRequest, conflict, fromFileSystem, notFound } from "./errors";
import {
  digest,
  errorCode,
  exclusively,
  keepAside,
  makeFolder,
  readIfPresent,
  withLineEndsOf,
  writeAtomically,
} from "../work/disk/files";
import type { CoursePath, CoursePaths } from "./paths";

const hashOnly: ModelQuery = { type: null, format: null, content: false, hash: true };
const bare: ModelQuery = { ...hashOnly, hash: false };

export interface SaveRequest {
  readonly type: unknown;
  readonly format: unknown;
  readonly content: unknown;
  /**
   * The hash of the version that the edit is based on; null when the file must not exist yet; undefined when the
   * client does not say, as Jupyter's own do not.
   */
  readonly base: string | null | undefined;
}

export interface Checkpoint {
  readonly id: string;
  readonly last_modified: string;
}

const checkpointId = "checkpoint";

async function isThere(path: string): Promise<"file" | "directory" | null> {
  const info = await stat(path).catch(() => null);
  return info === null ? null : info.isDirectory() ? "directory" : "file";
}

/** Runs a task, and converts file system errors to HTTP errors that name the client's path. */
async function explained<Result>(path: string, task: () => Promise<Result>): Promise<Result> {
  try {
    return await task();
  } catch (error) {
    throw fromFileSystem(error, path) ?? error;
  }
}

export class Contents {
  constructor(private readonly paths: CoursePaths) {}

  async get(path: string, query: ModelQuery): Promise<ContentsModel> {
    const place = await this.paths.resolve(path, "read");
    return explained(path, () => readModel(place, query));
  }

  async kind(path: string): Promise<"file" | "directory" | null> {
    return isThere((await this.paths.resolve(path, "read")).absolute);
  }

  /** Writes a file or makes a folder. `created` says that it was not there before. */
  async save(path: string, request: SaveRequest): Promise<{ model: ContentsModel; created: boolean }> {
    const place = await this.paths.resolve(path, "write");
    const before = await isThere(place.absolute);
    if (request.type === "directory") {
      if (before === "file") throw conflict(`"${path}" is a file, not a folder.`);
      await explained(path, () => makeFolder(place.absolute));
      return { model: await readModel(place, bare), created: before === null };
    }
    if (request.type !== "file" && request.type !== "notebook") {
      throw badRequest(`The type must be "file", "notebook" or "directory", not ${JSON.stringify(request.type)}.`);
    }
    if (before === "directory") throw badRequest(`"${path}" is a folder.`);
    const bytes = encodeContent({ ...request, path });
    if (before === "file") await this.keepFirst(place);
    const isText = request.type === "notebook" || request.format === "text";
    const old = isText && before === "file" ? await explained(path, () => readFile(place.absolute)) : null;
    await this.write(place, withLineEndsOf(old, bytes), request.base);
    return { model: await readModel(place, { ...hashOnly, type: request.type }), created: before === null };
  }

  /**
   * Saves one chunk of a chunked upload. Jupyter's clients number them from 1, and the last one -1. The file changes
   * only after the last chunk.
   */
  async savePart(
    path: string,
    part: number,
    request: SaveRequest,
  ): Promise<{ model: ContentsModel; created: boolean }> {
    const place = await this.paths.resolve(path, "write");
    if (request.type !== "file")
      throw badRequest(`Only a file can be uploaded in parts, not ${JSON.stringify(request.type)}.`);
    const gathered = join(this.paths.learner, ".distlab", "uploads", digest(place.api));
    const bytes = fileBytes(request.format, request.content);
    return explained(path, async () => {
      await makeFolder(dirname(gathered));
      if (part === 1) await writeFile(gathered, bytes);
      else if ((await isThere(gathered)) === null) throw badRequest("The first part of this file has not arrived.");
      else await appendFile(gathered, bytes);
      if (part !== -1) {
        return { model: await readModel({ ...place, absolute: gathered }, { ...bare, type: "file" }), created: false };
      }
      if (isNotebook(path)) await requireNotebook(gathered);
      const content = await readFile(gathered);
      await unlink(gathered);
      return this.save(path, { ...request, content });
    });
  }

  /** As with Jupyter, the first save makes a checkpoint of what was there before. */
  private async keepFirst(place: CoursePath): Promise<void> {
    if ((await isThere(this.checkpointPath(place))) === null) await this.createCheckpoint(place.api);
  }

  private async write(place: CoursePath, bytes: Buffer, base: string | null | undefined): Promise<void> {
    const verify = base === undefined ? async () => {} : () => requireUnchanged(place, base);
    await explained(place.api, () =>
      exclusively(this.paths.learner, async () => {
        await verify();
        await writeAtomically(place.absolute, bytes, verify);
      }),
    );
  }

  /** A new file, notebook or folder in `folder`, under the first free name. */
  async newUntitled(folder: string, type: unknown, extension: string): Promise<ContentsModel> {
    const kind: unknown = type === undefined || type === "" ? (extension === ".ipynb" ? "notebook" : "file") : type;
    if (kind === "directory") {
      return this.create(folder, (n) => (n === 0 ? "Untitled Folder" : `Untitled Folder ${n}`), kind, null);
    }
    if (kind === "notebook") return this.create(folder, numbered("Untitled", ".ipynb"), kind, emptyNotebook);
    if (kind === "file") return this.create(folder, numbered("untitled", extension), kind, "");
    throw badRequest(`The type must be "file", "notebook" or "directory", not ${JSON.stringify(kind)}.`);
  }

  async copy(from: string, folder: string): Promise<ContentsModel> {
    const place = await this.paths.resolve(from, "read");
    const source = await this.get(from, bare);
    if (source.type === "directory") throw badRequest("Folders cannot be copied.");
    const dot = source.type === "notebook" ? source.name.lastIndexOf(".") : source.name.indexOf(".");
    const [stem, extension] = dot < 1 ? [source.name, ""] : [source.name.slice(0, dot), source.name.slice(dot)];
    const name = numbered(stem.replace(/-Copy\d*$/, ""), extension, "-Copy");
    return this.create(folder, name, source.type, await explained(from, () => readFile(place.absolute)));
  }

  private async create(
    folder: string,
    name: (attempt: number) => string,
    type: EntryType,
    content: unknown,
  ): Promise<ContentsModel> {
    for (let attempt = 0; ; attempt += 1) {
      const path = folder === "" ? name(attempt) : `${folder}/${name(attempt)}`;
      const place = await this.paths.resolve(path, "write");
      if (await isThere(place.absolute)) continue;
      return (await this.save(path, { type, format: "text", content, base: null })).model;
    }
  }

  async rename(from: string, to: string): Promise<ContentsModel> {
    const [source, target] = [await this.paths.resolve(from, "write"), await this.paths.resolve(to, "write")];
    await explained(from, async () => {
      if ((await isThere(source.absolute)) === null) throw notFound(`There is no "${from}" in this course.`);
      if (source.absolute === target.absolute) return;
      if (isNotebook(to) && !isNotebook(from)) await requireNotebook(source.absolute);
      if ((await isThere(target.absolute)) !== null) throw conflict(`"${to}" exists already.`);
      await rename(source.absolute, target.absolute);
      await this.moveCheckpoint(source, target);
    });
    return readModel(target, bare);
  }

  async delete(path: string): Promise<void> {
    const place = await this.paths.resolve(path, "write");
    await explained(path, async () => {
      const kind = await isThere(place.absolute);
      if (kind === null) throw notFound(`There is no "${path}" in this course.`);
      if (kind === "directory") {
        if ((await readdir(place.absolute)).length > 0) throw badRequest(`The folder "${path}" is not empty.`);
        return rmdir(place.absolute);
      }
      await keepAside(this.paths.learner, place.api, await readFile(place.absolute), new Date());
      await unlink(place.absolute);
      await unlink(this.checkpointPath(place)).catch(() => {});
    });
  }

  async checkpoints(path: string): Promise<readonly Checkpoint[]> {
    const info = await stat(this.checkpointPath(await this.paths.resolve(path, "read"))).catch(() => null);
    return info === null ? [] : [{ id: checkpointId, last_modified: info.mtime.toISOString() }];
  }

  async createCheckpoint(path: string): Promise<Checkpoint> {
    const place = await this.paths.resolve(path, "write");
    return explained(path, async () => {
      const bytes = await readFile(place.absolute);
      const target = this.checkpointPath(place);
      await makeFolder(dirname(target));
      await writeAtomically(target, bytes);
      return { id: checkpointId, last_modified: (await stat(target)).mtime.toISOString() };
    });
  }

  async restoreCheckpoint(path: string, id: string): Promise<void> {
    const place = await this.paths.resolve(path, "write");
    const bytes = id === checkpointId ? await readIfPresent(this.checkpointPath(place)) : null;
    if (bytes === null) throw notFound(`"${path}" has no checkpoint "${id}".`);
    const current = await readIfPresent(place.absolute);
    if (current !== null && !current.equals(bytes)) await keepAside(this.paths.learner, place.api, current, new Date());
    await this.write(place, bytes, undefined);
  }

  async deleteCheckpoint(path: string, id: string): Promise<void> {
    const place = await this.paths.resolve(path, "write");
    try {
      if (id !== checkpointId) throw notFound(`"${path}" has no checkpoint "${id}".`);
      await unlink(this.checkpointPath(place));
    } catch (error) {
      if (errorCode(error) === "ENOENT") throw notFound(`"${path}" has no checkpoint "${id}".`);
      throw error;
    }
  }

  private checkpointPath(place: CoursePath): string {
    return join(this.paths.learner, ".distlab", "checkpoints", ...place.api.split("/"));
  }

  private async moveCheckpoint(from: CoursePath, to: CoursePath): Promise<void> {
    const [source, target] = [this.checkpointPath(from), this.checkpointPath(to)];
    if ((await isThere(source)) === null) return;
    await makeFolder(dirname(target));
    await rename(source, target);
  }
}

const emptyNotebook = { nbformat: 4, nbformat_minor: 5, metadata: {}, cells: [] };

function numbered(stem: string, extension: string, insert = ""): (attempt: number) => string {
  return (attempt) => (attempt === 0 ? `${stem}${extension}` : `${stem}${insert}${attempt}${extension}`);
}

async function requireUnchanged(place: CoursePath, base: string | null): Promise<void> {
  const bytes = await readIfPresent(place.absolute);
  const hash = bytes === null ? null : digest(bytes);
  if (hash === base) return;
  if (bytes === null || hash === null) {
    throw conflict(`"${place.api}" was not saved: the file is gone.`, { current: null });
  }
  const { mtime } = await stat(place.absolute);
  throw conflict(`"${place.api}" was not saved: the file was changed in another place meanwhile.`, {
    current: { hash, last_modified: mtime.toISOString() },
  });
}
