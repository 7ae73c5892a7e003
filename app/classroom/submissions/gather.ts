/** Reads one learner's submitted files, including archives and notebooks, and finds candidate answers in them. */
import { messageOf } from "../../../lib/base/text/error-message";
import { isSupportFile } from "../../course/exercises-folder";
import { MergeConflict, NotANotebook, parseNotebook } from "../../notebook/nbformat";
import { decodeText, firstUnreadLine } from "../../course/encoding";
import type { AnswerFile } from "../judge";
import { openArchive } from "./archive";
import { bestTextsIn, isAttemptsRecord } from "./best-texts";
import { declaresAnything, isMisnamed, matchByExports } from "./match-by-exports";
import type { ExportsByExercise } from "./match-by-exports";
import type { Candidate } from "./choose";
import type { NameHints, Learner } from "./learners";
import {
  isChapterCopy,
  joinPath,
  limits,
  listRecursively,
  describeReadError,
  Unreadable,
  withoutJunk,
} from "./listing";
import type { SubmittedFile, SkippedEntry } from "./listing";
import { exerciseOf, fileKind } from "./names";
import { codeCellsIn, textFromHtml } from "./extract-code";
import { answerInText, notebookAnswersOf, remarksOnTextCells } from "./notebooks";
import { withTimestamps } from "./timestamps";

/** One learner's files, classified. `handedIn` and `downloaded` are the times of submission and download. */
export interface GatheredFiles extends Pick<Learner, "handedIn" | "downloaded" | "isLate" | "group"> {
  readonly learner: string;
  /** Candidate answers. */
  readonly possible: readonly Candidate[];
  /** Programs whose names match no exercise. Their ids are empty. */
  readonly unnamed: readonly Candidate[];
  /** Files that hold no answer. */
  readonly others: readonly string[];
  /** The paths among `unnamed` and `others` of the texts that were read, and declare nothing. */
  readonly prose: readonly string[];
  /** The texts that earned the learner's best scores. */
  readonly bestTexts: readonly AnswerFile[];
  /** The files that could not be read. */
  readonly unreadable: readonly SkippedEntry[];
  readonly remarks: readonly string[];
}

type ListField = "possible" | "unnamed" | "others" | "prose" | "bestTexts" | "unreadable" | "remarks";
/** The lists of `GatheredFiles` while they are being filled, with running totals. */
type Accumulator = { -readonly [List in ListField]: GatheredFiles[List][number][] } & {
  readonly learner: string;
  /** The total size of the files read so far. */
  bytes: number;
  /** The number of archives opened so far. */
  archives: number;
  /** The latest modification time of the submitted files themselves, not of entries in archives. */
  newest: number;
};

export interface GatherContext extends NameHints {
  /** The course's folder. */
  readonly root: string;
  /** The exercise that corrections.csv assigns to a learner's file. */
  readonly exerciseOf: (learner: string, path: string) => string | undefined;
  /** Whether corrections.csv says that a learner's file is no answer. */
  readonly isDismissed: (learner: string, path: string) => boolean;
  /** The names that an answer must export, by exercise id. */
  readonly requiredExports: ExportsByExercise;
  /** How often each junk file, such as `.DS_Store`, was skipped, by name. */
  readonly junkCounts: Map<string, number>;
}

