/** An answer gets the same points wherever it is judged: from a file, and from a notebook's cell, which is not strict. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type * as distlab from "distlab";
import { expect, test } from "vitest";
import { answersTo, fromCell, fromFile, grading, isEndless, pointsIn, root } from "./both-ways";

const solution = (id: string): string => readFileSync(join(root, "solutions", `${id}.ts`), "utf8");
const replaced = (id: string, from: string | RegExp, to: string): string => {
  const text = solution(id);
  expect(text).toMatch(from);
  return text.replace(from, to);
};
const acceptor = "13-paxos/acceptor";
const finder = "05-two-generals/find-disagreement";
const first = /(export function findDisagreement\([^{]*\{)/;
const acceptHead = /(export function accept\([^)]*\)[^{]*\{)/;

const cases: readonly (readonly [what: string, id: string, source: () => string, points: "all" | "some" | "none"])[] = [
  ["a right answer", acceptor, () => solution(acceptor), "all"],
  [
    "one that changes a message, and says so",
    acceptor,
    () => replaced(acceptor, acceptHead, "$1 Object.assign(arguments[1], { kind: 'Accepted' });"),
    "some",
  ],
  [
    "one that changes a message by setting a field",
    acceptor,
    () => replaced(acceptor, acceptHead, "$1 arguments[1].kind = 'Accepted';"),
    "some",
  ],
  ["one that throws dice", finder, () => replaced(finder, first, "$1 void Math.random();"), "none"],
  ["one that looks at the clock", finder, () => replaced(finder, first, "$1 void new Date();"), "none"],
  ["one that sets a timer", finder, () => replaced(finder, first, "$1 setTimeout(() => 1, 1);"), "none"],
  [
    "one that prints much, and complains",
    finder,
    () => replaced(finder, first, "$1 for (let at = 0; at < 1000; at++) console.warn(at);"),
    "all",
  ],
];

test.each(cases)("%s", async (_what, id, source, points) => {
  const exercise = grading.loadExercise(root, id);
  const [file, cell] = [await fromFile(exercise, source()), fromCell(exercise, source())];
  const verdict = ({ checks }: distlab.grading.ExerciseResult): unknown =>
    checks.map(({ name, points: earned, message }) => ({ name, earned, message }));
  expect(verdict(cell)).toEqual(verdict(file));
  const { score, maxScore } = file;
  expect(score === maxScore ? "all" : score === 0 ? "none" : "some").toBe(points);
});

test("module.exports, and a declaration without export, count as exports", async () => {
  const exercise = grading.loadExercise(root, finder);
  const plain = solution(finder)
    .replaceAll(/^export (?=function|const)/gm, "")
    .replace(/^import .*$/gm, "");
  const passed = async (source: string): Promise<boolean> => (await fromFile(exercise, source)).passed;
  expect(await passed(plain)).toBe(true);
  expect(await passed(`${plain}\nmodule.exports = { findDisagreement };`)).toBe(true);
});

const chapterOf = (id: string): string => id.slice(0, 2);
const sample = grading
  .exerciseIds(root)
  .filter((id, index, ids) => index === 0 || chapterOf(id) !== chapterOf(ids[index - 1]!))
  .filter((id) => Number(chapterOf(id)) % 4 === 0)
  .filter((id) => grading.loadExercise(root, id).stages === undefined);

/** test/grading/commands/verdicts.audit.test.ts tries each kind of exercise, also under `distlab grade`. */
test.each(sample)("a wrong answer to %s", async (id) => {
  const exercise = grading.loadExercise(root, id);
  let compared = 0;
  for (const { source } of answersTo(id).slice(1)) {
    const file = await fromFile(exercise, source);
    if (isEndless(file)) continue;
    expect(pointsIn(fromCell(exercise, source))).toEqual(pointsIn(file));
    compared += 1;
    break;
  }
  expect(compared).toBe(1);
});
