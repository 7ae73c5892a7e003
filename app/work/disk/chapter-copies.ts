// The learner's copies of chapters, in `.distlab/notebooks/`. A copy is made when a chapter is first saved, and merged
// with the course's chapter when that changes. The course's own files are never written.
import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { chapterDigestsOf, isChapter, shortDigest } from "./chapter-file";
import type { ChapterDigests } from "../chapter-digests";
import { plainFile, readRecord } from "../read-record";
import { DiskStore } from "./disk-store";
import { decodeUtf8 } from "../../course/encoding";
import { digest, withPathLock, backUpContent, makeFolder, readIfPresent, writeAtomically } from "./files";
import { copiesFolder, type CourseFolders } from "../../course/folders";
import { updateChapterCopy } from "../update-chapter-copy";
import type { ChapterBackup, ChapterText, CopyBase, ChapterCopyStorage } from "../update-chapter-copy";
import { releasedCode, type ReleaseRecords } from "../../course/earlier-chapter-versions";
import type { Notebook } from "../../notebook/notebook";
import { formatNotebook, parseNotebook } from "../../notebook/nbformat";
import { replaceFile } from "./safe-overwrite";
import { isObject } from "../../notebook/json";

export class ChapterCopies implements ChapterCopyStorage {
  constructor(private readonly folders: CourseFolders) {}

  /**
   * The path of a chapter's copy, whether or not it exists.
   * @param name "05-two-generals.ipynb"
   */
  pathOf(name: string): string {
    return join(this.folders.learner, copiesFolder, name);
  }

  /** The path of a copy's merge base: the digests of the chapter version that the copy was last updated to. */
  private basePath(name: string): string {
    return this.pathOf(`${name}.base.json`);
  }

  /** The path of the chapter in the course's folder. */
  chapterPath(name: string): string {
    return join(this.folders.course, "notebooks", name);
  }

  /** Updates the learner's copy to the current chapter, and returns its path; null if there is no copy. */
  async refresh(name: string): Promise<string | null> {
    const path = this.pathOf(name);
    if (!existsSync(path)) return null;
    // A copy that is damaged, or on a disk that cannot be written, is shown as it is.
    await withPathLock(this.folders.learner, () => updateChapterCopy(name, this)).catch(() => {});
    return path;
  }

  async readChapter(name: string): Promise<ChapterText | null> {
    const chapter = await readIfPresent(this.chapterPath(name));
    return chapter === null ? null : { text: chapter.toString("utf8"), version: digest(chapter) };
  }

  async readReleases(chapter: string): Promise<readonly Notebook[]> {
    const path = join(this.folders.course, "app/course/released-chapters.json");
    const records = JSON.parse(await readFile(path, "utf8")) as ReleaseRecords;
    return records.releases.flatMap((release) => releasedCode(records, release, chapter) ?? []);
  }

  /** Whether the course has a version of this chapter that the copy, or a new copy, would have to take in. */
  async isBehind(name: string): Promise<boolean> {
    const chapter = await readIfPresent(this.chapterPath(name));
    return chapter !== null && digest(chapter) !== (await this.readBase(name))?.file && isChapter(name, chapter);
  }

  /** Always true: unlike a browser's tab, this reads the course's present files. */
  isCurrent = async (): Promise<boolean> => true;

  /** @throws TypeError if the copy is not UTF-8, since a merge would then write damaged text back */
  readCopy = async (name: string): Promise<string> => decodeUtf8(await readFile(this.pathOf(name)));

  /** Updates an existing copy. Its merge base goes last, so that an interrupted update is repeated. */
  async write(name: string, copy: string | Uint8Array, base: CopyBase): Promise<void> {
    await writeAtomically(this.pathOf(name), copy);
    await this.writeBase(name, base);
  }

  /** With `isOffered`, also saves the copy as a notebook of the reader's own, which the page can open. */
  async backUp(name: string, isOffered = false): Promise<ChapterBackup> {
    const { learner } = this.folders;
    const copy = await readFile(this.pathOf(name));
    const backup = await backUpContent(learner, `notebooks/${name}`, copy, new Date());
    if (!isOffered) return { location: backup };
    const notebook = parseNotebook(copy.toString("utf8"));
    const id = name.replace(/\.ipynb$/, "");
    const header = notebook.metadata["distlab"];
    const title = `${(isObject(header) && header["title"]) || id} (your earlier version)`;
    // A notebook whose id is not its file's name is the reader's own.
    const content = Buffer.from(
      formatNotebook({ ...notebook, metadata: { ...notebook.metadata, distlab: { id, title } } }),
    );
    const notebookId = `earlier-${id}-${digest(copy).slice(0, 6)}`;
    const path = `notebooks/${notebookId}.ipynb`;
    await replaceFile(learner, path, { content, isUnedited: () => false });
    return { location: path, notebookId };
  }

  /** Hashes a cell's text. */
  digest = shortDigest;

  async readBase(name: string): Promise<CopyBase | null> {
    const file = plainFile(`${copiesFolder}/${name}.base.json`);
    const base = (await readRecord(new DiskStore(this.folders), file).catch(() => null))?.value;
    return isObject(base?.["cells"]) ? (base as unknown as CopyBase) : null;
  }

  async writeBase(name: string, base: CopyBase): Promise<void> {
    await writeAtomically(this.basePath(name), `${JSON.stringify(base, null, 1)}\n`);
  }

  /** Returns the path of the learner's copy, creating the copy if needed; null if the course has no such chapter. */
  async ensureCopy(name: string): Promise<string | null> {
    const existingPath = await this.refresh(name);
    if (existingPath !== null) return existingPath;
    const chapter = await readIfPresent(this.chapterPath(name));
    if (chapter === null) return null;
    // In a checkout, notebooks/ also holds the learner's own notebooks, which are saved directly and need no copy.
    if (this.folders.learner === this.folders.course && !isChapter(name, chapter)) return null;
    await this.put(name, chapter, chapterDigestsOf(chapter));
    return this.pathOf(name);
  }

  /** Stores a new copy under the folder's lock. Its merge base goes first: a base without a copy is harmless. */
  async put(name: string, copy: Uint8Array, base: ChapterDigests): Promise<void> {
    await makeFolder(join(this.folders.learner, copiesFolder));
    await withPathLock(this.folders.learner, async () => {
      await this.writeBase(name, base);
      await writeAtomically(this.pathOf(name), copy);
    });
  }

  async removeBase(name: string): Promise<void> {
    await rm(this.basePath(name), { force: true });
  }
}
