/** The store's judge finds each known mistake, whatever the style of the Raft in which it is made. */
import { expect, test } from "vitest";
import { judgeStage, judgeSteps } from "../../../lib/course/labs/judge/stage";
import { numbersOf, plans, serversOf, steps } from "./store-steps";
import { cases } from "./store-styles";

test.each(cases)("$style a no-op, stage $stage fails if $name", ({ stage, source, changes, thorough = false }) => {
  expect(judgeStage(plans[stage - 1]!, serversOf(source, ...changes), { shrink: false, thorough }).passed).toBe(false);
});

test.each(cases.filter(({ step }) => step !== undefined))(
  "$style a no-op, step $step fails if $name",
  ({ step, failsEarlier, source, changes }) => {
    const servers = serversOf(source, ...changes);
    const verdicts = plans.slice(0, steps[step! - 1]!.stage).flatMap((plan) => judgeSteps(plan, servers));
    const failed = numbersOf("failed", verdicts);
    expect(failsEarlier ? failed : failed.slice(0, 1)).toContain(step);
  },
);
