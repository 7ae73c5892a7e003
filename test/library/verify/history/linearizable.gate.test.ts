/** `checkLinearizable` on histories that are long, or beyond its limits. */
import { describe, expect, test } from "vitest";
import { checkLinearizable } from "../../../../lib/verify/history/linearizable";
import type { HistoryModel } from "../../../../lib/verify/history/model";
import { models } from "../../../../lib/verify/history/models";
import { historyOf } from "./histories";
import type { Short } from "./histories";
import { clients, dequeue, enqueue, hard, verdict } from "./linearizable-setup";

describe("the other models", () => {
  test("a long queue's mistake is small", () => {
    const rows: Short[] = [];
    for (let at = 0; at < 300; at++) {
      rows.push(["A", enqueue(at), null, 10 * at, 10 * at + 4], ["B", dequeue, at, 10 * at + 1, 10 * at + 9]);
    }
    const found = verdict(
      models.queue(),
      ...rows,
      ["A", enqueue(900), null, 9_000, 9_001],
      ["B", dequeue, 3, 9_010, 9_020],
    );
    expect(found.verdict).toBe("violation");
    expect(found.wrong!.length).toBeLessThanOrEqual(4);
    expect(found.wrong).toContain(601);
  });
});

describe("limits", () => {
  test("a search that would keep too many configurations answers unknown", () => {
    const found = checkLinearizable(hard, models.queue(), { configurationsMax: 100, timeLimitMs: 600_000 });
    expect(found).toMatchObject({
      verdict: "unknown",
      why: "the search ended without a result because there were more than configurationsMax (100) configurations",
    });
    expect(String(found)).toMatch(/^linearizable\? unknown: the search ended/);
  });

  test("a violation of one key is found although another key is beyond its means", () => {
    const model: HistoryModel = {
      ...models.queue(),
      partition: (operation) => String((operation as { queue?: string }).queue),
    };
    const small = historyOf(["Z", { kind: "dequeue", queue: "small" }, 5, 0, 1]);
    const found = checkLinearizable([...hard, ...small], model, { configurationsMax: 100 });
    expect(found).toMatchObject({ verdict: "violation", wrong: [2 * clients] });
  });
});
