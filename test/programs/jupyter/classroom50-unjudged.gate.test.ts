/** The script for Classroom 50 hands over no score if the clock ended a check. A stand-in grader writes the reports. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { autograder } from "../../../app/classroom/portable/classroom50";
import { zipOf } from "../../../app/classroom/zip";

test.each([false, true])("unjudged: %s", (unjudged) => {
  const cwd = mkdtempSync(join(tmpdir(), "distlab-classroom-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const grader = `import { mkdirSync, writeFileSync } from "node:fs";
    process.umask(0);
    const out = process.argv[process.argv.indexOf("--out") + 1];
    mkdirSync(out + "/learners/ada", { recursive: true });
    for (const name of ["classroom50.json", "feedback.md"]) writeFileSync(out + "/learners/ada/" + name, "{}");
    writeFileSync(out + "/results.json", JSON.stringify({ submissions: [{ exercises: [{ unjudged: ${unjudged} }] }] }));`;
  const files = [
    { name: "course/app/bin/distlab.mjs", bytes: grader },
    { name: "course/node_modules/@esbuild/linux-x64/bin/esbuild", bytes: "" },
  ];
  writeFileSync(join(cwd, "grader.zip"), zipOf(files));
  writeFileSync(join(cwd, "autograder.py"), autograder(["01-x/a"]));
  const { status, stderr } = spawnSync("python3", ["autograder.py"], { cwd, env: { ...process.env, TMPDIR: cwd } });
  expect([status, existsSync(join(cwd, "result.json")), stderr.includes("has no score")]).toEqual([
    unjudged ? 1 : 0,
    !unjudged,
    unjudged,
  ]);
});
