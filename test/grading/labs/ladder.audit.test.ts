/** The run that a slow leader is shown, and the end of the store's steps. */
import { expect, test } from "vitest";
import { grading } from "distlab";
import { judgeStage } from "../../../lib/course/labs/judge/stage";
import { plans, serversOf } from "./store-steps";
import { programOf } from "./stores";
import { check, slowLeader } from "./ladder-programs";

test("a leader that goes back one entry per heartbeat is shown a run in which no link stays cut", () => {
  const { sentence, kept } = judgeStage(plans[2]!, serversOf(slowLeader), { seed: 1308 });
  expect(sentence).toContain("has committed only");
  expect(kept!.schedule!.calm!.cut).toEqual([]);
});

test("a check ends the ladder with the real processes", async () => {
  const report = grading.explainResult(await check(programOf(16), 4));
  expect(report).toMatch(/All 16 steps pass.[^]*distlab cluster[^]*crash leader/);
});
