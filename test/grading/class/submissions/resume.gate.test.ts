/** A batch that an earlier version began is resumed: each sample is a result as that version wrote it. */
import { gradeBatch, makeJudge } from "../shared-judges";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeReports } from "../../../../app/classroom/reports/write";
import { findSandbox } from "../../../../app/classroom/sandbox";
import { digest } from "../../../../app/work/disk/files";
import { exerciseFiles } from "../../../../lib/course/grading/loader";
import { schemaFaults } from "../formats/schemas";
import { half, handedIn, id, root } from "./class";

const samples = ["stored/Bob.json", "../../../formats/4/graded.json", "../../../formats/7/graded.json"];

test.each(samples)("%s is taken as it is, and every report can be made of it", async (sample) => {
  const out = mkdtempSync(join(tmpdir(), "distlab-resume-"));
  onTestFinished(() => rmSync(out, { recursive: true, force: true }));
  const stored = readFileSync(join(import.meta.dirname, sample), "utf8");
  const { result } = JSON.parse(stored) as { result: { milliseconds: number; exercises: object[] } };
  // What a result depends on, as the earlier version reckoned it; the checks are today's.
  const judge = await makeJudge(root, exerciseFiles(root, id).checks, out);
  const parts = ["Bob", findSandbox(out).level, "", "{}", id, judge.version, digest(half)];
  mkdirSync(join(out, "results"));
  writeFileSync(join(out, "results/Bob.json"), JSON.stringify({ version: digest(parts.join("\n")), result }));

  const paths = [handedIn({ "Bob/find-disagreement.ts": half })];
  const batch = await gradeBatch({
    root,
    paths,
    out,
    jobs: 1,
    resume: true,
    allowWeakSandbox: true,
    mutantsOf: () => out,
  });
  const exercises = result.exercises.map((exercise) => ({ ...exercise, form: "plain" }));
  expect(batch.results).toEqual([{ ...result, exercises, remarks: [], handedIn: undefined }]);
  await writeReports(out, batch, {}, new Date(0));
  const report = (name: string): string => readFileSync(join(out, name), "utf8");
  expect(schemaFaults("results", JSON.parse(report("results.json")))).toEqual([]);
  expect(report("scores.csv")).toContain("Bob,5,11,");
});

test("a score that changes when an answer is judged again is named, old and new", async () => {
  const out = mkdtempSync(join(tmpdir(), "distlab-resume-"));
  onTestFinished(() => rmSync(out, { recursive: true, force: true }));
  const stored = readFileSync(join(import.meta.dirname, samples[1]!), "utf8").replaceAll(
    /"score": ?5\b/g,
    '"score": 9',
  );
  mkdirSync(join(out, "results"));
  writeFileSync(join(out, "results/Bob.json"), stored);
  const paths = [handedIn({ "Bob/find-disagreement.ts": half })];
  const { remarks } = await gradeBatch({
    root,
    paths,
    out,
    jobs: 1,
    resume: true,
    allowWeakSandbox: true,
    mutantsOf: () => out,
  });
  expect(remarks).toContain(`Bob: the score of ${id} has changed from 9 of 11 to 5 of 11`);
});
