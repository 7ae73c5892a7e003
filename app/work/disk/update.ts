// Updates a git checkout of the course, for `distlab update`. Only files that would block the merge are touched:
// answers whose stubs have changed are moved aside and restored, and edited chapters become the learner's copies in
// `.distlab/notebooks/`.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { chapterDigestsOf, isChapter } from "./chapter-file";
import { ChapterCopies } from "./chapter-copies";
import { digest, backUpContent } from "./files";
import { Checkout } from "../../course/git";
import { endUpdate, moveAway } from "./unfinished-update";
import type { Returned } from "./unfinished-update";

/** Thrown when the course cannot be updated. The checkout is unchanged, and `remedy` says what the learner can do. */
export class UpdateError extends Error {
  override readonly name = "UpdateError";
  constructor(
    message: string,
    readonly remedy: string,
  ) {
    super(message);
  }
}

export interface CourseUpdateResult {
  /** The number of new commits; 0 if the course was up to date. */
  readonly commits: number;
  /** The edited answers whose stubs have changed. Each was restored after the merge, or else backed up. */
  readonly answers: readonly Returned[];
  /** Chapters that had been edited in notebooks/: the edits are in the learner's copies now. */
  readonly chapters: readonly string[];
  /** The branch on which the learner's own commits were saved; null if there were none. */
  readonly branch: string | null;
}

const recloneAdvice =
  "clone the course anew and bring your work over: distlab import, with the name of this folder, in the new clone.";

/**
 * @param course the checkout's folder
 * @throws UpdateError before anything has changed, or after the changes have been rolled back
 */
export async function updateCourse(course: string): Promise<CourseUpdateResult> {
  const git = new Checkout(course);
  // Clean up after an interrupted update, if there was one.
  await endUpdate(course);
  const { from, to } = await fetchUpstream(git);
  if ((await git.tryRun("merge-base", "--is-ancestor", to, from)) !== null) {
    return { commits: 0, answers: [], chapters: [], branch: null };
  }
  if ((await git.tryRun("merge-base", "--is-ancestor", from, to)) !== null) {
    return { ...(await fastForward(git, from, to)), branch: null };
  }
  const { base, branch } = await moveCommitsToBranch(git, from, to);
  try {
    return { ...(await fastForward(git, base, to)), branch };
  } catch (error) {
    // Restore the learner's commits only if the fast-forward did not happen. Otherwise they stay on their branch.
    if ((await git.run("rev-parse", "HEAD")) === base) {
      await git.run("reset", "--quiet", from);
      await git.run("branch", "--quiet", "--delete", "--force", branch);
    }
    throw error;
  }
}

/**
 * Saves the learner's commits on a branch and turns them into uncommitted changes, so that git can fast-forward. No
 * file changes.
 * @throws UpdateError if the commits touch more than answers and notebooks
 */
