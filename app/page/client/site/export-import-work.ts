/** Exports and imports the reader's work as one file: a backup, or a transfer to another browser or installation. */
import { isUntouched } from "../../../course/unedited-stubs";
import { parseJsonFields, type JsonFields } from "../../../work/json-fields";
import { backUpText, originalPathOf, backupPathOf } from "../../../work/backups";
import { mergeRecords } from "../../../work/merge-records";
import { ProgressRecords } from "../../../work/progress-records";
import { attemptsPath, predictionsPath, donePath, progressPath } from "../../../work/record-paths";
import type { Store } from "../../../work/store";
import { MemoryStore, type TextFile } from "../../../work/text-store";
import { localStatePath, parseWorkFile, type WorkFile } from "../../../work/work-file";
import { allDrafts } from "../../state/saving/drafts";
import { tellOtherTabs } from "../../state/saving/other-tabs";
import { readDraft } from "../../model/answer-draft";
import { isDraftRedundant, readDraft as readNotebookDraft } from "../../model/draft";
import { isPersistentStore } from "./browser-store";
import { writeCopies } from "./chapters";
import { exportLocalState, importLocalState, importReadingPositions } from "./local-state";
import { mergeBasesPath, backUpNotebook, isEditedCopy, tryParseNotebook } from "./notebook-backups";
import { requestPersistentStorage, readersStore, readFields, siteExercise, siteText, writeFields } from "./site";

/** The file that records when the reader last exported their work. */
const lastExportPath = ".distlab/saved-file.json";
/** Whether a file is only bookkeeping, with nothing that the reader wrote. */
const isBookkeeping = (path: string): boolean =>
  [lastExportPath, progressPath, donePath, mergeBasesPath].includes(path);

/**
 * The answers that exist only as drafts, because of a conflict or a full disk. Each gets the path of a backup, so that
 * an export includes it as an earlier version of the answer.
 */
function unsavedAnswers(): readonly (readonly [path: string, file: TextFile])[] {
  return allDrafts().flatMap(({ path, json }, index) => {
    const text = exerciseIdOf(path) === null ? undefined : readDraft(json)?.text;
    // Adding `index` gives two drafts of one answer different backup paths.
    const at = new Date(Date.now() + index).toISOString();
    return text === undefined ? [] : [[backupPathOf(path, at), { text, at }] as const];
  });
}

/** The paths of the answers and notebooks whose last typing exists only as a draft. */
export async function pathsWithUnsavedText(): Promise<readonly string[]> {
  const store = await readersStore();
  const paths = allDrafts().map(async ({ path, json }) => {
    const saved = (await store.read(`.distlab/${path}`)) ?? (await store.read(path));
    if (exerciseIdOf(path) !== null) return (readDraft(json)?.text ?? saved?.text) === saved?.text ? [] : [path];
    const draft = readNotebookDraft(json);
    const notebook = tryParseNotebook(saved?.text ?? "") ?? { cells: [], metadata: {}, formatMinor: 5 };
    return draft === null || isDraftRedundant(draft, notebook) ? [] : [path];
  });
  return [...new Set((await Promise.all(paths)).flat())];
}

export async function createWorkFile(): Promise<Blob> {
  const store = await readersStore();
  const paths = await store.list("");
  const state = exportLocalState(paths);
  const stateFile = { text: JSON.stringify(state), at: new Date().toISOString() };
  const files = paths.map(async (path) => {
    const { text, at } = (await store.read(path))!;
    return [path, { text, at }] as const;
  });
  const work: WorkFile = {
    distlabWork: 1,
    files: Object.fromEntries([
      ...(await Promise.all(files)),
      ...unsavedAnswers(),
      ...(state === null ? [] : [[localStatePath, stateFile]]),
    ]),
  };
  return new Blob([JSON.stringify(work)], { type: "application/json" });
}

/**
 * Records an export. Call it once the reader has the file.
 * @param at when the file was made
 */
export const recordExport = async (at = new Date().toISOString()): Promise<void> => writeFields(lastExportPath, { at });

/** Whether the reader has written something since the work was last saved as a file. */
export async function hasUnexportedWork(): Promise<boolean> {
  const store = await readersStore();
  const { at: exportedAt = "" } = await readFields(lastExportPath);
  const paths = (await store.list("")).filter((path) => !isBookkeeping(path));
  const times = await Promise.all(paths.map(async (path) => (await store.read(path))?.at ?? ""));
  return times.some((at) => at > String(exportedAt));
}

/** The result of an import. */
export interface WorkImportResult {
  /** How many answers and chapters came from the file. */
  readonly count: number;
  /** Whether the file has points, predictions or a reading place. */
  readonly hasProgress: boolean;
  /** The paths of the record files, such as progress or points, that were skipped because they are damaged. */
  readonly damaged: readonly string[];
  readonly outdated: readonly OutdatedFile[];
}

/** An answer or notebook of the file that was only backed up, because this browser has a newer text. */
interface OutdatedFile {
  readonly path: string;
  /** Where the file's text is now, in words. */
  readonly location: string;
}

/**
 * Imports a work file. Of two versions of an answer or notebook, the newer wins and the older is backed up: an answer
 * among the exercise's earlier versions, a notebook among the reader's own. But a chapter that was only run never
 * wins over an edited one.
 */
