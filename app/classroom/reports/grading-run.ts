/** What the reports record about their origin, so that a teacher can grade in the same way after an update. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { Checkout } from "../../course/git";
import { parseJsonFields } from "../../work/json-fields";

export interface GradingRun {
  /** The course's version. */
  readonly version: string;
  /** The course's commit, if it is a checkout. */
  readonly commit?: string;
  /** The arguments of `distlab`. */
  readonly command: readonly string[];
}

export async function gradingRunOf(root: string, command: readonly string[]): Promise<GradingRun> {
  const manifest = parseJsonFields(await readFile(join(root, "package.json"), "utf8").catch(() => ""));
  const checkout = new Checkout(root);
  const commit = (await checkout.isTopLevel()) ? await checkout.tryRun("rev-parse", "HEAD") : null;
  return { version: String(manifest?.["version"] ?? "unknown"), ...(commit !== null && { commit }), command };
}

/** The arguments with which the reports in `out` were written. Empty if the reports do not say. */
export async function readLastCommand(out: string): Promise<readonly string[]> {
  const results = parseJsonFields(await readFile(join(out, "results.json"), "utf8").catch(() => ""));
  const command: unknown = (results?.["gradedWith"] as Partial<GradingRun> | undefined)?.command;
  return Array.isArray(command) ? command.map(String) : [];
}

export const commandText = (command: readonly string[]): string =>
  `npx distlab ${command.map((word) => (/^[\w./:=@+-]+$/.test(word) ? word : JSON.stringify(word))).join(" ")}`;

export const describeRun = ({ version, commit, command }: GradingRun): string =>
  `Graded with distlab ${version}${commit ? `, commit ${commit.slice(0, 12)}` : ""}: ${commandText(command)}`;
