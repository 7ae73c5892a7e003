/**
 * The comparison that ends every update: which of the course's files differ from the fetched version? It uses no merge
 * base, so it also shows what an update with a wrong base has left behind.
 */
import { join, relative, resolve } from "node:path";
import type { Checkout, TreeEntry } from "../../../course/git";
import { isChapterAt, parseChapter } from "../chapter-file";
import { blobIdsOf, listBriefly, listFilesBelow, readIfPresent } from "../files";
import { manifestName, originalsFolder } from "../handout-files";
import { replaceFile, versionOf } from "../safe-overwrite";
import { saveOriginal, type Say } from "./apply";
import { updateFolder } from "./journal";
import { isAnswer } from "./merge-file";
import { filesAt, readFiles } from "./read-commit-files";
import { logOf, pushesTo } from "./source";
import { withdrawnFolder } from "./removed-file-bases";

/** A chapter that seems outdated, but also has a cell that no version of the course has had. */
const mixed = "outdated but with your own work";
/** Notebooks that equal no version of the course, and cannot be compared with the source cell by cell. */
const removedAndChanged = "removed from the source but changed by you";
const changedNotebook = "changed by you";
const kindsWithOwnWork = ["own work", mixed, removedAndChanged, changedNotebook] as const;

export interface Difference {
  readonly path: string;
  /** "own work" is an answer, or a chapter that was run or edited. It is not reported. */
  readonly kind: "modified" | "missing" | "outdated" | "removed from the source" | (typeof kindsWithOwnWork)[number];
  /** The source's version; null if it has none. */
  readonly content: Buffer | null;
  readonly mode: number | undefined;
}

/** How many of a chapter's latest versions are searched for a reader's cells. */
const maxChapterVersions = 20;

/** @param ref the fetched version in `git`, which is the copy itself or a temporary clone of a handout's source */
export async function compareWithSource(course: string, git: Checkout, ref: string): Promise<readonly Difference[]> {
  const ids = await git.idsAt(ref);
  const history = await git.fileVersions(ref, ...(await earlierTips(git, ref)));
  const records = await listFilesBelow(course, withdrawnFolder);
  const remembered = records.map((record) => record.slice(withdrawnFolder.length + 1, -".json".length));
  // Some file systems find a renamed "Notes.md" under its earlier name "notes.md".
  const current = new Set([...ids.keys()].map((path) => path.toLowerCase()));
  const withdrawn = [...history.keys(), ...remembered].filter((path) => !current.has(path.toLowerCase()));
  const paths = new Set([...ids.keys(), ...withdrawn]);
  if (git.folder !== course) paths.delete(manifestName);
  else for (const path of await git.hiddenPaths()) paths.delete(path);
  const myFiles = await readFiles(course, [...paths]);
  const suspects = [...paths].filter((path) => {
    const mine = myFiles.get(path)?.bytes;
    return mine === undefined ? ids.has(path) : !blobIdsOf(mine).includes(ids.get(path) ?? "");
  });
  const theirFiles = await filesAt(git, ref, suspects, join(course, updateFolder));
  const differences: Difference[] = [];
  for (const path of suspects.toSorted()) {
    // Unlike `readFiles`, this follows a person's symbolic link.
    const mine = await readIfPresent(join(course, path)).catch(() => null);
    const { bytes: content = null, mode } = theirFiles.get(path) ?? {};
    const isLink = content === null && ids.has(path);
    if (isLink || (mine && content && versionOf(mine) === versionOf(content))) continue;
    const kind = mine === null ? "missing" : await kindOf(git, path, mine, content, history.get(path) ?? []);
    differences.push({ path, kind, content, mode });
  }
  return differences;
}

/**
 * Revisions for the earlier positions of the source's branch: its reflog, and the commits that `keepCommit` has named.
 * Empty if this copy has pushed to that branch, since they may then hold the learner's own work.
 */
async function earlierTips(git: Checkout, ref: string): Promise<readonly string[]> {
  if ((await pushesTo(git, ref)).length > 0) return [];
  const fetched = (await logOf(git, ref)).map(({ commit }) => commit);
  // The position before the oldest entry of the reflog, where `git clone` left the branch.
  const cloned = await git.tryRun("rev-parse", "--verify", "--quiet", `${ref}@{${fetched.length}}`);
  return fetched.concat(cloned ?? [], "--glob=refs/distlab/before-*");
}

