/** Publishes the whole course for a week of our plan, and finds what has leaked into a folder. */
import { readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { readFindableAnswers } from "../../../app/course/plan/findable-answers";
import { commandLine } from "../../programs/cli/fakes";
import { finderOf, type Finding } from "./find-withheld";
import { planAt, textsAt } from "./withheld-texts";

export const repository = join(import.meta.dirname, "../../..");
export const recordsPath = "app/course/released-chapters.json";
export const records = readFileSync(join(repository, recordsPath));
export const findable = readFindableAnswers(repository);

/** The files in which each place of findable.json may have an answer. No other file may, whatever the exercise. */
export const filesOfPlace: Readonly<Record<string, RegExp>> = {
  "the library": /^lib\/|^parts\/(?:cells|library|protocols|incidents|chunk|one-file)-/,
  "the checks": /^test\/exercises\/|^parts\/exercises-/,
  "a run in the chapter": /^notebooks\/|^(?:parts\/)?\d\d-/,
  "the chapter's code": /^notebooks\/|^(?:parts\/)?\d\d-|released-chapters/,
};

function findersAt(week: number) {
  const { solutions, chapters, stubs, lessons } = textsAt(week);
  return [finderOf(solutions, stubs), finderOf(chapters, [...stubs, ...lessons])];
}

const findersByWeek = new Map<number, ReturnType<typeof findersAt>>();

export function leaksIn(folder: string, week: number): readonly Finding[] {
  const isAdmitted = ({ name, path }: Finding): boolean =>
    Object.entries(findable).some(([place, ids]) => ids.includes(name) && filesOfPlace[place]!.test(path));
  return findersByWeek
    .getOrInsertComputed(week, findersAt)
    .flatMap((find) => find(folder))
    .filter((finding) => !isAdmitted(finding));
}

/** The whole course, with a course.json of its own. */
export function teachersCourse() {
  const { root, type } = commandLine();
  const folders = ["app", "docs", "exercises", "lib", "node_modules", "notebooks", "solutions", "test"];
  for (const name of [...folders, "CHANGELOG.md", "CONTRIBUTING.md", "README.md", "package.json", "tsconfig.json"]) {
    rmSync(join(root, name), { recursive: true, force: true });
    symlinkSync(join(repository, name), join(root, name));
  }
  const publish = async (week: number, ...command: string[]): Promise<void> => {
    writeFileSync(join(root, "course.json"), JSON.stringify(planAt(week)));
    expect(await type(...command)).toMatchObject({ exitCode: 0 });
  };
  return { root, publish };
}

/** Backwards, so that each build must also take back what the one before has published. */
export const weeks = [12, 6, 1];
export const leakedNamesIn = (folder: string): readonly string[] => leaksIn(folder, 1).map(({ name }) => name);
export const oldLeaks = expect.arrayContaining(["05-two-generals, cell summary-code", "13-paxos"]);
