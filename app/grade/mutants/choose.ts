/** Which exercises `npm run mutants -- --changed` examines: those that recent commits changed, and a sample of the others. */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";

/** A commit is recent if it is at most so much older than the newest one. */
const recentSeconds = 24 * 60 * 60;
const sampleSize = 3;

export interface Choice {
  /** The one that changed last comes first. */
  readonly changed: readonly string[];
  readonly sample: readonly string[];
  /** The newest commit, so each commit has its own sample, and the same one every time. */
  readonly seed: string;
}

/** Empty where git does not answer. */
function git(root: string, ...args: readonly string[]): string {
  const { status, stdout } = spawnSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: 64 * 1024 * 1024 });
  return status === 0 ? stdout.trim() : "";
}

/** The exercise whose stub, checks, solution, wrong answers or variant this file is. */
const exerciseOf = (path: string): string =>
  /^(?:solutions|test\/(?:exercises|mutants|variants))\/([^/]+\/[^/.]+)/.exec(path)?.[1] ?? "";

/** Without git, or in a clone of a single commit, nothing is known to have changed, and only the sample remains. */
export function choose(root: string, ids: readonly string[]): Choice {
  const [seed = "", time = "0"] = git(root, "log", "-1", "--format=%H %ct").split(" ");
  const since = `--max-age=${Math.max(0, Number(time) - recentSeconds)}`;
  // The oldest commit of a shallow clone has no parent, and seems to add every file.
  const paths = git(root, "log", since, "--min-parents=1", "--format=", "--name-only", "--relative").split("\n");
  const changed = [...new Set(paths.map(exerciseOf))].filter((id) => ids.includes(id));
  const lot = (id: string): string => createHash("sha256").update(`${seed} ${id}`).digest("hex");
  const others = ids.filter((id) => !changed.includes(id)).toSorted((a, b) => (lot(a) < lot(b) ? -1 : 1));
  return { changed, sample: others.slice(0, sampleSize), seed };
}
