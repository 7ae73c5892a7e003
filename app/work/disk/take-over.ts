// Imports a learner's work from another copy of the course, which is only read. In a conflict, the newer version wins
// and the other is backed up. Importing is idempotent.
import { existsSync } from "node:fs";
import { readFile, stat, utimes } from "node:fs/promises";
import { dirname, join } from "node:path";
import { baseOf } from "./chapter-base";
import { ChapterCopies } from "./chapter-copies";
import { changesSince } from "../chapter-marks";
import { filesBelow, keepAside, makeFolder, readIfPresent, writeAtomically } from "./files";
import { mergeRecords, type MergedRecords } from "../merge-records";
import { findWork, isStub } from "./other-copy";
import type { Written, WrittenChapter } from "./other-copy";
import type { Places } from "../../course/places";
import { DiskStore } from "./disk-store";

export interface TakenOver {
  /** The imported answers and other files. */
  readonly files: string[];
  /** The imported chapters, with the number of edited cells. */
  readonly chapters: { readonly path: string; readonly edited: number }[];
  /** The conflicts: which copy won, and the path of the other version's backup. */
  readonly both: { readonly path: string; readonly counts: "this" | "other"; readonly kept: string }[];
  readonly known: MergedRecords["known"];
  /** Records of the other copy that are damaged. */
  readonly unreadable: readonly string[];
}

type Told = Omit<TakenOver, "known" | "unreadable">;

/** @param from the other copy's folder */
export async function takeOver(from: string, places: Places): Promise<TakenOver> {
  const told: Told = { files: [], chapters: [], both: [] };
  const { chapters, files } = await findWork(from, places.course);
  for (const file of files) await takeFile(file, places, told);
  for (const chapter of chapters) await takeChapter(chapter, places, told);
  const other = new DiskStore({ course: from, learner: from });
  const { known, older, damaged } = await mergeRecords(other, new DiskStore(places), new Set(told.files));
  if (older !== null) told.both.push({ path: `${older.count} predictions`, counts: "other", kept: older.kept });
  for (const path of await filesBelow(from, ".distlab/kept")) {
    const at = join(places.learner, ...path.split("/"));
    if (!existsSync(at)) await write(at, await readFile(join(from, path)), new Date());
  }
  return { ...told, known, unreadable: damaged };
}

async function write(at: string, content: Buffer, changedAt: Date): Promise<void> {
  await makeFolder(dirname(at));
  await writeAtomically(at, content);
  // Preserve the modification time, which decides conflicts in the next import.
  await utimes(at, changedAt, changedAt);
}

/**
 * Whether to write the other copy's version here. In a conflict, backs up the older version.
 * @param mine the current content of `at`; null if it holds none of the learner's work
 */
async function counts(theirs: Written, at: string, mine: Buffer | null, { learner }: Places, { both }: Told) {
  if (mine === null) return true;
  if (mine.equals(theirs.content)) return false;
  const isNewer = theirs.changedAt > (await stat(at)).mtime;
  const kept = await keepAside(learner, theirs.path, isNewer ? mine : theirs.content, new Date());
  both.push({ path: theirs.path, counts: isNewer ? "other" : "this", kept });
  return isNewer;
}

async function takeFile(theirs: Written, places: Places, told: Told): Promise<void> {
  const at = join(places.learner, ...theirs.path.split("/"));
  const present = await readIfPresent(at);
  const mine = present !== null && (await isStub([places.course], theirs.path, present)) ? null : present;
  if (!(await counts(theirs, at, mine, places, told))) return;
  await write(at, theirs.content, theirs.changedAt);
  told.files.push(theirs.path);
}

async function takeChapter(theirs: WrittenChapter, places: Places, told: Told): Promise<void> {
  const copies = new ChapterCopies(places);
  const name = theirs.path.slice("notebooks/".length);
  const at = copies.pathOf(name);
  const [present, base] = await Promise.all([readIfPresent(at), copies.base(name)]);
  // An unchanged copy holds none of the learner's work.
  const mine = present !== null && base !== null && baseOf(present).file === base.file ? null : present;
  if (!(await counts(theirs, at, mine, places, told))) return;
  await copies.put(name, theirs.content, theirs.base);
  await utimes(at, theirs.changedAt, theirs.changedAt);
  const { edited } = changesSince(theirs.base, baseOf(theirs.content));
  told.chapters.push({ path: theirs.path, edited: edited.length });
}
