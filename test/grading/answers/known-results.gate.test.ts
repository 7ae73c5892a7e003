/** No command judges what it knows already, and what the build has prepared gives the same values. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { checkAnswer, type CheckParts } from "../../../lib/course/grading/check-answer";
import { builtValuePath, bundleValues } from "../../../lib/course/grading/compiler/bundle";
import { commandLine } from "../../programs/cli/fakes";
import { write } from "../class/submissions/class";
import { grading, root } from "./both-ways";

const id = "07-clocks/lamport";

test("hint uses the stored result of an unchanged answer, and judges a changed one", async () => {
  const { root: home, type } = commandLine({ course: root });
  const throwing = (message: string): string => {
    const functions = grading
      .loadExercise(root, id)
      .exports.map((name) => `export function ${name}() { throw new Error("${message}"); }`);
    return functions.join("\n");
  };
  write(home, { [`exercises/${id}.ts`]: throwing("first mistake") });
  await type("check", id, "--no-types");
  const path = join(home, ".distlab/exercises.json");
  writeFileSync(path, readFileSync(path, "utf8").replaceAll("first mistake", "stored mistake"));
  expect((await type("hint", id)).out).toContain("stored mistake");
  write(home, { [`exercises/${id}.ts`]: throwing("second mistake") });
  expect((await type("hint", id)).out).toContain("second mistake");
});

test("an answer that is too large reaches neither the compiler nor a judge", async () => {
  const step = vi.fn<() => never>();
  const parts: CheckParts = { compile: step, typeFaults: step, judge: step };
  const checks = { id, path: "", text: "" };
  const answer = {
    root,
    path: "lamport.ts",
    source: "x;".repeat(100_000),
    exercise: grading.loadExercise(root, id),
    checks,
  };
  expect((await checkAnswer(parts, answer)).problems).toEqual(["lamport.ts has 200000 bytes; the limit is 131072"]);
  expect(step).not.toHaveBeenCalled();
});

test("a value that the build has not bundled is bundled in the same way when it is needed", async () => {
  expect(await bundleValues(root, ["hash32"])).toEqual([readFileSync(builtValuePath(root, "hash32"), "utf8")]);
});
