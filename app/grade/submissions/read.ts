/**
 * Reads submissions: turns files, folders, archives and notebooks into answers by learner and exercise. Every input is
 * assigned to a learner or mentioned in a remark.
 */
import { lstat } from "node:fs/promises";
import { basename } from "node:path";
import { someOf, submissionOf } from "./answers";
import type { Submission } from "./answers";
import { archiveSource } from "./archive";
import { isWritten } from "./choose";
import type { Candidate, KnownPrograms } from "./choose";
import { exportsIn } from "./functions";
import { gathered } from "./gather";
import type { Gathered, Gathering } from "./gather";
import { expectationOf, learnersIn, learnersOfFiles } from "./learners";
import type { Expectation, Learner, Learners } from "./learners";
import { fileItem, folderSource, limits, listed, reasonOf, withoutLitter } from "./listing";
import type { Item } from "./listing";
import { fileKind, foldedName, stemOf } from "./names";

export interface HandedIn {
  /** In the order of the learners' names, which are unique. */
  readonly submissions: readonly Submission[];
  /** The exercises that count. */
  readonly exercises: readonly string[];
  /** Remarks about inputs that belong to no learner. */
  readonly remarks: readonly string[];
}

export interface Course {
  readonly root: string;
  /** All exercises that there are. */
  readonly ids: readonly string[];
  /** The exercises that count. Default: inferred from the class's answers. */
  readonly exercises?: readonly string[];
  /** Treats all paths as one learner's submission. Default: detected from the layout. */
  readonly oneLearner?: boolean;
  /** Whether the roster has somebody of this name. Default: there is no roster. */
  readonly isLearner?: (name: string) => boolean;
  /** The exercise that corrections.csv assigns to a learner's file. */
  readonly exerciseOf?: (learner: string, path: string) => string | undefined;
}

/** Reads all submissions. An unreadable file is listed in its learner's `problems`. */
export async function readSubmissions(paths: readonly string[], course: Course): Promise<HandedIn> {
  const { root, ids, isLearner = () => false, exerciseOf = () => undefined } = course;
  const gathering: Gathering = { root, ids, isLearner, exerciseOf, exportsOf: exportsIn(root, ids), litter: new Map() };
  const { learners, remarks } =
    course.oneLearner === true ? await oneLearnerAt(paths, gathering) : await learnersAt(paths, gathering);
  const told = [...remarks];
  const all: Gathered[] = [];
  // Sequential, so that the whole class's files need not fit into memory.
  for (const learner of learners) {
    const inside =
      course.oneLearner === true
        ? { learners: [learner], remarks: [] }
        : await unpacked(learner, gathering, learners.length === 1 ? expectationOf(learner.name) : "learner");
    told.push(...inside.remarks);
    for (const one of inside.learners) all.push(await gathered(one, gathering));
  }
  const known: KnownPrograms = new Map();
  const exercises = course.exercises ?? (await answeredIn(all, root, known));
  const submissions: Submission[] = [];
  for (const one of distinct(all)) submissions.push(await submissionOf(one, exercises, gathering, known));
  const rule =
    course.exercises === undefined ? ". To include them, use --exercise and name all exercises that count" : "";
  return { submissions, exercises, remarks: [...told, ...remarksOn(all, exercises, gathering, rule)] };
}

/** Treats all paths as one learner, named after the first path. Archives are opened later, with the other files. */
async function oneLearnerAt(paths: readonly string[], { litter }: Gathering): Promise<Learners> {
  const name = stemOf(basename(paths[0] ?? "")) || "submission";
  const listings = await Promise.all(
    paths.map(async (path) => {
      if ((await lstat(path)).isDirectory()) return await listed(withoutLitter(folderSource(path), litter));
      const { open } = await fileItem(path, basename(path));
      return { files: [{ path: basename(path), open }], leftOut: [], courses: [] };
    }),
  );
  const listing = {
    files: listings.flatMap(({ files }) => files),
    leftOut: listings.flatMap(({ leftOut }) => leftOut),
    courses: listings.flatMap(({ courses }) => courses),
  };
  return { learners: [{ name, listing, remarks: [] }], remarks: [] };
}

async function learnersAt(paths: readonly string[], gathering: Gathering): Promise<Learners> {
  const { litter } = gathering;
  const [learners, remarks, files] = [[], [], []] as [Learner[], string[], Item[]];
  for (const path of paths) {
    const name = basename(path) || "submission";
    if (!(await lstat(path)).isDirectory()) {
      files.push(await fileItem(path, name));
      continue;
    }
    const source = withoutLitter(folderSource(path), litter);
    const found = await learnersIn(source, name, gathering, paths.length === 1 ? "class" : "perhaps").catch(
      (error: unknown) => ({
        learners: [unreadable(name, "", error)],
        remarks: [],
      }),
    );
    learners.push(...found.learners);
    remarks.push(...found.remarks);
  }
  return { learners: [...learners, ...(await learnersOfFiles(files))], remarks };
}

