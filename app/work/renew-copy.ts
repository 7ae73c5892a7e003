/** Updates a reader's chapter copy to the course's newer version, on disk or in a browser. */
import { cellMarks, changesSince, type ChapterBase } from "./chapter-marks";
import { parseNotebook } from "../notebook/nbformat";
import { newsOf, renewChapter, textOf, type ChapterSide } from "./renew-chapter";
import { withNews } from "../notebook/news";
import { readNotebook } from "../notebook/notebook";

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

/** @throws Error when the text is not a notebook */
export function sideOf({ text, version }: ChapterText, mark: (text: string) => string): ChapterSide {
  const saved = parseNotebook(text);
  return { notebook: readNotebook(saved), marks: { file: version, cells: cellMarks(saved, mark) } };
}

export async function renewCopy(name: string, place: CopyPlace): Promise<void> {
  const [chapter, copy, known] = await Promise.all([place.chapter(name), place.copy(name), place.base(name)]);
  const { earlier = [], ...base } = known ?? { file: "", cells: {} };
  if (chapter === null || copy === null || [base.file, ...earlier].includes(chapter.version)) return;
  const mine = sideOf({ text: copy, version: "" }, place.mark);
  const theirs = sideOf(chapter, place.mark);
  const renewed = renewChapter(base, mine, theirs);
  let text = chapter.text;
  if (renewed !== null) {
    const isEdited = changesSince(base, mine.marks).edited.length > 0;
    const news = newsOf(renewed.conflicts, isEdited ? await place.keep(name) : null);
    text = textOf(withNews(renewed.notebook, news));
  }
  await place.write(name, text, { ...theirs.marks, earlier: [...earlier, base.file] });
}
