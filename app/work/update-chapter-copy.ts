/** Updates a reader's chapter copy to the course's newer version, on disk or in a browser. */
import { changedCellsSince, digestsOf, digestsOfCell, isUntouchedCopy, type ChapterDigests } from "./chapter-digests";
import { parseNotebook } from "../notebook/nbformat";
import type { MergeSide } from "./merge-chapter";
import { repairedBase } from "./migrations/copy-base";
import { withNotebookNotice } from "../notebook/notice";
import { readNotebook, type Notebook } from "../notebook/notebook";

/** A copy's merge base: the digests of the chapter version that the copy was last updated to. */
export interface CopyBase extends ChapterDigests {
  /** The ids of the chapter's earlier versions, so that an outdated tab cannot downgrade the copy. */
  readonly earlier?: readonly string[];
}

/** A chapter's text and version id. */
export interface ChapterText {
  readonly text: string;
  readonly version: string;
}

export interface ChapterBackup {
  /** Where it is, in words for the reader. */
  readonly location: string;
  /** Its id, if it is a notebook that the page can open. */
  readonly notebookId?: string;
}

/** Storage for chapter copies. Chapters are named like "05-two-generals.ipynb". */
export interface ChapterCopyStorage {
  /** The course's chapter; null if it does not exist. */
  readChapter(name: string): Promise<ChapterText | null>;
  /** Whether `readChapter` gives what is published now. A tab that has been open since before an update does not. */
  isCurrent(): Promise<boolean>;
  readCopy(name: string): Promise<string | null>;
  /** The copy's merge base; null if unknown. */
  readBase(name: string): Promise<CopyBase | null>;
  /** Writes the copy and its base. The base must not be written first, so that an interrupted update is repeated. */
  write(name: string, copy: string, base: CopyBase): Promise<void>;
  writeBase(name: string, base: CopyBase): Promise<void>;
  /** The chapter's code cells in each release. @param chapter "05-two-generals" */
  readReleases(chapter: string): Promise<readonly Notebook[]>;
  /**
   * Backs up the copy.
   * @param isOffered whether the backup must be a notebook that the reader can open from the home page
   * @returns null if nothing would be lost
   */
  backUp(name: string, isOffered: boolean): Promise<ChapterBackup | null>;
  /** A short digest. It must stay stable, because stored digests are compared for years. */
  digest(text: string): string;
}

/**
 * Parses a chapter and computes its cells' digests, as input for the merge.
 * @throws Error if the text is not a notebook
 */
export function parseMergeSide({ text, version }: ChapterText, digest: (text: string) => string): MergeSide {
  const notebookJson = parseNotebook(text);
  return {
    notebook: readNotebook(notebookJson),
    digests: digestsOf(version, notebookJson, digest),
  };
}

/** The texts of a base's code cells, as far as the records of the releases have them. */
async function releasedSources(
  name: string,
  base: ChapterDigests,
  storage: ChapterCopyStorage,
): Promise<Record<string, string>> {
  const releases = await storage.readReleases(name.replace(/\.ipynb$/, "")).catch(() => []);
  const matches = releases
    .flatMap(({ cells }) => cells)
    .filter(({ id, kind, source }) => storage.digest(`${kind}\n${source}`) === digestsOfCell(base, id).text);
  return Object.fromEntries(matches.map(({ id, source }) => [id, source]));
}

/** A stored base, or for a copy without one an empty base, against which every cell counts as the reader's. */
async function readBase(name: string, storage: ChapterCopyStorage): Promise<CopyBase> {
  return (await storage.readBase(name)) ?? { file: "", cells: {} };
}

/** Whether this tab has an older chapter than the copy. A teacher who reverts a change also publishes an older one. */
const isOutdatedTab = async (
  { earlier = [] }: CopyBase,
  chapter: ChapterText,
  storage: ChapterCopyStorage,
): Promise<boolean> => earlier.includes(chapter.version) && !(await storage.isCurrent());

/** Merges the new chapter into a copy, which is first backed up if it is edited. Returns the text, with a notice. */
async function backUpAndMerge(
  name: string,
  { base, mine, theirs }: { readonly base: ChapterDigests; readonly mine: MergeSide; readonly theirs: MergeSide },
  storage: ChapterCopyStorage,
): Promise<string> {
  // Loaded only now, so that a copy that is up to date opens without it.
  const { contestedCells, formatUpdateNotice, mergeChapterUpdate, serialiseNotebook } = await import("./merge-chapter");
  const needsSources = contestedCells(base, mine.digests, theirs.digests).length > 0;
  const sources = base.sources ?? (needsSources ? await releasedSources(name, base, storage) : {});
  const merged = mergeChapterUpdate({ ...base, sources }, mine, theirs);
  const isEdited = changedCellsSince(base, mine.digests).edited.length > 0;
  const isOffered = merged.warning !== null;
  const backup = isEdited ? await storage.backUp(name, isOffered) : null;
  const notice = formatUpdateNotice(merged, backup?.location ?? null);
  return serialiseNotebook(withNotebookNotice(merged.notebook, notice, isOffered ? backup?.notebookId : undefined));
}

/** Merges the course's current chapter into the reader's copy. Does nothing if the copy is missing or up to date. */
export async function updateChapterCopy(name: string, storage: ChapterCopyStorage): Promise<void> {
  const [chapter, copy, base] = await Promise.all([
    storage.readChapter(name),
    storage.readCopy(name),
    readBase(name, storage),
  ]);
  if (chapter === null || copy === null) return;
  // A base's `file` is its chapter's version id.
  if (base.file === chapter.version) {
    const repaired = repairedBase(base, chapter.text, storage.digest);
    if (repaired !== null) await storage.writeBase(name, repaired);
    return;
  }
  if (await isOutdatedTab(base, chapter, storage)) return;
  const mine = parseMergeSide({ text: copy, version: "" }, storage.digest);
  const theirs = parseMergeSide(chapter, storage.digest);
  // An untouched copy holds nothing of the reader's, so the new chapter replaces it without a backup or a notice.
  const text = isUntouchedCopy(base, mine.digests)
    ? chapter.text
    : await backUpAndMerge(name, { base, mine, theirs }, storage);
  await storage.write(name, text, { ...theirs.digests, earlier: [...new Set([...(base.earlier ?? []), base.file])] });
}
