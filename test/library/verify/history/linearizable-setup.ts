/** What linearizable.test.ts and linearizable.gate.test.ts both use. */
import type { Data, Operation } from "../../../../lib/base/protocol";
import { checkLinearizable } from "../../../../lib/verify/history/linearizable";
import type { HistoryModel } from "../../../../lib/verify/history/model";
import { historyOf } from "./histories";
import type { Short } from "./histories";

export const verdict = (model: HistoryModel, ...rows: readonly Short[]) => checkLinearizable(historyOf(...rows), model);

export const enqueue = (value: Data): Data => ({ kind: "enqueue", value });

export const dequeue: Data = { kind: "dequeue" };

export const clients = 24;

/** All values are put in at once, and come out in an order that says nothing until the last. */
export const hard = [
  ...Array.from({ length: clients }, (_, value): Operation => {
    return { client: `A${value}`, operation: { kind: "enqueue", value }, result: null, invoked: 0, returned: 10 };
  }),
  ...Array.from({ length: clients }, (_, value): Operation => {
    const result = value === clients - 1 ? 99 : value;
    return { client: `B${value}`, operation: { kind: "dequeue" }, result, invoked: 20, returned: 30 };
  }),
];
