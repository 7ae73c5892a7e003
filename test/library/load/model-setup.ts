/** What model.test.ts and model.gate.test.ts both use. */
import { simulateService } from "distlab";
import type { ServiceHandler, ServiceParts, ServiceScene } from "distlab";

export const web = { size: "medium", count: 3 } as const;
export const db = { size: "large" } as const;
export const day: ServiceScene = {
  requests: { view: { perSecond: 100 }, save: { perSecond: 40, writes: true } },
  seconds: 10,
  items: 100,
  tries: 1,
};
export function run(parts: ServiceParts, scenario = day, handlers: Record<string, ServiceHandler> = {}) {
  const result = simulateService({ parts, ...handlers }, scenario);
  return { ...result, view: result.requests["view"]!, save: result.requests["save"]! };
}
export const enqueue: ServiceHandler = (request, { queue }) => queue.put(request);
