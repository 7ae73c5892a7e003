/** Updates a handout that is an archive, or in a learner's own repository, whose history is left alone. */
import { realpathSync } from "node:fs";
import { join } from "node:path";
import { Checkout } from "../../../course/git";
import { isHandoutPath, manifestName, originalsFolder, readManifest, writeManifest } from "../handout-files";
import { replaceFile } from "../replace";
import { applyUpdate, type Say } from "./apply";
import { History } from "./history";
import { updateFolder, UpdateError } from "./journal";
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
  const old = { files: {}, ...(await readManifest(course)), updatesFrom: repository };
  const history = await History.of(git, ["HEAD"]);
  const paths = new Set((await git.run("ls-files", "-z")).split("\0"));
  const files = await readFiles(git.folder, [...paths].filter(isHandoutPath));
  const removed = [...new Set([...Object.keys(old.files), ...history.paths()])]
    .filter((path) => isHandoutPath(path) && !paths.has(path))
    .toSorted();
  const scratch = join(course, updateFolder);
  const { changed, outdated } = await applyUpdate({ course, scratch, old, files, removed, history, adviceFor }, say);
  for (const { path, bytes } of files.filter((file) => /^notebooks\/[^/]+\.ipynb$/.test(file.path)))
    await replaceFile(course, `${originalsFolder}/${path}`, { content: bytes, isCourses: () => true });
  await writeManifest(course, old, files, outdated);
  return changed;
}

const adviceFor = (): string => "rename yours and update again";
