/** Updates a clone: the files change as in every update, and then its branch moves to the teacher's commit. */
import { existsSync } from "node:fs";
import { lstat } from "node:fs/promises";
import { join, resolve } from "node:path";
import { Checkout } from "../../../course/git";
import { manifestOf } from "../handout-files";
import { applyUpdate, type Say } from "./apply";
import { History } from "./history";
import { updateFolder, UpdateError } from "./journal";
import { filesAt } from "./new-files";

/**
 * Fetches the newest course. No file of the course changes.
 * @returns the branch to update
 */
export async function fetchIntoClone(course: string): Promise<string> {
  const git = new Checkout(course);
  if (!(await git.isTopLevel())) {
    throw new UpdateError(
      "this copy of the course was not made with git clone, so git cannot update it",
      "To update, clone the course anew and bring your work over: distlab import, with the name of this folder, in " +
        "the new clone.",
    );
  }
  if ((await git.tryRun("rev-parse", "@{upstream}")) === null) {
    const remedy = "Choose the branch that you got with git clone: git switch main";
    throw new UpdateError("git does not know where newer versions of this branch come from", remedy);
  }
  await requireIdleGit(git);
  await git.run("fetch", "--quiet").catch((error: Error) => {
    const message = `the newest course could not be fetched: ${error.message.split("\n")[0]}`;
    throw new UpdateError(message, "Nothing has changed. Try again later.");
  });
  return git.run("symbolic-ref", "--short", "HEAD");
}

/** The lock is never removed, since nothing shows whether the git that made it is still running. */
async function requireIdleGit(git: Checkout): Promise<void> {
  const paths = await git.run("rev-parse", "--git-path", "index.lock", "--git-path", "MERGE_HEAD");
  const [lock = "", merge = ""] = paths.split("\n");
  if (existsSync(resolve(git.folder, lock))) {
    const remedy =
      "Let the other git command end, such as a commit that waits in an editor. If none runs, delete that file.";
    throw new UpdateError(`git has locked this folder: ${lock} exists`, remedy);
  }
  if (existsSync(resolve(git.folder, merge)))
    throw new UpdateError("a git merge is unfinished", "Finish it with git commit, or undo it with git merge --abort.");
}

/**
 * The commits that the teacher's branch has been at, newest first. After a rewritten history, only git's log of the
 * fetches knows the earlier ones. If the learner has pushed to the branch, those may be the learner's own work.
 */
async function publishedCommits(git: Checkout): Promise<readonly [string, ...string[]]> {
  const [newest = "", name = ""] = (
    await git.run("rev-parse", "@{upstream}", "--symbolic-full-name", "@{upstream}")
  ).split("\n");
  const log = (await git.tryRun("log", "--walk-reflogs", "--no-show-signature", "--format=%H %gs", name, "--")) ?? "";
  if (log === "" || log.includes("update by push")) return [newest];
  const fetched = log.split("\n").map((line) => line.split(" ")[0]!);
  const cloned = await git.tryRun("rev-parse", "--verify", "--quiet", `${name}@{${fetched.length}}`);
  return [newest, ...new Set([...fetched, cloned ?? newest])];
}

/** Brings a clone to the commit that was fetched. @returns the number of changed files */
export async function updateClone(course: string, branch: string, say: Say): Promise<number> {
  const git = new Checkout(course);
  if ((await git.tryRun("symbolic-ref", "--short", "HEAD")) !== branch)
    throw new UpdateError(`the update began on the branch ${branch}`, `Go back to it: git switch ${branch}`);
  const published = await publishedCommits(git);
  const [to, head] = [published[0], await git.run("rev-parse", "HEAD")];
  // The teacher's commit that the learner last got. Any commits after it are the learner's.
  const from = await git.tryRun("merge-base", head, ...published);
  const history = await History.of(git, published);
  const scratch = join(course, updateFolder);
  const changedPaths = new Set(
    (await Promise.all([...new Set([from ?? head, head])].map((commit) => git.changedPaths(commit, to)))).flat(),
  );
  // An interrupted update may have written files of a commit that has been taken back since.
  for (const path of await git.uncommittedPaths()) changedPaths.add(path);
  const known = new Set(history.paths());
  const paths = [...changedPaths].filter((path) => known.has(path)).toSorted();
  const oldFiles = from === null ? [] : await filesAt(git, from, paths, scratch);
  const files = await filesAt(git, to, paths, scratch);
  const newPaths = new Set(files.map(({ path }) => path));
  const old = manifestOf(oldFiles);
  const removed = paths.filter((path) => !newPaths.has(path));
  const adviceFor = (path: string): string => `rename yours and run git restore ${path}`;
  const { changed } = await applyUpdate({ course, scratch, old, files, removed, history, adviceFor }, say);
  if (from === to) return changed;
  await requireIdleGit(git);
  if (from !== head)
    say(`Your own commits are on the branch ${await saveCommits(git)}. What they changed is here, but not committed.`);
  await git.run("reset", "--quiet", to, "--");
  await checkOutLinks(git, changedPaths);
  return changed;
}

/** Puts the learner's commits on a branch, unless an interrupted update has done so. @returns the branch's name */
async function saveCommits(git: Checkout): Promise<string> {
  const head = await git.run("rev-parse", "HEAD");
  for (let number = 1; ; number += 1) {
    const branch = number === 1 ? "my-work" : `my-work-${number}`;
    const commit = await git.tryRun("rev-parse", "--verify", `refs/heads/${branch}`);
    if (commit === null) await git.run("branch", "--no-track", branch, head);
    if (commit === null || commit === head) return branch;
  }
}

/** Lets git write the symbolic links among these paths, where no file is in the way. */
async function checkOutLinks(git: Checkout, paths: ReadonlySet<string>): Promise<void> {
  for (const [, path = ""] of (await git.run("ls-files", "--stage", "-z")).matchAll(
    /(?:^|\0)120000 [^\t]+\t([^\0]+)/g,
  )) {
    const entry = await lstat(join(git.folder, path)).catch(() => null);
    if (paths.has(path) && (entry?.isSymbolicLink() ?? true)) await git.run("checkout-index", "--force", "--", path);
  }
}