async function moveCommitsToBranch(
  git: Checkout,
  from: string,
  to: string,
): Promise<{ readonly base: string; readonly branch: string }> {
  const base = await git.run("merge-base", from, to);
  const learnerPaths = (await git.run("diff", "--name-only", "--no-renames", "-z", base, from))
    .split("\0")
    .filter(Boolean);
  const coursePaths = learnerPaths.filter((path) => !/^(?:exercises|notebooks)\//.test(path));
  if (coursePaths.length > 0) {
    const files = coursePaths.length > 3 ? `${coursePaths.slice(0, 3).join(", ")} and more` : coursePaths.join(", ");
    throw new UpdateError(
      `this copy has commits of its own that change the course: ${files}`,
      `Merge the newest course yourself (git pull --no-rebase). Or start afresh: ${recloneAdvice}`,
    );
  }
  let branch = "my-work";
  for (let number = 2; (await git.tryRun("rev-parse", "--verify", `refs/heads/${branch}`)) !== null; number += 1) {
    branch = `my-work-${number}`;
  }
  await git.run("branch", "--no-track", branch, from);
  await git.run("reset", "--quiet", base);
  return { base, branch };
}

/** Fast-forwards a checkout that has no commits of its own. */
async function fastForward(git: Checkout, from: string, to: string): Promise<Omit<CourseUpdateResult, "branch">> {
  const course = git.folder;
  const { moved, changed, staged } = await classifyLocalChanges(git, from, to);
  const chapters = moved.filter((path) => path.startsWith("notebooks/"));
  for (const path of chapters) await moveEditsToCopy(path, from, git);
  await moveAway(course, { pid: process.pid, from, to, moved, changed });
  let mergeError: unknown;
  try {
    if (staged.length > 0) await git.run("reset", "--quiet", "--", ...staged);
    await git.run("merge", "--ff-only", "--quiet", to);
  } catch (error) {
    mergeError = error;
  }
  // `endUpdate` restores the files that were moved aside, and rolls back an unfinished merge.
  const answers = (await endUpdate(course)) ?? [];
  if (mergeError !== undefined) {
    const message = mergeError instanceof Error ? mergeError.message : String(mergeError);
    throw new UpdateError(`git could not update the course: ${message}`, "Everything is as it was before.");
  }
  const commits = Number(await git.run("rev-list", "--count", `${from}..${to}`));
  return { commits, answers, chapters };
}

/** Fetches, and returns the commits of HEAD and its upstream. */
async function fetchUpstream(git: Checkout): Promise<{ readonly from: string; readonly to: string }> {
  if (!(await git.isTopLevel())) {
    throw new UpdateError(
      "this copy of the course was not made with git clone, so git cannot update it",
      `To update, ${recloneAdvice}`,
    );
  }
  const upstream = await git.tryRun("rev-parse", "--symbolic-full-name", "@{upstream}");
  if (upstream === null) {
    const remedy = "Choose the branch that you got with git clone: git switch main";
    throw new UpdateError("git does not know where newer versions of this branch come from", remedy);
  }
  try {
    await git.run("fetch", "--quiet");
  } catch (error) {
    const message = error instanceof Error ? error.message.split("\n").at(-1) : "";
    throw new UpdateError(
      `the newest course could not be fetched: ${message}`,
      "Nothing has changed. Try again later.",
    );
  }
  return { from: await git.run("rev-parse", "HEAD"), to: await git.run("rev-parse", "@{upstream}") };
}

interface LocalChanges {
  /** The learner's files that the update would overwrite, and that must therefore be moved aside. */
  readonly moved: readonly string[];
  /** The learner's changed files that the update does not touch. */
  readonly changed: readonly string[];
  /** The changed tracked files that the update touches, including deleted ones. They may need unstaging. */
  readonly staged: readonly string[];
}

/**
 * Classifies the uncommitted changes by whether the update touches them.
 * @throws UpdateError if the update would overwrite changed files other than answers, notebooks and the lock file
 */
async function classifyLocalChanges(git: Checkout, from: string, to: string): Promise<LocalChanges> {
  const incomingPaths = new Set((await git.run("diff", "--name-only", "--no-renames", "-z", from, to)).split("\0"));
  const status = await git.runForBytes("status", "--porcelain", "--no-renames", "--untracked-files=all", "-z");
  const entries = status.toString().split("\0").filter(Boolean);
  const learnerPaths = entries.map((entry) => entry.slice(3)).filter((path) => existsSync(join(git.folder, path)));
  const moved = learnerPaths.filter((path) => incomingPaths.has(path));
  const coursePaths = moved.filter((path) => !/^(?:exercises|notebooks)\/|^package-lock\.json$/.test(path));
  if (coursePaths.length > 0) {
    const files = coursePaths.join(", ");
    throw new UpdateError(
      `the new course changes files that you have changed, too: ${files}`,
      "Put your changes aside with git stash, update, and bring them back with git stash pop.",
    );
  }
  const trackedPaths = entries.filter((entry) => !entry.startsWith("??")).map((entry) => entry.slice(3));
  return {
    moved,
    changed: learnerPaths.filter((path) => !incomingPaths.has(path)),
    staged: trackedPaths.filter((path) => incomingPaths.has(path)),
  };
}

/** Moves edits made in the course's chapter file into the learner's copy. `from` is the commit before the update. */
async function moveEditsToCopy(path: string, from: string, git: Checkout): Promise<void> {
  const content = await readFile(join(git.folder, path));
  const name = path.slice("notebooks/".length);
  const original = await git.fileAt(from, path);
  if (original === null || !isChapter(name, content)) {
    await backUpContent(git.folder, path, content, new Date());
    return;
  }
  const copies = new ChapterCopies({ course: git.folder, learner: git.folder });
  // If a copy exists, `refresh` merges the edits into it, as it would merge a newer chapter.
  // After a successful merge, the copy's merge base has the edited file's hash (`file`).
  if ((await copies.refresh(name)) === null) await copies.put(name, content, chapterDigestsOf(original));
  else if ((await copies.readBase(name))?.file === digest(content))
    await copies.writeBase(name, chapterDigestsOf(original));
  else await backUpContent(git.folder, path, content, new Date());
}
