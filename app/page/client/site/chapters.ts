/**
 * Stores the reader's copies of chapters on a static site. Each copy has a merge base: fingerprints of the chapter that
 * it was made from, with which later changes to the course are merged into the copy.
 */
import type { Fields } from "../../../work/fields";
import { renewCopy, sideOf, type ChapterText, type CopyBase, type CopyPlace } from "../../../work/renew-copy";
import type { TextFile } from "../../../work/text-store";
import { fingerprintOf } from "../../../notebook/needs/fingerprint";
import { basesPath, keepNotebook } from "./kept-notebooks";
import { readersStore, readFields, siteList, siteText, writeFields } from "./site";

const copyPathOf = (name: string): string => `.distlab/notebooks/${name}`;

async function writeBase(name: string, base: CopyBase): Promise<void> {
  await writeFields(basesPath, { ...(await readFields(basesPath)), [`notebooks/${name}`]: base });
}

/** The published chapter. Its URL serves as its version. */
async function loadPublishedChapter(name: string): Promise<ChapterText> {
  const path = `notebooks/${name}`;
  return { text: await siteText(path), version: (await siteList()).files[path] ?? "" };
}

const browserCopies: CopyPlace = {
  chapter: loadPublishedChapter,
  copy: async (name) => (await (await readersStore()).read(copyPathOf(name)))?.text ?? null,
  base: async (name) => ((await readFields(basesPath))[`notebooks/${name}`] as CopyBase | undefined) ?? null,
  async write(name, copy, base) {
    const copies = new Map([[copyPathOf(name), { text: copy, at: new Date().toISOString() }]]);
    await writeCopies(copies, { [`notebooks/${name}`]: base });
  },
  async keep(name) {
    const copy = await (await readersStore()).read(copyPathOf(name));
    return copy === null ? null : keepNotebook(`notebooks/${name}`, copy);
  },
  mark: fingerprintOf,
};

/** Merges the site's current version of a chapter into the reader's copy. */
export const renew = (name: string): Promise<void> => renewCopy(name, browserCopies);

/** Records the merge base of a copy that is about to be made. */
export const noteBase = async (name: string): Promise<void> =>
  writeBase(name, sideOf(await loadPublishedChapter(name), fingerprintOf).marks);

/**
 * Writes copies of chapters and their merge bases in one transaction. With a wrong base, a later merge would take the
 * course's changes for the reader's.
 */
export async function writeCopies(copies: ReadonlyMap<string, TextFile>, bases: Fields): Promise<void> {
  const isWritten = ([path]: readonly [string, unknown]): boolean => copies.has(`.distlab/${path}`);
  const otherBases = Object.entries(await readFields(basesPath)).filter((base) => !isWritten(base));
  const text = JSON.stringify(Object.fromEntries([...otherBases, ...Object.entries(bases).filter(isWritten)]));
  await (await readersStore()).writeAll(new Map([...copies, [basesPath, { text, at: new Date().toISOString() }]]));
}
