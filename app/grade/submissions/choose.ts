/** Chooses among a learner's several files for one exercise. The rules are documented in docs/instructor.md. */
import { readFile } from "node:fs/promises";
import { transform } from "esbuild";
import { exerciseFiles } from "../../../lib/grade/loader";
import type { AnswerFile } from "../judge";

/** A file, or the cells of a notebook, that may be the answer to an exercise. */
export interface Candidate extends AnswerFile {
  readonly modified: number;
  /** Whether the file name identifies the exercise unambiguously. */
  readonly isCertain: boolean;
  /** For a file matched only by its functions: all exercises that require those functions. */
  readonly fits?: readonly string[];
}

export interface Choice {
  readonly answer: Candidate;
  /** Whether the answer is the unchanged stub. */
  readonly isStub: boolean;
  /** Names the files that did not count, and why. */
  readonly remark?: string;
}

/** A cache of normalised stubs and solutions, by path. */
export type KnownPrograms = Map<string, Promise<string>>;

interface Ranked {
  readonly candidate: Candidate;
  readonly program: string;
  /** The sort key, smallest first. The last entries only break ties. */
  readonly rank: readonly (number | string)[];
}

/** The same for every exercise, so that a whole copy of the course gets one remark. */
const ownSolutions = "The course's own solutions, in solutions/, do not count";

/** Why a candidate did not count, by the first entry of the ranks that differs. */
const reasons = [
  "is empty",
  "is the course's own solution",
  "is the unchanged stub",
  "could be something else by its name",
  "was put aside",
  "is an earlier attempt",
  "has an earlier date",
  "is older",
];

/**
 * Whether a file is the learner's work: neither the exercise's stub nor, in `solutions/`, the course's own solution.
 */
export async function isWritten({ id, name, source }: Candidate, root: string, known: KnownPrograms): Promise<boolean> {
  const { stub, solution } = exerciseFiles(root, id);
  const program = await programOf(source);
  if (program === (await programAt(stub, known))) return false;
  return !(inSolutions.test(name) && program === (await programAt(solution, known)));
}

const inSolutions = /(^|\/)solutions\//;

/** @param candidates of one exercise, at least one */
export async function chosen(candidates: readonly Candidate[], root: string, known: KnownPrograms): Promise<Choice> {
  const [first] = candidates;
  if (first === undefined) throw new Error("there is nothing to choose from");
  const { stub, solution } = exerciseFiles(root, first.id);
  const stubProgram = await programAt(stub, known);
  if (candidates.length === 1) return { answer: first, isStub: (await programOf(first.source)) === stubProgram };
  const solutionProgram = await programAt(solution, known);
  const all = await Promise.all(
    candidates.map(async (candidate): Promise<Ranked> => {
      const program = await programOf(candidate.source);
      const isCourses = program === solutionProgram && inSolutions.test(candidate.name);
      const rank = [program === "", isCourses, program === stubProgram, !candidate.isCertain].map(Number);
      return { candidate, program, rank: [...rank, ...order(candidate)] };
    }),
  );
  const [best, ...sorted] = all.toSorted((a, b) => compared(a.rank, b.rank));
  const answer = best!.candidate;
  const isStub = best!.program === stubProgram;
  // The course's own solutions come with a copy of the course.
  const others = sorted.filter(({ rank }) => rank[1] !== 1);
  if (others.length === 0) return { answer, isStub, remark: ownSolutions };
  const told = others.map((other) => `${other.candidate.name}, which ${reason(best!, other)}`);
  return { answer, isStub, remark: `For ${answer.id}, ${answer.name} counts; not ${told.join("; nor ")}` };
}

function reason(best: Ranked, other: Ranked): string {
  if (best.program === other.program) return "has the same text";
  const at = best.rank.findIndex((entry, index) => entry !== other.rank[index]);
  return reasons[at] ?? "is different, and nothing tells which is newer";
}

function compared(a: Ranked["rank"], b: Ranked["rank"]): number {
  const at = a.findIndex((entry, index) => entry !== b[index]);
  return at === -1 ? 0 : a[at]! < b[at]! ? -1 : 1;
}

const asideFolder =
  /(^|[^\p{L}])(solutions?|backups?|old|archived?|copy|copies|kopie|copie|copia|tests?)(?!\p{L}).*\//iu;
const asideFile = /(^|[^\p{L}])(backup|old|copy|kopie|copie|copia|orig|original)(?!\p{L})[^/]*$/iu;
const attempt =
  /(?:^|[^\p{L}])(?:try|attempt|version|v|rev|draft|take|versuch|abgabe)[ _.-]*(\d{1,3})(?!\d)|\((\d{1,3})\)|-(\d{1,2})(?=\.\w+$)/giu;
const date = /(20\d\d)[-_.]?([01]\d)[-_.]?([0-3]\d)(?!\d)/g;

/** The sort key from name and time: backups last, and otherwise the newest first. */
function order({ name: called, modified }: Candidate): readonly (number | string)[] {
  // For tagged cells, use only the notebook's file name.
  const [name = ""] = called.split(", the cells tagged ");
  const attempts = [...name.matchAll(attempt)].map((found) => Number(found[1] ?? found[2] ?? found[3]));
  const dates = [...name.matchAll(date)].map(([, year, month, day]) => Number(`${year}${month}${day}`));
  const latest = Math.max(0, ...attempts) + (/(^|[^\p{L}])final(?!\p{L})/iu.test(name) ? 1000 : 0);
  const isAside = asideFolder.test(name) || asideFile.test(name);
  // Zip timestamps have a resolution of two seconds.
  const time = Math.floor(modified / 2000);
  return [Number(isAside), -latest, -Math.max(0, ...dates), -time, name.length, name];
}

function programAt(path: string, known: KnownPrograms): Promise<string> {
  const program = known.get(path) ?? readFile(path).then(programOf, () => "there is none");
  known.set(path, program);
  return program;
}

/** Strips types, comments and formatting, so that a reformatted stub still equals the stub. */
async function programOf(source: Uint8Array): Promise<string> {
  const text = Buffer.from(source).toString("utf8");
  // Cells of a notebook export nothing.
  const plain = text.replaceAll(/^\s*export\s+(?=(?:async|function|const|let|var|class)\b)/gm, "");
  try {
    const { code } = await transform(plain, {
      loader: "ts",
      minifyWhitespace: true,
      legalComments: "none",
      logLevel: "silent",
    });
    return code.trim();
  } catch {
    return plain;
  }
}
