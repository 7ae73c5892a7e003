/** The grader for Classroom 50, started as its runner does: by Python, in a learner's repository. */
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { classroom50Files } from "../../../app/classroom/portable/classroom50";
import { exerciseIds } from "../../../lib/course/grading/loader";
import { schemaFaults } from "../../grading/class/formats/schemas";
import { half, id, root } from "../../grading/class/submissions/class";

test("a repository gets its score and its feedback", async () => {
  const folder = mkdtempSync(join(tmpdir(), "distlab-classroom50-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const write = (path: string, bytes: string | Uint8Array): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  };
  const files = await classroom50Files(root, [id], undefined, exerciseIds(root));
  // The service allows 10 MB. The rest is room for a teacher's own exercises.
  expect(files.find(({ name }) => name === "grader.zip")!.bytes.length).toBeLessThan(9_500_000);
  for (const { name, bytes } of files) write(`bundle/${name}`, bytes);
  write(`repository/exercises/${id}.ts`, half);
  write("repository/.github/workflows/autograde.yaml", "on: push");
  write("repository/bob/notes.md", "Bob helped.");
  // As on Ubuntu 26.04, this sudo keeps only the variables that are named, and ignores -E. It changes no user.
  write(
    "bin/sudo",
    `#!/usr/bin/env python3
import os, sys
args, kept = sys.argv[1:], ["PATH", "HOME"]
while args[0].startswith("-"):
    kept += args.pop(0).partition("--preserve-env=")[2].split(",")
os.execvpe(args[0], args, {name: os.environ[name] for name in kept if name in os.environ})
`,
  );
  chmodSync(join(folder, "bin/sudo"), 0o755);
  const link = "https://github.com/ds/a1-ann";
  const env = {
    ...process.env,
    PATH: `${join(folder, "bin")}${delimiter}${process.env["PATH"]}`,
    CLASSROOM: "ds",
    ASSIGNMENT: "a1",
    ASSIGNMENT_TYPE: "individual",
    OWNER: "ann",
    SUBMISSION_TAG: "submit/1",
    COMMIT_URL: `${link}/commit/1`,
    RELEASE_URL: `${link}/releases/1`,
  };
  const cwd = join(folder, "repository");
  const ran = spawnSync("python3", [join(folder, "bundle/autograder.py")], { cwd, env, encoding: "utf8" });
  expect([ran.status, ran.stderr]).toEqual([0, expect.stringContaining("5 of 11")]);
  const result = JSON.parse(readFileSync(join(cwd, "result.json"), "utf8")) as object;
  expect(schemaFaults("classroom50", result)).toEqual([]);
  expect(result).toMatchObject({
    classroom: "ds",
    submission: "submit/1",
    owner: "ann",
    assignment_type: "individual",
    score: 5,
    "max-score": 11,
  });
  expect(readFileSync(join(cwd, "release-body.md"), "utf8")).toContain("5 of 11 points");
  // The workflow for others runs the same program.
  const workflow = parse(String(files.find(({ name }) => name === "workflow.yml")!.bytes)) as {
    jobs: { grade: { steps: { run?: string }[] } };
  };
  expect(workflow.jobs.grade.steps.map(({ run }) => run)).toContain("python3 .github/distlab/autograder.py");
});
