/** The course works on conda-forge's Node 26, which is built without Temporal, as Homebrew's is. */
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { needs } from "../../support/needs";
import { copySampleChapters } from "../../support/sample-course";
import { repository, run, temporaryFolder } from "../packages/support";

const prefix = join(homedir(), ".cache/distlab-conda-node");
const node = join(prefix, "bin/node");
const hasMicromamba = spawnSync("micromamba", ["--version"]).status === 0;
const course = temporaryFolder();
const [chapter, exercise] = ["01-why-distribute", "01-why-distribute/two-servers"];

/** What the command prints. It must exit with 0. */
function distlab(line: string): string {
  const env = { ...process.env, PATH: `${join(prefix, "bin")}${delimiter}${process.env["PATH"]}` };
  const args = ["app/bin/distlab.mjs", ...line.split(" ")];
  const { status, stdout, stderr } = spawnSync(node, args, { cwd: course, env, encoding: "utf8" });
  expect(status, stdout + stderr).toBe(0);
  return stdout + stderr;
}

describe("on conda-forge's Node", needs("micromamba", hasMicromamba || existsSync(node)), () => {
  beforeAll(() => {
    if (!existsSync(node))
      run(
        course,
        "micromamba",
        "create",
        "--yes",
        "--prefix",
        prefix,
        "--override-channels",
        "--channel",
        "conda-forge",
        "nodejs=26",
      );
    // Without app/bin/build.mjs, the copy counts as built.
    const programs = [
      "package.json",
      "app/bin/distlab.mjs",
      "app/bin/setup.mjs",
      "app/classroom/inside.ts",
      "app/dist",
      "lib",
    ];
    for (const path of [...programs, `solutions/${exercise}.ts`])
      cpSync(join(repository, path), join(course, path), { recursive: true });
    symlinkSync(join(repository, "node_modules"), join(course, "node_modules"));
    copySampleChapters(course, [chapter]);
  });

  test("a teacher plans a week, grades it with an extension, and hands it out", () => {
    const weeks = [{ title: "Two servers", handIn: [exercise], due: "2020-07-01T18:00", publish: "solutions" }];
    writeFileSync(
      join(course, "course.json"),
      JSON.stringify({ version: 2, title: "CS 417", timeZone: "Europe/Berlin", weeks }),
    );
    writeFileSync(join(course, "times.csv"), "name,submitted at\nAda,2020-07-02 09:00\nBen,2020-07-01T16:05Z\n");
    for (const name of ["Ada", "Ben"])
      cpSync(join(course, `solutions/${exercise}.ts`), join(course, `submissions/${name}/two-servers.ts`));
    expect(distlab("course")).toContain("due 2020-07-01T18:00");
    distlab("grade submissions --week 1 --roster times.csv --extension Ada=2100-01-08 --allow-weak-sandbox");
    const { submissions } = JSON.parse(readFileSync(join(course, "reports/week-1/results.json"), "utf8"));
    expect(submissions.map(({ score, late }: { score: number; late?: string }) => [score, late])).toEqual([
      [3, undefined],
      [3, "5 min"],
    ]);
    expect(readFileSync(join(course, "course.json"), "utf8")).toContain('"extendedUntil": "2100-01-08"');
    expect(distlab("handout --out class --dry-run")).toContain("The solutions of week 1 are withheld until 2100-01-08");
  });

  test("an answer is checked", () => {
    expect(distlab(`check ${exercise} --solutions`)).toContain("3 of 3");
  });

  test("a chapter runs", () => {
    expect(distlab(`run ${chapter}`)).toContain(chapter);
  });
});
