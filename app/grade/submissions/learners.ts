/** Detects whether a folder or archive holds one learner's submission or a class's, and splits it by learner. */
import { isCourse, joined, limits, listed, unusual } from "./listing";
import type { Item, Listing, Source } from "./listing";
import { exerciseOf, fileKind, stemOf } from "./names";
import { gradescopeLearners, gradescopeMetadata, isDownload, platformName } from "./platforms";

/** What one learner handed in. */
export interface Learner {
  readonly name: string;
  readonly listing: Listing;
  readonly remarks: readonly string[];
  /** The platform's submission time, in ms since 1970. Null if it gives none: file times are then the download's. */
  readonly handedIn?: number | null;
  /** The archive's download time, if the platform gives no submission time. */
  readonly downloaded?: number;
  /** The platform marked it as late. */
  readonly isLate?: boolean;
  /** The members, if the platform marks it as a group submission. */
  readonly group?: readonly string[];
}

export interface Learners {
  readonly learners: readonly Learner[];
  /** Remarks about files that belong to no learner. */
  readonly remarks: readonly string[];
}

/** A top-level entry of a folder or archive. */
interface Child {
  readonly name: string;
  readonly isFolder: boolean;
  /** A folder's contents, or the file itself. */
  readonly listing: Listing;
}

/**
 * The initial guess about a folder or archive, before its contents are read.
 * - `class`: a folder that was given alone.
 * - `perhaps`: a folder that was given among others, which may be learners' themselves.
 * - `nested`: a folder or an archive that is named like a class, such as the only one in a folder that was given.
 * - `learner`: one that is named like a learner. Only a platform's download has several learners there.
 */
export type Expectation = "class" | "perhaps" | "nested" | "learner";

/** The exercises and the roster, which help to interpret file names. */
export interface Clues {
  /** All exercises that there are. */
  readonly ids: readonly string[];
  /** Whether the roster has somebody of this name. */
  isLearner(name: string): boolean;
}

/** Guesses from a name: `submissions/` and `homework-3.zip` hold a class; `ada/` and `ada.zip` one learner. */
export const expectationOf = (name: string): Expectation =>
  /submission|assignment|class|course|homework|\bhw|export|download|abgabe|hand.?in|e-?mails?\b/i.test(name)
    ? "nested"
    : "learner";

/** The learners in a folder or archive. A single learner is named `name`. */
export async function learnersIn(
  source: Source,
  name: string,
  clues: Clues,
  expectation: Expectation,
): Promise<Learners> {
  const items = await source("");
  if (isCourse(items)) return { learners: [{ name, listing: await listed(source), remarks: [] }], remarks: [] };
  const children = await Promise.all(items.map((item) => childOf(item, source)));
  const inside = (child: Child, expected: Expectation): Promise<Learners> =>
    learnersIn((folder) => source(joined(child.name, folder)), child.name, clues, expected);
  const [only] = children;
  if (only?.isFolder && children.length === 1) {
    const expected = only.name === name ? "nested" : expectationOf(only.name);
    const inner = await inside(only, expectation === "learner" ? "learner" : expected);
    if (inner.learners.length > 1) return inner;
  }
  /** One download may lie beside another, such as those of two groups, or beside a folder of what came by e-mail. */
  const classAmong = async (some: readonly Child[]): Promise<Learners> => {
    const parts = await Promise.all(
      some.map(async (child) => {
        const expected = partExpected(child, clues);
        const within = expected === undefined ? undefined : await inside(child, expected);
        // A platform's download names its learners, even if there is only one.
        return expected === "learner" || (within?.learners.length ?? 0) > 1 ? within : undefined;
      }),
    );
    const own = classOf(
      some.filter((_, index) => parts[index] === undefined),
      clues.ids,
    );
    const others = parts.filter((part) => part !== undefined);
    return {
      learners: [...own.learners, ...others.flatMap(({ learners }) => learners)],
      remarks: [...own.remarks, ...others.flatMap(({ remarks }) => remarks)],
    };
  };
  const exported = await exportOf(children);
  const isExport = expectation !== "learner" || isDownload(children.map((child) => child.name));
  if (isExport && exported.learners.length > 0) {
    const others = await classAmong(exported.others);
    return { learners: merged([...exported.learners, ...others.learners]), remarks: others.remarks };
  }
  if (!isClass(children, clues, expectation)) {
    return { learners: [{ name, listing: together(children), remarks: [] }], remarks: [] };
  }
  return await classAmong(children);
}

