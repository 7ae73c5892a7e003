/**
 * Tests an exercise's checks, for `npm run mutants`. Each mutant (a known wrong answer) must be caught by the check
 * that it names. The solution and its variants (other right answers) must pass, and the stub must score nothing.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { grading } from "distlab";
import { readMutants } from "../../course/mutants/read";
import type { Mutant } from "../../course/mutants/read";

export const minMutants = 6;
export const minVariants = 2;
const timeoutMs = 1_800_000;

/** The result of judging one test answer. */
export interface JudgedAnswer {
  /** A label for messages: a path, or an exercise's id and a mutant's name. */
  readonly label: string;
  readonly mutant?: Mutant;
  readonly result: grading.ExerciseResult;
  /** Describes an unexpected result. Omitted if the answer was judged as expected. */
  readonly problem?: string;
}

/** The results of all test answers to one exercise. */
export interface Examination {
  /** The exercise's id. */
  readonly id: string;
  readonly mutantResults: readonly JudgedAnswer[];
  /** The results of the solution, its variants and the solutions of stages. */
  readonly solutionResults: readonly JudgedAnswer[];
  readonly stubResult: JudgedAnswer;
  /** Error messages for the mutants that could not be read. */
  readonly readErrors: readonly string[];
  /** Other problems, such as too few mutants or variants. */
  readonly otherProblems: readonly string[];
}

/** @param fullFeedback runs all checks on each mutant and builds their feedback, which takes much longer */
export async function examine(root: string, id: string, fullFeedback = false): Promise<Examination> {
  const files = grading.exerciseFiles(root, id);
  const { kind, stages } = grading.loadExercise(root, id);
  const judge = (
    source: string,
    options: Pick<grading.CheckFileOptions, "seedOffset" | "verdictOf" | "stage" | "isQuick"> = {},
  ): Promise<grading.ExerciseResult> =>
    grading.checkFile({
      root,
      id,
      source,
      isQuick: true,
      ...options,
      types: false,
      drawings: "none",
      timeMsMax: timeoutMs,
    });
  const judgeFile = async (path: string, isRight: boolean, stage?: number): Promise<JudgedAnswer> => {
    // A stub needs only a score. `verdictOf: ""` skips the feedback and, since it names no check, runs all checks.
    const result = await judge(readFileSync(path, "utf8"), isRight ? { stage } : { stage, verdictOf: "" });
    return {
      label: relative(root, path),
      result,
      ...optionalProblem(isRight ? rightAnswerProblem(result) : stubProblem(result)),
    };
  };

  const { mutants, errors: readErrors } = readMutants(root, id);
  // Later stages count only once the first has passed.
  const stubResult = await judgeFile(files.stub, false, stages && 1);
  const mutantResults: JudgedAnswer[] = [];
  for (const mutant of mutants) {
    // `verdictOf` asks only whether the named check passes.
    const options = fullFeedback ? {} : { verdictOf: mutant.caughtBy };
    const quickResult = await judge(mutant.source, options);
    const needsFullRun = stages !== undefined && !failedCheckNames(quickResult).includes(mutant.caughtBy);
    const result = needsFullRun ? await judge(mutant.source, { ...options, isQuick: false }) : quickResult;
    mutantResults.push({
      label: `${id}, wrong answer "${mutant.name}"`,
      mutant,
      result,
      // The answer to a "break" exercise is a schedule that makes a protocol fail.
      ...optionalProblem(mutantProblem(mutant, result, kind === "break" || stages !== undefined)),
    });
  }
  const solutionResults: JudgedAnswer[] = [];
  const variants = variantsOf(root, id);
  for (const path of [files.solution, ...variants]) solutionResults.push(await judgeFile(path, true));
  for (let stage = 1; stage < (stages?.length ?? 0); stage++) {
    const path = grading.stageSolution(root, id, stage);
    if (existsSync(path)) solutionResults.push(await judgeFile(path, true, stage));
  }
  const otherSeedsProblem = rightAnswerProblem(
    await judge(readFileSync(files.solution, "utf8"), { seedOffset: 123_456 }),
  );
  if (otherSeedsProblem !== undefined)
    solutionResults[0] = { ...solutionResults[0]!, problem: `with other seeds ${otherSeedsProblem}` };
  const plausibleCount = mutantResults.filter(({ result }) => result.checks.some(({ passed }) => passed)).length;
  const commentProblems = variants
    .filter((path) => !startsWithComment(readFileSync(path, "utf8")))
    .map((path) => `${relative(root, path)} must begin with a comment that says what is different`);
  const otherProblems = [...tooFewAnswersProblems(id, plausibleCount, variants.length), ...commentProblems];
  return { id, mutantResults, solutionResults, stubResult, readErrors, otherProblems };
}

