/**
 * `by-hand.csv`, beside the reports: the teacher's own points and comments. It is written once, and read before each
 * run. Later runs only add rows for new learners. Several people who share the work have a file each.
 */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { readIfPresent } from "../../work/disk/files";
import { addRows } from "./own-table";
import { readTable } from "./table";
import type { Columns } from "./table";

export interface Mark {
  readonly learner: string;
  readonly points: number;
  readonly comment: string;
}

const columns: Columns<"learner" | "points" | "comment"> = {
  learner: /^(learner|student|name|id)$/,
  points: /^(points|score|extra|adjustment|punkte)$/,
  comment: /^(comments?|feedback|remarks?|kommentar)$/,
};

export const byHandFile = "by-hand.csv";

/** @throws Error that names the line and the value which is no number, or a learner who is there twice */
export async function readMarks(path: string): Promise<readonly Mark[]> {
  const bytes = await readIfPresent(path);
  if (bytes === null || bytes.length === 0) return [];
  const { places, rows } = readTable(bytes, columns);
  if (places.learner === -1 || (places.points === -1 && places.comment === -1)) {
    throw new Error(`${path} has no header with the columns learner, points, comment`);
  }
  const seen = new Set<string>();
  return rows.flatMap(({ line, values: { learner, points, comment } }) => {
    if (learner === "") throw new Error(`${path}, line ${line}, names no learner`);
    if (seen.has(learner))
      throw new Error(`${path}, line ${line}, names ${learner} a second time; keep one of the rows`);
    seen.add(learner);
    return [{ learner, points: numberOf(points, `${path}, line ${line}`), comment }];
  });
}

/** An assistant's file name: `by-hand-Ana.csv`. */
const fileOf = (assistant: string): string => byHandFile.replace(".csv", `-${assistant}.csv`);

/** The assistants who have a file in the folder. */
export async function assistantsIn(folder: string): Promise<readonly string[]> {
  const names = await readdir(folder).catch(() => []);
  return names.flatMap((name) => /^by-hand-(.+)\.csv$/.exec(name)?.[1] ?? []).toSorted();
}

/** Merges the marks of all graders. @throws Error if a file is invalid, or two have marks for one learner */
export async function allMarks(folder: string): Promise<readonly Mark[]> {
  const files = [byHandFile, ...(await assistantsIn(folder)).map(fileOf)];
  const by = new Map<string, { readonly file: string; readonly mark: Mark }>();
  for (const file of files) {
    for (const mark of await readMarks(join(folder, file))) {
      const isEmpty = mark.points === 0 && mark.comment === "";
      const other = by.get(mark.learner);
      if (isEmpty && other !== undefined) continue;
      if (other !== undefined && (other.mark.points !== 0 || other.mark.comment !== ""))
        throw new Error(
          `${other.file} and ${file} both have points or a comment for ${mark.learner}; keep one of them`,
        );
      by.set(mark.learner, { file, mark });
    }
  }
  return [...by.values()].map(({ mark }) => mark);
}

/** Rereads the marks after grading. If a file has become invalid, falls back to those read before. */
export async function marksNow(
  folder: string,
  before: readonly Mark[],
): Promise<{ readonly marks: readonly Mark[]; readonly remarks: readonly string[] }> {
  try {
    return { marks: await allMarks(folder), remarks: [] };
  } catch (error) {
    const told = error instanceof Error ? error.message : String(error);
    const rule = "The points that the file had before grading were used. Correct it, and grade again with --resume";
    return { marks: before, remarks: [`${told}. ${rule}`] };
  }
}

function numberOf(text: string, where: string): number {
  if (text === "") return 0;
  const plain = text.replace("−", "-").replace(",", ".");
  if (/^[+-]?\d+(\.\d+)?$/.test(plain)) return Number(plain);
  throw new Error(`${where}: "${text}" is not a number; write 2, -1 or 0.5, or leave the cell empty`);
}

/**
 * Adds a row for each learner who has none. Assistants get about the same number each, in the order of the learners; a
 * learner who is already assigned is not moved.
 */
export async function addLearners(
  folder: string,
  learners: readonly string[],
  { assistants = [], separator = "," }: { readonly assistants?: readonly string[]; readonly separator?: string } = {},
): Promise<void> {
  const sharing = [...new Set([...(await assistantsIn(folder)), ...assistants])].toSorted();
  const add = async (file: string, some: readonly string[]): Promise<void> => {
    const rows = some.map((learner) => ({ learner, points: "", comment: "" }));
    await addRows(join(folder, file), columns, "learner", rows, separator);
  };
  if (sharing.length === 0) return await add(byHandFile, learners);
  const files = await Promise.all(
    sharing.map(async (name) => ({
      file: fileOf(name),
      learners: (await readMarks(join(folder, fileOf(name)))).map(({ learner }) => learner),
    })),
  );
  const taken = new Set(files.flatMap((one) => one.learners));
  const fresh = learners.filter((learner) => !taken.has(learner));
  const each = Math.ceil((taken.size + fresh.length) / sharing.length);
  for (const { file, learners: own } of files) await add(file, fresh.splice(0, Math.max(0, each - own.length)));
}
