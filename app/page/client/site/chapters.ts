/**
 * Stores the reader's copies of chapters on a static site. Each copy has a merge base: fingerprints of the chapter that
 * it was made from, with which later changes to the course are merged into the copy.
 */
import type { JsonFields } from "../../../work/json-fields";
import {
  updateChapterCopy,
  parseMergeSide,
  type ChapterText,
  type CopyBase,
  type ChapterCopyStorage,
} from "../../../work/update-chapter-copy";
import type { TextFile } from "../../../work/text-store";
import { fingerprintOf } from "../../../notebook/fingerprint";
import { mergeBasesPath, backUpNotebook } from "./notebook-backups";
import {
  fileListAddress,
  newestFileListAddress,
  readersStore,
  readFields,
  siteFileList,
  siteRecords,
  siteText,
  writeFields,
} from "./site";

const copyPathOf = (name: string): string => `.distlab/notebooks/${name}`;

/** Stores the merge base of a copy. Here and below, a name is that of a file, such as "05-two-generals.ipynb". */
async function writeBase(fileName: string, base: CopyBase): Promise<void> {
  await writeFields(mergeBasesPath, { ...(await readFields(mergeBasesPath)), [`notebooks/${fileName}`]: base });
}

/** The published chapter. Its URL serves as its version. */
async function loadPublishedChapter(name: string): Promise<ChapterText> {
  const path = `notebooks/${name}`;
  return { text: await siteText(path), version: (await siteFileList()).files[path] ?? "" };
}

/** Another tab has written the copy or its base since this one read them. */
class OutdatedCopy extends Error {}

/**
 * Merges the site's current version of a chapter into the reader's copy. The merge downloads what it needs as it goes,
 * so only its writes take the store's lock, and it begins again if another tab has written meanwhile.
 */
export async function updateBrowserCopy(name: string): Promise<void> {
  const path = `notebooks/${name}`;
  const [store, chapter] = await Promise.all([readersStore(), loadPublishedChapter(name)]);
  const readStored = async () => ({
    copy: await store.read(copyPathOf(name)),
    base: ((await readFields(mergeBasesPath))[path] as CopyBase | undefined) ?? null,
  });
  const stored = await store.withLock(readStored);
  const { copy, base } = stored;
  const ifUnchanged = <Result>(write: () => Promise<Result>): Promise<Result> =>
    store.withLock(async () => {
      if (JSON.stringify(await readStored()) !== JSON.stringify(stored)) throw new OutdatedCopy();
      return write();
    });
  const storage: ChapterCopyStorage = {
    readChapter: async () => chapter,
    isCurrent: async () => (await newestFileListAddress()) === fileListAddress,
    readCopy: async () => copy?.text ?? null,
    readBase: async () => base,
    write(_name, text, newBase) {
      const copies = new Map([[copyPathOf(name), { text, at: new Date().toISOString() }]]);
      return ifUnchanged(() => writeCopies(copies, { [path]: newBase }));
    },
    writeBase: (_name, newBase) => ifUnchanged(() => writeBase(name, newBase)),
    async readReleases(id) {
      const { releasedCode } = await import("../../../course/earlier-chapter-versions");
      const records = await siteRecords(id);
      return records.releases.flatMap((release) => releasedCode(records, release, id) ?? []);
    },
    backUp: () => ifUnchanged(async () => copy && backUpNotebook(path, copy, chapter.text)),
    digest: fingerprintOf,
  };
  await updateChapterCopy(name, storage).catch((error: unknown) => {
    if (!(error instanceof OutdatedCopy)) throw error;
    return updateBrowserCopy(name);
  });
}

/**
 * Downloads what the merge base of a new copy is made from: the published chapter.
 * @returns the function that records the base, which needs the store's lock
 */
export async function prepareMergeBase(name: string): Promise<() => Promise<void>> {
  const { digests } = parseMergeSide(await loadPublishedChapter(name), fingerprintOf);
  return () => writeBase(name, digests);
}

/**
 * Writes copies of chapters and their merge bases in one transaction. With a wrong base, a later merge would take the
 * course's changes for the reader's.
 */
export async function writeCopies(copies: ReadonlyMap<string, TextFile>, bases: JsonFields): Promise<void> {
  const isWritten = ([path]: readonly [string, unknown]): boolean => copies.has(`.distlab/${path}`);
  const otherBases = Object.entries(await readFields(mergeBasesPath)).filter((base) => !isWritten(base));
  const text = JSON.stringify(Object.fromEntries([...otherBases, ...Object.entries(bases).filter(isWritten)]));
  await (await readersStore()).writeAll(new Map([...copies, [mergeBasesPath, { text, at: new Date().toISOString() }]]));
}
