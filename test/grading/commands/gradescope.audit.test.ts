/** The options of the grader for Gradescope: delayed results, other seeds, and a lab's last stage. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { gradescopeFiles, type GradescopeOptions } from "../../../app/classroom/portable/gradescope";
import { root } from "../class/submissions/class";
import { type Results, files, install, judged, node, store } from "./gradescope-machine";

const receiver = "05-two-generals/idempotent-receiver";

test("results can be delayed, and any text gives other seeds", async () => {
  const failing = readMutant(root, receiver, "last-only").source;
  onTestFinished(() => install(files));
  const testsWith = async (options: GradescopeOptions): Promise<Results["tests"]> => {
    install(gradescopeFiles(root, [receiver], node, undefined, options));
    return (await judged(failing, "idempotent-receiver.ts")).tests;
  };
  const [usual, exam] = [
    await testsWith({}),
    await testsWith({ seedFrom: "Ada's $term", showResults: "after-due-date" }),
  ];
  expect([usual, exam].map((tests) => [...new Set(tests.map(({ visibility }) => visibility))])).toEqual([
    ["visible"],
    ["after_due_date"],
  ]);
  expect(exam.map(({ output }) => output)).not.toEqual(usual.map(({ output }) => output));
});

test("a store is graded up to the stage that the archive was made for", async () => {
  const second = readFileSync(join(root, `solutions/${store}.stage-2.ts`), "utf8");
  expect((await judged(second, "store.ts")).score).toBe(10);
});
