/** The merge base of a chapter's copy used to lack the cells' texts, and had wrong digests if its server ran during an update. */
import { parseNotebook } from "../../notebook/nbformat";
import { digestsOf } from "../chapter-digests";
import type { ChapterCopyStorage, ChapterText, CopyBase } from "../update-chapter-copy";

/** Repairs the base of an up-to-date copy. It cannot wait for the next change, since an update takes `chapter` away. */
export async function migrateBase(
  name: string,
  { sources, earlier = [] }: CopyBase,
  chapter: ChapterText,
  storage: ChapterCopyStorage,
): Promise<void> {
  if (sources !== undefined) return;
  await storage.writeBase(name, {
    ...digestsOf(chapter.version, parseNotebook(chapter.text), storage.digest),
    earlier,
  });
}
