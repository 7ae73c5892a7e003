/** Updates a reader's chapter copy to the course's newer version, on disk or in a browser. */
import { cellMarks, changesSince, type ChapterBase } from "./chapter-marks";
import { parseNotebook } from "../notebook/nbformat";
import { newsOf, renewChapter, textOf, type ChapterSide } from "./renew-chapter";
import { withNews } from "../notebook/news";
import { readNotebook } from "../notebook/notebook";

/** A copy's merge base: the digests of the chapter version that the copy was last updated to. */
export interface CopyBase extends ChapterBase {
  /** The chapter's earlier versions, so that an outdated tab or server cannot downgrade the copy. */
  readonly earlier?: readonly string[];
}

/** A chapter's text and version id. */
export interface ChapterText {
  readonly text: string;
  readonly version: string;
}

/** Storage for chapter copies. Chapters are named like "05-two-generals.ipynb". */
export interface CopyPlace {
  /** The course's chapter; null if it does not exist. */
  chapter(name: string): Promise<ChapterText | null>;
  copy(name: string): Promise<string | null>;
  /** The copy's merge base; null if unknown. */
  base(name: string): Promise<CopyBase | null>;
  /** Writes the copy and its base. The base must not be written first, so that an interrupted update is repeated. */
  write(name: string, copy: string, base: CopyBase): Promise<void>;
  /**
   * Backs up the copy.
   * @returns the backup's location, for the reader; null if nothing would be lost
   */
  keep(name: string): Promise<string | null>;
  /** A short digest. It must stay stable, because stored digests are compared for years. */
  mark(text: string): string;
}

/**
 * Parses a chapter and computes its cells' digests, as input for the merge.
 * @throws Error if the text is not a notebook
 */
export function sideOf({ text, version }: ChapterText, digest: (text: string) => string): ChapterSide {
  const notebookJson = parseNotebook(text);
  return { notebook: readNotebook(notebookJson), marks: { file: version, cells: cellMarks(notebookJson, digest) } };
}

/** Merges the course's current chapter into the reader's copy. Does nothing if the copy is missing or up to date. */
export async function renewCopy(name: string, storage: CopyPlace): Promise<void> {
  const [chapter, copy, storedBase] = await Promise.all([
    storage.chapter(name),
    storage.copy(name),
    storage.base(name),
  ]);
  const { earlier: previousVersions = [], ...base } = storedBase ?? { file: "", cells: {} };
  if (chapter === null || copy === null || [base.file, ...previousVersions].includes(chapter.version)) return;
  const mine = sideOf({ text: copy, version: "" }, storage.mark);
  const theirs = sideOf(chapter, storage.mark);
  const merged = renewChapter(base, mine, theirs);
  let text = chapter.text;
  if (merged !== null) {
    const isEdited = changesSince(base, mine.marks).edited.length > 0;
    const notice = newsOf(merged.conflicts, isEdited ? await storage.keep(name) : null);
    text = textOf(withNews(merged.notebook, notice));
  }
  await storage.write(name, text, { ...theirs.marks, earlier: [...previousVersions, base.file] });
}
