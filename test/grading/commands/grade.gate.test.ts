/** `distlab grade` from end to end: a teacher grades a class, settles what is unclear, and grades again. */
import { commandLine } from "../class/shared-judges";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { half, id, right, root as course, write } from "../class/submissions/class";

vi.stubEnv("TZ", "Europe/Berlin");
afterAll(() => void vi.unstubAllEnvs());

test("the class list, groups, deadlines, corrections and assistants' points all reach the reports", async () => {
  const { root, type } = commandLine({ course });
  const other = "05-two-generals/idempotent-receiver";
  const solution = readFileSync(join(course, `solutions/${other}.ts`), "utf8");
  write(root, {
    [`in/monday/Lovelace/${id}.ts`]: half,
    [`in/monday/Lovelace/${other}.ts`]: solution,
    "in/monday/Lovelace/timestamp.txt": "2023-11-14 22:13:20 UTC",
    "in/monday/Bob Ross/timestamp.txt": "2023-11-14 22:13:20 UTC",
    [`in/monday/Bob Ross/${id}.ts`]: right,
    "in/owl/final2.md": solution,
    "class.csv": [
      "Student;ID;Section;Quiz (1);Lab (2)",
      "Points Possible;;;5;100",
      ...["Ada Lovelace;a1", "Bob Ross;b2", "Cy Young;c3", "Dan Brown;d4", "Eve Adams;e5"].map((row) => `${row};A;;`),
    ].join("\n"),
    "groups.csv": "name,group\nBob Ross,Red\nCy Young,Red\nDan Brown,\n",
  });
  const report = (name: string): string => readFileSync(join(root, "out", name), "utf8").replaceAll(/[\r\uFEFF]/g, "");
  const command =
    `grade in --out out --exercise ${id} ${other} --jobs 1 --allow-weak-sandbox --roster class.csv --groups groups.csv ` +
    "--assignment Lab --assistants Ana Ben --deadline 2023-11-14T22:00 --extension Red=2023-11-14 --extension a1=2023-11-14T23:00";
  const grade = async (flags: string[], reports: string[], expectedCode: number): Promise<string> => {
    const { exitCode, out, error } = await type(...command.split(" "), ...flags);
    expect(exitCode, error).toBe(expectedCode);
    const { level, description } = JSON.parse(report("results.json")).sandbox;
    return [error + out, ...reports.map((name) => `${name}:\n${report(name)}`)]
      .join("\n")
      .replace(/graded in .+?;/, "graded in TIME;")
      .replace(description, "DESCRIPTION")
      .replaceAll(level, "LEVEL");
  };
  await expect(await grade([], ["corrections.csv", "by-hand-Ana.csv", "by-hand-Ben.csv"], 1)).toMatchFileSnapshot(
    "snapshots/graded.txt",
  );
  const mistakes = () => JSON.parse(report("summary.json")).exercises[0].mistakes;
  const before = mistakes();
  expect(before).toContainEqual({ mistake: expect.any(String), learners: ["Lovelace"] });

  write(root, {
    "out/corrections.csv": "found;is\nLovelace;a1\nowl;Dan Brown\nowl/final2.md;idempotent-receiver\n",
    "out/by-hand-Ana.csv": report("by-hand-Ana.csv").replace("Lovelace;;", "Lovelace;1,5;Neat"),
  });
  await expect(await grade(["--resume"], ["scores-spreadsheet.csv", "gradebook.csv"], 0)).toMatchFileSnapshot(
    "snapshots/graded-again.txt",
  );
  expect(mistakes()).toEqual(before);
  expect(report("similar.html").match(/(?<=<h3>)[^<]+/g)).toContainEqual(
    expect.stringMatching(/solution, Ada Lovelace, Dan Brown$/),
  );
  expect(report("similar.html")).not.toContain("Cy Young");
  expect(report("summary.md")).toContain("Very similar to the course");
});

test("equal answers that cannot be compiled each name the learner's own file", async () => {
  const { root, type } = commandLine({ course });
  write(root, { "in/ada.ts": "no program", "in/bob.ts": "no program" });
  const { error } = await type("grade", "in", "--out", "out", "--exercise", id, "--jobs", "1", "--allow-weak-sandbox");
  expect(error).toMatch(/^1\/2 {2}ada {2}0 of 11 .*ada\.ts.*\n2\/2 {2}bob {2}0 of 11 .*bob\.ts.*\n$/);
});
