/** The merge base of a chapter's copy used to lack the cells' texts, and had wrong digests if its server ran during an update. */
import { parseNotebook } from "../../notebook/nbformat";
import { digestsOf, type ChapterDigests } from "../chapter-digests";

/**
 * The base to store for an up-to-date copy; null if `base` has the present form. It cannot wait for the copy's next
 * change, since an update takes `chapterText` away.
 */
export function repairedBase<Base extends ChapterDigests>(
  base: Base,
  chapterText: string,
  digest: (text: string) => string,
): Base | null {
  return base.sources === undefined ? { ...base, ...digestsOf(base.file, parseNotebook(chapterText), digest) } : null;
}
