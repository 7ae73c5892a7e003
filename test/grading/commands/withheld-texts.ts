/** What our plan withholds and what it gives in a week, read from the repository without the code that publishes. */
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import twelveWeeks from "../../../app/course/plan/twelve-weeks.json";
import { keptPrograms } from "../../formats/programs/read";
import type { Secret } from "./find-withheld";

const root = join(import.meta.dirname, "../../..");
const read = (path: string): string => readFileSync(join(root, path), "utf8");
const filesLike = (pattern: string): readonly string[] =>
  globSync(pattern, { cwd: root }).map((path) => path.replaceAll("\\", "/"));

interface Cell {
  readonly id: string;
  readonly source: string | readonly string[];
  readonly metadata?: { readonly distlab?: { readonly answers?: unknown } };
}

/** Our course.json with the chapters of the weeks up to `week`, and no solutions. */
export const planAt = (week: number): object => ({
  ...twelveWeeks,
  weeks: twelveWeeks.weeks.map((one, index) => ({ ...one, publish: index < week ? "chapters" : "nothing" })),
});

export interface WeeksTexts {
  /** The solutions, with their right variants and their versions in every release. */
  readonly solutions: readonly Secret[];
  /** The cells that answer exercises and the chapters that are not out, of every release, and those chapters' exercises. */
  readonly chapters: readonly Secret[];
  /** The stubs that are out. */
  readonly stubs: readonly string[];
  /** The other cells and the checks that are out, with their helpers. Chapters share lines of set-up, and checks share sentences. */
  readonly lessons: readonly string[];
}

interface Records {
  readonly releases: readonly { readonly chapters: Readonly<Record<string, { readonly code: string } | undefined>> }[];
  readonly cells: Readonly<Record<string, Cell["metadata"]>>;
}

export function textsAt(week: number): WeeksTexts {
  const isOut = (chapter: string): boolean =>
    twelveWeeks.weeks.findIndex((one) => one.read.includes(chapter.slice(0, 2))) < week;
  const texts = { solutions: [] as Secret[], chapters: [] as Secret[], stubs: [] as string[], lessons: [] as string[] };
  const records = JSON.parse(read("app/course/released-chapters.json")) as Records;
  for (const path of filesLike("notebooks/*.ipynb")) {
    const chapter = basename(path, ".ipynb");
    const today = (JSON.parse(read(path)) as { readonly cells: readonly Cell[] }).cells;
    const recorded = records.releases
      .flatMap(({ chapters }) => [...(chapters[chapter]?.code ?? "").matchAll(/(\S+):(\S+)/g)])
      .map(([, id, hash]) => ({ id, metadata: records.cells[hash!] }));
    const answers = new Set(
      [...today, ...recorded].filter(({ metadata }) => metadata?.distlab?.answers).map(({ id }) => id),
    );
    for (const { id, source } of [
      ...today,
      ...keptPrograms.flatMap(({ notebooks }) => notebooks[basename(path)] ?? []),
    ]) {
      const text = [source].flat().join("");
      if (answers.has(id)) texts.chapters.push({ name: `${chapter}, cell ${id}`, text });
      else if (isOut(chapter)) texts.lessons.push(text);
      else texts.chapters.push({ name: chapter, text });
    }
  }
  for (const path of filesLike("{solutions,test/variants}/*/**/*.{ts,txt}"))
    texts.solutions.push({
      name: /\d\d-[^/]+\/[^/.]+/.exec(path)![0],
      text: read(path).replaceAll(/^ *\d+-\d* *\|/gm, ""),
    });
  for (const [name, text] of keptPrograms.flatMap(({ solutions }) => Object.entries(solutions)))
    texts.solutions.push({ name: name.split(".")[0]!, text });
  for (const path of filesLike("test/exercises/[0-9]*/*.ts")) {
    const [, , chapter = "", name = ""] = path.split(/[/.]/);
    if (!isOut(chapter)) texts.chapters.push({ name: `${chapter}/${name}`, text: read(path) });
    else (path.endsWith(".checks.ts") ? texts.lessons : texts.stubs).push(read(path));
  }
  texts.lessons = [...new Set(texts.lessons)];
  for (const path of filesLike("test/exercises/shared/*.ts")) {
    const specifier = `"../shared/${basename(path, ".ts")}"`;
    if (texts.lessons.some((text) => text.includes(specifier))) texts.lessons.push(read(path));
  }
  return texts;
}
