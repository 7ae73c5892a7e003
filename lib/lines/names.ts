/** Names and summaries of the library's protocol files, as shown to readers. */

/** @param path below `protocols/`. Index files and option parsing are not protocols. */
export const isProtocolFile = (path: string): boolean =>
  path.endsWith(".ts") && !/(?:^|\/)(?:index|define)\.ts$/.test(path);

/**
 * Whether a step shows the lines that ran in this file. One that only passes events on to the rules gets no counters.
 * @param path below `protocols/`
 */
export const hasRules = (path: string): boolean => isProtocolFile(path) && path !== "raft/complete.ts";

/** Folders that hold the parts of one protocol. The other folders gather protocols by subject. */
const withParts: ReadonlySet<string> = new Set(["broken", "paxos", "raft", "sharded-bank", "transactional-store"]);

/**
 * A file's name in `distlab read` and in the page: `commit/two-phase-commit.ts` is `two-phase-commit`. A part whose own
 * name does not say what it belongs to keeps its folder, as in `raft/reads`.
 * @param path below `protocols/`
 */
export function protocolName(path: string): string {
  const [folder = "", name = folder] = path.replace(/\.ts$/, "").split("/");
  return withParts.has(folder) && !name.includes(folder) ? `${folder}/${name}` : name;
}

/**
 * The files whose exports the cells' `code` calls, the most called first.
 * @param files each with its name, as in `raft-election.ts`
 */
export function filesUsedBy<File extends { name: string; text: string }>(code: string, files: readonly File[]): File[] {
  const imported: readonly string[] =
    [...code.matchAll(/import\s*\{([^}]*)\}\s*from\s*"distlab"/g)].join(" ").match(/\w+/g) ?? [];
  const callsOf = ({ text }: File): number => {
    const names = [...text.matchAll(/^export (?:const|function) (\w+)/gm)].map(([, name]) => name!);
    return names.reduce((sum, name) => sum + (imported.includes(name) ? code.split(`${name}(`).length : 0), 0);
  };
  const calls = new Map(files.map((file) => [file, callsOf(file)]));
  const used = files.filter((file) => calls.get(file)! > 0).toSorted((a, b) => calls.get(b)! - calls.get(a)!);
  // Cells call no export of `raft.ts`, although it has the rules that `raft()` runs.
  const isRaft = imported.includes("raft") && /^raft(?:\/|-client)/.test(used[0]?.name ?? "");
  return isRaft ? [...files.filter(({ name }) => name === "raft.ts"), ...used] : used;
}

/** The first sentence of the comment with which a file begins. */
export function summaryOf(text: string): string {
  const comment = /^\/\*\*([^]*?)\*\//.exec(text)?.[1]?.replaceAll(/\s*\n\s*\*?\s*/g, " ") ?? "";
  return comment.trim().replace(/(?<=[^A-Z][.?])\s.*/, "");
}