/** Replaces a submission that is a single archive with its contents. */
async function unpacked(learner: Learner, gathering: Gathering, expectation: Expectation): Promise<Learners> {
  const { name, listing, remarks, handedIn, ...platform } = learner;
  const [only] = listing.files;
  const isArchive = only !== undefined && fileKind(only.path) === "archive";
  if (!isArchive || listing.files.length + listing.leftOut.length > 1) return { learners: [learner], remarks: [] };
  try {
    const { bytes, modified } = await only.open(limits.archiveBytes);
    const source = withoutLitter(await archiveSource(bytes), gathering.litter);
    const inside = await learnersIn(source, name, gathering, expectation);
    // Without a submission time from the platform, the timestamps inside the learner's archive are used.
    const time = typeof handedIn === "number" ? { handedIn } : handedIn === null ? { downloaded: modified } : {};
    const known = { ...platform, ...time };
    const learners = inside.learners.map((one) => ({ ...one, ...known, remarks: [...remarks, ...one.remarks] }));
    return { ...inside, learners };
  } catch (error) {
    return { learners: [{ ...unreadable(name, only.path, error), ...platform, remarks }], remarks: [] };
  }
}

const unreadable = (name: string, path: string, error: unknown): Learner => ({
  name,
  listing: { files: [], leftOut: [{ path, why: reasonOf(error) }], courses: [] },
  remarks: [],
});

/**
 * Infers the assigned exercises from the class's answers: a learner who hands in a whole folder, or has worked ahead,
 * must not change everybody's total. So stubs and the course's own solutions are ignored, and of three learners or more
 * at least two must have answered an exercise. Where this leaves none, all that were handed in count.
 */
async function answeredIn(all: readonly Gathered[], root: string, known: KnownPrograms): Promise<readonly string[]> {
  const named = namedIn(all);
  const answered: ReadonlySet<string>[] = [];
  for (const { possible } of all) {
    const ids = new Set<string>();
    for (const one of possible) if (!ids.has(one.id) && (await isWritten(one, root, known))) ids.add(one.id);
    answered.push(ids);
  }
  const least = answered.filter(({ size }) => size > 0).length < 3 ? 1 : 2;
  const ofClass = named.filter((id) => answered.filter((ids) => ids.has(id)).length >= least);
  return ofClass.length > 0 ? ofClass : named;
}

/**
 * The exercises that files match unambiguously, by name or by functions. If there are none, all that files may match.
 */
function namedIn(all: readonly Gathered[]): readonly string[] {
  const possible = all.flatMap((one) => one.possible);
  const isSure = ({ isCertain, fits = [] }: Candidate): boolean => isCertain || fits.length === 1;
  const certain = possible.filter(isSure);
  return [...new Set((certain.length > 0 ? certain : possible).map(({ id }) => id))].toSorted();
}

/** Makes learner names unique: `a/answer.ts` and `b/answer.ts` would have the same one. */
function distinct(all: readonly Gathered[]): readonly Gathered[] {
  const taken = new Set<string>();
  const sorted = all.toSorted((a, b) => (a.learner < b.learner ? -1 : a.learner > b.learner ? 1 : 0));
  return sorted.map((one) => {
    let learner = one.learner;
    for (let number = 2; taken.has(learner); number += 1) learner = `${one.learner} (${number})`;
    taken.add(learner);
    return { ...one, learner };
  });
}

/** @param rule advice that is appended to the remark about exercises that do not count */
function remarksOn(
  all: readonly Gathered[],
  exercises: readonly string[],
  { litter }: Gathering,
  rule: string,
): readonly string[] {
  const remarks: string[] = [];
  if (exercises.length === 0) {
    remarks.push("No file is named for an exercise. Say which exercise counts with --exercise");
  }
  const others = new Set(
    all.flatMap(({ possible }) =>
      possible.flatMap(({ id, fits }) => (fits !== undefined || exercises.includes(id) ? [] : [id])),
    ),
  );
  if (others.size > 0)
    remarks.push(`Answers to other exercises were not judged: ${someOf([...others].toSorted(), 3)}${rule}`);
  const names = [...litter].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([name, times]) => `${name} (${times})`);
  if (names.length > 0) remarks.push(`Left out, as operating systems and tools make them: ${someOf(names)}`);
  return [...remarks, ...alike(all.map(({ learner }) => learner))];
}

/** Warns about names that differ only in case or Unicode normalisation, whose rows would look like duplicates. */
function alike(learners: readonly string[]): readonly string[] {
  const first = new Map<string, string>();
  return learners.flatMap((learner) => {
    const folded = foldedName(learner);
    const other = first.get(folded) ?? learner;
    first.set(folded, other);
    if (other === learner) return [];
    return [`${other} and ${learner} are two learners; their names differ only in capital letters or stored accents`];
  });
}
