/** Reads the teacher's inputs to `distlab grade`: class lists, groups, extensions, manual marks and corrections. */
import { readFile } from "node:fs/promises";
import { basename, join, relative, resolve } from "node:path";
import { messageOf } from "../../../lib/base/text/error-message";
import type { Extension } from "../../classroom/roster/extensions";
import type { TeacherInputs } from "../../classroom/roster/teacher-inputs";
import type { Roster } from "../../classroom/roster/people";
import { formatTime, readDeadline } from "../../course/times/times";
import type { Context } from "../context";
import { UsageError } from "../errors";

/** The paths of CSV files. */
interface ClassLists {
  /** The assignment's own class list, which may have times and grades. */
  readonly roster?: string | undefined;
  /** Says who submits together. */
  readonly groups?: string | undefined;
  /** The two lists that course.json names. */
  readonly termRoster?: string | undefined;
  readonly termGroups?: string | undefined;
  /** The zone of the times in `roster` that name none. */
  readonly timeZone?: string;
}

export interface InputSources extends ClassLists {
  /** The reports' folder, which also holds the extensions, manual marks and corrections. */
  readonly folder: string;
  readonly timeZone: string;
  readonly deadline: number | undefined;
  /** The values of `--extension`, in this command and in the one that wrote the last reports. */
  readonly extensions: readonly string[];
  readonly formerExtensions: readonly string[];
}

/** @throws UsageError that names the flag */
export function deadlineArgument(flag: string, text: string, timeZone: string): number {
  try {
    return readDeadline(text, timeZone);
  } catch (error) {
    throw new UsageError(`${flag}: ${messageOf(error)}`);
  }
}

function extensionArgument(arg: string, timeZone: string): Extension {
  const [, learner = "", until = ""] = /^(.+)=(.+)$/.exec(arg) ?? [];
  if (learner.trim() === "")
    throw new UsageError(`--extension is ${arg}; write a learner and a day or time: "Ada Lovelace=2026-03-08"`);
  return { learner: learner.trim(), deadline: deadlineArgument("--extension", until, timeZone) };
}

/** Reads all inputs before grading starts, so that a mistake in one is reported at once. */
export async function readTeacherInputs(sources: InputSources, { cwd, root }: Context): Promise<TeacherInputs> {
  const { folder, timeZone, deadline } = sources;
  const { allMarks } = await import("../../classroom/roster/manual-marks");
  const { lastExtensions, readExtensions } = await import("../../classroom/roster/extensions");
  const { createPersonFinder, unreadTimesIn } = await import("../../classroom/roster/people");
  const { correctionsFile, readCorrections } = await import("../../classroom/roster/owner-corrections");
  const { withEarlierCorrections } = await import("../../classroom/roster/earlier-corrections");
  const { grading } = await import("distlab");
  const roster = await loadRoster(sources, cwd);
  // Without a deadline, no mark depends on the times.
  if (roster?.timeFault !== undefined && deadline !== undefined)
    throw new UsageError(`${relative(cwd, sources.roster ?? sources.groups!)}, ${roster.timeFault}`);
  const heading = roster && sources.roster !== undefined && deadline !== undefined ? unreadTimesIn(roster) : undefined;
  if (heading !== undefined)
    throw new UsageError(
      `${relative(cwd, sources.roster!)} has times under "${heading}", which is not a known heading`,
      'If they say when work was handed in, change the heading to "submitted at". Otherwise delete the column.',
    );
  const { find } = createPersonFinder(roster?.people ?? []);
  const keyOf = ({ learner }: Extension): unknown => (find(learner).length === 1 ? find(learner)[0] : learner);
  try {
    const written = await readExtensions(folder, timeZone);
    const known = [...written, ...sources.formerExtensions.map((arg) => extensionArgument(arg, timeZone))];
    // A command that is run again adds no row.
    const given = lastExtensions(
      sources.extensions.map((arg) => extensionArgument(arg, timeZone)),
      keyOf,
    ).filter((one) => known.findLast((row) => keyOf(row) === keyOf(one))?.deadline !== one.deadline);
    const early = given.find((one) => one.deadline < (deadline ?? 0));
    if (early !== undefined)
      throw new Error(
        `--extension gives ${early.learner} until ${formatTime(early.deadline, timeZone)}, which is before the deadline, ${formatTime(deadline!, timeZone)}`,
      );
    const extensions = [...known, ...given];
    const marks = await allMarks(folder);
    const ids = grading.exerciseIds(root);
    const own = await readCorrections(join(folder, correctionsFile), ids, roster?.people);
    const corrections = roster ? await withEarlierCorrections(own, folder, ids, roster.people) : own;
    return {
      marks,
      corrections,
      extensions,
      newExtensions: extensions.slice(written.length),
      timeZone,
      ...(roster && { roster }),
      ...(deadline !== undefined && { deadline }),
    };
  } catch (error) {
    throw new UsageError(messageOf(error));
  }
}

/** Reads the class lists, and joins them. Groups come from a list of groups if there is one, otherwise from a roster. */
export async function loadRoster(lists: ClassLists, cwd: string): Promise<Roster | undefined> {
  const { readRoster, remarksOnSharedIds, unusedPartsOfRoster, withGroups } =
    await import("../../classroom/roster/people");
  const { remarksOnUnused, unusedPartsOf } = await import("../../classroom/roster/table");
  const { asTermList, withTermList } = await import("../../classroom/roster/term-list");
  const labels = {
    roster: "--roster",
    groups: "--groups",
    termRoster: 'course.json, "roster"',
    termGroups: 'course.json, "groups"',
  };
  type List = keyof typeof labels;
  const pathOf = (list: List): string => resolve(cwd, lists[list]!);
  const refusal = (list: List, error: unknown): UsageError =>
    new UsageError(`${labels[list]} ${relative(cwd, pathOf(list))}: ${messageOf(error)}`);
  const read = async (list: List): Promise<Roster | undefined> => {
    if (lists[list] === undefined) return undefined;
    try {
      const roster = readRoster(await readFile(pathOf(list)), lists.timeZone);
      const name = basename(pathOf(list));
      const { table, timeFault } = roster;
      const isOfTerm = list === "termRoster" || list === "termGroups";
      // The term's list is known to have columns that grading does not need.
      const unused = isOfTerm
        ? unusedPartsOf(table, [...(table.cells[table.headerIndex] ?? []).keys()])
        : [...unusedPartsOfRoster(roster), ...(timeFault === undefined ? [] : [`the times, because of ${timeFault}`])];
      const withRemarks = {
        ...roster,
        remarks: [...remarksOnUnused(name, unused), ...remarksOnSharedIds(name, roster)],
      };
      return isOfTerm ? asTermList(withRemarks) : withRemarks;
    } catch (error) {
      throw refusal(list, error);
    }
  };
  const grouped = async (roster: Roster | undefined, list: List): Promise<Roster | undefined> => {
    const groups = await read(list);
    if (groups === undefined) return roster;
    try {
      if (groups.people.every(({ group }) => group === undefined)) throw new Error("it has no column group");
      const base = roster ?? groups;
      const remarks = [...(roster?.remarks ?? []), ...(groups.remarks ?? [])];
      return { ...base, remarks, people: withGroups(base.people, groups.people) };
    } catch (error) {
      throw refusal(list, error);
    }
  };
  const week = await read("roster");
  const term = await read("termRoster");
  if (week === undefined || term === undefined)
    return await grouped(await grouped(week ?? term, "termGroups"), "groups");
  // The term's groups may name a learner who has left, and is missing from the week's list.
  return await grouped(withTermList(week, (await grouped(term, "termGroups"))!), "groups");
}
