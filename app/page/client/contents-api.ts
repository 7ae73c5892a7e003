/**
 * Reads and saves notebooks. A save says which version it is based on; when the
 * file is newer it is refused, and the caller gets the newer notebook to merge with.
 * `readersWork()` returns the backend that stores the reader's files.
 */
import type { Notebook } from "../../notebook/notebook";
import { readNotebook, writeNotebook } from "../../notebook/notebook";
import type { NotebookModel } from "../../work/work-api";
import { readersWork } from "./backend";
import { isObject } from "../../notebook/json";

/** The version of a file, on which an edit is based. */
export interface Version {
  /** A digest of the content. */
  readonly hash: string;
  readonly lastModified: string;
}

export interface StoredNotebook {
  readonly notebook: Notebook;
  readonly version: Version;
}

export type SaveResult =
  | { readonly kind: "saved"; readonly version: Version }
  /** A conflict: nothing was saved, because the file has changed. `stored` is its current content. */
  | { readonly kind: "newer"; readonly stored: StoredNotebook };

const versionOf = ({ hash, last_modified: lastModified }: NotebookModel): Version => ({ hash, lastModified });

export async function load(path: string): Promise<StoredNotebook> {
  const model = await (await readersWork()).loadNotebook(path, true);
  if (!isObject(model)) throw new Error(`${path} is not a notebook`);
  return { notebook: readNotebook(model.content), version: versionOf(model) };
}

/** The file's present version, without its content. */
export async function currentVersion(path: string): Promise<Version> {
  return versionOf(await (await readersWork()).loadNotebook(path, false));
}

export const isSameVersion = (left: Version, right: Version): boolean => left.hash === right.hash;

export async function save(path: string, notebook: Notebook, base: Version): Promise<SaveResult> {
  const content = writeNotebook(notebook);
  const model = await (await readersWork()).saveNotebook(path, content, base.hash);
  return model === null ? { kind: "newer", stored: await load(path) } : { kind: "saved", version: versionOf(model) };
}

/** Creates a notebook file. Throws if the file exists. */
export async function create(path: string, notebook: Notebook): Promise<void> {
  const model = await (await readersWork()).saveNotebook(path, writeNotebook(notebook), null);
  if (model === null) throw new Error(`"${path}" exists already`);
}
