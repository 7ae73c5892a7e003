/** What judge.test.ts and judge.gate.test.ts both use. */
import { judgeDesign } from "distlab";
import type { ServiceBrief, ServiceDesign, ServiceHandler } from "distlab";

export const small = { size: "small" } as const;
export const enqueue: ServiceHandler = (request, { queue }) => queue.put(request);
export const fromReplica: ServiceHandler = ({ key }, { db }) => db.read(key, { from: "replica" });
export const judge = (design: ServiceDesign, fields: Partial<ServiceBrief>) =>
  judgeDesign(
    { budget: 9999, seconds: 8, requests: { view: { perSecond: 40 } }, scenes: [{ title: "One" }], ...fields },
    design,
    { seeds: 1 },
  ).scenes[0]!;