/** Reads a learner's files. Never rejects: read errors are listed in `unreadable`. */
export async function gatherFiles(learner: Learner, context: GatherContext): Promise<GatheredFiles> {
  const { name, listing, remarks, ...metadata } = learner;
  const accumulator: Accumulator = {
    learner: name,
    possible: [],
    unnamed: [],
    others: [],
    prose: [],
    bestTexts: [],
    unreadable: [],
    remarks: [...remarks],
    bytes: 0,
    archives: 0,
    newest: 0,
  };
  // A site's saved file has the folders of a course copy, but none of its files.
  if (listing.courseCopies.length > 0 && !isSavedFile(listing))
    accumulator.remarks.push(
      "Of this copy of the course, only exercises/, notebooks/ and .distlab/notebooks/ were read",
    );
  try {
    const { files, timeOf } = await withTimestamps(listing.files, context.timeZone, (remark) =>
      accumulator.remarks.push(remark),
    );
    await addFiles(accumulator, { ...listing, files }, context, 0);
    for (const list of ["possible", "unnamed"] as const)
      accumulator[list] = accumulator[list].map((file) => {
        const handedIn = timeOf(file.name);
        return handedIn === undefined ? file : { ...file, handedIn };
      });
  } catch (error) {
    // A submission over the limits is rejected as a whole, not judged in part.
    return {
      learner: name,
      ...noFiles,
      unreadable: [{ path: "", why: describeReadError(error) }],
      remarks: accumulator.remarks,
      ...metadata,
    };
  }
  // The course's own files are dropped, including candidates that match only by the functions that they declare.
  const isCourseFile = (path: string): boolean =>
    isChapterCopy(path) || listing.courseCopies.some((folder) => belongsToCourseCopy(path, folder));
  // A learner may have renamed `exercises/`, or packed only its contents.
  const isBesideAnswers = (path: string): boolean => {
    const folder = path.slice(0, path.lastIndexOf("/") + 1);
    const hasChapters = accumulator.possible.some((answer) => answer.name === `${folder}${answer.id}.ts`);
    return isSupportFile(hasChapters ? `exercises/${path.slice(folder.length)}` : path);
  };
  return {
    learner: name,
    possible: accumulator.possible.filter(
      ({ matchingIds, name: path }) => matchingIds === undefined || !isCourseFile(path),
    ),
    unnamed: accumulator.unnamed.filter((file) => !isCourseFile(file.name)),
    others: accumulator.others.filter((path) => !isCourseFile(path) && !isBesideAnswers(path)),
    prose: accumulator.prose,
    bestTexts: accumulator.bestTexts,
    unreadable: accumulator.unreadable,
    remarks: accumulator.remarks,
    ...(metadata.handedIn === null ? { downloaded: accumulator.newest } : {}),
    ...metadata,
  };
}

const noFiles = { possible: [], unnamed: [], others: [], prose: [], bestTexts: [] };

