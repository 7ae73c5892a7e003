// Runs git commands in a checkout, with hooks disabled and without inherited variables such as GIT_DIR.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { isSamePlace } from "./same-place";

/** Thrown when git fails; the message is its stderr. */
export class GitError extends Error {
  override readonly name = "GitError";
}

const ownVariables = /^GIT_(?:DIR|WORK_TREE|INDEX_FILE|OBJECT_DIRECTORY|COMMON_DIR|PREFIX)$/;
const run = promisify(execFile);

export class Checkout {
  constructor(readonly folder: string) {}

  /** @throws GitError with git's own words, or when there is no git */
  async bytes(...args: readonly string[]): Promise<Buffer> {
    const kept = Object.entries(process.env).filter(([name]) => !ownVariables.test(name));
    const options = ["-c", "core.hooksPath=/dev/null", "-c", "core.fsmonitor=false", "-c", "core.quotePath=false"];
    try {
      const { stdout } = await run("git", [...options, ...args], {
        cwd: this.folder,
        encoding: "buffer",
        maxBuffer: 256 * 1024 * 1024,
        env: { ...Object.fromEntries(kept), LC_ALL: "C" },
      });
      return stdout;
    } catch (error) {
      const { code, stderr } = error as { readonly code?: unknown; readonly stderr?: Buffer };
      if (code === "ENOENT") throw new GitError("git is not installed");
      throw new GitError(stderr?.toString().trim() || String(error));
    }
  }

  async text(...args: readonly string[]): Promise<string> {
    return (await this.bytes(...args)).toString().trimEnd();
  }

  /** Whether the folder is the top level of a checkout. */
  async isTop(): Promise<boolean> {
    const top = await this.ask("rev-parse", "--show-toplevel");
    return top !== null && isSamePlace(top, this.folder);
  }

  /** Like `text`, but returns null if git fails. */
  async ask(...args: readonly string[]): Promise<string | null> {
    return this.text(...args).catch(() => null);
  }

  /** A file as it is in a commit; null where it is not there. */
  async fileAt(commit: string, path: string): Promise<Buffer | null> {
    return this.bytes("cat-file", "blob", `${commit}:${path}`).catch(() => null);
  }
}
