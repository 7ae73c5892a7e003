// Finds what a learner has written in another copy of the course: a checkout, a copy without its history, or a
// learner's folder. In copies of the first edition the page saved into notebooks/ itself, so what was edited there is
// found by comparing with the chapters as they were.
import { createHash } from "node:crypto";
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { baseOf, isChapter } from "./chapter-base";
import type { ChapterBase } from "../chapter-marks";
import { ChapterCopies } from "./chapter-copies";
import { copiesFolder } from "../../course/places";
import { digest, filesBelow, readIfPresent, unixLines } from "./files";
import firstEdition from "./first-edition.json";
import { Checkout } from "../../course/git";
import type { Places } from "../../course/places";

/** A file that the learner has written. */
export interface Written {
  /** The target path in the learner's folder: "exercises/05-two-generals/find-disagreement.ts". */
  readonly path: string;
  readonly content: Buffer;
  readonly changedAt: Date;
}

/** A chapter that was edited or run, with its merge base. */
export interface WrittenChapter extends Written {
  readonly base: ChapterBase;
}

export interface Work {
  readonly chapters: readonly WrittenChapter[];
  /** Answers, and everything else in exercises/ and notebooks/ that is not the course's. */
  readonly files: readonly Written[];
}

const stubsBefore: { readonly [id: string]: string } = firstEdition.stubs;
const chaptersBefore: { readonly [name: string]: ChapterBase } = firstEdition.chapters;

export async function read(root: string, path: string, as = path): Promise<Written> {
  const absolute = join(root, path);
  const [content, { mtime }] = await Promise.all([readFile(absolute), stat(absolute)]);
  return { path: as, content, changedAt: mtime };
}

/** Whether an answer is a stub that nobody has edited: the other copy's, an earlier one, or this course's. */
export async function isStub(roots: readonly string[], path: string, content: Buffer): Promise<boolean> {
  const text = unixLines(content);
  const id = path.replace(/^exercises\//, "").replace(/\.ts$/, "");
  if (stubsBefore[id] !== undefined && digest(text).startsWith(stubsBefore[id])) return true;
  const stubs = await Promise.all(roots.map((root) => readIfPresent(join(root, "test", path)).catch(() => null)));
  return stubs.some((stub) => stub !== null && unixLines(stub).equals(text));
}

/** A chapter version's digests, as a list of one. Empty if the file is missing or damaged. */
function marks(file: Buffer | null): ChapterBase[] {
  try {
    return file === null ? [] : [baseOf(unixLines(file))];
  } catch {
    return [];
  }
}

/** The git blob id of a file's content. */
const blobOf = (file: Buffer): string => createHash("sha1").update(`blob ${file.length}\0`).update(file).digest("hex");

/** More versions than any chapter had between two updates of a learner. */
const versionsMax = 40;

/**
 * Finds the originals of another copy's chapters. That copy's history cannot distinguish the learner's commits from the
 * course's, but this course's history has every published version.
 */
class Originals {
  private readonly there: Promise<Checkout | null>;
  private readonly here: Promise<Checkout | null>;

  constructor(
    folder: string,
    private readonly course: string,
  ) {
    this.there = checkoutAt(folder);
    this.here = checkoutAt(course).then(async (checkout) => {
      const isShallow = (await checkout?.ask("rev-parse", "--is-shallow-repository")) === "true";
      return isShallow ? null : checkout;
    });
  }

  /** The blob ids of all the course's versions of a file, newest first; null without the git history. */
  private async versions(path: string): Promise<readonly string[] | null> {
    const log = await (await this.here)?.ask("log", "--format=", "--raw", "--no-abbrev", "--no-renames", "--", path);
    return log === null || log === undefined ? null : log.split("\n").flatMap((line) => line.split(" ")[3] ?? []);
  }

  /**
   * The version that the copy last got from upstream. The learner's own commits are skipped, since a fork's upstream
   * may contain them.
   */
  private async fetched(path: string): Promise<Buffer | null> {
    const there = await this.there;
    const fetched = (await there?.ask("merge-base", "HEAD", "@{upstream}")) ?? null;
    if (there === null || fetched === null) return null;
    const learner = await there.ask("config", "user.email");
    const log = learner === null ? null : await there.ask("log", "--format=%H %ae", fetched, "--", path);
    const others = log?.split("\n").find((line) => line !== "" && !line.endsWith(` ${learner}`));
    return there.fileAt(others?.split(" ")[0] ?? fetched, path);
  }

  /** An edited chapter's merge base: the version that shares the most cells with it. Null if it is not edited. */
  async of(name: string, content: Buffer): Promise<ChapterBase | null> {
    const path = `notebooks/${name}`;
    const notebook = baseOf(content);
    const before = chaptersBefore[name];
    const present = marks(await readIfPresent(join(this.course, path)));
    const known = [...(before === undefined ? [] : [before]), ...present];
    const versions = await this.versions(path);
    if (versions === null) known.unshift(...marks(await this.fetched(path)));
    if (known.some(({ file }) => file === notebook.file) || versions?.includes(blobOf(content)) === true) return null;
    const here = await this.here;
    for (const blob of versions?.slice(0, versionsMax) ?? []) {
      known.push(...marks((await here?.bytes("cat-file", "blob", blob).catch(() => null)) ?? null));
    }
    const shared = (base: ChapterBase): number =>
      Object.keys(base.cells).filter((id) => base.cells[id] === notebook.cells[id]).length;
    return known.toSorted((left, right) => shared(right) - shared(left))[0] ?? { file: "", cells: {} };
  }
}

async function checkoutAt(folder: string): Promise<Checkout | null> {
  const checkout = new Checkout(folder);
  return (await checkout.isTop()) ? checkout : null;
}

/** @param folder the other copy  @param course this course, whose chapters and stubs are known too */
export async function findWork(folder: string, course: string): Promise<Work> {
  const chapters: WrittenChapter[] = [];
  const files: Written[] = [];
  for (const path of await filesBelow(folder, "exercises")) {
    const file = await read(folder, path);
    if (!(await isStub([folder, course], path, file.content))) files.push(file);
  }
  const places: Places = { course: folder, learner: folder };
  const copies = new ChapterCopies(places);
  const originals = new Originals(folder, course);
  for (const path of await filesBelow(folder, copiesFolder)) {
    const name = path.slice(copiesFolder.length + 1);
    const base = name.endsWith(".ipynb") ? await copies.base(name) : null;
    if (base !== null) chapters.push({ ...(await read(folder, path, `notebooks/${name}`)), base });
  }
  for (const path of await filesBelow(folder, "notebooks")) {
    const file = await read(folder, path);
    const name = path.slice("notebooks/".length);
    if (!isChapter(name, file.content)) files.push(file);
    else {
      const content = unixLines(file.content);
      const base = await originals.of(name, content);
      if (base !== null) chapters.push({ ...file, content, base });
    }
  }
  return { chapters, files };
}
