/** More generated programs mean the same in the simulator, the checker and the grader's realm. */
import { test } from "vitest";
import { withTimeLimit } from "../../../lib/course/grading/realm/realm";
import { compare } from "./one-meaning";

test("200 more", () => {
  for (let seed = 31; seed < 231; seed += 50) withTimeLimit(150_000, () => compare(seed, 50));
});
