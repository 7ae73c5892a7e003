/** Nothing that our plan withholds is anywhere in a site or a handout, except the answers that the manual admits. */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { grading } from "distlab";
import { expect, test } from "vitest";
import { readFindableAnswers } from "../../../app/course/plan/findable-answers";
import { replaceHandoutFiles } from "../../../app/work/disk/handout-files";
import { commandLine } from "../../programs/cli/fakes";
import { findWithheld, type Finding } from "./find-withheld";
import { planAt, textsAt } from "./withheld-texts";

const repository = join(import.meta.dirname, "../../..");
const recordsPath = "app/course/released-chapters.json";
const records = readFileSync(join(repository, recordsPath));
const findable = readFindableAnswers(repository);

/** The files in which each place of findable.json may have an answer. No other file may, whatever the exercise. */
const filesOfPlace: Readonly<Record<string, RegExp>> = {
  "the library": /^lib\/|^parts\/(?:cells|library|protocols|incidents|chunk|one-file)-/,
  "the checks": /^test\/exercises\/|^parts\/exercises-/,
  "a run in the chapter": /^notebooks\/|^(?:parts\/)?\d\d-/,
  "the chapter's code": /^notebooks\/|^(?:parts\/)?\d\d-|released-chapters/,
};

function leaksIn(folder: string, week: number): readonly Finding[] {
  const { solutions, chapters, stubs, lessons } = textsAt(week);
  const isAdmitted = ({ name, path }: Finding): boolean =>
    Object.entries(findable).some(([place, ids]) => ids.includes(name) && filesOfPlace[place]!.test(path));
  return [...findWithheld(folder, solutions, stubs), ...findWithheld(folder, chapters, [...stubs, ...lessons])].filter(
    (finding) => !isAdmitted(finding),
  );
}

/** The whole course, with a course.json of its own. */
function teachersCourse() {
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

test("the manual names each place where an answer can be found", { tags: "sample" }, () => {
  const [paragraph] = /\*\*Learners can still find\*\*.*/.exec(
    readFileSync(join(repository, "docs/instructor.md"), "utf8"),
  )!;
  expect(Object.keys(findable)).toEqual(Object.keys(filesOfPlace));
  expect(Object.keys(findable).filter((place) => !paragraph.includes(`in ${place}`))).toEqual([]);
  expect(grading.exerciseIds(repository)).toEqual(expect.arrayContaining(Object.values(findable).flat()));
});

/** Backwards, so that each build must also take back what the one before has published. */
const weeks = [12, 6, 1];
const leakedNamesIn = (folder: string): readonly string[] => leaksIn(folder, 1).map(({ name }) => name);
const oldLeaks = expect.arrayContaining(["05-two-generals, cell summary-code", "13-paxos"]);

test(
  "a handout has nothing that is withheld, also in a folder with the records of 0.13.0",
  { tags: "sample" },
  async () => {
    const { root, publish } = teachersCourse();
    const out = join(root, "class");
    await replaceHandoutFiles(out, [{ path: recordsPath, bytes: records, mode: 0o644 }], undefined, false);
    expect(leakedNamesIn(out)).toEqual(oldLeaks);
    for (const week of weeks) {
      await publish(week, "handout", "--out", out);
      expect(leaksIn(out, week), `week ${week}`).toEqual([]);
    }
  },
);

test("nor has a single file, or nbgrader's source", { tags: "sample" }, async () => {
  const { root, publish } = teachersCourse();
  await publish(1, "site", "--one-file", "02", "--out", "out");
  await publish(1, "nbgrader", "--solutions", "--out", "assignments");
  cpSync(join(root, "assignments/source"), join(root, "out/source"), { recursive: true });
  expect(readdirSync(join(root, "out/source"))).toContain("02-eight-fallacies");
  const ofLibrary = new Set(findable["the library"]);
  expect(leaksIn(join(root, "out"), 1).filter(({ name }) => !ofLibrary.has(name))).toEqual([]);
  expect(leakedNamesIn(join(root, "assignments/submitted"))).toContain("02-eight-fallacies/pay-the-staff");
});

test("nor has a site, also in a folder with the parts of 0.13.0", { timeout: 30 * 60_000 }, async () => {
  const { root, publish } = teachersCourse();
  const out = join(root, "site");
  mkdirSync(join(out, "parts"), { recursive: true });
  writeFileSync(join(out, "index.html"), '<meta name="distlab-site" content="parts/list-0123456789.json" />');
  writeFileSync(join(out, "parts/one-file-0123456789.html"), gzipSync(records).toString("base64"));
  expect(leakedNamesIn(out)).toEqual(oldLeaks);
  writeFileSync(join(out, "parts/records-13-paxos-OOVFVI5N.js"), records);
  for (const week of weeks) {
    await publish(week, "site", "--out", out);
    expect(leaksIn(out, week), `week ${week}`).toEqual([]);
  }
});
