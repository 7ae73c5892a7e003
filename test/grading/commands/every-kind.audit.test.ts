/** Each kind of exercise on a site and in the exported graders. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { gradescopeFiles } from "../../../app/classroom/portable/gradescope";
import { KernelClient } from "../../../app/kernel/client/client";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { root } from "../class/submissions/class";
import { answersIn, ids, leaksIn, pointsFor, read, rightAnswer, rows, user } from "./every-kind";

const totalPoints = (): number => rows.reduce((sum, row) => sum + pointsFor(row), 0);

test("without solutions, a site has no passing design", () => {
  const out = join(user().home, "out");
  execFileSync(process.execPath, [join(root, "app/bin/distlab.mjs"), "site", "--no-solutions", "--out", out, "28"]);
  expect(leaksIn(out)).toEqual([]);
});

test("Gradescope's grader gives the same points", () => {
  const { home } = user({ ...answersIn("submission"), "results/results.json": "" });
  // The command would download Node.
  for (const { name, bytes } of gradescopeFiles(root, ids, {
    name: "node/bin/node",
    bytes: readFileSync(process.execPath),
  })) {
    const path = join(home, name === "run_autograder" ? "" : "source", name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, bytes, { mode: 0o755 });
  }
  execFileSync(join(home, "run_autograder"), { stdio: "pipe" });
  expect(JSON.parse(read(home, "results/results.json")).score).toBe(totalPoints());
});

test("Classroom 50's grader gives the same points", async () => {
  const { home, type } = user(answersIn("ann/exercises"));
  expect((await type("classroom50", ...ids, "--out", "out")).exitCode).toBe(0);
  execFileSync("python3", [join(home, "out/autograder.py")], { cwd: join(home, "ann"), stdio: "pipe" });
  expect(JSON.parse(read(home, "ann/result.json")).score).toBe(totalPoints());
});

test("nbgrader's cells give the same points", async () => {
  const { home, type } = user();
  expect((await type("nbgrader", ...ids, "--out", "out")).exitCode).toBe(0);
  const kernel = await KernelClient.start();
  onTestFinished(() => kernel.shutdown());
  for (const row of rows) {
    const chapter = dirname(row.id);
    const { cells } = parseNotebook(read(home, `out/source/${chapter}/${chapter}.ipynb`));
    const graded = cells[cells.findIndex(({ metadata }) => String(metadata["tags"]) === row.id) + 1]!;
    await kernel.execute(rightAnswer(row).replaceAll(/^export /gm, ""));
    const { outputs } = await kernel.execute(String(graded.source));
    expect(outputs.at(-1), row.id).toMatchObject({ data: { "text/plain": String(pointsFor(row)) } });
  }
});
