/** `npx vitest exercises/…` with each kind of exercise, on a screen, in watch mode and in a handout. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { realpathSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readMutants } from "../../../app/course/mutants/read";
import { writeHandout } from "../../../app/classroom/portable/handout";
import { readPublication } from "../../../app/course/read-publication";
import { heightOf } from "../../../lib/course/grading/feedback/fit-to-terminal";
import { half, handedIn, id, right, root, write } from "../class/submissions/class";
import { environment, expectAgreement, fileOf, pointsIn, run, solutionOf, vitest } from "./answers-as-tests";

const mistakeOf = (exercise: string): string => readMutants(root, exercise).mutants[0]!.source;

test.for([
  { what: "solution", answerTo: solutionOf, passes: true },
  { what: "first wrong answer", answerTo: mistakeOf, passes: false },
])("they agree on the $what of each kind of exercise without stages", ({ answerTo, passes }) => {
  const ids = [
    "01-why-distribute/scalability-knee",
    "01-why-distribute/two-servers",
    "02-eight-fallacies/pay-the-staff",
    "05-two-generals/idempotent-receiver",
    "12-leader-election/split-brain",
  ];
  const results = expectAgreement(Object.fromEntries(ids.map((one) => [one, answerTo(one)])));
  expect(results.filter(({ passed }) => passed !== passes).map((result) => result.id)).toEqual([]);
});

test.for([
  ["story", "app/bin/test.mjs", "What your code does to its users"],
  ["type error", vitest, "TypeScript finds a mistake"],
] as const)("the %s is printed once, and stays on a screen of 40 rows", ([what, program, title]) => {
  const acceptor = "13-paxos/acceptor";
  const answer = what === "story" ? mistakeOf(acceptor) : solutionOf(acceptor).replaceAll(".promised =", ".promise =");
  const command = `"${process.execPath}" ${program} ${fileOf(acceptor)} 2>&1`;
  const env = environment(handedIn({ [fileOf(acceptor)]: answer }));
  const { stdout } = spawnSync(command, { shell: true, cwd: root, env, encoding: "utf8" });
  const [, ...afterTitle] = stdout.split(title);
  expect(afterTitle, stdout).toHaveLength(1);
  expect(heightOf(afterTitle)).toBeLessThanOrEqual(38);
  expect(stdout).not.toContain("Failed Tests");
});

test("watch mode judges the learner's copy again when it is saved", async () => {
  const home = handedIn({ [fileOf(id)]: half });
  const child = spawn(process.execPath, [vitest, "watch", fileOf(id)], { cwd: root, env: environment(home) });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  try {
    await expect.poll(() => output).toContain("for file changes");
    write(home, { [fileOf(id)]: Buffer.from(right) });
    await expect.poll(() => output).toContain("11 of 11 points");
  } finally {
    if (child.kill()) await once(child, "exit");
  }
});

test("in a handout, npm test judges an answer, beside a learner's test that imports it", async () => {
  const handout = realpathSync(handedIn({}));
  await writeHandout(root, handout, readPublication(root));
  // Without its build script, a course uses the build that it has.
  for (const path of ["app/bin/build.mjs", "lib"]) rmSync(join(handout, path), { recursive: true });
  for (const path of ["node_modules", "lib", "app/dist"])
    symlinkSync(join(root, path), join(handout, path), "junction");
  write(handout, {
    [fileOf(id)]: `${right}\nexport const mine = 7;`,
    "test/mine.test.ts": `import { expect, test } from "vitest"; import { mine } from "../exercises/${id}";
      test("mine", () => expect(mine).toBe(7));`,
  });
  const { stdout, stderr } = run("", ["app/bin/test.mjs", fileOf(id), "mine"], handout);
  expect(stdout + stderr).toMatch(/Test Files +2 passed \(2\)/);
  expect(pointsIn(handout)).toEqual({ [id]: 11 });
});
