/** Histories in which two values, or two accounts, are the same. */
import { checkLinearizable, models } from "distlab";
import { expect, test } from "vitest";

test("an unanswered write explains a read whose fields have another order", () => {
  const history = [
    { client: "A", operation: { kind: "write", value: { a: 1, b: 2 } }, invoked: 0 },
    { client: "B", operation: { kind: "write", value: { a: 1, b: 2 } }, invoked: 1 },
    { client: "C", operation: { kind: "read" }, invoked: 2, returned: 3, result: { b: 2, a: 1 } },
  ];
  expect(checkLinearizable(history, models.register()).verdict).toBe("linearizable");
});

test("a transfer to the same account creates no money", () => {
  const bank = models.bank();
  const { state } = bank.apply(bank.initial, { kind: "transfer", from: "Ann", to: "Ann", amount: 10 }, "Ann");
  expect(bank.apply(state, { kind: "get", key: "Ann" }, "Ann").result).toBe(100);
});