export const problemsAmong = (answers: readonly JudgedAnswer[]): readonly string[] =>
  answers.flatMap(({ label, problem }) => (problem === undefined ? [] : [`${label} ${problem}`]));

const optionalProblem = (problem: string | undefined): { readonly problem?: string } =>
  problem === undefined ? {} : { problem };

function tooFewAnswersProblems(id: string, plausibleCount: number, variants: number): readonly string[] {
  const problems: string[] = [];
  if (plausibleCount < minMutants)
    problems.push(`${id} has too few wrong answers that pass a check: ${plausibleCount} of ${minMutants}`);
  if (variants < minVariants) problems.push(`${id} has too few variants: ${variants} of ${minVariants}`);
  return problems;
}

/** Whether a variant's source begins with a comment, which should say how it differs from the solution. */
export const startsWithComment = (text: string): boolean => /^\s*(?:\/\/|\/\*[*\s]*)[ \t]*[^\s/*]/.test(text);

/** The paths of an exercise's variants. */
export function variantsOf(root: string, id: string): readonly string[] {
  const folder = join(root, "test", "variants", id);
  if (!existsSync(folder)) return [];
  const names = readdirSync(folder).filter((name) => name.endsWith(".ts"));
  return names.toSorted().map((name) => join(folder, name));
}

/** Describes how a mutant's result differs from the expected one. Undefined if it was caught as intended. */
function mutantProblem(
  { mistake, caughtBy }: Mutant,
  result: grading.ExerciseResult,
  mayFailAll: boolean,
): string | undefined {
  const failed = failedCheckNames(result);
  if (result.passed) return `is caught by no check: ${mistake}`;
  if (result.problems.length > 0) return `could not be judged: ${result.problems[0]}`;
  if (!failed.includes(caughtBy)) return `is not caught by "${caughtBy}" but by: ${failed.join(" · ")}`;
  const namedRule = /breaks the rule "([^"]+)"/.exec(mistake)?.[1];
  const rule = result.checks.find(({ name }) => name === caughtBy)?.evidence?.rule;
  if (namedRule !== undefined && rule !== undefined && !mistake.includes(`"${rule}"`))
    return `breaks the rule "${rule}", not "${namedRule}"`;
  // A plausible mutant passes some check. `mayFailAll` exempts exercises where one mistake fails every check: an
  // impossible move in a schedule, or an error in a lab's first stage.
  if (failed.length < result.checks.length || mayFailAll) return undefined;
  // An answer with global state carries it from check to check, so it may look right when tried once.
  if (result.checks.some(({ hasHiddenState }) => hasHiddenState)) return undefined;
  return "passes no check, so nobody would think that it is right; give it a smaller mistake, or add an easier check";
}

/** Whether a mutant fails the check that it names, regardless of other problems. */
export const isKilled = ({ mutant, result }: JudgedAnswer): boolean =>
  !result.passed && mutant !== undefined && failedCheckNames(result).includes(mutant.caughtBy);

const failedCheckNames = ({ checks }: grading.ExerciseResult): readonly string[] =>
  checks.filter(({ passed }) => !passed).map(({ name }) => name);

function rightAnswerProblem(result: grading.ExerciseResult): string | undefined {
  return result.passed ? undefined : describeScore(result, false);
}

function stubProblem(result: grading.ExerciseResult): string | undefined {
  return result.score === 0 ? undefined : describeScore(result, true);
}

/** Formats the score and the first check with an unexpected outcome: the first whose `passed` equals `isPassed`. */
function describeScore({ score, maxScore, checks, problems }: grading.ExerciseResult, isPassed: boolean): string {
  const unexpectedCheck = checks.find(({ passed }) => passed === isPassed);
  return `scores ${score} of ${maxScore}: ${unexpectedCheck?.name}: ${problems[0] ?? unexpectedCheck?.message}`;
}
