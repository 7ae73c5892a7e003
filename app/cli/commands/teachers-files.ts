/** Reads the teacher's inputs to `distlab grade`: roster, groups, deadline, manual marks and corrections. */
import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import type { Extension, Known } from "../../grade/roster/class";
import type { Roster } from "../../grade/roster/people";
import type { Context } from "../context";
import { UsageError } from "../errors";

export interface TeachersFlags {
  readonly out: string;
  readonly roster?: string;
  readonly groups?: string;
  readonly deadline?: string;
  readonly extension?: readonly string[];
}

/** Reads all inputs before grading starts, so that a mistake in one is reported at once. */
export async function knownFrom(flags: TeachersFlags, { cwd, root }: Context): Promise<Known> {
  const { deadline, out } = flags;
  const { allMarks } = await import("../../grade/roster/by-hand");
  const { deadlineOf } = await import("../../grade/roster/class");
  const { correctionsFile, readCorrections } = await import("../../grade/roster/corrections");
  const { grading: library } = await import("distlab");
  const time = deadline === undefined ? undefined : deadlineOf(deadline);
  if (deadline !== undefined && time === undefined) {
    throw new UsageError(`--deadline is ${deadline}; write a day, 2026-03-01, or a time, 2026-03-01T18:00`);
  }
  const extensions = (flags.extension ?? []).map((typed): Extension => {
    const [, learner = "", until = ""] = /^(.+)=(.+)$/.exec(typed) ?? [];
    const extended = deadlineOf(until);
    if (extended === undefined)
      throw new UsageError(`--extension is ${typed}; write a learner and a day or time: "Ada Lovelace=2026-03-08"`);
    return { learner: learner.trim(), deadline: extended };
  });
  const roster = await rosterFrom(flags, cwd);
  const folder = resolve(cwd, out);
  try {
    const marks = await allMarks(folder);
    const ids = library.exerciseIds(root);
    const corrections = await readCorrections(join(folder, correctionsFile), ids, roster?.people);
    return {
      marks,
      corrections,
      extensions,
      ...(roster && { roster }),
      ...(time === undefined ? {} : { deadline: time }),
    };
  } catch (error) {
    throw new UsageError(wordsOf(error));
  }
}

const wordsOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Reads the roster. Groups come from `--groups` if given, otherwise from the roster. */
async function rosterFrom({ roster, groups }: TeachersFlags, cwd: string): Promise<Roster | undefined> {
  const { readRoster, withGroups } = await import("../../grade/roster/people");
  const read = async (flag: string, file: string): Promise<Roster> => {
    try {
      return readRoster(await readFile(resolve(cwd, file)));
    } catch (error) {
      throw new UsageError(`${flag} ${file}: ${wordsOf(error)}`);
    }
  };
  const own = roster === undefined ? undefined : await read("--roster", roster);
  if (groups === undefined) return own;
  const others = await read("--groups", groups);
  if (others.people.every(({ group }) => group === undefined))
    throw new UsageError(`--groups ${groups}: it has no column group`);
  try {
    const base = own ?? others;
    return { ...base, people: withGroups(base.people, others.people) };
  } catch (error) {
    throw new UsageError(`--groups ${groups}: ${wordsOf(error)}`);
  }
}
