/** Reads what one learner handed in, archives and notebooks included, and sorts it by exercise. */
import { isUtf8 } from "node:buffer";
import { parseNotebook } from "../../notebook/nbformat";
import type { Cell } from "../../notebook/nbformat";
import { fileOfCells } from "../../notebook/answer-cells";
import { archiveSource } from "./archive";
import { exercisesWith } from "./functions";
import type { ExportsOf } from "./functions";
import type { AnswerFile } from "../judge";
import type { Candidate } from "./choose";
import type { Clues, Learner } from "./learners";
import { isChapterCopy, joined, limits, listed, reasonOf, Unreadable, withoutLitter } from "./listing";
import type { HandedFile, LeftOut } from "./listing";
import { exerciseOf, fileKind } from "./names";
import { codeCellsIn, typedText } from "./saved-text";
import { withTimestamps } from "./timestamps";

export interface Gathered extends Pick<Learner, "handedIn" | "downloaded" | "isLate" | "group"> {
  readonly learner: string;
  /** Candidate answers. */
  readonly possible: readonly Candidate[];
  /** Programs whose names match no exercise. Their ids are empty. */
  readonly unnamed: readonly Candidate[];
  /** Files that hold no answer. */
  readonly others: readonly string[];
  /** What could not be read, and why. */
  readonly problems: readonly string[];
  readonly remarks: readonly string[];
}

type Lists = "possible" | "unnamed" | "others" | "problems" | "remarks";
type Pile = { -readonly [List in Lists]: Gathered[List][number][] } & {
  readonly learner: string;
  bytes: number;
  archives: number;
  /** The latest modification time of the submitted files themselves, not of entries in archives. */
  newest: number;
};

export interface Gathering extends Clues {
  /** The course's folder. */
  readonly root: string;
  /** The exercise that corrections.csv assigns to a learner's file. */
  readonly exerciseOf: (learner: string, path: string) => string | undefined;
  /** By exercise: the names that an answer exports. */
  readonly exportsOf: ExportsOf;
  readonly litter: Map<string, number>;
}

/** Reads a learner's files. Never rejects: read errors are listed in `problems`. */
export async function gathered(given: Learner, gathering: Gathering): Promise<Gathered> {
  const { name, listing, remarks, ...platform } = given;
  const pile: Pile = {
    learner: name,
    possible: [],
    unnamed: [],
    others: [],
    problems: [],
    remarks: [...remarks],
    bytes: 0,
    archives: 0,
    newest: 0,
  };
  if (listing.courses.length > 0)
    pile.remarks.push("Of this copy of the course, only exercises/, notebooks/ and .distlab/notebooks/ were read");
  try {
    const files = await withTimestamps(listing.files, (remark) => pile.remarks.push(remark));
    await addAll(pile, { ...listing, files }, gathering, 0);
  } catch (error) {
    // A submission over the limits is rejected as a whole, not judged in part.
    return { learner: name, ...empty, problems: [`it ${reasonOf(error)}`], remarks: pile.remarks, ...platform };
  }
  const ofCourse = (path: string): boolean =>
    isChapterCopy(path) || listing.courses.some((folder) => isAtTop(path, folder));
  return {
    learner: name,
    possible: pile.possible.filter(({ fits, name: path }) => fits === undefined || !ofCourse(path)),
    unnamed: pile.unnamed.filter((file) => !ofCourse(file.name)),
    others: pile.others.filter((path) => !ofCourse(path)),
    problems: pile.problems,
    remarks: pile.remarks,
    ...(platform.handedIn === null ? { downloaded: pile.newest } : {}),
    ...platform,
  };
}

const empty = { possible: [], unnamed: [], others: [] };

/** Whether a path is a top-level file or a notebook of a course copy, and so presumably came with it. */
function isAtTop(path: string, course: string): boolean {
  const inside = course === "" ? path : path.startsWith(`${course}/`) ? path.slice(course.length + 1) : "/";
  return !inside.includes("/") || inside.startsWith("notebooks/");
}

async function addAll(
  pile: Pile,
  { files, leftOut }: { readonly files: readonly HandedFile[]; readonly leftOut: readonly LeftOut[] },
  gathering: Gathering,
  depth: number,
): Promise<void> {
  if (files.length > limits.entries) {
    throw new Unreadable(`has more than ${limits.entries} entries; hand in only what you have written`);
  }
  pile.problems.push(...leftOut.map(sentence));
  for (const file of files) {
    try {
      await add(pile, file, gathering, depth);
    } catch (error) {
      pile.problems.push(sentence({ path: file.path, why: reasonOf(error) }));
    }
    if (pile.bytes > limits.totalBytes) throw new Unreadable(`has more than ${limits.totalBytes} bytes to read`);
  }
}

const sentence = ({ path, why }: LeftOut): string => `${path || "the folder"} ${why}`;

