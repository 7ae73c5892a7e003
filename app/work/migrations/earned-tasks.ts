/**
 * `tasksEarnedEarlier` finds the chapters that an earlier release showed as done without recording them in done.json.
 * That record's `format` is the format version of the release that wrote it. If that is an earlier one, the learner's
 * results are judged by that release's tasks.
 */
import { questionsIn } from "../../course/prediction-questions";
import type { EarnedTasks, TaskIds } from "../../course/records/earned-tasks";
import releasedMainTasks from "../../course/released-main-tasks.json";
import releasedTasks from "../../course/released-tasks.json";
import { readNotebook } from "../../notebook/notebook";
import type { JsonFields } from "../json-fields";
import { readRecord } from "../read-record";
import { attemptsFile, predictionsFile } from "../record-files";
import type { Store } from "../store";

const formats = Object.keys(releasedMainTasks).map(Number);
export const currentFormat: number = Math.max(...formats);

/** Whether the record has the current format version, so that no results of an earlier release are left to judge. */
export const isCurrent = (record: JsonFields | null): boolean => Number(record?.["format"]) >= currentFormat;

/** The tasks of the release that wrote a record. Up to 0.3.0 there was no record, and up to 0.8.0 it had no format. */
function tasksAtTimeOf(record: JsonFields | null): EarnedTasks {
  if (record === null) return releasedTasks;
  const format = Number(record["format"]) || Math.min(...formats);
  const changes = Object.entries<Record<string, TaskIds>>(releasedMainTasks)
    .filter(([since]) => Number(since) <= format)
    .flatMap(([, chapters]) => Object.entries(chapters));
  return Object.fromEntries(changes.map(([chapter, tasks]) => [chapter, [tasks]]));
}

/** The predictions whose answers are written into a chapter's cells. */
async function answeredInCells(store: Store, chapter: string): Promise<readonly string[]> {
  const path = `notebooks/${chapter}.ipynb`;
  try {
    // Read the page's copy by its own path. If there is one, the server's store takes its lock to read `path`, and the
    // caller may hold that lock already.
    const file = (await store.read(`.distlab/${path}`)) ?? (await store.read(path));
    return questionsIn(readNotebook(JSON.parse(file?.text ?? ""))).flatMap(({ id, mine }) => (mine === null ? [] : id));
  } catch {
    return [];
  }
}

/**
 * @param record the fields of done.json; null if there is none that can be read
 * @param alsoAnswered predictions that the caller knows to be answered
 */
export async function tasksEarnedEarlier(
  store: Store,
  record: JsonFields | null,
  alsoAnswered: readonly string[],
): Promise<EarnedTasks> {
  if (isCurrent(record)) return {};
  const { value: attempts } = await readRecord(store, attemptsFile);
  const { fields: predictions } = await readRecord(store, predictionsFile);
  const isPassed = (id: string): boolean => (attempts[id]?.best ?? 0) >= (attempts[id]?.maxScore || 1);
  const earned: Record<string, readonly TaskIds[]> = {};
  for (const [chapter, sets] of Object.entries(tasksAtTimeOf(record))) {
    const passed = sets.filter(({ exercises }) => exercises.every(isPassed));
    if (passed.length === 0) continue;
    const answered = new Set([
      ...Object.keys(predictions),
      ...alsoAnswered,
      ...(await answeredInCells(store, chapter)),
    ]);
    const done = passed.filter((set) => set.predictions.every((id) => answered.has(id)));
    if (done.length > 0) earned[chapter] = done;
  }
  return earned;
}
