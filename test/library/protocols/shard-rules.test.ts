/** The rules of a bank's shard, for two transfers whose outcomes the same shard records. */
import { expect, test } from "vitest";
import { shardRules } from "../../../lib/protocols/sharded-bank/shard";

const held = { transaction: "first", home: "Ann", amount: -10 };
const lockedAccount = () => ({ balance: 10, lock: held });

test("a lock is granted again to its transfer, and to no other", () => {
  expect(shardRules.lock(lockedAccount(), held)).toBe("granted");
  expect(shardRules.lock(lockedAccount(), { ...held, transaction: "second" })).toEqual(held);
});

test("a lock never overdraws an account", () => {
  expect(shardRules.lock({ balance: 9, lock: null }, held)).toBe("too little");
});

test.each([
  ["first", "commit", { balance: 0, lock: null }],
  ["first", "abort", { balance: 10, lock: null }],
  ["second", "commit", lockedAccount()],
] as const)("the %s transfer's %s leaves %j", (transaction, outcome, expected) => {
  const account = lockedAccount();
  shardRules.finish(account, transaction, outcome);
  expect(account).toEqual(expected);
});

test("the first decision is final", () => {
  expect(shardRules.decide("abort", "commit")).toBe("abort");
  expect(shardRules.decide("commit", "abort")).toBe("commit");
});