/**
 * Whether a subfolder may itself hold a class: a platform's download, a folder named like one, or a folder that has no
 * learner's name and contains several. Undefined otherwise.
 */
function partExpected({ name, isFolder, listing }: Child, { isLearner }: Clues): Expectation | undefined {
  if (!isFolder) return undefined;
  const names = [...new Set(listing.files.map(({ path }) => path.split("/")[0] ?? ""))];
  if (isDownload(names)) return "learner";
  if (isLearner(name)) return undefined;
  if (names.filter((one) => isLearner(stemOf(one))).length > 1) return "class";
  return expectationOf(name) === "nested" ? "nested" : undefined;
}

/** The learners for files given directly: one per file, unless a platform's names assign several to one learner. */
export async function learnersOfFiles(items: readonly Item[]): Promise<readonly Learner[]> {
  const children = await Promise.all(items.map((item) => childOf(item, async () => [])));
  const { learners, others } = await exportOf(children);
  return [...learners, ...others.map(({ name, listing }) => ({ name: stemOf(name), listing, remarks: [] }))];
}

async function childOf({ name, kind, open }: Item, source: Source): Promise<Child> {
  if (kind === "folder") return { name, isFolder: true, listing: await listed(source, name) };
  const files = kind === "file" ? [{ path: name, open }] : [];
  const leftOut = kind === "file" ? [] : [{ path: name, why: unusual[kind] }];
  return { name, isFolder: false, listing: { files, leftOut, courses: [] } };
}

/** The listing of the folder that the children are in. */
function together(children: readonly Child[]): Listing {
  const from = ({ name, isFolder }: Child, path: string): string => (isFolder ? joined(name, path) : path);
  return {
    files: children.flatMap((child) =>
      child.listing.files.map(({ path, open }) => ({ path: from(child, path), open })),
    ),
    leftOut: children.flatMap((child) =>
      child.listing.leftOut.map(({ path, why }) => ({ path: from(child, path), why })),
    ),
    courses: children.flatMap((child) => child.listing.courses.map((path) => from(child, path))),
  };
}

/** Folder names that are typical inside one submission, and are not learners' names. */
const ownFolder = new RegExp(
  "^(\\.distlab|exercises|notebooks|solutions?|src|lib|tests?|docs?|notes|images|screenshots|old|new|backups?|" +
    "archived?|copy|copies|final|" +
    "(drafts?|try|attempt|version|v|part|week|homework|hw|assignment|exercise|chapter|task)[ _-]*\\d*)$",
  "i",
);

/** False for a folder with answers to other exercises: `learner-7` matches `13-paxos/learner` only by chance. */
function isNamedForExercise({ name, isFolder, listing }: Child, ids: readonly string[]): boolean {
  const match = exerciseOf(name, ids);
  if (match?.isCertain !== true) return false;
  const inside = isFolder ? listing.files.flatMap(({ path }) => exerciseOf(path, ids) ?? []) : [];
  return !inside.some(({ id, isCertain }) => isCertain && id !== match.id);
}

function isClass(children: readonly Child[], { ids, isLearner }: Clues, expectation: Expectation): boolean {
  if (expectation === "learner") return false;
  const chapters = new Set(ids.map((id) => id.split("/")[0]));
  const isOwn = ({ name }: Child): boolean =>
    !isLearner(stemOf(name)) && (ownFolder.test(stemOf(name)) || chapters.has(name.toLowerCase()));
  const isAnswer = (child: Child): boolean => isNamedForExercise(child, ids);
  const theirs = children.filter((child) => !isAnswer(child) && !isOwn(child));
  const folders = theirs.filter(({ isFolder }) => isFolder);
  const archives = theirs.filter(({ name, isFolder }) => !isFolder && fileKind(name) === "archive");
  const answers = folders.map(
    ({ listing }) => new Set(listing.files.flatMap(({ path }) => exerciseOf(path, ids)?.id ?? [])),
  );
  if (expectation === "nested") {
    return archives.length >= 2 || ids.some((id) => answers.filter((found) => found.has(id)).length >= 2);
  }
  const least = expectation === "class" ? 1 : 2;
  const isBegun = children.some(
    (child) =>
      isAnswer(child) ||
      (child.isFolder && (/^(exercises|notebooks)$/.test(child.name) || chapters.has(child.name.toLowerCase()))),
  );
  if (!isBegun) return theirs.length >= least;
  // A loose answer beside several folders is a stray file; beside a single one it is the learner's own.
  const answering = answers.filter((found) => found.size > 0).length + archives.length;
  return folders.length + archives.length >= 2 && answering >= least;
}

