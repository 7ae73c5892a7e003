/** No command writes anything of an unpublished exam for other people. Every command must have its line in `uses`. */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { unzipSync } from "fflate";
import { expect, test, vi } from "vitest";
import { commands } from "../../../app/cli/commands";
import { kernelFolder } from "../../../app/course/read-publication";
import { notebookOf } from "../../browser/support/course";
import { exercise, smallCourse } from "../../programs/site/small-course";
import { git } from "../../programs/work/term/teacher";
import { root as repository, write } from "../class/submissions/class";

// Node would be downloaded.
vi.mock(import("../../../app/classroom/portable/grader-files"), async (original) => ({
  ...(await original()),
  nodeBinary: () => ({ name: "node/bin/node", bytes: "" }),
}));

/** What it prints or writes stays with the person who has this copy of the course. */
const forItsUser: readonly string[] = [];

/** The arguments with which each command writes for other people, into `out`. */
const uses: Readonly<Record<string, readonly string[]>> = {
  site: ["--out out", "--one-file 05 --out out"],
  handout: ["--out out"],
  sheets: ["lamport-times --problems 1 --out out"],
  grade: ["submissions --week 1 --out out --allow-weak-sandbox"],
  gradescope: ["--out out/grader.zip"],
  classroom50: ["--week 1 --out out"],
  nbgrader: ["--solutions --out out"],
  ...Object.fromEntries(
    "start next list check hint debug solution reset predictions read run new explore seeds cluster course compile update import jupyter doctor"
      .split(" ")
      .map((name) => [name, forItsUser]),
  ),
};

test("every command is listed as writing for other people, or only for its user", () => {
  expect(Object.keys(uses).toSorted()).toEqual(commands.map(({ name }) => name).toSorted());
});

const secret = "ExamInJuly";
const checksOfProposer = readFileSync(join(repository, "test/exercises/13-paxos/proposer.checks.ts"), "utf8");
/** The build is this repository's, and was made with all exercises. This is part of a hint for one that is not published. */
const ofBuild = /[\w ]{40}/.exec(/hints: [^]*/.exec(checksOfProposer)![0])![0];

/** Two exams, one in a later week and one in none, and a key among the checks and in the library. All have `secret`. */
function courseWithExams() {
  const line = smallCourse();
  const { root } = line;
  rmSync(join(root, "lib"), { recursive: true });
  cpSync(join(repository, "lib"), join(root, "lib"), { recursive: true, filter: (path) => !path.endsWith(".map") });
  for (const folder of ["bin", "classroom"]) symlinkSync(join(repository, "app", folder), join(root, "app", folder));
  const code = `export const answer = "${secret}";`;
  for (const id of ["50-exam", "51-resit"]) {
    const cells = [
      { id: "title", type: "markdown" as const, source: `# ${secret}` },
      { id: "code", source: code },
    ];
    const distlab = { id, title: secret, exercises: [{ id: `${id}/question`, title: secret, points: 1 }] };
    write(root, {
      [`notebooks/${id}.ipynb`]: JSON.stringify(notebookOf({ id, distlab, cells })),
      [`test/exercises/${id}/question.checks.ts`]: `import "../shared/exam"; ${code}`,
      ...Object.fromEntries(
        ["exercises", "test/exercises", "solutions"].map((folder) => [`${folder}/${id}/question.ts`, code]),
      ),
    });
  }
  const weeks = [
    { title: "Retries", handIn: [exercise], due: "2020-01-01", publish: "solutions" },
    { title: "Exam", note: secret, handIn: ["50-exam/question"] },
  ];
  write(root, {
    "course.json": JSON.stringify({ version: 2, title: "CS 417", timeZone: "UTC", weeks }),
    "test/exercises/shared/exam.ts": code,
    "lib/key.ts": code,
    "submissions/Ada/idempotent-receiver.ts": readFileSync(join(root, `solutions/${exercise}.ts`), "utf8"),
  });
  return line;
}

/** The paths of the files that have one of the two secrets, also inside archives, and where it is gzipped as base64 in a page. */
function filesWith(path: string, bytes: Buffer): readonly string[] {
  if (path.endsWith(".zip"))
    return Object.entries(unzipSync(bytes)).flatMap(([name, inner]) =>
      filesWith(`${path}/${name}`, Buffer.from(inner)),
    );
  if (path.endsWith(".br")) return filesWith(path.slice(0, -3), brotliDecompressSync(bytes));
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return filesWith(path, gunzipSync(bytes));
  if (bytes.includes(secret) || bytes.includes(ofBuild)) return [path];
  const packed = bytes.toString("latin1").match(/H4sI[A-Za-z0-9+/]{40,}=*/g) ?? [];
  return packed.flatMap((letters) => filesWith(path, Buffer.from(letters, "base64")));
}

const searchFolder = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => statSync(join(folder, path)).isFile())
    .flatMap((path) => filesWith(path, readFileSync(join(folder, path))));

test("nothing that a command writes has the exam, unless the command is given the exam", async () => {
  const { root, type } = courseWithExams();
  const out = join(root, "out");
  git(root, "init", "-q");
  expect(readFileSync(join(root, kernelFolder, "exercises.json"), "utf8")).toContain(ofBuild);
  const run = async (line: string): Promise<void> => {
    rmSync(out, { recursive: true, force: true });
    const { exitCode, error } = await type(...line.split(" "));
    expect([exitCode, existsSync(out)], `${line}\n${error}`).toEqual([0, true]);
  };
  for (const [name, lines] of Object.entries(uses))
    for (const line of lines) {
      await run(`${name} ${line}`);
      expect.soft(searchFolder(out), `${name} ${line}`).toEqual([]);
      // Marks and keys must not reach the repository from which a workflow publishes.
      if (["grade", "sheets"].includes(name)) expect.soft(git(root, "status", "--short", "out"), name).toBe("");
    }
  write(root, {
    "test/exercises/50-exam/question.checks.ts": `import "../shared/exam"; export default { id: "50-exam/question", checks: [] };`,
  });
  await run("gradescope --week 2 --out out/grader.zip");
  expect(searchFolder(out).toSorted()).toEqual(
    ["headers/50-exam.json", "test/exercises/50-exam/question.ts", "test/exercises/shared/exam.ts"].map((path) =>
      join("grader.zip/course", path),
    ),
  );
});
