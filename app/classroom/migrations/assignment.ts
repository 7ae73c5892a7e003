/** 0.12.0 and 0.13.0 wrote no assignment.json. `readAssignment` then makes an assignment from their reports. */
import { posix, resolve } from "node:path";
import { isStaged } from "../../../lib/course/grading/forms";
import { exerciseIds } from "../../../lib/course/grading/loader";
import { nonOptionalAmong } from "../../course/chapter-exercises";
import { readAssignmentFile, withPaths, type Assignment, type MarkingOptions } from "../assignment";
import { readLastResults } from "../reports/changed-scores";
import { readLastCommand } from "../reports/grading-run";

/**
 * @param cwd the folder against which the paths in a command of 0.13.0 are resolved
 * @returns undefined if nothing was graded into `out`
 * @throws Error if an edit has damaged assignment.json
 */
export const readAssignment = async (out: string, root: string, cwd: string): Promise<Assignment | undefined> =>
  (await readAssignmentFile(out)) ?? assignmentInReports(out, root, cwd);

/** The values of each option in a command's words. */
function optionsIn(command: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const options = new Map<string, string[]>();
  let values: string[] = [];
  for (const word of command) {
    const [, name, value] = /^--([\w-]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name !== undefined) options.set(name, (values = options.get(name) ?? []));
    if (name === undefined || value !== undefined) values.push(value ?? word);
  }
  return options;
}

async function assignmentInReports(out: string, root: string, cwd: string): Promise<Assignment | undefined> {
  const graded = (await readLastResults(out)).flatMap(({ exercises }) => exercises);
  if (graded.length === 0) return undefined;
  const ids = [...new Set(graded.map(({ id }) => id))];
  const given = optionsIn(await readLastCommand(out));
  const valueOf = (name: string): string | undefined => given.get(name)?.[0];
  const formerSets = [...Map.groupBy(exerciseIds(root), (id) => posix.dirname(id))].map(
    ([chapter, own]) => [chapter, nonOptionalAmong(root, own)] as const,
  );
  const options: MarkingOptions = {
    week: valueOf("week"),
    exercise: given.has("exercise") ? ids : undefined,
    stage: Number(valueOf("stage")) || undefined,
    deadline: valueOf("deadline"),
    roster: valueOf("roster"),
    groups: valueOf("groups"),
    assignment: valueOf("assignment"),
    seedFrom: valueOf("seed-from"),
  };
  return {
    options: withPaths(options, (path) => resolve(cwd, path)),
    exercises: given.has("exercise") || given.has("week") ? ids : undefined,
    stage: Math.max(...graded.filter(isStaged).map(({ stages }) => stages.length)) || undefined,
    chapterExercises: Object.fromEntries(formerSets.filter(([, set]) => set.every((id) => ids.includes(id)))),
    formerExtensions: given.get("extension")?.filter((word) => word.includes("=")) ?? [],
  };
}
