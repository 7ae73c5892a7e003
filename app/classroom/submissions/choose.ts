/** Chooses among a learner's several files for one exercise. The rules are documented in docs/grading.md. */
import { readFile } from "node:fs/promises";
import { transform } from "esbuild";
import { exerciseFiles } from "../../../lib/course/grading/loader";
import { isUntouched } from "../../course/unedited-stubs";
import type { AnswerFile } from "../judge";

/** A file, or the cells of a notebook, that may be the answer to an exercise. */
export interface Candidate extends AnswerFile {
  /** The modification time, in milliseconds since 1970. 0 if unknown. */
  readonly modified: number;
  /** Whether the file name identifies the exercise unambiguously. */
  readonly isCertain: boolean;
  /** For a file matched only by its functions: all exercises that require those functions. */
  readonly matchingIds?: readonly string[];
  /** For a notebook: the cells that were taken and left, unless the tagged cell is all there is. */
  readonly origin?: string;
  /** For a notebook: it has the exercise's check or its neighbours, but not its tagged cell. */
  readonly hasLostTag?: boolean;
}

export interface Choice {
  readonly answer: Candidate;
  /** Whether the answer is the unchanged stub. */
  readonly isStub: boolean;
  /** Names the files that did not count, and why. */
  readonly remark?: string;
}

/** The course's stubs (starter code) and solutions without types, comments and formatting, by path. */
export type ProgramCache = Map<string, Promise<string>>;

interface RankedCandidate {
  readonly candidate: Candidate;
  /** The candidate's source without types, comments and formatting. */
  readonly program: string;
  /** The sort key, smallest first. `rejectionReasons` names its entries in order; the last two only break ties. */
  readonly rank: readonly (number | string)[];
}

/** This remark names no exercise, so that its repetitions for a whole copy of the course can be merged. */
const courseSolutionsRemark = "The course's own solutions, in solutions/, do not count";

/** Why a candidate lost, indexed by the first position at which its `rank` differs from the winner's. */
const rejectionReasons = [
  "is empty",
  "is the course's own solution",
  "is the unchanged stub",
  "has no answer in a tagged cell",
  "could be something else by its name",
  "was put aside",
  "is an earlier attempt",
  "has an earlier date",
  "is older",
];

/**
 * Whether a file is the learner's work: neither the exercise's stub nor, in `solutions/`, the course's own solution.
 */
export async function isLearnersWork(candidate: Candidate, root: string, cache: ProgramCache): Promise<boolean> {
  const { id, name } = candidate;
  const { stub, solution } = exerciseFiles(root, id);
  const stubProgram = await readNormalised(stub, cache);
  const { program } = await programOf(candidate, stubProgram);
  if (program === stubProgram) return false;
  return !(solutionsFolderPattern.test(name) && program === (await readNormalised(solution, cache)));
}

/**
 * The normalised code by which a candidate is ranked. For a notebook, that of its tagged cells, if they have been
 * edited. `isOutsideTag` says that the learner's work is in cells without the exercise's tag.
 */
async function programOf(
  { id, source, fallbacks = [], hasLostTag = false }: Candidate,
  stubProgram: string,
): Promise<{ readonly program: string; readonly isOutsideTag: boolean }> {
  const [tagged] = fallbacks;
  const asRun = fallbacks.find(({ hasCalls }) => hasCalls);
  const isReleasedStub = isUntouched(id, Buffer.from(source).toString());
  const program = isReleasedStub ? stubProgram : await normaliseSource(source);
  const taggedProgram = tagged === undefined ? program : await normaliseSource(Buffer.from(tagged.source));
  if (taggedProgram !== "" && taggedProgram !== stubProgram)
    return { program: taggedProgram, isOutsideTag: hasLostTag };
  // The learner may have left the stub's definitions as they are, and added a call that fills them.
  if (program === stubProgram && asRun !== undefined)
    return { program: await normaliseSource(Buffer.from(asRun.source)), isOutsideTag: true };
  return { program, isOutsideTag: program !== taggedProgram };
}

const solutionsFolderPattern = /(^|\/)solutions\//;

/** Picks the file to grade. @param candidates one learner's files for one exercise; at least one */
export async function chooseAnswer(
  candidates: readonly Candidate[],
  root: string,
  cache: ProgramCache,
): Promise<Choice> {
  const [first] = candidates;
  if (first === undefined) throw new Error("there is nothing to choose from");
  const { stub, solution } = exerciseFiles(root, first.id);
  const stubProgram = await readNormalised(stub, cache);
  if (candidates.length === 1)
    return { answer: first, isStub: (await programOf(first, stubProgram)).program === stubProgram };
  const solutionProgram = await readNormalised(solution, cache);
  const rankedCandidates = await Promise.all(
    candidates.map(async (candidate): Promise<RankedCandidate> => {
      const { program, isOutsideTag } = await programOf(candidate, stubProgram);
      const isCourseSolution = program === solutionProgram && solutionsFolderPattern.test(candidate.name);
      // 0: not the stub. 1: the stub, but one of the notebook's `fallbacks` differs from it, and may earn points. 2:
      // only the stub.
      const stubRank = program !== stubProgram ? 0 : (await hasOtherReading(candidate, stubProgram)) ? 1 : 2;
      const rank = [program === "", isCourseSolution, stubRank, isOutsideTag, !candidate.isCertain].map(Number);
      return { candidate, program, rank: [...rank, ...recencyKeyOf(candidate)] };
    }),
  );
  const [best, ...sorted] = rankedCandidates.toSorted((a, b) => compareRanks(a.rank, b.rank));
  const answer = best!.candidate;
  const isStub = best!.program === stubProgram;
  // Do not list the course's own solutions (`rank[1]`): they come with every copy of the course.
  const others = sorted.filter(({ rank }) => rank[1] !== 1);
  if (others.length === 0) return { answer, isStub, remark: courseSolutionsRemark };
  const reasons = others.map((other) => ({ other: other.candidate, reason: rejectionReasonOf(best!, other) }));
  const alternatives = reasons.flatMap(({ other, reason }) => (reason === undefined ? [other] : []));
  const rejections = reasons.flatMap(({ other, reason }) => (reason ? [`${other.name}, which ${reason}`] : []));
  const choice =
    alternatives.length === 0
      ? `${answer.name} counts`
      : `the best of ${[answer, ...alternatives].map(({ name }) => name).join(" and ")} counts, as nothing tells which is newer`;
  const remark = `For ${answer.id}, ${choice}${rejections.length === 0 ? "" : `; not ${rejections.join("; nor ")}`}`;
  const chosen = isStub ? withReadingsOf(others, answer) : answer;
  return { answer: alternatives.length === 0 ? chosen : { ...chosen, alternatives }, isStub, remark };
}

