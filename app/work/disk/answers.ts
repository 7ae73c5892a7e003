// The learner's answers, `exercises/NN-slug/name.ts` in the learner's folder. In a checkout, git provides and updates
// the stubs. Elsewhere they are copied from the course, and unedited ones are updated when the course's change.
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { digest, errorCode, exclusively, makeFolder, readIfPresent, writeAtomically } from "./files";
import type { Places } from "../../course/places";
import { DiskStore } from "./disk-store";
import { WorkRecord, type Unsaved } from "../record";

/**
 * The path of the learner's answer, whether or not it exists.
 * @param id `NN-slug/name`
 */
export const answerPath = ({ learner }: Places, id: string): string => join(learner, "exercises", `${id}.ts`);

/** The path of an answer's initial text: the file in the course's exercises/ if there is one, or else the stub. */
function beginning({ course }: Places, id: string): string {
  const path = join(course, "exercises", `${id}.ts`);
  return existsSync(path) ? path : join(course, "test", "exercises", `${id}.ts`);
}

/** The file to grade: the learner's answer if it exists, or else its initial text. */
export function answerOrStub(places: Places, id: string): string {
  const path = answerPath(places, id);
  return existsSync(path) ? path : beginning(places, id);
}

/** Reads an exercise's stub; null if the course has no such exercise. */
export const stubOf =
  ({ course }: Pick<Places, "course">) =>
  async (id: string): Promise<string | null> =>
    (await readIfPresent(join(course, "test", "exercises", `${id}.ts`)))?.toString("utf8") ?? null;

/**
 * Makes the files that are missing and renews stubs that were never edited.
 * @returns a remark for each edited answer whose stub is a newer one
 */
export async function prepareAnswers(
  places: Places,
  ids: readonly string[],
  unsaved: Unsaved = () => {},
): Promise<readonly string[]> {
  if (places.learner === places.course) return [];
  const record = new WorkRecord(new DiskStore(places), ".distlab/stubs.json", unsaved);
  const known = await record.read();
  const seen: Record<string, string> = {};
  const remarks: string[] = [];
  for (const id of ids) {
    const stub = await readIfPresent(beginning(places, id));
    if (stub === null) continue;
    seen[id] = digest(stub);
    if (known[id] === seen[id] && existsSync(answerPath(places, id))) continue;
    if (!(await renewed(answerPath(places, id), stub, known[id])) && known[id] !== undefined) {
      remarks.push(`exercises/${id}.ts: your answer stays; the course's new stub is ${beginning(places, id)}`);
    }
  }
  const news = Object.entries(seen).some(([id, stub]) => known[id] !== stub);
  if (news) await record.change((old) => ({ next: { ...old, ...seen }, result: null }));
  return remarks;
}

/** @returns false when the file was edited and therefore stays */
async function renewed(path: string, stub: Buffer, before: unknown): Promise<boolean> {
  return exclusively(path, async () => {
    const answer = await readIfPresent(path);
    if (answer !== null && digest(answer) !== before) return answer.equals(stub);
    try {
      await makeFolder(dirname(path));
      await writeAtomically(path, stub);
    } catch (error) {
      // Where nothing can be written, the stub itself is judged.
      if (errorCode(error) === null) throw error;
    }
    return true;
  });
}
