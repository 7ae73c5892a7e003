/**
 * Helpers of `distlab handout` and `distlab site`: parsing `--release`, which selects the solutions to publish, and
 * warning about changes that a teacher left in the chapters while trying them out.
 */
import { existsSync, readFileSync } from "node:fs";
import { grading } from "distlab";
import { unfinishedDrafts } from "../../author/chapter-files";
import { findChapterLeftovers } from "../../course/teacher-leftovers";
import type { Releases } from "../../course/released-solutions";
import type { Context } from "../context";
import { UsageError } from "../errors";
import { resolveExerciseIds } from "./exercise-arguments";

/**
 * Maps each exercise whose solution is published to its last published stage, or to Infinity for all stages.
 * @param args the values of `--release`: chapters, exercises, or labs up to a stage (`store:3`)
 */
export async function parseReleases(args: readonly string[], context: Context): Promise<Releases> {
  const releases = new Map<string, number>();
  for (const arg of args) {
    const [, name = arg, stage] = /^(.+):(\d+)$/.exec(arg) ?? [];
    for (const id of await resolveExerciseIds(context, [name], false)) {
      const lastStage = stage === undefined ? Infinity : resolveReleasedStage(context.root, id, Number(stage));
      releases.set(id, Math.max(lastStage, releases.get(id) ?? 0));
    }
  }
  return releases;
}

function resolveReleasedStage(root: string, id: string, stage: number): number {
  const stages = grading.loadExercise(root, id).stages?.map((_, index) => index + 1) ?? [];
  const stagesWithSolution = stages.filter(
    (number) => number === stages.length || existsSync(grading.stageSolution(root, id, number)),
  );
  if (stagesWithSolution.includes(stage)) return stage === stages.length ? Infinity : stage;
  const availableText =
    stages.length === 0 ? "no stages" : `solutions for these stages: ${stagesWithSolution.join(", ")}`;
  throw new UsageError(`--release names stage ${stage} of ${id}, which has ${availableText}`);
}

/**
 * Warns of unfinished drafts, and if chapters still contain changes from a teacher's trial run, which learners would see.
 * @param paths the absolute paths of the notebooks to publish. Default: all
 */
export async function warnOfLeftoverEdits({ root, error }: Context, paths?: readonly string[]): Promise<void> {
  for (const { id, textPath } of unfinishedDrafts(root)) {
    if (paths?.some((path) => path.endsWith(`${id}.ipynb`)) === false) continue;
    error.line(`Warning: learners will not see the edits in ${textPath}. To finish them, run: npm run author -- ${id}`);
  }
  const leftovers = await findChapterLeftovers(root, paths);
  if (leftovers.length === 0) return;
  error.line("Warning: learners will see the following in these chapters.");
  for (const leftover of leftovers) error.line(`  ${leftover}`);
  if (leftovers.every((leftover) => leftover.includes("an open conflict"))) return;
  error.line("If an edit is meant for learners, commit it.");
  error.line("To leave out what is not committed, run git stash push notebooks, and then this command again.");
}

/** The checks are published even where solutions are not, and with them the passing designs that `others` lists. */
export function warnOfListedDesigns({ root, error }: Context, releases: Releases): void {
  for (const id of grading.exerciseIds(root).filter((one) => releases.get(one) !== Infinity)) {
    const isDesign = /\bdesign\(/.test(readFileSync(grading.exerciseFiles(root, id).checks, "utf8"));
    if (isDesign && grading.loadExercise(root, id).listsDesigns)
      error.line(
        `Warning: learners can read the passing designs under "others" in test/exercises/${id}.checks.ts. ` +
          `Move them to solutions/${id}.ts, as docs/designing-a-service.md describes.`,
      );
  }
}
