/** The right designs for the briefs of chapter 28 pass with more users, more seeds and other numbers. */
import { expect, test } from "vitest";
import { judgeDesign } from "distlab";
import { options as orders } from "../../exercises/28-design-a-service/orders.checks";
import { options as sale } from "../../exercises/28-design-a-service/sale.checks";
import { fromFile, grading } from "../answers/both-ways";
import {
  briefs,
  cacheFails,
  expectPassWithTimeout,
  idOf,
  missesOf,
  rightDesigns,
  solutionOf,
  withLimit,
} from "./brief-designs";

test.for(briefs)("%s: the right answers pass with 15% more users, and in 20 seeds", async ([name, { brief }]) => {
  const scenarios = brief.scenes.map((scenario) => ({ ...scenario, load: 1.15 * (scenario.load ?? 1) }));
  for (const design of await rightDesigns(idOf(name)))
    for (const verdict of [
      judgeDesign({ ...brief, scenes: scenarios }, design),
      judgeDesign(brief, design, { seeds: 20 }),
    ])
      expect(verdict.passed, String(verdict)).toBe(true);
});

test.each([2, 100])("the right designs pass with a cache timeout of %i ms", expectPassWithTimeout);

test.for([20, 100])("a concurrency limit of %i in place of dropExpired", async (limit) => {
  expect(missesOf(cacheFails, withLimit(await solutionOf("sale"), limit))).toEqual([]);
  expect(missesOf(orders.brief, withLimit(await solutionOf("orders"), limit))).toEqual([]);
});

test.for([1, 2, 3, 4])("the sale without cache-%i", async (number) => {
  const scenarios = cacheFails.scenes.map((scenario) => ({
    ...scenario,
    faults: [{ ...scenario.faults![0]!, what: `cache-${number}` }],
  }));
  expect(missesOf({ ...cacheFails, scenes: scenarios }, await solutionOf("sale"))).toEqual([]);
});

test("a storm of endless retries is ended at its line", async () => {
  const source = `export const parts = { web: { size: "large" }, db: { size: "small" } };
    export function* view({ key }, { db, within }) { for (;;) yield* within(0, db.read(key)); }
    export function* save() { return "busy"; }`;
  const { checks } = await fromFile(grading.design(sale), source);
  expect(checks[0]!.message).toMatch(/view keeps calling \S+ in line 2/);
});
