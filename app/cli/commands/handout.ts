/** `distlab handout`: writes a copy of the course without solutions, for a class that is graded. */
import type { Command } from "commander";
import { resolve } from "node:path";
import { messageOf } from "../../../lib/text/error-message";
import { counted } from "../../../lib/text/plural";
import type { Context } from "../context";
import { CommandError, exitCodes } from "../errors";

interface Flags {
  /** The folder to write the copy to. */
  readonly out: string;
  /** The chapters, exercises or stages whose solutions are included nevertheless. */
  readonly release?: readonly string[];
  /** The URL of the git repository from which learners fetch updates. */
  readonly updatesFrom?: string;
  readonly dryRun?: boolean;
}

const helpFooter = `
The copy has no solutions, no known mistakes and no git history. It contains the
original exercises, not your answers. Checks, hints, reset and the page work.

The copy still contains the library and the checks, so learners can read the
library's Raft and Paxos, and the reference implementations with which some
checks compare an answer.`;

export function define(command: Command, context: Context, finish: (exitCode: number) => void): void {
  command
    .requiredOption("--out <folder>", "a new folder for the copy, or an earlier handout")
    .option(
      "--release <id...>",
      "include only these solutions: chapters (without optional exercises), exercises, or stages (store:3)",
    )
    .option("--updates-from <url>", "the git repository from which npx distlab update fetches the handout")
    .option("--dry-run", "list every change, and write nothing")
    .addHelpText("after", helpFooter)
    .action(async (flags: Flags) => finish(await createHandout(flags, context)));
}

async function createHandout(
  { out, release = [], updatesFrom, dryRun: isDryRun = false }: Flags,
  context: Context,
): Promise<number> {
  const { root, cwd, out: terminal } = context;
  const { writeHandout } = await import("../../grade/portable/handout");
  const { parseReleases, warnOfLeftoverEdits, warnOfListedDesigns } = await import("./publishing-options");
  const releases = await parseReleases(release, context);
  await warnOfLeftoverEdits(context);
  warnOfListedDesigns(context, releases);
  try {
    const { changedExercises } = await import("../../grade/portable/changed-exercises");
    const changes = await changedExercises(root, resolve(cwd, out));
    if (changes.length > 0)
      terminal.line(`These exercises differ from those in ${out}, which the class may have begun:`);
    for (const change of changes) terminal.line(`  ${change}`);
    const { added, updated, removed, skipped } = await writeHandout(root, resolve(cwd, out), {
      releases,
      updatesFrom,
      isDryRun,
    });
    const listed = isDryRun
      ? { "Would add": added, "Would update": updated, "Would remove": removed }
      : { Removed: removed };
    for (const [verb, paths] of Object.entries(listed)) for (const path of paths) terminal.line(`${verb} ${path}`);
    const changed = added.length + updated.length + removed.length;
    const solutions = releases.size === 0 ? "solutions" : "unreleased solutions";
    terminal.line(
      `${counted(changed, "file")} ${isDryRun ? "would be " : ""}updated in ${out}, without ${solutions}, known mistakes or git history.`,
    );
    for (const [id, stage] of releases)
      terminal.line(
        `  ${isDryRun ? "Would release" : "Released"}: ${id}${stage === Infinity ? "" : `, up to stage ${stage}`}`,
      );
    for (const path of skipped) terminal.line(`  ${path} was edited in the handout, and stays as it is.`);
    terminal.line(
      "Learners can still read the library (lib/) and the checks (test/exercises/). Both contain implementations of " +
        "what some exercises ask for.",
    );
    return exitCodes.done;
  } catch (error) {
    throw new CommandError(messageOf(error));
  }
}
