/**
 * Reads the record of the tasks with which this learner has completed each chapter. New work gets the record before its
 * first result, so results without it come from release 0.3.0 or an earlier one.
 */
import type { TaskIds } from "../course/api-types";
import { questionsIn } from "../course/prediction-questions";
import releasedTasks from "../course/released-tasks.json";
import { readNotebook } from "../notebook/notebook";
import { isJsonFields, parseJsonFields, type JsonFields } from "./json-fields";
import { attemptsPath, donePath, predictionsPath } from "./record-paths";
import type { Store } from "./store";

/** By chapter, each set of main tasks that the learner has completed. */
export type EarnedTasks = { readonly [chapter: string]: readonly TaskIds[] | undefined };

const isTaskIds = (value: unknown): value is TaskIds =>
  isJsonFields(value) && Array.isArray(value["exercises"]) && Array.isArray(value["predictions"]);

/** Unites records, and drops their invalid entries. */
export function uniteEarnedTasks(...records: readonly JsonFields[]): EarnedTasks {
  const chapters = [...new Set(records.flatMap((record) => Object.keys(record)))].map((chapter) => {
    const sets = records.flatMap((record) => record[chapter]).filter(isTaskIds);
    return [chapter, [...new Map(sets.map((set) => [JSON.stringify(set), set])).values()]] as const;
  });
  return Object.fromEntries(chapters);
}

const readFields = async (store: Store, path: string): Promise<JsonFields | null> =>
  parseJsonFields((await store.read(path))?.text);

/** The predictions whose answers are written into a chapter's cells. */
async function answeredInCells(store: Store, chapter: string): Promise<readonly string[]> {
  const path = `notebooks/${chapter}.ipynb`;
  try {
    // Beside a copy, the server's store would take its lock to read the chapter, and the caller may hold that.
    const file = (await store.read(`.distlab/${path}`)) ?? (await store.read(path));
    return questionsIn(readNotebook(JSON.parse(file?.text ?? ""))).flatMap(({ id, mine }) => (mine === null ? [] : id));
  } catch {
    return [];
  }
}

/**
 * The stored record, or else the chapters that release 0.3.0 showed as done. Writes nothing.
 * @param alsoAnswered predictions that the caller knows to be answered
 */
export async function readEarnedTasks(store: Store, alsoAnswered: readonly string[] = []): Promise<EarnedTasks> {
  const stored = await readFields(store, donePath);
  if (stored !== null) return uniteEarnedTasks(stored);
  const attempts = await readFields(store, attemptsPath);
  const predictions = await readFields(store, predictionsPath);
  const isPassed = (id: string): boolean => {
    const attempt = attempts?.[id];
    return isJsonFields(attempt) && Number(attempt["best"]) >= (Number(attempt["maxScore"]) || 1);
  };
  const earned: Record<string, readonly TaskIds[]> = {};
  for (const [chapter, sets] of Object.entries<readonly TaskIds[]>(releasedTasks)) {
    const passed = sets.filter(({ exercises }) => exercises.every(isPassed));
    if (passed.length === 0) continue;
    const answered = new Set([
      ...Object.keys(predictions ?? {}),
      ...alsoAnswered,
      ...(await answeredInCells(store, chapter)),
    ]);
    const done = passed.filter((set) => set.predictions.every((id) => answered.has(id)));
    if (done.length > 0) earned[chapter] = done;
  }
  return earned;
}

/** Writes the record, unless there is one. Call it under the store's lock, before a result is written. */
export async function markWork(store: Store): Promise<void> {
  if ((await store.read(donePath)) === null)
    await store.write(donePath, `${JSON.stringify(await readEarnedTasks(store), null, 2)}\n`);
}
