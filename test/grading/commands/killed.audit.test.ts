/** A batch that ends with `kill -9` is resumed: nothing is lost, nothing judged twice. 200 learners are in test/search/. */
import { expect, test } from "vitest";
import { killedAndResumed } from "../class/killed";

test("after kill -9, the rest of a class is graded", async () => {
  const { expected, scores, perfect, finishedBefore, judgedTwice } = await killedAndResumed(8, 3);
  expect(scores).toEqual(expected);
  expect(perfect).toBe(6);
  expect([finishedBefore >= 3, finishedBefore < 8, judgedTwice]).toEqual([true, true, 0]);
});