async function kindOf(
  git: Checkout,
  path: string,
  mine: Buffer,
  theirs: Buffer | null,
  versions: readonly TreeEntry[],
): Promise<Difference["kind"]> {
  const myIds = blobIdsOf(mine);
  const isEarlierVersion = versions.some(({ id }) => myIds.includes(id));
  if (isAnswer(path) && !isEarlierVersion) return "own work";
  if (isEarlierVersion) return theirs === null ? "removed from the source" : "outdated";
  const isNotebook = path.startsWith("notebooks/") && path.endsWith(".ipynb");
  if (theirs === null) return isNotebook ? removedAndChanged : "removed from the source";
  if (!isChapterAt(path, mine) || !isChapterAt(path, theirs)) return isNotebook ? changedNotebook : "modified";
  return kindOfChapter(git, cellTextsOf(mine), cellTextsOf(theirs), versions);
}

/** By cell id. */
type CellTexts = ReadonlyMap<string, string>;

const cellTextsOf = (file: Buffer): CellTexts =>
  new Map(parseChapter(file).cells.map(({ id, source }) => [id, source]));

const differingCells = (left: CellTexts, right: CellTexts): readonly string[] =>
  [...new Set([...left.keys(), ...right.keys()])].filter((id) => left.get(id) !== right.get(id));

/**
 * Classifies a chapter that differs from the source's. It is outdated if a differing cell has the text of an earlier
 * version, or if fewer cells differ from such a version than from `theirs`. Otherwise it is "own work".
 */
async function kindOfChapter(
  git: Checkout,
  mine: CellTexts,
  theirs: CellTexts,
  versions: readonly TreeEntry[],
): Promise<Difference["kind"]> {
  const edited = differingCells(mine, theirs);
  if (edited.length === 0) return "own work";
  const ownCells = new Set(edited.filter((id) => mine.has(id)));
  let isOutdated = false;
  const ids = versions.slice(-maxChapterVersions).map(({ id }) => id);
  for (const file of await git.blobs(ids).catch(() => [])) {
    const earlier = await Promise.try(cellTextsOf, file).catch(() => null);
    if (earlier === null) continue;
    const outdatedCells = [...ownCells].filter((id) => mine.get(id) === earlier.get(id));
    for (const id of outdatedCells) ownCells.delete(id);
    isOutdated ||= outdatedCells.length > 0 || differingCells(mine, earlier).length < edited.length;
  }
  if (!isOutdated) return "own work";
  return ownCells.size === 0 ? "outdated" : mixed;
}

const hasOwnWork = ({ kind }: Difference): boolean => kindsWithOwnWork.some((own) => own === kind);

/**
 * Takes the source's version of some files, and backs up the person's. Own work is replaced only if it is named itself.
 * @param wanted files and folders, relative to the course's folder
 * @returns the differences that remain
 */
export async function restoreFiles(
  course: string,
  differences: readonly Difference[],
  wanted: readonly string[],
  say: Say,
): Promise<readonly Difference[]> {
  const remaining = new Set(differences);
  for (const name of wanted) {
    const target = relative(course, resolve(course, name.replaceAll("\\", "/"))).replaceAll("\\", "/");
    const isBelow = (path: string): boolean => name !== "" && (target === "" || path.startsWith(`${target}/`));
    const matches = differences.filter((one) => one.path === target || (!hasOwnWork(one) && isBelow(one.path)));
    if (matches.length === 0)
      say(`  ${name}: nothing to restore (paths start at the course's folder; a folder leaves out your own work)`);
    for (const difference of matches) {
      const { path, content, mode } = difference;
      const message = `  ${path}: ${content === null ? "removed" : "restored"}`;
      const onBackup = (backup: string): void => say(`${message}; yours is in ${backup}`);
      const replacement = { content, mode, isUnedited: () => false, ifEdited: () => ({ content, onBackup }) };
      const outcome = await replaceFile(course, path, replacement);
      if (outcome === "replaced") say(message);
      if (outcome === "kept") say(`  ${path}: not restored, because another file or folder is in its way`);
      else remaining.delete(difference);
    }
  }
  return [...remaining];
}

/** Names the files that differ, and leaves the source's versions where the person can read them. */
export async function reportDifferences(course: string, differences: readonly Difference[], say: Say): Promise<void> {
  const named = differences.filter(({ kind }) => kind !== "own work");
  if (named.length === 0) return say("The course's files match the source, apart from your answers and notes.");
  for (const { path, content } of named) if (content !== null) await saveOriginal(course, path, content);
  say(`These files differ from the source (its versions are in ${originalsFolder}/):`);
  const lines = named.map(({ path, kind }) => `${path} (${kind})`);
  for (const line of await listBriefly(course, lines, ".distlab/differences.txt")) say(`  ${line}`);
  say(
    "To take the source's version and keep a backup of yours: npx distlab update --restore PATH (or . for all of these)",
  );
  if (named.some(hasOwnWork)) say("A chapter with your own work is replaced only if you give its own path.");
}
