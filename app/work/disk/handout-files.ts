/**
 * Replaces a handout's files by newer ones, in the teacher's folder or in a learner's copy. `handout.json` has a digest
 * of each file as it was handed out, so a file that somebody has edited since is never replaced or removed.
 */
import { chmod, lstat, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import pLimit from "p-limit";
import { Checkout } from "../../course/git";
import { digest, readIfPresent, unixLines, writeAtomically } from "./files";

const manifestName = "handout.json";

interface Manifest {
  /** The teacher's git repository. */
  readonly updatesFrom?: string | undefined;
  /** Digests, by path. */
  readonly files: Readonly<Record<string, string>>;
}

export interface HandoutFile {
  readonly path: string;
  readonly bytes: Buffer;
  readonly mode: number;
}

export interface HandoutChanges {
  /** How many files were written or removed. */
  readonly changed: number;
  /** Files that have a newer version, but were edited in this folder. */
  readonly skipped: readonly string[];
}

/** Null if the folder is no handout. */
export async function readManifest(folder: string): Promise<Manifest | null> {
  const bytes = await readIfPresent(join(folder, manifestName));
  try {
    return bytes === null ? null : { files: {}, ...(JSON.parse(bytes.toString("utf8")) as Partial<Manifest>) };
  } catch (error) {
    throw new Error(`${join(folder, manifestName)} is not valid JSON; restore it from the handout`, { cause: error });
  }
}

/** Git on Windows may change line ends, which is no edit. */
const versionOf = (bytes: Buffer | null | undefined): string | undefined =>
  bytes ? digest(unixLines(bytes)).slice(0, 16) : undefined;

/** The manifest is written last, so that a second call finishes an interrupted one. */
export async function replaceFiles(
  folder: string,
  files: readonly HandoutFile[],
  updatesFrom?: string,
): Promise<HandoutChanges> {
  const before = await readManifest(folder);
  const incoming = new Map(files.map((file) => [file.path, file]));
  const paths = [...new Set([...incoming.keys(), ...Object.keys(before?.files ?? {})])]
    .filter((path) => path !== manifestName && !path.split(/[\\/]/).includes(".."))
    .toSorted();
  const outcomes = await pLimit(16).map(paths, async (path) => {
    const [file, target] = [incoming.get(path), join(folder, path)];
    const [old, next, present] = [before?.files[path], versionOf(file?.bytes), versionOf(await readIfPresent(target))];
    if (present === next) return { path, version: next };
    if (present !== undefined && present !== old) return { path, version: old, isSkipped: next !== old };
    await (file === undefined ? rm(target) : write(target, file, before === null));
    return { path, version: next, isChanged: true };
  });
  const versions = Object.fromEntries(outcomes.map(({ path, version }) => [path, version]));
  const manifest = { updatesFrom: updatesFrom ?? before?.updatesFrom, files: versions };
  await writeAtomically(join(folder, manifestName), `${JSON.stringify(manifest, null, 2)}\n`);
  return {
    changed: outcomes.filter(({ isChanged }) => isChanged).length,
    skipped: outcomes.flatMap(({ path, isSkipped }) => (isSkipped ? [path] : [])),
  };
}

async function write(target: string, { bytes, mode }: HandoutFile, isNewHandout: boolean): Promise<void> {
  await mkdir(dirname(target), { recursive: true });
  // Flushing each file is slow, and a new handout has nothing to lose.
  await (isNewHandout ? writeFile : writeAtomically)(target, bytes);
  await chmod(target, mode);
}

/** Takes the files of the teacher's repository. The folder's own git history, if it has one, is left alone. */
export async function updateHandout(folder: string, repository: string): Promise<HandoutChanges> {
  const clone = await mkdtemp(join(tmpdir(), "distlab-update-"));
  try {
    await new Checkout(folder).text("clone", "--quiet", "--depth", "1", "--", repository, clone);
    if ((await readManifest(clone)) === null) throw new Error(`${repository} is no handout: it has no ${manifestName}`);
    const files: HandoutFile[] = [];
    for (const path of (await new Checkout(clone).text("ls-files", "-z")).split("\0")) {
      const entry = await lstat(join(clone, path));
      if (entry.isFile()) files.push({ path, bytes: await readFile(join(clone, path)), mode: entry.mode });
    }
    return await replaceFiles(folder, files, repository);
  } finally {
    await rm(clone, { recursive: true, force: true, maxRetries: 5 });
  }
}
