/** Sequential consistency: histories that it allows, and those that it does not. */
import { expect, test } from "vitest";
import type { Operation } from "../../../../lib/base/protocol";
import { checkLinearizable } from "../../../../lib/verify/history/linearizable";
import { models } from "../../../../lib/verify/history/models";
import { checkSequential } from "../../../../lib/verify/history/sequential";
import { historyOf, read, write } from "./histories";

test("a stale read is sequentially consistent, though not linearizable", () => {
  const history = historyOf(["A", write(1), null, 0, 5], ["B", read(), null, 6, 9]);
  expect(checkLinearizable(history).verdict).toBe("violation");
  expect(checkSequential(history)).toMatchObject({ verdict: "sequentially consistent", linearization: [1, 0] });
});

test("store buffering is not: each misses what the other wrote before (Lamport 1979)", () => {
  const found = checkSequential(
    historyOf(
      ["A", write(1, "x"), null, 0, 1],
      ["B", write(1, "y"), null, 0, 1],
      ["A", read("y"), null, 2, 3],
      ["B", read("x"), null, 2, 3],
    ),
  );
  expect(String(found)).toBe(
    [
      "not sequentially consistent: no single order explains what the clients did: " +
        "A wrote 1 to x, then read nothing from y; B wrote 1 to y, then read nothing from x",
      "  A wrote 1 to x (0 – 1)",
      "  B wrote 1 to y (0 – 1)",
      "  A read nothing from y (2 – 3)",
      "  B read nothing from x (2 – 3)",
    ].join("\n"),
  );
});

test("independent reads of independent writes, seen in two orders, are not", () => {
  const rows = [
    ["A", write(1, "x"), null, 0, 1],
    ["B", write(1, "y"), null, 0, 1],
    ["C", read("x"), 1, 2, 3],
    ["C", read("y"), null, 4, 5],
    ["D", read("y"), 1, 2, 3],
    ["D", read("x"), null, 4, 5],
  ] as const;
  expect(checkSequential(historyOf(...rows)).wrong).toEqual([2, 3, 4, 5]);
  expect(checkSequential(historyOf(...rows.slice(0, 5))).verdict).toBe("sequentially consistent");
});

test("it is not local: two keys that are each right may be wrong together", () => {
  const history = historyOf(
    ["A", write(1, "x"), null, 0, 1],
    ["A", read("y"), null, 2, 3],
    ["B", write(1, "y"), null, 4, 5],
    ["B", read("x"), null, 6, 7],
  );
  const of = (key: string): readonly Operation[] =>
    history.filter((each) => (each.operation as { key: string }).key === key);
  expect(checkSequential(of("x")).verdict).toBe("sequentially consistent");
  expect(checkSequential(of("y")).verdict).toBe("sequentially consistent");
  expect(checkSequential(history).verdict).toBe("violation");
});

test("the limits are kept, honestly", () => {
  const clients = 6;
  const history = Array.from({ length: clients * 12 }, (_, at): Operation => {
    const client = `C${at % clients}`;
    const operation = at % 2 === 0 ? { kind: "enqueue", value: at } : { kind: "dequeue" };
    return { client, operation, result: at % 2 === 0 ? null : (at * 7) % 36, invoked: at, returned: at + 0.5 };
  });
  const found = checkSequential(history, models.queue(), { configurationsMax: 50 });
  expect(found.verdict).toBe("unknown");
  expect(found.why).toBe(
    "the search ended without a result because there were more than configurationsMax (50) configurations",
  );
});
