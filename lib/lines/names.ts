/** The files of the library's protocols, as a reader finds them. */

/** @param path below `protocols/`. Lists of exports and the reading of options are no protocols. */
export const isProtocolFile = (path: string): boolean =>
  path.endsWith(".ts") && !/(?:^|\/)(?:index|define)\.ts$/.test(path);

/** Folders that hold the parts of one protocol. The other folders gather protocols by subject. */
const withParts: ReadonlySet<string> = new Set(["broken", "paxos", "raft", "sharded-bank", "transactional-store"]);

/**
 * What `distlab read` and the page call a file: `commit/two-phase-commit.ts` is `two-phase-commit`. A part whose own
 * name does not say what it belongs to keeps its folder, as in `raft/reads`.
 * @param path below `protocols/`
 */
export function protocolName(path: string): string {
  const [folder = "", name = folder] = path.replace(/\.ts$/, "").split("/");
  return withParts.has(folder) && !name.includes(folder) ? `${folder}/${name}` : name;
}

/** The first sentence of the comment with which a file begins. */
export function summaryOf(text: string): string {
  const comment = /^\/\*\*([^]*?)\*\//.exec(text)?.[1]?.replaceAll(/\s*\n\s*\*?\s*/g, " ") ?? "";
  return comment.trim().replace(/(?<=[^A-Z][.?])\s.*/, "");
}
