/** A batch that is graded alone and then beside four busy processes, gets the same points each time. */
import { expect, test } from "vitest";
import { gradedUnderLoad } from "../grading/class/under-load";

const exercises = [
  "05-two-generals/find-disagreement",
  "10-cap/ap-register",
  "11-quorums/abd-register",
  "13-paxos/acceptor",
  "20-capstone/replicated-shard",
];

test("alone and beside four busy processes", async () => {
  const alone = await gradedUnderLoad({ exercises, mutants: 6, busy: 0 });
  expect(await gradedUnderLoad({ exercises, mutants: 6, busy: 4 })).toEqual(alone);
});
