/**
 * Updates the files of a handout (the copy of the course that a teacher gives to a class), in the teacher's folder or
 * in a learner's. `handout.json` has a digest of each file as it was handed out, so a file that somebody has edited
 * since is never replaced or removed.
 */
import { chmod, lstat, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import pLimit from "p-limit";
import { Checkout } from "../../course/git";
import { digest, readIfPresent, toUnixLineEndings, writeAtomically } from "./files";

const manifestName = "handout.json";

interface Manifest {
  /** The teacher's git repository. */
  readonly updatesFrom?: string | undefined;
  /** Each file's digest as it was handed out, by path. */
  readonly files: Readonly<Record<string, string>>;
}

export interface HandoutFile {
  /** The path relative to the handout's folder. */
  readonly path: string;
  readonly bytes: Buffer;
  /** The file's permissions, as for `chmod`. */
  readonly mode: number;
}

export interface HandoutChanges {
  /** How many files were written or removed. */
  readonly changed: number;
  /** Files that have a newer version, but were edited in this folder. */
  readonly skipped: readonly string[];
}

/** Reads `handout.json`. Returns null if the folder is not a handout. */
export async function readManifest(folder: string): Promise<Manifest | null> {
  const bytes = await readIfPresent(join(folder, manifestName));
  try {
    return bytes === null ? null : { files: {}, ...(JSON.parse(bytes.toString("utf8")) as Partial<Manifest>) };
  } catch (error) {
    throw new Error(`${join(folder, manifestName)} is not valid JSON; restore it from the handout`, { cause: error });
  }
}

/** A file's digest. It ignores line endings, which git may convert on Windows. */
const versionOf = (bytes: Buffer | null | undefined): string | undefined =>
  bytes ? digest(toUnixLineEndings(bytes)).slice(0, 16) : undefined;

/**
 * Writes the new files and removes obsolete ones, skipping any that were edited. The manifest is written last, so that
 * a second call finishes an interrupted one.
 */
export async function replaceHandoutFiles(
  folder: string,
  files: readonly HandoutFile[],
  updatesFrom?: string,
): Promise<HandoutChanges> {
  const oldManifest = await readManifest(folder);
  const newFiles = new Map(files.map((file) => [file.path, file]));
  const paths = [...new Set([...newFiles.keys(), ...Object.keys(oldManifest?.files ?? {})])]
    .filter((path) => path !== manifestName && !path.split(/[\\/]/).includes(".."))
    .toSorted();
  const outcomes = await pLimit(16).map(paths, async (path) => {
    const [file, target] = [newFiles.get(path), join(folder, path)];
    const [oldVersion, newVersion, diskVersion] = [
      oldManifest?.files[path],
      versionOf(file?.bytes),
      versionOf(await readIfPresent(target)),
    ];
    if (diskVersion === newVersion) return { path, version: newVersion };
    if (diskVersion !== undefined && diskVersion !== oldVersion)
      return { path, version: oldVersion, isSkipped: newVersion !== oldVersion };
    await (file === undefined ? rm(target) : writeHandoutFile(target, file, oldManifest === null));
    return { path, version: newVersion, isChanged: true };
  });
  const versions = Object.fromEntries(outcomes.map(({ path, version }) => [path, version]));
  const manifest = { updatesFrom: updatesFrom ?? oldManifest?.updatesFrom, files: versions };
  await writeAtomically(join(folder, manifestName), `${JSON.stringify(manifest, null, 2)}\n`);
  return {
    changed: outcomes.filter(({ isChanged }) => isChanged).length,
    skipped: outcomes.flatMap(({ path, isSkipped }) => (isSkipped ? [path] : [])),
  };
}

async function writeHandoutFile(target: string, { bytes, mode }: HandoutFile, isNewHandout: boolean): Promise<void> {
  await mkdir(dirname(target), { recursive: true });
  // Atomic writes are slow because of fsync, and a new handout has no old content to protect.
  await (isNewHandout ? writeFile : writeAtomically)(target, bytes);
  await chmod(target, mode);
}

/** Updates a handout from the teacher's repository. The folder's own git history, if it has one, is left alone. */
export async function updateHandout(folder: string, repository: string): Promise<HandoutChanges> {
  const clone = await mkdtemp(join(tmpdir(), "distlab-update-"));
  try {
    await new Checkout(folder).run("clone", "--quiet", "--depth", "1", "--", repository, clone);
    if ((await readManifest(clone)) === null) throw new Error(`${repository} is no handout: it has no ${manifestName}`);
    const files: HandoutFile[] = [];
    for (const path of (await new Checkout(clone).run("ls-files", "-z")).split("\0")) {
      const entry = await lstat(join(clone, path));
      if (entry.isFile()) files.push({ path, bytes: await readFile(join(clone, path)), mode: entry.mode });
    }
    return await replaceHandoutFiles(folder, files, repository);
  } finally {
    await rm(clone, { recursive: true, force: true, maxRetries: 5 });
  }
}
