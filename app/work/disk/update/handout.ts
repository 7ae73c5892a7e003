/** Updates a handout that is an archive, or in a learner's own repository, whose history is left alone. */
import { realpathSync } from "node:fs";
import { join } from "node:path";
import { Checkout } from "../../../course/git";
import { readIfPresent } from "../files";
import { isHandoutPath, manifestName, readManifest, writeManifest, type Manifest } from "../handout-files";
import { versionOf } from "../replace";
import { applyChanges, saveOriginal, type Say } from "./apply";
import { updateFolder, UpdateError } from "./journal";
import { baseOf, type Base, type Change } from "./merge-file";
import { readFiles } from "./new-files";

const teachersFolder = (course: string): string => join(course, updateFolder, "teacher");

/** An address without what can differ for the same repository: protocol, user, port, ".git" and a final slash. */
function essenceOf(address: string): string {
  const remote = /^(?!file:)(?:\w[\w+]*:\/\/(?:[^@/]*@)?([^:/]+)(?::\d+)?|(?:[^@/]*@)?([^:/]{2,}):)\/?(.*)$/.exec(
    address,
  );
  if (remote !== null) return `${remote[1] ?? remote[2]}/${remote[3]}`.replace(/(?:\.git)?\/*$/, "").toLowerCase();
  try {
    return realpathSync(address.replace(/^file:\/\//, "")).replace(/[\\/]\.git$/, "");
  } catch {
    return address;
  }
}

export const isSameRepository = (left: string, right: string): boolean => essenceOf(left) === essenceOf(right);

/** Fetches the teacher's repository, with its history. No file of the course changes. */
export async function fetchHandout(course: string, repository: string): Promise<void> {
  await new Checkout(course)
    .run("clone", "--quiet", "--single-branch", "--", repository, teachersFolder(course))
    .catch((error: Error) => {
      throw new UpdateError(
        `the handout could not be updated: ${error.message}`,
        "Nothing has changed. Try again later.",
      );
    });
  if ((await readManifest(teachersFolder(course))) === null)
    throw new UpdateError(
      `${repository} is no handout: it has no ${manifestName}`,
      "Ask your teacher for the address.",
    );
}

/** Brings a handout to the version that was fetched. @returns the number of changed files */
export async function updateHandout(course: string, repository: string, say: Say): Promise<number> {
  const git = new Checkout(teachersFolder(course));
  const old: Manifest = { files: {}, ...(await readManifest(course)), updatesFrom: repository };
  const files = await readFiles(git.folder, (await git.run("ls-files", "-z")).split("\0").filter(isHandoutPath));
  const origins = await possibleOrigins(course, git);
  const paths = new Set([...Object.keys(old.files), ...files.keys()]);
  const changedSinceOrigins = new Set<string>();
  for (const origin of origins)
    for (const { path } of await git.changedEntries(origin, "HEAD")) changedSinceOrigins.add(path);
  const changes: Change[] = [];
  for (const path of [...new Set([...paths, ...changedSinceOrigins])].filter(isHandoutPath).toSorted()) {
    const { bytes: content = null, mode } = files.get(path) ?? {};
    const version = baseOf(content)?.version;
    if (version === old.files[path] && !changedSinceOrigins.has(path)) continue;
    const mine = baseOf(await readIfPresent(join(course, path)).catch(() => null));
    const base = await findBase(git, path, mine, old, origins);
    if (base?.version !== version) changes.push({ path, base, content, mode });
  }
  const changed = await applyChanges(course, changes, say);
  for (const [path, { bytes }] of files)
    if (/^notebooks\/[^/]+\.ipynb$/.test(path)) await saveOriginal(course, path, bytes);
  await writeManifest(course, old, [...files.values()], []);
  return changed;
}

/**
 * The commits from which a copy may have been made, oldest first: those with its `handout.json`. They are needed until
 * the first update, because the teacher's manifest lacks the files that were added or edited in the handout itself.
 */
async function possibleOrigins(course: string, git: Checkout): Promise<readonly string[]> {
  const id = await git.tryRun(
    "-c",
    "core.autocrlf=input",
    "hash-object",
    `--path=${manifestName}`,
    join(course, manifestName),
  );
  const commits = (await git.run("rev-list", "--reverse", "HEAD", "--")).split("\n");
  const input = commits.map((commit) => `${commit}:${manifestName}\n`).join("");
  const ids = (await git.with({ input }).run("cat-file", "--batch-check=%(objectname)")).split("\n");
  return commits.filter((_, index) => ids[index] === id);
}

/** The version of a file that the copy last got; null if it got none. @param mine the version that it has now */
async function findBase(
  git: Checkout,
  path: string,
  mine: Base | null,
  old: Manifest,
  origins: readonly string[],
): Promise<Base | null> {
  const version = old.files[path];
  if (mine !== null && mine.version === version) return mine;
  const search = async (commits: readonly string[], wanted: string): Promise<Buffer | undefined> => {
    for (const commit of commits) {
      const content = await git.fileAt(commit, path);
      if (content !== null && versionOf(content) === wanted) return content;
    }
    return undefined;
  };
  if (origins[0] !== undefined)
    return baseOf((mine && (await search(origins, mine.version))) ?? (await git.fileAt(origins[0], path)));
  const wanted = version ?? mine?.version;
  if (wanted === undefined) return null;
  const history = await git.run("--literal-pathspecs", "rev-list", "--full-history", "HEAD", "--", path);
  const content = await search(history.match(/\w+/g) ?? [], wanted);
  return version === undefined ? baseOf(content) : { version, content, cells: old.chapters?.[version] };
}
