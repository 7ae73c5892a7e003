/** Backups of replaced notebooks. Each becomes one of the reader's own notebooks, which the home page lists. */
import type { ChapterBackup } from "../../../work/update-chapter-copy";
import { computeCellDigests, changedCellsSince, type ChapterDigests } from "../../../work/chapter-digests";
import { isJsonFields, type JsonFields } from "../../../work/json-fields";
import type { Notebook as SavedNotebook } from "../../../notebook/nbformat";
import { fingerprintOf } from "../../../notebook/fingerprint";
import { formatDateTime } from "../../model/dates";
import { readNotebook, uniqueCellId, type Notebook } from "../../../notebook/notebook";
import { titleFromId } from "../../../course/notebook-ids";
import { backUpText } from "../../../work/backups";
import type { TextFile } from "../../../work/text-store";
import { readersStore, readFields } from "./site";
import { isObject } from "../../../notebook/json";

/** The file with the merge bases of the reader's chapter copies, by chapter path. */
export const mergeBasesPath = ".distlab/chapter-bases.json";

/** Parses a notebook. Returns null for a damaged file. */
export function tryParseNotebook(text: string): Notebook | null {
  try {
    return readNotebook(JSON.parse(text));
  } catch {
    return null;
  }
}

const courseMetadataOf = ({ metadata }: Notebook) => (isObject(metadata["distlab"]) ? metadata["distlab"] : {});

/** The title that the notebook's metadata names, or its first heading. */
export function titleOf(id: string, text: string): string {
  const notebook = tryParseNotebook(text);
  const title = notebook === null ? undefined : courseMetadataOf(notebook)["title"];
  const heading = notebook?.cells.flatMap(({ kind, source }) =>
    kind === "markdown" ? (/^#+ (.+)/m.exec(source)?.[1] ?? []) : [],
  )[0];
  return typeof title === "string" ? title : (heading ?? titleFromId(id));
}

const sourcesOf = (notebook: Notebook | null): readonly string[] => notebook?.cells.map(({ source }) => source) ?? [];

/** Lists the notebooks that the reader has created, including backups. */
export async function ownNotebooks(): Promise<readonly { path: string; id: string; text: string }[]> {
  const store = await readersStore();
  const entries = (await store.list("notebooks")).map(async (path) => {
    const id = /^notebooks\/([^/]+)\.ipynb$/.exec(path)?.[1];
    return id === undefined ? [] : [{ path, id, text: (await store.read(path))?.text ?? "" }];
  });
  return (await Promise.all(entries)).flat();
}

/** Validates a merge base, since one that was imported from another browser may be damaged. */
const isMergeBase = (value: unknown): value is ChapterDigests =>
  isJsonFields(value) &&
  isJsonFields(value["cells"]) &&
  Object.values(value["cells"]).every((fingerprint) => typeof fingerprint === "string");

/**
 * The sources of the non-empty cells that the reader has added or edited since the copy was made.
 * @param base the copy's merge base, if known
 */
function editedSourcesOf(notebook: Notebook, text: string, base: unknown): readonly string[] {
  const mergeBase = isMergeBase(base) ? base : { file: "", cells: {} };
  const fingerprints = { file: "", cells: computeCellDigests(JSON.parse(text) as SavedNotebook, fingerprintOf) };
  const { edited } = changedCellsSince(mergeBase, fingerprints);
  const isUnchanged = (id: string): boolean => Object.hasOwn(mergeBase.cells, id) && !edited.includes(id);
  return notebook.cells.flatMap(({ id, source }) => (source.trim() === "" || isUnchanged(id) ? [] : [source]));
}

/**
 * Whether the reader has changed, added, moved or deleted a cell in a copy of a chapter, and not only run some.
 * @param base the copy's merge base. Without one, the copy counts as edited.
 */
export function isEditedCopy(text: string, base: unknown): boolean {
  if (!isMergeBase(base) || tryParseNotebook(text) === null) return true;
  const cells = computeCellDigests(JSON.parse(text) as SavedNotebook, fingerprintOf);
  return changedCellsSince(base, { file: "", cells }).edited.length > 0;
}

/**
 * Backs up a version that is about to be replaced, unless the course or another notebook has all its text.
 * @param path "notebooks/05-two-generals.ipynb"
 * @param published the text of the course's chapter at `path`; empty if there is none
 * @param bases the merge bases, if the copy comes from another browser
 * @returns null if nothing would be lost
 */
export async function backUpNotebook(
  path: string,
  { text, at }: TextFile,
  published: string,
  bases?: JsonFields,
): Promise<ChapterBackup | null> {
  const notebook = tryParseNotebook(text);
  if (notebook === null) return { location: await backUpText(await readersStore(), path, text, at) };
  const publishedSources = new Set(sourcesOf(tryParseNotebook(published)));
  const base = (bases ?? (await readFields(mergeBasesPath)))[path];
  const readerSources = editedSourcesOf(notebook, text, base).filter((source) => !publishedSources.has(source));
  if (readerSources.length === 0) return null;
  const others = (await ownNotebooks()).filter((other) => other.path !== path);
  const describeBackup = (notebookId: string, title: string): ChapterBackup => ({
    location: `your notebook "${title}", which the home page lists`,
    notebookId,
  });
  const existingBackup = others.find((other) => {
    const otherSources = new Set(sourcesOf(tryParseNotebook(other.text)));
    return readerSources.every((source) => otherSources.has(source));
  });
  if (existingBackup !== undefined)
    return describeBackup(existingBackup.id, titleOf(existingBackup.id, existingBackup.text));
  const name = path.replace(/^notebooks\/(?:\d+-)?|\.ipynb$/g, "");
  const id = uniqueCellId(`${name}-${at.replaceAll(/[:.]/g, "-")}`, new Set(others.map((other) => other.id)));
  const title = `${titleOf(name, text)} (your version of ${formatDateTime(at)})`;
  const copy = JSON.parse(text) as object;
  const metadata = { ...notebook.metadata, distlab: { ...courseMetadataOf(notebook), title } };
  await (await readersStore()).write(`notebooks/${id}.ipynb`, JSON.stringify({ ...copy, metadata }), at);
  return describeBackup(id, title);
}
