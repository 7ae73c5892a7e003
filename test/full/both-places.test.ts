/** All solutions, and a hundred wrong answers, get the same in a browser's tab as in the terminal, check by check. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { HeadlessKernel } from "../../app/browser-kernel/headless";
import { answersOf, grading, inTab, inTerminal, openTab, root } from "../browser/both-places";

let kernel: HeadlessKernel;
beforeAll(async () => {
  kernel = await openTab();
});
afterAll(() => kernel.shutdown());

const withoutStages = grading.exerciseIds(root).filter((id) => grading.loadExercise(root, id).stages === undefined);

test.each(answersOf(withoutStages, 100, 1))("$id: $name", async (answer) => {
  expect(await inTab(kernel, answer)).toEqual(await inTerminal(answer));
});