async function hasOtherReading({ fallbacks = [] }: Candidate, stubProgram: string): Promise<boolean> {
  const programs = await Promise.all(fallbacks.map(({ source }) => normaliseSource(Buffer.from(source))));
  return programs.some((program) => program !== "" && program !== stubProgram);
}

/**
 * Adds the `fallbacks` of the other candidates to those of `answer`, which looks like the stub. Only judging shows
 * which of several such notebooks earns points.
 */
function withReadingsOf(others: readonly RankedCandidate[], answer: Candidate): Candidate {
  const readings = others.flatMap(({ candidate: { name, path = name, fallbacks = [] } }) =>
    fallbacks.map((reading) => ({ ...reading, taken: `${reading.taken}, in ${path}` })),
  );
  return readings.length === 0 ? answer : { ...answer, fallbacks: [...(answer.fallbacks ?? []), ...readings] };
}

/** Undefined if the two differ, and nothing tells which is newer. */
function rejectionReasonOf(best: RankedCandidate, other: RankedCandidate): string | undefined {
  if (best.program === other.program && best.rank[2] === other.rank[2]) return "has the same text";
  const firstDifference = best.rank.findIndex((entry, index) => entry !== other.rank[index]);
  return rejectionReasons[firstDifference];
}

function compareRanks(a: RankedCandidate["rank"], b: RankedCandidate["rank"]): number {
  const firstDifference = a.findIndex((entry, index) => entry !== b[index]);
  return firstDifference === -1 ? 0 : a[firstDifference]! < b[firstDifference]! ? -1 : 1;
}

const backupFolderPattern =
  /(^|[^\p{L}])(solutions?|backups?|old|archived?|copy|copies|kopie|copie|copia|tests?)(?!\p{L}).*\//iu;
const backupFilePattern = /(^|[^\p{L}])(backup|old|copy|kopie|copie|copia|orig|original)(?!\p{L})[^/]*$/iu;
const attemptPattern =
  /(?:^|[^\p{L}])(?:try|attempt|version|v|rev|draft|take|versuch|abgabe)[ _.-]*(\d{1,3})(?!\d)|\((\d{1,3})\)|-(\d{1,2})(?=\.\w+$)/giu;
const datePattern = /(20\d\d)[-_.]?([01]\d)[-_.]?([0-3]\d)(?!\d)/g;

/** The sort key from name and time: backups last, and otherwise the newest first. */
function recencyKeyOf(candidate: Candidate): readonly (number | string)[] {
  const { modified } = candidate;
  const name = candidate.path ?? candidate.name;
  const attempts = [...name.matchAll(attemptPattern)].map((match) => Number(match[1] ?? match[2] ?? match[3]));
  const dates = [...name.matchAll(datePattern)].map(([, year, month, day]) => Number(`${year}${month}${day}`));
  // A name with "final" beats every numbered attempt, since `attemptPattern` reads at most three digits.
  const attemptNumber = Math.max(0, ...attempts) + (/(^|[^\p{L}])final(?!\p{L})/iu.test(name) ? 1000 : 0);
  const isBackup = backupFolderPattern.test(name) || backupFilePattern.test(name);
  // Zip timestamps have a resolution of two seconds.
  const time = Math.floor(modified / 2000);
  return [Number(isBackup), -attemptNumber, -Math.max(0, ...dates), -time, name.length, name];
}

function readNormalised(path: string, cache: ProgramCache): Promise<string> {
  const program = cache.get(path) ?? readFile(path).then(normaliseSource, () => "there is none");
  cache.set(path, program);
  return program;
}

/** Strips types, comments and formatting, so that a reformatted stub still equals the stub. */
async function normaliseSource(source: Uint8Array): Promise<string> {
  const text = Buffer.from(source).toString("utf8");
  // Remove `export`, since an answer from notebook cells has none.
  const withoutExports = text.replaceAll(/^\s*export\s+(?=(?:async|function|const|let|var|class)\b)/gm, "");
  try {
    const { code } = await transform(withoutExports, {
      loader: "ts",
      minifyWhitespace: true,
      legalComments: "none",
      logLevel: "silent",
    });
    return code.trim();
  } catch {
    return withoutExports;
  }
}
