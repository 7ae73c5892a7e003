/** A large class: 200 submissions of three exercises, interrupted by `kill -9` and resumed. */
import { expect, test } from "vitest";
import { killedAndResumed } from "../grading/class/killed";

test("200 learners are graded once each, although the grader was killed", async () => {
  const { expected, scores, perfect, finishedBefore, judgedTwice, megabytesMost } = await killedAndResumed(200, 60);
  expect([Object.keys(scores).length, perfect]).toEqual([200, 150]);
  expect(scores).toEqual(expected);
  expect([finishedBefore >= 60, judgedTwice]).toEqual([true, 0]);
  expect(megabytesMost).toBeLessThan(1024);
});
