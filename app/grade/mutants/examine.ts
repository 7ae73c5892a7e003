/**
 * Tests an exercise's checks: each wrong answer must be caught by the check that it names, right answers written
 * differently must pass, the stub must score nothing and the solution everything.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { grading } from "distlab";
import { newNames } from "./new-names";
import { readMutants } from "./read";
import type { Mutant } from "./read";

export const mutantsLeast = 6;
export const variantsLeast = 2;
const timeMsMax = 1_800_000;

/** The result of judging one test answer. */
export interface Judged {
  /** A label for messages: a path, or an exercise's id and a mutant's name. */
  readonly where: string;
  readonly mutant?: Mutant;
  readonly result: grading.ExerciseResult;
  /** What is wrong with the checks, or with the answer; nothing if it was judged as it should be. */
  readonly fault?: string;
}

export interface Examined {
  readonly id: string;
  readonly wrong: readonly Judged[];
  readonly right: readonly Judged[];
  readonly stub: Judged;
  /** Wrong answers that cannot be read, and why. */
  readonly unread: readonly string[];
  /** Other problems, such as too few mutants or variants. */
  readonly missing: readonly string[];
}

/** @param isExplained whether wrong answers go through all checks and are explained, which takes much longer */
export async function examine(root: string, id: string, isExplained = false): Promise<Examined> {
  const files = grading.exerciseFiles(root, id);
  const { kind, stages } = grading.loadExercise(root, id);
  const judge = (
    source: string,
    how: Pick<grading.CheckFileOptions, "seedOffset" | "verdictOf" | "stage" | "isQuick"> = {},
  ): Promise<grading.ExerciseResult> =>
    grading.checkFile({ root, id, source, isQuick: true, ...how, types: false, drawings: "none", timeMsMax });
  const scored = async (path: string, isRight: boolean, stage?: number): Promise<Judged> => {
    // Only a stub's score matters. No check has an empty name, so all are run.
    const result = await judge(readFileSync(path, "utf8"), isRight || stages ? { stage } : { verdictOf: "" });
    return { where: relative(root, path), result, ...faultOf(isRight ? rightFault(result) : stubFault(result)) };
  };

  const { mutants, faults: unread } = readMutants(root, id);
  const stub = await scored(files.stub, false);
  const wrong: Judged[] = [];
  for (const mutant of mutants) {
    const how = isExplained ? {} : { verdictOf: newNames.get(mutant.caughtBy) ?? mutant.caughtBy };
    const first = await judge(mutant.source, how);
    const needsMore = stages !== undefined && !isCaughtBy(mutant.caughtBy, failedIn(first));
    const result = needsMore ? await judge(mutant.source, { ...how, isQuick: false }) : first;
    wrong.push({
      where: `${id} ${mutant.name}`,
      mutant,
      result,
      ...faultOf(mutantFault(mutant, result, kind === "break" || stages !== undefined)),
    });
  }
  const right: Judged[] = [];
  const variants = variantsOf(root, id);
  for (const path of [files.solution, ...variants]) right.push(await scored(path, true));
  for (let stage = 1; stage < (stages?.length ?? 0); stage++) {
    const path = grading.stageSolution(root, id, stage);
    if (existsSync(path)) right.push(await scored(path, true, stage));
  }
  const otherSeeds = rightFault(await judge(readFileSync(files.solution, "utf8"), { seedOffset: 123_456 }));
  if (otherSeeds !== undefined) right[0] = { ...right[0]!, fault: `with other seeds ${otherSeeds}` };
  const plausible = wrong.filter(({ result }) => result.checks.some(({ passed }) => passed)).length;
  const unsaid = variants
    .filter((path) => !saysWhatDiffers(readFileSync(path, "utf8")))
    .map((path) => relative(root, path));
  const missingWords = unsaid.map((path) => `${path} must begin with a comment that says what is different`);
  return { id, wrong, right, stub, unread, missing: [...missing(id, plausible, variants.length), ...missingWords] };
}

const faultOf = (fault: string | undefined): { readonly fault?: string } => (fault === undefined ? {} : { fault });

function missing(id: string, plausible: number, variants: number): readonly string[] {
  const faults: string[] = [];
  if (plausible < mutantsLeast)
    faults.push(`${id} has too few wrong answers that pass a check: ${plausible} of ${mutantsLeast}`);
  if (variants < variantsLeast) faults.push(`${id} has too few variants: ${variants} of ${variantsLeast}`);
  return faults;
}

/** Whether a right answer that is written differently begins with a comment, of any form. */
export const saysWhatDiffers = (text: string): boolean => /^\s*(?:\/\/|\/\*[*\s]*)[ \t]*[^\s/*]/.test(text);

export function variantsOf(root: string, id: string): readonly string[] {
  const folder = join(root, "test", "variants", id);
  if (!existsSync(folder)) return [];
  const names = readdirSync(folder).filter((name) => name.endsWith(".ts"));
  return names.toSorted().map((name) => join(folder, name));
}

function mutantFault(
  { mistake, caughtBy }: Mutant,
  result: grading.ExerciseResult,
  mayFailAll: boolean,
): string | undefined {
  const failed = failedIn(result);
  if (result.passed) return `is caught by no check: ${mistake}`;
  if (result.problems.length > 0) return `could not be judged: ${result.problems[0]}`;
  if (!isCaughtBy(caughtBy, failed)) return `is not caught by "${caughtBy}" but by: ${failed.join(" · ")}`;
  // One impossible move fails all checks of a schedule, and a mistake in the first stage fails all stages.
  if (failed.length < result.checks.length || mayFailAll) return undefined;
  // An answer with global state carries it from check to check, so it may look right when tried once.
  if (result.checks.some(({ message, note = "" }) => `${message} ${note}`.includes("remembers something")))
    return undefined;
  return "passes no check, so nobody would think that it is right";
}

/** Whether the check that a wrong answer names has caught it, whatever else is wrong with it. */
export const isKilled = ({ mutant, result }: Judged): boolean =>
  !result.passed && mutant !== undefined && isCaughtBy(mutant.caughtBy, failedIn(result));

const failedIn = ({ checks }: grading.ExerciseResult): readonly string[] =>
  checks.filter(({ passed }) => !passed).map(({ name }) => name);

export const isCaughtBy = (check: string, failed: readonly string[]): boolean =>
  failed.includes(check) || failed.includes(newNames.get(check) ?? check);

function rightFault(result: grading.ExerciseResult): string | undefined {
  return result.passed ? undefined : scores(result, false);
}

function stubFault(result: grading.ExerciseResult): string | undefined {
  return result.score === 0 ? undefined : scores(result, true);
}

/** Formats the score and the first check with an unexpected outcome. */
function scores({ score, maxScore, checks, problems }: grading.ExerciseResult, isPassed: boolean): string {
  const first = checks.find(({ passed }) => passed === isPassed);
  return `scores ${score} of ${maxScore}: ${first?.name}: ${problems[0] ?? first?.message}`;
}