const isSavedFile = ({ files }: Learner["listing"]): boolean =>
  files.every(({ path }) => /^(?:exercises|notebooks|\.distlab)\//.test(path));

/** Whether a path is a top-level file or a notebook in a copy of the course, and so probably not the learner's. */
function belongsToCourseCopy(path: string, course: string): boolean {
  const relativePath = course === "" ? path : path.startsWith(`${course}/`) ? path.slice(course.length + 1) : "/";
  return !relativePath.includes("/") || relativePath.startsWith("notebooks/");
}

/**
 * Reads the files, and records the unreadable entries.
 * @param depth the number of archives that enclose the files
 */
async function addFiles(
  accumulator: Accumulator,
  { files, unreadable }: { readonly files: readonly SubmittedFile[]; readonly unreadable: readonly SkippedEntry[] },
  context: GatherContext,
  depth: number,
): Promise<void> {
  if (files.length > limits.entries) {
    throw new Unreadable(`has more than ${limits.entries} entries; hand in only what you have written`);
  }
  accumulator.unreadable.push(...unreadable);
  for (const file of files) {
    try {
      await addFile(accumulator, file, context, depth);
    } catch (error) {
      accumulator.unreadable.push({ path: file.path, why: describeReadError(error) });
    }
    if (accumulator.bytes > limits.totalBytes) throw new Unreadable(`has more than ${limits.totalBytes} bytes to read`);
  }
}

async function addArchive(
  accumulator: Accumulator,
  { path, open }: SubmittedFile,
  context: GatherContext,
  depth: number,
): Promise<void> {
  if (depth > 1) throw new Unreadable("is an archive in an archive in an archive");
  accumulator.archives += 1;
  if (accumulator.archives > limits.archives)
    throw new Unreadable(`is one archive more than the ${limits.archives} allowed`);
  const { source, modified } = await openArchive(open);
  if (depth === 0) accumulator.newest = Math.max(accumulator.newest, modified);
  const { files, unreadable } = await listRecursively(withoutJunk(source, context.junkCounts));
  const withArchivePath = <Listed extends { readonly path: string }>(entry: Listed): Listed => ({
    ...entry,
    path: joinPath(path, entry.path),
  });
  await addFiles(
    accumulator,
    { files: files.map(withArchivePath), unreadable: unreadable.map(withArchivePath) },
    context,
    depth + 1,
  );
}

/** A longer note is not read, and so may have an answer. */
const maxNoteBytes = 64 * 1024;

async function addFile(
  accumulator: Accumulator,
  { path, open }: SubmittedFile,
  context: GatherContext,
  depth: number,
): Promise<void> {
  if (isAttemptsRecord(path)) {
    const { bytes } = await open(limits.totalBytes);
    accumulator.bytes += bytes.length;
    accumulator.bestTexts.push(...bestTextsIn(bytes.toString("utf8")));
    return;
  }
  const assignedId = context.exerciseOf(accumulator.learner, path);
  const kind = assignedId !== undefined && fileKind(path) === "other" ? "code" : fileKind(path);
  const isHtml = /\.html?$/i.test(path);
  if (kind === "other" && !isHtml) {
    accumulator.others.push(path);
    const note = /\.(?:md|markdown|log|csv)$/i.test(path) ? await open(maxNoteBytes).catch(() => undefined) : undefined;
    if (note && !declaresAnything(decodeText(note.bytes))) accumulator.prose.push(path);
    return;
  }
  if (kind === "archive") return addArchive(accumulator, { path, open }, context, depth);
  const { bytes, modified } = await open(limits.fileBytes);
  if (depth === 0) accumulator.newest = Math.max(accumulator.newest, modified);
  accumulator.bytes += bytes.length;
  const source = Buffer.from(decodeText(bytes));
  const unreadLine = firstUnreadLine(bytes);
  if (unreadLine !== undefined)
    accumulator.remarks.push(`${path} is not UTF-8, so some letters were read as \uFFFD, first in line ${unreadLine}`);
  if (kind === "notebook") {
    const notebook = parseSubmittedNotebook(source.toString("utf8"));
    const answers = notebookAnswersOf(path, notebook, context, assignedId).map((answer) => ({ ...answer, modified }));
    accumulator.remarks.push(...remarksOnTextCells(path, notebook, context.ids));
    accumulator.possible.push(...answers);
    if (answers.length === 0) accumulator.others.push(path);
    return;
  }
  const match = assignedId === undefined ? exerciseOf(path, context.ids) : { id: assignedId, isCertain: true };
  const text = source.toString("utf8");
  const file = { name: path, source: isHtml ? Buffer.from(textFromHtml(text)) : source, modified };
  const cells = isHtml ? undefined : codeCellsIn(text);
  const answerTo = (id: string) => ({ ...file, ...(cells && answerInText(cells, id, context)) });
  if (
    match !== undefined &&
    (assignedId !== undefined || !(isHtml || isMisnamed(text, match.id, context.requiredExports)))
  ) {
    accumulator.possible.push({ ...match, ...answerTo(match.id) });
    return;
  }
  // A web page may only link to the answer, and a text that is not UTF-8 may be a document with another extension.
  if (!isHtml && unreadLine === undefined && !declaresAnything(text)) accumulator.prose.push(path);
  if (isHtml) accumulator.others.push(path);
  else accumulator.unnamed.push({ id: "", isCertain: false, ...file });
  const exportMatches = matchByExports(file.source.toString("utf8"), context.requiredExports);
  accumulator.possible.push(
    ...exportMatches.map((exportMatch) => ({ ...exportMatch, isCertain: false, ...answerTo(exportMatch.id) })),
  );
}

function parseSubmittedNotebook(text: string): ReturnType<typeof parseNotebook> {
  try {
    return parseNotebook(text);
  } catch (error) {
    if (error instanceof MergeConflict)
      throw new Unreadable(`has two conflicting versions from a merge (line ${error.line})`);
    throw new Unreadable(`is not a notebook: ${error instanceof NotANotebook ? error.problem : messageOf(error)}`);
  }
}