/** Treats each folder and file as a learner's, except stray files, which get a remark. */
function classOf(children: readonly Child[], ids: readonly string[]): Learners {
  const learners: Learner[] = [];
  const remarks: string[] = [];
  for (const { name, isFolder, listing } of children) {
    const isLoose = isFolder
      ? /^(\.distlab|exercises|notebooks|solutions?)$/i.test(name)
      : exerciseOf(name, ids)?.isCertain;
    if (isLoose === true) {
      remarks.push(
        `${name} lies beside the learners' folders and files, so it is nobody's and was not judged. ` +
          "If a learner handed it in, put it into a folder with their name",
      );
    } else if (!isFolder && /\.(csv|tsv|xlsx?|ods|ya?ml|json|md|log)$/i.test(name) && fileKind(name) === "other") {
      remarks.push(`${name} was not read: it is no submission`);
    } else learners.push({ name: isFolder ? name : stemOf(name), listing, remarks: [] });
  }
  return { learners: merged(learners), remarks };
}

/** `ada/` and `ada.ipynb` are from one learner, and so are all files that a platform gives one name. */
function merged(learners: readonly Learner[]): readonly Learner[] {
  const byName = new Map<string, Learner>();
  for (const learner of learners) {
    const { listing, remarks, ...known } = byName.get(learner.name) ?? { ...learner, listing: nothing, remarks: [] };
    byName.set(learner.name, {
      ...learner,
      ...known,
      listing: {
        files: [...listing.files, ...learner.listing.files],
        leftOut: [...listing.leftOut, ...learner.listing.leftOut],
        courses: [...listing.courses, ...learner.listing.courses],
      },
      remarks: [...new Set([...remarks, ...learner.remarks])],
    });
  }
  return [...byName.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

const nothing: Listing = { files: [], leftOut: [], courses: [] };

/** Groups the entries that a platform has named by learner, and returns the others separately. */
async function exportOf(
  children: readonly Child[],
): Promise<{ readonly learners: readonly Learner[]; readonly others: readonly Child[] }> {
  const submitters = await submittersIn(children);
  const learners: Learner[] = [];
  const others: Child[] = [];
  for (const child of children) {
    const { name, isFolder, listing } = child;
    const named = platformName(name);
    const { learners: group, ...time } = submitters?.get(name) ?? { learners: [] };
    if (named !== undefined) {
      const files = listing.files.map(({ path, open }) => ({ path: isFolder ? path : named.file, open }));
      const late = named.isLate ? { isLate: true } : {};
      const remarks = named.isLate ? ["Canvas marked it as late"] : [];
      learners.push({ name: named.learner, listing: { ...listing, files }, remarks, handedIn: null, ...late });
    } else if (group.length > 0) {
      const remarks = group.length === 1 ? [] : [`Handed in by a group: ${group.join(", ")}`];
      const known = { listing, remarks, handedIn: null, ...time, ...(group.length === 1 ? {} : { group }) };
      for (const learner of group) learners.push({ name: learner, ...known });
    } else if (submitters === undefined || name !== gradescopeMetadata) others.push(child);
  }
  return { learners: merged(learners), others };
}

async function submittersIn(children: readonly Child[]): Promise<ReturnType<typeof gradescopeLearners> | undefined> {
  const [metadata] = children.find(({ name }) => name === gradescopeMetadata)?.listing.files ?? [];
  if (metadata === undefined) return undefined;
  try {
    const { bytes } = await metadata.open(limits.totalBytes);
    return gradescopeLearners(bytes.toString("utf8"));
  } catch {
    // Fall back to the folder names. A remark lists the metadata file as unread.
    return undefined;
  }
}
