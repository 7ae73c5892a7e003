/** One short notebook from end to end, for `npm test`. */
import { expect, test } from "vitest";
import { runDistlab } from "../notebooks/runs/run-distlab";

test("distlab run compiles a short answer, runs it in the kernel, and gets its stored outputs", async () => {
  const { isOk, text } = await runDistlab("run", "q-canary", "--check");
  expect([isOk, text]).toEqual([true, expect.stringContaining("q-canary")]);
});
