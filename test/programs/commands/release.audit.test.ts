/** `npm run release` works in a clone of the last commit. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { courseRoot } from "../../../app/course/paths";
import { readRecords, samplesFolder } from "../../../app/tools/release/record-files";
import { versionOf } from "../../../app/tools/release/set-version";

test("a release sets the version, and records the next format", () => {
  const clone = mkdtempSync(join(tmpdir(), "distlab-released-"));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  execFileSync("git", ["clone", "--quiet", courseRoot(), clone], { stdio: "pipe" });
  symlinkSync(join(courseRoot(), "node_modules"), join(clone, "node_modules"), "junction");
  const format = readRecords(clone).releases.length + 1;
  const args = ["app/bin/release.mjs", "99.0.0"];
  execFileSync(process.execPath, args, { cwd: clone, stdio: "pipe" });
  for (const folder of ["", "lib", "app"]) expect(versionOf(join(clone, folder))).toBe("99.0.0");
  expect(readRecords(clone).releases.at(-1)).toMatchObject({ format, version: "99.0.0" });
  expect(readdirSync(samplesFolder(clone, format))).toEqual(
    expect.arrayContaining(["learner", "distlab-work.json", "links.json", "manual.json.gz", "problems.json"]),
  );
});
