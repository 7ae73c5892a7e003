/** `distlab grade` with a class list. The judging, which takes minutes in a class, is tested elsewhere. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { exerciseResult } from "../../../lib/grade/score";
import greeter from "../../grading/hostile/greeter.checks";
import { commandLine } from "./fakes";

const judging = vi.hoisted(() => ({ meanwhile: () => {} }));
vi.mock(import("../../../app/grade/batch"), async (original) => ({
  ...(await original()),
  gradeBatch: async () => {
    judging.meanwhile();
    const exercise = { ...exerciseResult(greeter, []), score: 8 };
    const common = { sandbox: "none", score: 8, maxScore: 10, exercises: [exercise], problems: [], milliseconds: 1 };
    return {
      sandbox: {
        level: "none",
        description: "nothing is judged",
        command: () => ({ file: "", args: [], inherited: [] }),
      },
      results: [{ ...common, learner: "lovelaceada_7" } as const],
      knownMistakes: new Map(),
      remarks: [],
      missing: 0,
      ungraded: [],
      answers: new Map(),
      stubOf: () => "",
      milliseconds: 1,
    } as never;
  },
}));

test("points that a teacher enters while grading runs count, and reach the gradebook", async () => {
  const { root, type } = commandLine();
  const inRoot = (name: string): string => join(root, name);
  writeFileSync(inRoot("handed-in.zip"), "");
  const students = '"Lovelace, Ada",7,00123,ada,A,\n"Young, Cy",9,00125,cy,A,\n';
  const head = "Student,ID,SIS User ID,SIS Login ID,Section,Homework 1 (991)\n    Points Possible,,,,,20\n";
  writeFileSync(inRoot("class.csv"), head + students);
  const grade = () =>
    type("grade", "handed-in.zip", "--out", "reports", "--roster", "class.csv", "--deadline", "2026-03-01");
  expect((await grade()).exitCode).toBe(0);
  const report = (name: string): string => readFileSync(inRoot(`reports/${name}`), "utf8");
  expect(report("by-hand.csv")).toContain("lovelaceada_7,,");
  const marks = "learner,points,comment\r\nlovelaceada_7,1,Well done\r\n00125,4,On paper\r\nzoe,1,\r\n";
  judging.meanwhile = () => writeFileSync(inRoot("reports/by-hand.csv"), marks);
  const { out } = await grade();
  expect(out).toContain("Not used from by-hand.csv: zoe.");
  expect(out).toContain("The deadline was not applied to lovelaceada_7");
  expect(report("gradebook.csv").split("\r\n").slice(2, 4)).toEqual([
    '"Lovelace, Ada",7,00123,ada,A,18',
    '"Young, Cy",9,00125,cy,A,8',
  ]);
  expect(report("by-hand.csv")).toContain("lovelaceada_7,1,Well done");
});