export async function importWorkText(text: string): Promise<WorkImportResult> {
  const source = new MemoryStore(parseWorkFile(text).files);
  void requestPersistentStorage().catch(() => undefined);
  const store = await readersStore();
  // An import adds nothing that exists only here, so it must not turn `hasUnexportedWork` true.
  const wasExported = !(await hasUnexportedWork());
  const bases = parseJsonFields((await source.read(mergeBasesPath))?.text) ?? {};
  const originals = await loadOriginals(source, store);
  const { importedPaths, outdated } = await store.withLock(() => importFiles(source, store, bases, originals));
  const records = new ProgressRecords(store);
  const progressBefore = await records.progress();
  const { damagedPaths: damaged, counts } = await mergeRecords(source, store, importedPaths);
  for (const path of importedPaths) tellOtherTabs(path.replace(/^\.distlab\//, ""));
  for (const path of [attemptsPath, predictionsPath]) tellOtherTabs(path);
  importReadingPositions(progressBefore, await records.progress());
  importLocalState(parseJsonFields((await source.read(localStatePath))?.text) ?? {}, importedPaths);
  if (wasExported) await recordExport();
  const { length: count } = [...importedPaths].filter((path) => !path.startsWith(".distlab/kept/"));
  const hasProgress = Object.values(counts).some(Boolean) || (await source.read(progressPath)) !== null;
  return { count, hasProgress, damaged, outdated };
}

/** The exercise whose answer is at this path; null for other files. */
const exerciseIdOf = (path: string): string | null => /^exercises\/(.+)\.ts$/.exec(path)?.[1] ?? null;

/** The course's own texts, by the paths of the reader's files: the stubs of answers, and the chapters of copies. */
type Originals = ReadonlyMap<string, string | null | undefined>;

/** Downloads the originals that the import of `source` compares with, so that it needs none under the store's lock. */
async function loadOriginals(source: Store, store: Store): Promise<Originals> {
  const originalOf = async (path: string): Promise<string | null | undefined> => {
    const id = exerciseIdOf(path);
    if (id !== null) return (await siteExercise(id))?.stub;
    // A chapter is only needed to back up one of two copies.
    const hasTwoCopies = path.startsWith(".distlab/notebooks/") && (await store.read(path)) !== null;
    return hasTwoCopies ? siteText(path.replace(/^\.distlab\//, "")).catch(() => null) : null;
  };
  return new Map(
    await Promise.all((await source.list("")).map(async (path) => [path, await originalOf(path)] as const)),
  );
}

/** Backs up an answer or a notebook. Returns where it is, in words, or null if nothing would have been lost. */
async function backUp(
  store: Store,
  path: string,
  file: TextFile,
  original: string,
  bases?: JsonFields,
): Promise<string | null> {
  if (exerciseIdOf(path) === null) return (await backUpNotebook(path, file, original, bases))?.location ?? null;
  await backUpText(store, path, file.text, file.at);
  return "that exercise's “Earlier versions”";
}

/** Whether an imported version replaces this browser's. Only copies of chapters have merge bases. */
async function winsOver(
  local: TextFile,
  imported: TextFile,
  path: string,
  importedBases: JsonFields,
): Promise<boolean> {
  const isImportedEdited = isEditedCopy(imported.text, importedBases[path]);
  const isLocalEdited = isEditedCopy(local.text, (await readFields(mergeBasesPath))[path]);
  return isImportedEdited === isLocalEdited ? imported.at > local.at : isImportedEdited;
}

/** @param bases the merge bases of the imported chapter copies */
async function importFiles(
  source: Store,
  store: Store,
  bases: JsonFields,
  originals: Originals,
): Promise<{ readonly importedPaths: ReadonlySet<string>; readonly outdated: readonly OutdatedFile[] }> {
  const importedPaths = new Set<string>();
  const outdated: OutdatedFile[] = [];
  const copies = new Map<string, TextFile>();
  for (const path of await source.list("")) {
    // Skip record files, such as the progress and the merge bases. `importWorkText` deals with those.
    if (/^\.distlab\/[^/]+$/.test(path)) continue;
    const file = (await source.read(path))!;
    const id = exerciseIdOf(path);
    const original = originals.get(path);
    const existing = await store.read(path);
    // A backup never replaces another: if the texts differ, keep both.
    if (existing !== null && path.startsWith(".distlab/kept/")) {
      if (existing.text !== file.text) await backUpText(store, originalPathOf(path), file.text, file.at);
      continue;
    }
    // An unchanged stub does not count as an answer.
    const isStub = ({ text }: TextFile): boolean => id !== null && isUntouched(id, text, original);
    const localFile = existing === null || isStub(existing) ? null : existing;
    if (isStub(file) || localFile?.text === file.text) continue;
    const coursePath = path.replace(/^\.distlab\//, "");
    const isTaken = localFile === null || (await winsOver(localFile, file, coursePath, bases));
    const loser = isTaken ? localFile : file;
    const location =
      loser === null ? null : await backUp(store, coursePath, loser, original ?? "", isTaken ? undefined : bases);
    if (!isTaken) {
      if (location !== null) outdated.push({ path: coursePath, location });
      continue;
    }
    if (path.startsWith(".distlab/notebooks/")) copies.set(path, { text: file.text, at: file.at });
    else await store.write(path, file.text, file.at);
    importedPaths.add(path);
  }
  await writeCopies(copies, bases);
  return { importedPaths, outdated };
}

/**
 * How long this browser keeps what is written: "good" is until the reader deletes it, "space" while the disk has space,
 * "week" until seven days of use without a visit, "tab" until the tab is closed.
 */
export async function storageLifetime(): Promise<"good" | "space" | "week" | "tab"> {
  if (!isPersistentStore(await readersStore())) return "tab";
  const storage = navigator.storage as StorageManager | undefined;
  if ((await storage?.persisted()) === true) return "good";
  // Safari, and every browser on an iPhone or iPad.
  return (navigator.vendor as string | undefined)?.startsWith("Apple") === true ? "week" : "space";
}
