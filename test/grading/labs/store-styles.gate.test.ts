/** The store's judge finds a lost write, whatever the style of the Raft that loses it. */
import { expect, test } from "vitest";
import { judgeStage } from "../../../lib/course/labs/judge/stage";
import { plans, serversOf } from "./store-steps";
import { cases } from "./store-styles";

test.each([
  ["acknowledgements of an earlier term count", "a leader is elected again after its entries were replaced"],
  ["a follower saves only if its log's length changes", "the power fails after a follower has replaced entries"],
])("a committed write is lost in both styles if %s", (mistake, scenario) => {
  const rules = cases
    .filter(({ name }) => name === mistake)
    .map(({ stage, source, changes }) => {
      const { seeds, trials } = plans[stage - 1]!;
      const plan = { seeds, trials: trials.filter(({ title }) => title === scenario) };
      return judgeStage(plan, serversOf(source, ...changes), { shrink: false }).evidence?.rule;
    });
  expect(rules).toEqual(["one command per position", "one command per position"]);
});
