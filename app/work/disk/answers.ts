// Locates and creates the learner's answer files, `exercises/NN-slug/name.ts`. Each starts as a copy of the exercise's
// stub. In a git checkout, git provides and updates these files. Elsewhere they are copied from the course, and
// unedited ones are updated when their stubs change.
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { digest, errorCode, withPathLock, readIfPresent } from "./files";
import { replaceFile } from "./safe-overwrite";
import { editorRules } from "../../course/exercises-folder";
import type { CourseFolders } from "../../course/folders";
import { linkLibrary } from "../../course/library-symlink";
import { DiskStore } from "./disk-store";
import { WorkRecord, type SaveErrorHandler } from "../json-file";
import { plainFile } from "../read-record";

/**
 * The path of the learner's answer, whether or not it exists.
 * @param id `NN-slug/name`
 */
export const answerPath = ({ learner }: CourseFolders, id: string): string => join(learner, "exercises", `${id}.ts`);

/** The path of an answer's initial text: the file in the course's exercises/ if there is one, or else the stub. */
function initialTextPath({ course }: CourseFolders, id: string): string {
  const path = join(course, "exercises", `${id}.ts`);
  return existsSync(path) ? path : join(course, "test", "exercises", `${id}.ts`);
}

/** The file to grade: the learner's answer if it exists, or else its initial text. */
export function answerOrStubPath(folders: CourseFolders, id: string): string {
  const path = answerPath(folders, id);
  return existsSync(path) ? path : initialTextPath(folders, id);
}

/** Returns a function that reads an exercise's stub, or gives null if the course has no such exercise. */
export const createStubReader =
  ({ course }: Pick<CourseFolders, "course">) =>
  async (id: string): Promise<string | null> =>
    (await readIfPresent(join(course, "test", "exercises", `${id}.ts`)))?.toString("utf8") ?? null;

/** Makes an editor judge the answers by the check's type rules, unless the learner has rules of their own. */
async function addEditorRules({ learner }: CourseFolders): Promise<void> {
  try {
    await writeFile(join(learner, "exercises", "tsconfig.json"), editorRules, { flag: "wx" });
  } catch (error) {
    if (errorCode(error) === null) throw error;
  }
}

/**
 * Creates missing answer files, and updates unedited ones to the current stub.
 * @returns a notice for each edited answer whose stub has changed
 */
export async function prepareAnswers(
  folders: CourseFolders,
  ids: readonly string[],
  onSaveError: SaveErrorHandler = () => {},
): Promise<readonly string[]> {
  if (folders.learner === folders.course) return [];
  const record = new WorkRecord(new DiskStore(folders), plainFile(".distlab/stubs.json"), onSaveError);
  const storedDigests = await record.read();
  const currentDigests: Record<string, string> = {};
  const notices: string[] = [];
  for (const id of ids) {
    const stub = await readIfPresent(initialTextPath(folders, id));
    if (stub === null) continue;
    currentDigests[id] = digest(stub);
    if (storedDigests[id] === currentDigests[id] && existsSync(answerPath(folders, id))) continue;
    if (
      !(await writeStubUnlessEdited(answerPath(folders, id), stub, storedDigests[id])) &&
      storedDigests[id] !== undefined
    ) {
      notices.push(`exercises/${id}.ts: your answer stays; the course's new stub is ${initialTextPath(folders, id)}`);
    }
  }
  if (Object.keys(currentDigests).length > 0) await addEditorRules(folders);
  const hasChanges = Object.entries(currentDigests).some(([id, stub]) => storedDigests[id] !== stub);
  if (hasChanges) await record.change((old) => ({ next: { ...old, ...currentDigests }, result: null }));
  // The editor's rules extend a file of the library.
  linkLibrary(folders);
  return notices;
}

/** Writes the stub to an answer file. Returns false, without writing, if the learner has edited the file. */
async function writeStubUnlessEdited(path: string, stub: Buffer, previousStubDigest: unknown): Promise<boolean> {
  return withPathLock(path, async () => {
    const isUnedited = (answer: Buffer): boolean => digest(answer) === previousStubDigest;
    try {
      return (await replaceFile(dirname(path), basename(path), { content: stub, isUnedited })) !== "kept";
    } catch (error) {
      // Ignore a full or read-only disk: without an answer file, the grader reads the course's stub.
      if (errorCode(error) === null) throw error;
      return true;
    }
  });
}
