/** The built-in models name a field that they lack or ignore, and keep the verdicts that were right. */
import { expect, test } from "vitest";
import { checkCausal, checkLinearizable, checkSequential, historyOf, models } from "distlab";
import type { Data, HistoryModel } from "distlab";

type Call = readonly [operation: Data, result: Data];
const inTurn = (...calls: Call[]) =>
  calls.map(([operation, result], at) => ({ client: "Ann", operation, result, invoked: 2 * at, returned: 2 * at + 1 }));
const write = (fields: object): Call => [{ kind: "write", ...fields }, "ok"];
const read = (result: Data, fields = {}): Call => [{ kind: "read", ...fields }, result];

test.each<[keyof typeof models, string, Call[]]>([
  [
    "compareAndSet",
    "Rename `from` and `to` to `expected` and `value`",
    [write({ value: 1 }), [{ kind: "compareAndSet", from: 1, to: 2 }, true], read(2)],
  ],
  ["register", "Rename `val` to `value`", [write({ val: 1 }), read(1)]],
  // This lost write would pass.
  ["register", "Rename `v` to `value`", [write({ v: 1 }), read(null)]],
  ["register", "`key` has 2 values", [write({ key: "x", value: 1 }), read(null, { key: "y" })]],
  ["keyValue", "Rename `k` to `key`", [write({ k: "x", value: 1 }), read(null, { k: "y" })]],
  ["counter", "Rename `delta` to `by`", [[{ kind: "increment", delta: 5 }, null], read(5)]],
  [
    "queue",
    "Rename `item` to `value`",
    [
      [{ kind: "enqueue", item: 1 }, null],
      [{ kind: "dequeue" }, 1],
    ],
  ],
  [
    "set",
    "Rename `element` to `value`",
    [
      [{ kind: "add", element: 1 }, true],
      [{ kind: "members" }, [1]],
    ],
  ],
  [
    "lock",
    "`key` has 2 values",
    [
      [{ kind: "acquire", key: "x" }, true],
      [{ kind: "acquire", key: "y" }, true],
    ],
  ],
  ["register", "lacks `value`, and has `price`", [write({ price: 1 }), read(1)]],
])("%s: %s", (name, message, calls) => {
  for (const check of [checkLinearizable, checkSequential]) {
    const result = check(inTurn(...calls), models[name]() as HistoryModel);
    expect(String(result).split("\n")[0]).toMatch(/ignoring `.+`, which could change the verdict/);
    expect(result.remarks).toContainEqual(expect.stringContaining(message));
  }
});

test("a transfer without an amount is refused", () => {
  const history = inTurn([{ kind: "transfer", from: "x", to: "y", sum: 5 }, true]);
  for (const check of [checkLinearizable, checkSequential])
    expect(() => check(history, models.bank() as HistoryModel)).toThrow("`amount` must be a number");
});

test.each([
  [{ key: "req-1" }, { key: "req-2" }, 1, "violation", true],
  [{ key: "req-1" }, { key: "req-2" }, 2, "linearizable", true],
  [{ key: "req-1" }, { key: "req-2" }, 7, "violation", false],
  [{ amount: 30 }, { amount: 20 }, 2, "linearizable", true],
  [{ amount: 1 }, { amount: 1 }, 2, "linearizable", false],
  [{ amount: "30 EUR" }, { amount: "20 EUR" }, 2, "linearizable", true],
])("increments with %j and %j that return 1 and %d: %s", (first, second, count, expected, hasCaveat) => {
  const history = inTurn([{ kind: "increment", ...first }, 1], [{ kind: "increment", ...second }, count]);
  const { verdict, why, remarks } = checkLinearizable(history, models.counter());
  expect([verdict, why.includes("could change the verdict"), remarks?.length]).toEqual([expected, hasCaveat, 1]);
});

test("the checks without a model read the same shapes", () => {
  expect(String(checkCausal(inTurn(write({ val: 1 }), read(1))))).toContain("Rename `val` to `value`");
});

test.each<[string, Call[]]>([
  ["lacks `value`, and has `price`", [write({ price: 1 }), read(1)]],
  ["lacks `value`, and has `val`", [write({ val: 1 }), read(7)]],
  ["has `row`, which the model ignores", [write({ row: "x", value: 1 }), read(null, { row: "y" })]],
  ["expects true or false", [[{ kind: "compareAndSet", expected: null, value: 1 }, "ok"]]],
  ["if the call timed out", [read("timeout")]],
])("a violation has the remark: %s", (remark, calls) => {
  expect(checkLinearizable(inTurn(...calls))).toMatchObject({
    verdict: "violation",
    remarks: [expect.stringContaining(remark)],
  });
});

test("extra fields, a null that is left out and a model of one's own pass without a remark", () => {
  const own = { ...models.register(), partition: (operation: Data) => (operation as { key: string }).key };
  for (const { verdict, remarks } of [
    checkLinearizable(inTurn(write({ value: "failed", id: 7 }), read("failed", { id: 8 }))),
    checkLinearizable(inTurn([{ kind: "compareAndSet", value: 1 }, true], read(1))),
    checkLinearizable(inTurn(write({ key: "x", value: 1 }), read(null, { key: "y" })), own),
  ])
    expect([verdict, remarks]).toEqual(["linearizable", undefined]);
});

test.each<[keyof typeof models, string, Call[]]>([
  ["counter", "n", [[{ kind: "increment", n: 7 }, 1]]],
  ["keyValue", "path", [write({ value: 1, path: "/set" }), read(1, { path: "/get" })]],
  ["keyValue", "account", [write({ value: 1, account: "ann" }), read(1, { account: "bob" })]],
  ["compareAndSet", "from", [[{ kind: "compareAndSet", value: 1, from: "ann" }, true]]],
])("%s: a pass stands beside the field %s, with a remark", (name, field, calls) => {
  expect(checkLinearizable(inTurn(...calls), models[name]() as HistoryModel)).toMatchObject({
    verdict: "linearizable",
    remarks: [expect.stringContaining(`has \`${field}\`, which the model ignores`)],
  });
});

test("historyOf says what it takes", () => {
  expect(() => historyOf([] as never)).toThrow("the trace of a run");
});

test("checkSequential takes the initial value as an option", () => {
  expect(checkSequential(inTurn(read(0)), { initial: 0 }).verdict).toMatch(/ consistent$/);
  expect(checkSequential(inTurn(read(0)), { initial: 1 }).verdict).toBe("violation");
});
