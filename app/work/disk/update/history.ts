/** Every version of the course's files that the teacher has published, read from git. */
import { createHash } from "node:crypto";
import type { Checkout } from "../../../course/git";
import { toUnixLineEndings } from "../files";

/** How many of a file's latest versions are read for a merge. A learner is unlikely to be further behind. */
const maxVersions = 40;

export class History {
  /** @param blobs by path, the git ids of its versions, newest first */
  private constructor(
    private readonly git: Checkout,
    private readonly blobs: ReadonlyMap<string, ReadonlySet<string>>,
  ) {}

  /** Reads the history that leads to these commits. */
  static async of(git: Checkout, commits: readonly string[]): Promise<History> {
    const input = `${await git.run("rev-list", ...commits, "--")}\n`;
    const options = ["--stdin", "-r", "-m", "--root", "--no-commit-id", "--no-renames", "-z"];
    const changes = await git.with({ input }).run("diff-tree", ...options);
    const blobs = new Map<string, Set<string>>();
    // Each change is ":oldMode newMode oldId newId status", and then the path. The mode of a file begins with 100.
    for (const [, mode = "", id = "", path = ""] of changes.matchAll(/:\d+ (\d+) \w+ (\w+) \w+\0([^\0]+)/g))
      if (mode.startsWith("100")) blobs.set(path, (blobs.get(path) ?? new Set<string>()).add(id));
    return new History(git, blobs);
  }

  paths(): readonly string[] {
    return [...this.blobs.keys()];
  }

  /** Whether the file has ever had this content. */
  has(path: string, content: Buffer): boolean {
    const ids = this.blobs.get(path) ?? new Set<string>();
    const algorithm = [...ids][0]?.length === 64 ? "sha256" : "sha1";
    return [content, toUnixLineEndings(content)].some((bytes) =>
      ids.has(createHash(algorithm).update(`blob ${bytes.length}\0`).update(bytes).digest("hex")),
    );
  }

  /** A file's versions, newest first. */
  async versions(path: string): Promise<readonly Buffer[]> {
    const ids = [...(this.blobs.get(path) ?? [])].slice(0, maxVersions);
    let rest = await this.git.with({ input: ids.map((id) => `${id}\n`).join("") }).runForBytes("cat-file", "--batch");
    // Each version is a line "id blob size", its content, and a line break.
    return ids.map(() => {
      const start = rest.indexOf("\n") + 1;
      const end = start + Number(rest.toString("latin1", 0, start).split(" ")[2]);
      const version = rest.subarray(start, end);
      rest = rest.subarray(end + 1);
      return version;
    });
  }
}
