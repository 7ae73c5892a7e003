// Merges a learner's progress, predictions and points from two copies of the course. Sets are united and best scores
// take the maximum. Of two answers to one question, the newer wins.
import { fingerprintOf } from "../notebook/needs/fingerprint";
import type { ChapterProgress, Prediction, Progress } from "../course/contract";
import { exercisePath } from "./answers";
import { attemptsPath, type AttemptRecord } from "./attempts";
import { isFields, type Fields } from "./fields";
import { keepText } from "./kept";
import { isPrediction, progressFrom } from "./progress";
import { fieldsIn, WorkRecord } from "./record";
import { predictionsPath, progressPath } from "./records";
import type { Store } from "./store";

const later = <Dated>(left: Dated, right: Dated, at: (one: Dated) => string): Dated =>
  at(right) > at(left) ? right : left;

function mergeChapter(mine: ChapterProgress | undefined, theirs: ChapterProgress): ChapterProgress {
  if (mine === undefined) return theirs;
  return {
    ...later(mine, theirs, ({ lastAt }) => lastAt),
    openedAt: mine.openedAt < theirs.openedAt ? mine.openedAt : theirs.openedAt,
    ran: [...new Set([...mine.ran, ...theirs.ran])],
    finished: mine.finished || theirs.finished,
  };
}

function mergeProgress(own: Fields, other: Fields): Progress {
  const [mine, theirs] = [progressFrom(own), progressFrom(other)];
  const chapters = Object.entries(theirs.chapters).map(([id, one]) => [id, mergeChapter(mine.chapters[id], one)]);
  const leftOff =
    mine.leftOff && theirs.leftOff
      ? later(mine.leftOff, theirs.leftOff, ({ at }) => at)
      : (mine.leftOff ?? theirs.leftOff);
  return { chapters: { ...mine.chapters, ...(Object.fromEntries(chapters) as Progress["chapters"]) }, leftOff };
}

/** @returns the merged predictions, and those that lost to a newer, different answer */
function mergePredictions(own: Fields, other: Fields): { readonly next: Fields; readonly older: Prediction[] } {
  const next: Record<string, unknown> = { ...own };
  const older: Prediction[] = [];
  for (const theirs of Object.values(other).filter(isPrediction)) {
    const mine = own[theirs.id];
    const counts = isPrediction(mine) ? later(mine, theirs, ({ at }) => at) : theirs;
    next[theirs.id] = counts;
    if (isPrediction(mine) && mine.answer !== theirs.answer) older.push(counts === mine ? theirs : mine);
  }
  return { next, older };
}

/** A hint that was opened in either copy stays open. */
function mergeStageHints(mine: AttemptRecord, theirs: AttemptRecord): Pick<AttemptRecord, "stageHints"> {
  const counts = Object.entries({ ...mine.stageHints, ...theirs.stageHints }).map(
    ([stage, count]) => [stage, Math.max(count, mine.stageHints?.[stage] ?? 0)] as const,
  );
  return counts.length === 0 ? {} : { stageHints: Object.fromEntries(counts) };
}

/** @param isTheirs whether the other copy's answer was imported, in which case its last result is used too */
function mergeAttempts(own: Fields, other: Fields, isTheirs: (id: string) => boolean): Fields {
  const known = Object.entries(other).filter(([, value]) => isFields(value));
  const merged = known.map(([id, value]) => {
    const theirs = value as unknown as AttemptRecord;
    const mine = own[id] as AttemptRecord | undefined;
    if (mine === undefined) return [id, theirs] as const;
    const most = {
      best: Math.max(mine.best, theirs.best),
      hintsShown: Math.max(mine.hintsShown, theirs.hintsShown),
      solutionShown: mine.solutionShown || theirs.solutionShown,
      ...mergeStageHints(mine, theirs),
    };
    return [id, { ...(isTheirs(id) ? theirs : mine), ...most }] as const;
  });
  return { ...own, ...Object.fromEntries(merged) };
}

export interface MergedRecords {
  /** The numbers of run cells, predictions and exercises in the other copy's records. */
  readonly known: { readonly ran: number; readonly predictions: number; readonly exercises: number };
  /** How many predictions lost to a newer answer, and the path of their backup. */
  readonly older: { readonly count: number; readonly kept: string } | null;
  /** Records of the other copy that cannot be read. */
  readonly damaged: readonly string[];
}

/** @param taken the paths of the imported answers, whose last results are imported too */
export async function mergeRecords(from: Store, to: Store, taken: ReadonlySet<string>): Promise<MergedRecords> {
  const damaged: string[] = [];
  const theirs = async (path: string): Promise<Fields> => {
    const file = await from.read(path);
    const fields = file === null ? {} : fieldsIn(file.text);
    if (fields === null) damaged.push(path);
    return fields ?? {};
  };
  const own = (path: string): WorkRecord =>
    new WorkRecord(to, path, (_path, code) => {
      throw Object.assign(new Error(`${path} cannot be written`), { code, path });
    });
  const progress = await theirs(progressPath);
  await own(progressPath).change((mine) => ({ next: mergeProgress(mine, progress), result: null }));
  const predictions = await theirs(predictionsPath);
  const older = await own(predictionsPath).change((mine) => {
    const merged = mergePredictions(mine, predictions);
    return { next: merged.next, result: merged.older };
  });
  const text = `${JSON.stringify(older, null, 2)}\n`;
  const kept = older.length === 0 ? null : await to.inTurn(() => keepText(to, "predictions/older.json", text));
  const attempts = await withVersionsOf(to, from, await theirs(attemptsPath));
  const isTheirs = (id: string): boolean => taken.has(`exercises/${id}.ts`);
  await own(attemptsPath).change((mine) => ({ next: mergeAttempts(mine, attempts, isTheirs), result: null }));
  const ran = Object.values(progressFrom(progress).chapters).reduce((sum, chapter) => sum + chapter.ran.length, 0);
  return {
    known: { ran, predictions: Object.keys(predictions).length, exercises: Object.keys(attempts).length },
    older: kept === null ? null : { count: older.length, kept },
    damaged,
  };
}

/** Converts each last result's version to the target store's hash, so that it still matches the current answer. */
async function withVersionsOf(to: Store, from: Store, attempts: Fields): Promise<Fields> {
  const renamed = Object.entries(attempts).map(async ([id, value]) => {
    const last = (value as AttemptRecord | null)?.last;
    const file = last === undefined ? null : await from.read(exercisePath(id)).catch(() => null);
    if (file === null || ![file.version, fingerprintOf(file.text)].includes(last!.version)) return [id, value];
    return [id, { ...(value as AttemptRecord), last: { ...last, version: to.versionOf(file.text) } }];
  });
  return Object.fromEntries(await Promise.all(renamed)) as Fields;
}
