/** Builds a submission from the gathered files: one answer per exercise, and remarks about all other files. */
import type { AnswerFile } from "../judge";
import { chosen } from "./choose";
import type { Candidate, KnownPrograms } from "./choose";
import type { Gathered, Gathering } from "./gather";
import { fileKind } from "./names";
import type { FileKind } from "./names";

/** What one learner handed in. */
export interface Submission {
  /** The name of the file or folder, without its ending. In a learning platform's download, name and id. */
  readonly learner: string;
  /** One for each exercise. */
  readonly answers: readonly AnswerFile[];
  /** The exercises whose file is as it was handed out. */
  readonly unchanged: readonly string[];
  /** Problems of the submission as a whole. */
  readonly problems: readonly string[];
  /** Notes on how ambiguities were resolved. */
  readonly remarks: readonly string[];
  /**
   * The submission time in milliseconds since 1970: from the platform, or else the newest answer's modification time.
   * Omitted if unknown.
   */
  readonly handedIn?: number;
  /** The platform marked it as late. */
  readonly isLate?: boolean;
  /** Unmatched files that may answer a missing exercise, with the candidate exercises. */
  readonly unclear: readonly { readonly name: string; readonly perhaps: readonly string[] }[];
}

/** The problem reported for an unchanged stub. */
export const unchangedFile = "the exercise's file was handed in unchanged";

/** @param exercises those that count */
export async function submissionOf(
  gathered: Gathered,
  exercises: readonly string[],
  { root, exportsOf }: Gathering,
  known: KnownPrograms,
): Promise<Submission> {
  const { learner, possible, unnamed, problems, group, downloaded, isLate = false } = gathered;
  const remarks = [...gathered.remarks];
  const platform = { ...(group === undefined ? {} : { group }), ...(downloaded === undefined ? {} : { downloaded }) };
  const answers: Candidate[] = [];
  const unchanged: string[] = [];
  const unused = new Set([...gathered.others, ...unnamed.map(({ name }) => name)]);
  const named = new Set(possible.flatMap(({ id, fits }) => (fits === undefined ? [id] : [])));
  /** A file matched only by its functions counts if they fit just one exercise that has no named answer. */
  const isOnlyFor = ({ id, fits }: Candidate): boolean =>
    fits === undefined || fits.every((one) => one === id || named.has(one) || !exercises.includes(one));
  for (const id of exercises) {
    const candidates = possible.filter((candidate) => candidate.id === id && isOnlyFor(candidate));
    // Do not guess among several files that match only by their functions.
    if (candidates.length === 0 || (candidates.length > 1 && candidates.every(({ fits }) => fits !== undefined)))
      continue;
    const { answer, remark, isStub } = await chosen(candidates, root, known);
    answers.push({ ...answer, ...platform });
    for (const { name } of candidates) unused.delete(name);
    if (isStub) unchanged.push(id);
    if (remark !== undefined) remarks.push(remark);
    const why =
      answer.fits === undefined
        ? `although it is not called ${fileOf(id)}`
        : `because it declares ${exportsOf.get(id)!.join(", ")}`;
    if (!answer.isCertain) remarks.push(`For ${id}, ${answer.name} counts, ${why}`);
  }
  const only = answers.length === 0 && exercises.length === 1 ? theOnly(unnamed) : undefined;
  if (only !== undefined) {
    answers.push({ ...only, id: exercises[0]!, ...platform });
    unused.delete(only.name);
  }
  const isComplete = exercises.every((id) => answers.some((answer) => answer.id === id));
  const unclear = isComplete
    ? []
    : [...unused].filter(isReadable).map((name) => ({ name, perhaps: perhapsFor(name, possible, exercises) }));
  const common = { learner, answers, unchanged, unclear, isLate };
  if (answers.length === 0) return { ...common, problems: [noAnswer(problems, [...unused], exercises)], remarks };
  if (unused.size > 0) remarks.push(`Not judged, as they match no exercise: ${someOf([...unused])}`);
  const { handedIn = Math.max(...answers.map(({ modified }) => modified)) } = gathered;
  const time = handedIn !== null && handedIn > 0 ? { handedIn } : {};
  const unread = problems.map((problem) => `not read: ${problem}`);
  return { ...common, problems: unread, remarks, ...time };
}

/** Whether a file could be judged once the teacher assigns it to an exercise. */
const isReadable = (name: string): boolean =>
  ["code", "notebook"].includes(fileKind(name)) || /\.(html?|md)$/i.test(name);

/** The exercises that a file may answer by its functions. */
const perhapsFor = (name: string, possible: readonly Candidate[], exercises: readonly string[]): readonly string[] =>
  possible.flatMap((one) => (one.name === name && exercises.includes(one.id) ? [one.id] : []));

/** Where one exercise counts, a single program of any name is its answer. */
function theOnly(unnamed: readonly Candidate[]): Candidate | undefined {
  const scripts = unnamed.filter(({ name }) => !/\.txt$/i.test(name) || /\.[cm]?[jt]s\.txt$/i.test(name));
  const programs = scripts.length > 0 ? scripts : unnamed;
  return programs.length === 1 ? programs[0] : undefined;
}

const fileOf = (id: string): string => `${id.split("/")[1]}.ts`;

function noAnswer(problems: readonly string[], found: readonly string[], exercises: readonly string[]): string {
  const ofKind = (kinds: readonly FileKind[], fault: string): readonly string[] => {
    const names = found.filter((name) => kinds.includes(fileKind(name)));
    return names.length === 0 ? [] : [`${someOf(names)}: ${fault}`];
  };
  const reasons = [
    ...problems,
    ...ofKind(["code"], "no exercise has this name"),
    ...ofKind(["notebook"], "no cell has an exercise's id as a tag"),
    ...ofKind(["other"], "only programs, notebooks, saved e-mails and .zip, .tar and .tgz archives are read"),
  ];
  const names = exercises.length === 0 ? "files that are named for their exercises" : someOf(exercises.map(fileOf), 3);
  const why = reasons.length === 0 ? "nothing was handed in" : reasons.join("; ");
  return `no answer was found (${why}). Hand in ${names}, alone or in a .zip archive`;
}

/** Formats a list of names, shortened with "and 5 more". */
export function someOf(names: readonly string[], most = 8): string {
  const more = names.length - most;
  return more > 1 ? `${names.slice(0, most).join(", ")} and ${more} more` : names.join(", ");
}
