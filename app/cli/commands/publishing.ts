/** What `distlab handout` and `distlab site` share: released solutions, and the warning about a rehearsal. */
import { existsSync } from "node:fs";
import { grading } from "distlab";
import { rehearsalTraces } from "../../course/rehearsal";
import type { Releases } from "../../course/releases";
import type { Context } from "../context";
import { UsageError } from "../errors";
import { idsFrom } from "./exercise-ids";

/** @param typed the values of `--release`: chapters, exercises, or labs up to a stage (`store:3`) */
export async function releasesFrom(typed: readonly string[], context: Context): Promise<Releases> {
  const releases = new Map<string, number>();
  for (const word of typed) {
    const [, name = word, stage] = /^(.+):(\d+)$/.exec(word) ?? [];
    for (const id of await idsFrom(context, [name], false)) {
      const last = stage === undefined ? Infinity : releasedStage(context.root, id, Number(stage));
      releases.set(id, Math.max(last, releases.get(id) ?? 0));
    }
  }
  return releases;
}

function releasedStage(root: string, id: string, stage: number): number {
  const stages = grading.loadExercise(root, id).stages?.map((_, at) => at + 1) ?? [];
  const allowed = stages.filter((one) => one === stages.length || existsSync(grading.stageSolution(root, id, one)));
  if (allowed.includes(stage)) return stage === stages.length ? Infinity : stage;
  const has = stages.length === 0 ? "no stages" : `solutions for these stages: ${allowed.join(", ")}`;
  throw new UsageError(`--release names stage ${stage} of ${id}, which has ${has}`);
}

/** @param paths the notebooks that are published, absolute. Default: all */
export async function warnOfRehearsal({ root, error }: Context, paths?: readonly string[]): Promise<void> {
  const traces = await rehearsalTraces(root, paths);
  if (traces.length === 0) return;
  error.line("Warning: learners will see the following in these chapters.");
  for (const trace of traces) error.line(`  ${trace}`);
  error.line("To leave out what is not committed, run git stash push notebooks, and then this command again.");
}