async function add(pile: Pile, { path, open }: HandedFile, gathering: Gathering, depth: number): Promise<void> {
  const said = gathering.exerciseOf(pile.learner, path);
  const kind = said !== undefined && fileKind(path) === "other" ? "code" : fileKind(path);
  const isPage = /\.html?$/i.test(path);
  if (kind === "other" && !isPage) {
    pile.others.push(path);
    return;
  }
  if (kind === "archive") {
    if (depth > 1) throw new Unreadable("is an archive in an archive in an archive");
    pile.archives += 1;
    if (pile.archives > limits.archives)
      throw new Unreadable(`is one archive more than the ${limits.archives} allowed`);
    const { bytes, modified } = await open(limits.archiveBytes);
    if (depth === 0) pile.newest = Math.max(pile.newest, modified);
    const { files, leftOut } = await listed(withoutLitter(await archiveSource(bytes), gathering.litter));
    const inside = <Listed extends { readonly path: string }>(one: Listed): Listed => ({
      ...one,
      path: joined(path, one.path),
    });
    await addAll(pile, { files: files.map(inside), leftOut: leftOut.map(inside) }, gathering, depth + 1);
    return;
  }
  const { bytes, modified } = await open(limits.fileBytes);
  if (depth === 0) pile.newest = Math.max(pile.newest, modified);
  pile.bytes += bytes.length;
  const { text: source, isGuessed } = textOf(bytes);
  if (isGuessed) pile.remarks.push(`${path} is not UTF-8; it was read as Windows-1252, so some letters may be wrong`);
  if (kind === "notebook") {
    const answers = answersIn(path, source, gathering, said).map((answer) => ({
      isCertain: true,
      ...answer,
      modified,
    }));
    pile.possible.push(...answers);
    if (answers.length === 0) pile.others.push(path);
    return;
  }
  const match = said === undefined ? exerciseOf(path, gathering.ids) : { id: said, isCertain: true };
  const text = source.toString("utf8");
  const file = { name: path, source: isPage ? Buffer.from(typedText(text)) : source, modified };
  const cells = isPage ? undefined : codeCellsIn(text)?.map((cell) => ({ source: cell, isAnswer: true }));
  const answerTo = (id: string): typeof file =>
    cells ? { ...file, source: Buffer.from(fileOfCells(cells, gathering.exportsOf.get(id) ?? [])) } : file;
  if (match !== undefined && (said !== undefined || !isPage)) {
    pile.possible.push({ ...match, ...answerTo(match.id) });
    return;
  }
  if (isPage) pile.others.push(path);
  else pile.unnamed.push({ id: "", isCertain: false, ...file });
  const fitting = exercisesWith(file.source.toString("utf8"), gathering.exportsOf);
  pile.possible.push(...fitting.map((one) => ({ ...one, isCertain: false, ...answerTo(one.id) })));
}

/**
 * Converts text to UTF-8. UTF-16 is detected by its byte order mark. Other encodings cannot be detected and are read as
 * Windows-1252, which can affect only comments and strings.
 */
export function textOf(bytes: Buffer): { readonly text: Buffer; readonly isGuessed: boolean } {
  const mark = bytes.subarray(0, 2).toString("hex");
  const utf16 = mark === "fffe" ? "utf-16le" : mark === "feff" ? "utf-16be" : undefined;
  // A file with NUL bytes is binary, which the judge reports.
  if (isUtf8(bytes) || (utf16 === undefined && bytes.includes(0))) return { text: bytes, isGuessed: false };
  if (utf16 === undefined) return { text: Buffer.from(windows1252(bytes)), isGuessed: true };
  try {
    return { text: Buffer.from(new TextDecoder(utf16, { fatal: true }).decode(bytes)), isGuessed: false };
  } catch {
    return { text: bytes, isGuessed: false };
  }
}

/** The characters of Windows-1252 at 0x80 to 0x9F, where Latin-1 has control characters. */
const ownSigns = "€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008DŽ\u008F\u0090‘’“”•–—˜™š›œ\u009DžŸ";

/** Decoded by hand, because Node 20's `TextDecoder` treats Windows-1252 as Latin-1. */
const windows1252 = (bytes: Buffer): string =>
  bytes.toString("latin1").replaceAll(/[\u0080-\u009F]/g, (sign) => ownSigns[sign.charCodeAt(0) - 0x80]!);

/**
 * A notebook's answers: the cells tagged with an exercise's id or name, with their dependencies. Without tags, it is
 * matched by its functions, unless it is one of the course's own.
 * @param said the exercise that corrections.csv assigns to the notebook
 */
function answersIn(
  path: string,
  source: Buffer,
  gathering: Gathering,
  said: string | undefined,
): readonly (AnswerFile & Pick<Candidate, "fits"> & { readonly isCertain?: boolean })[] {
  const { ids, exportsOf } = gathering;
  const notebook = notebookIn(source.toString("utf8"));
  const cells = notebook.cells.filter((cell) => cell.cell_type === "code");
  const answerTo = (id: string, isAnswer: (cell: Cell) => boolean): Buffer => {
    const marked = cells.map((cell) => ({ source: String(cell.source), isAnswer: isAnswer(cell) }));
    return Buffer.from(fileOfCells(marked, exportsOf.get(id) ?? []));
  };
  if (said !== undefined) return [{ id: said, name: path, source: answerTo(said, () => true) }];
  const tagged = ids.filter((id) => cells.some((cell) => isTagged(cell, id)));
  if (tagged.length > 0 || notebook.metadata["distlab"] !== undefined) {
    return tagged.map((id) => ({
      id,
      name: `${path}, the cells tagged ${id}`,
      source: answerTo(id, (cell) => isTagged(cell, id)),
    }));
  }
  const text = cells.map((cell) => String(cell.source)).join("\n");
  const fitting = exercisesWith(text, exportsOf);
  return fitting.map((one) => ({ ...one, isCertain: false, name: path, source: answerTo(one.id, () => true) }));
}

function notebookIn(text: string): ReturnType<typeof parseNotebook> {
  try {
    return parseNotebook(text);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new Unreadable(reason.replace(/^This is/, "is").replace(/\.$/, ""));
  }
}

function isTagged({ metadata }: Cell, id: string): boolean {
  const { tags } = metadata;
  if (!Array.isArray(tags)) return false;
  return tags.some((tag: unknown) => tag === id || exerciseOf(String(tag), [id])?.isCertain === true);
}
