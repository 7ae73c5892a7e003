/** Loads the right designs for the briefs of chapter 28, and varies them. */
import { join } from "node:path";
import { expect } from "vitest";
import { judgeDesign } from "distlab";
import type { ServiceBrief, ServiceCalls, ServiceDesign, ServiceHandler } from "distlab";
import { variantsOf } from "../../../app/tools/mutants/examine";
import { options as orders } from "../../exercises/28-design-a-service/orders.checks";
import { options as sale } from "../../exercises/28-design-a-service/sale.checks";
import { options as shop } from "../../exercises/28-design-a-service/small-shop.checks";
import { options as continents } from "../../exercises/28-design-a-service/two-continents.checks";
import { grading, root } from "../answers/both-ways";

export const briefs = Object.entries({ "small-shop": shop, sale, orders, "two-continents": continents });
export const idOf = (name: string): string => `28-design-a-service/${name}`;

export const rightDesigns = (id: string): Promise<ServiceDesign[]> =>
  Promise.all(
    [grading.exerciseFiles(root, id).solution, ...variantsOf(root, id)].map(async (path) => ({
      ...(await import(path)),
    })),
  );

export const load = async (path: string): Promise<ServiceDesign> => ({ ...(await import(join(root, path))) });
export const solutionOf = (name: string) => load(`solutions/28-design-a-service/${name}.ts`);
export const withLimit = (design: ServiceDesign, maxInFlight: number): ServiceDesign => ({
  ...design,
  parts: { ...design.parts, db: { ...design.parts.db!, dropExpired: false, maxInFlight } },
});
function withTimeout(design: ServiceDesign, ms: number): ServiceDesign {
  const changed =
    (name: string): ServiceHandler =>
    (request, calls) => {
      const within = (_: number, ...rest: unknown[]): unknown => Reflect.apply(calls.within, calls, [ms, ...rest]);
      return (design[name] as ServiceHandler)(request, { ...calls, within } as ServiceCalls);
    };
  return { ...design, view: changed("view"), save: changed("save") };
}
export const missesOf = (brief: ServiceBrief, design: ServiceDesign): string[] =>
  judgeDesign(brief, design, { seeds: 5 }).scenes.flatMap(({ passed, sentence }) => (passed ? [] : [sentence]));
export const cacheFails = { ...sale.brief, scenes: [sale.brief.scenes[1]!] };

export async function expectPassWithTimeout(ms: number): Promise<void> {
  const solution = withTimeout(await solutionOf("sale"), ms);
  const other = withTimeout(await load("test/variants/28-design-a-service/sale/larger-database.ts"), ms);
  for (const design of [solution, withLimit(solution, 100), other]) expect(missesOf(cacheFails, design)).toEqual([]);
  expect(missesOf(continents.brief, withTimeout(await solutionOf("two-continents"), ms))).toEqual([]);
}
