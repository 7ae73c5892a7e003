/** `distlab hint`: shows an exercise's next hint. */
import type { Command } from "commander";
import { learnersWork } from "../../work/disk/grader";
import { placesOf, tellUnsaved } from "../context";
import type { Context } from "../context";
import { oneId } from "./exercise-ids";

export function define(command: Command, context: Context): void {
  command
    .argument("<id>", "NN-slug/name")
    .option("--all", "show all hints")
    .addHelpText("after", "\nEach call shows the next hint. Hints cost no points.")
    .action((arg: string, flags: { readonly all?: true }) => showHints(arg, flags.all === true, context));
}

async function showHints(arg: string, all: boolean, context: Context): Promise<void> {
  const { out } = context;
  const id = await oneId(context, arg);
  const { hints, hintCount, stage } = await learnersWork(placesOf(context), tellUnsaved(context)).attempts.hint(
    id,
    all,
  );
  if (stage !== undefined) out.line(`Stage ${stage.number}: ${stage.title}`);
  for (const [index, text] of hints.entries()) {
    out.line(`${out.style("dim", `Hint ${index + 1} of ${hintCount}:`)} ${text}`);
  }
  if (hints.length === hintCount) out.line(`\nThat was the last hint. distlab solution ${id} --show shows a solution.`);
}
