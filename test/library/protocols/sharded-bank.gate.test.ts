/** The sharded bank in long runs. */
import { describe, expect, test } from "vitest";
import { bankAccounts, checkLinearizable, models, shardedBank } from "distlab";
import { simulate } from "distlab";
import type { BankOperation, HistoryModel, Operation } from "distlab";
import { bank, customers } from "./subjects/bank";
import { judge } from "./subjects/subject";

describe("a transfer", () => {
  test("whose teller never comes back is aborted by whoever finds its lock in the way", () => {
    const x: BankOperation[] = [{ kind: "transfer", from: "Ann", to: "Bob", amount: 30 }];
    const protocol = shardedBank({ tellers: { x, y: [{ kind: "get", key: "Ann" }] }, pauseMs: [50, 60] });
    const found: number[] = [];
    for (let atMs = 330; atMs <= 700; atMs += 5) {
      const faults = [{ kind: "crash" as const, node: "x", atMs }];
      const run = simulate({ protocol, seed: 3, faults, untilMs: 10_000, network: { latencyMs: 10 } });
      const open = Object.values(bankAccounts(run.states)).filter(({ lock }) => lock !== null);
      expect(run.history.filter(({ client }) => client === "y")[0]!.result).toBeTypeOf("number");
      expect(checkLinearizable(run.history, models.bank()).verdict).toBe("linearizable");
      found.push(open.length);
    }
    // Only a lock that nobody has stumbled over may be left: Bob's.
    expect(found).toContain(0);
    expect(Math.max(...found)).toBeLessThanOrEqual(1);
  });
});

/** One account by itself: a transfer takes from it, or adds to it, and the other side is no concern. */
function oneAccount(name: string): HistoryModel<number, BankOperation> {
  return {
    initial: 100,
    apply(balance, operation) {
      if (operation.kind === "get") return { state: balance, result: balance };
      if (operation.to === name) return { state: balance + operation.amount };
      const enough = balance >= operation.amount;
      return { state: enough ? balance - operation.amount : balance, result: enough };
    },
  };
}

function concerns(name: string, { operation, result }: Operation): boolean {
  const wish = operation as BankOperation;
  return wish.kind === "get" ? wish.key === name : wish.from === name || (wish.to === name && result !== false);
}

test("each account by itself may be linearizable while the bank is not", () => {
  const blind = { bank: { read: ({ balance }: { balance: number }) => balance } };
  const historyOf = (seed: number) => judge(bank(blind), seed).run.history;
  const isTorn = (history: readonly Operation[]): boolean =>
    checkLinearizable(history, models.bank()).verdict === "violation" &&
    customers.every((name) => {
      const own = history.filter((operation) => concerns(name, operation));
      return checkLinearizable(own, oneAccount(name) as unknown as HistoryModel).verdict === "linearizable";
    });
  expect(Array.from({ length: 300 }, (_, index) => index + 1).some((seed) => isTorn(historyOf(seed)))).toBe(true);
});
