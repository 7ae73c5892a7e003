// Runs git commands in a checkout, with hooks disabled and without inherited variables such as GIT_DIR.
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { isSamePath } from "./same-path";

/** Thrown when git fails; the message is its stderr. */
export class GitError extends Error {
  override readonly name = "GitError";
}

/** An older git cannot name the commit that a remote's branch had before the first entry of its log. */
const oldestGit = "2.31";

/** What is wrong with the git that prints this for `--version`; null if it is new enough. */
export function faultOfGitVersion(printed: string): string | null {
  const version = /\d+(?:\.\d+)+/.exec(printed)?.[0];
  if (version === undefined || version.localeCompare(oldestGit, "en", { numeric: true }) >= 0) return null;
  return `git ${version} is older than ${oldestGit}, so an update may keep changes that the teacher has taken back`;
}

const repositoryVariablePattern = /^GIT_(?:DIR|WORK_TREE|INDEX_FILE|OBJECT_DIRECTORY|COMMON_DIR|PREFIX)$/;
const execFileAsync = promisify(execFile);

interface GitOptions {
  /** The text for git's standard input. */
  readonly input?: string | Buffer;
  /** The path of an index to use instead of the checkout's. */
  readonly index?: string;
}

/** A file in a commit. The mode of a removed file is "000000". */
export interface TreeEntry {
  readonly path: string;
  readonly mode: string;
  readonly id: string;
}

/** Each change is ":oldMode newMode oldId newId status", and then the path. A merge has several old modes and ids. */
function parseEntries(changes: string): readonly TreeEntry[] {
  const matches = [...changes.matchAll(/:(?:(\d{6}) )+(?:(\w{40,}) )+[A-Z]+\0([^\0]+)/g)];
  return matches.map(([, mode = "", id = "", path = ""]) => ({ path, mode, id }));
}

export class Checkout {
  constructor(
    readonly folder: string,
    private readonly options: GitOptions = {},
  ) {}

  /** The same checkout, whose commands get these options too. */
  with(options: GitOptions): Checkout {
    return new Checkout(this.folder, { ...this.options, ...options });
  }

  /**
   * Runs git and returns its standard output.
   * @throws GitError if git fails or is not installed
   */
  async runForBytes(...args: readonly string[]): Promise<Buffer> {
    const variables = Object.entries(process.env).filter(([name]) => !repositoryVariablePattern.test(name));
    const options = ["-c", "core.hooksPath=/dev/null", "-c", "core.fsmonitor=false", "-c", "core.quotePath=false"];
    try {
      const { input, index } = this.options;
      const running = execFileAsync("git", [...options, ...args], {
        cwd: this.folder,
        encoding: "buffer",
        maxBuffer: 256 * 1024 * 1024,
        env: { ...Object.fromEntries(variables), LC_ALL: "C", ...(index && { GIT_INDEX_FILE: index }) },
      });
      // If git ends without reading, its exit code tells why.
      if (input !== undefined) running.child.stdin?.on("error", () => {}).end(input);
      return (await running).stdout;
    } catch (error) {
      const { code, stderr } = error as { readonly code?: unknown; readonly stderr?: Buffer };
      if (code === "ENOENT") throw new GitError("git is not installed, or not on the PATH");
      throw new GitError(stderr?.toString().trim() || String(error));
    }
  }

  /** Runs git and returns its standard output as text, without trailing whitespace. */
  async run(...args: readonly string[]): Promise<string> {
    return (await this.runForBytes(...args)).toString().trimEnd();
  }

  /** Whether the folder is the top level of a checkout. */
  async isTopLevel(): Promise<boolean> {
    const top = await this.tryRun("rev-parse", "--show-toplevel");
    return top !== null && isSamePath(top, this.folder);
  }

  /** Like `run`, but returns null if git fails. */
  async tryRun(...args: readonly string[]): Promise<string | null> {
    return this.run(...args).catch(() => null);
  }

  /** The files that differ between two commits, as the second has them. */
  async changedEntries(from: string, to: string): Promise<readonly TreeEntry[]> {
    return parseEntries(await this.run("diff-tree", "-r", "--no-renames", "-z", from, to));
  }

  /** By path, the versions that these commits and their ancestors gave to each file, oldest first. */
  async fileVersions(...revisions: readonly string[]): Promise<ReadonlyMap<string, TreeEntry[]>> {
    const input = `${await this.run("rev-list", "--reverse", "--date-order", ...revisions, "--")}\n`;
    const log = await this.with({ input }).run("diff-tree", "--stdin", "--root", "-c", "-r", "--no-renames", "-z");
    return Map.groupBy(parseEntries(log), ({ path }) => path);
  }

  /** The contents of those of these blobs that the repository has. One git reads all, since starting it takes longer. */
  async blobs(ids: readonly string[]): Promise<readonly Buffer[]> {
    const input = ids.map((id) => `${id}\n`).join("");
    const output = await this.with({ input }).runForBytes("cat-file", "--batch=%(objectsize)");
    const blobs: Buffer[] = [];
    for (let at = 0; at < output.length;) {
      const start = output.indexOf("\n", at) + 1;
      // For a blob that is not there, the line is its id and "missing".
      const size = Number(output.toString("latin1", at, start));
      if (!Number.isNaN(size)) blobs.push(output.subarray(start, start + size));
      at = Number.isNaN(size) ? start : start + size + 1;
    }
    return blobs;
  }

  /** The blob ids of a commit's files, by path. */
  async idsAt(commit: string): Promise<Map<string, string>> {
    const entries = (await this.run("ls-tree", "-r", "-z", commit)).matchAll(/(\w+)\t([^\0]+)/g);
    return new Map([...entries].map(([, id = "", path = ""]) => [path, id]));
  }

  /** The files that a sparse checkout leaves out of the folder. */
  async hiddenPaths(): Promise<readonly string[]> {
    const entries = (await this.run("ls-files", "-t", "-z")).split("\0");
    const skipped = entries.filter((entry) => entry.startsWith("S ")).map((entry) => entry.slice(2));
    return skipped.filter((path) => !existsSync(join(this.folder, path)));
  }

  async contains(commit: string, ancestor: string): Promise<boolean> {
    return (await this.tryRun("merge-base", "--is-ancestor", ancestor, commit)) !== null;
  }

  /** A file's content at a commit; null if the commit has no such file. */
  async fileAt(commit: string, path: string): Promise<Buffer | null> {
    return this.runForBytes("cat-file", "blob", `${commit}:${path}`).catch(() => null);
  }
}
