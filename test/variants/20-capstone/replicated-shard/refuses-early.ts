// Does not make a teller wait for a lock if the money is short however its holder ends.
import type { Account, AccountLock, LockAnswer, Outcome } from "distlab";

export function lock(account: Account, wanted: AccountLock): LockAnswer {
  if (account.lock?.transaction === wanted.transaction) return "granted";
  const most = account.balance + Math.max(0, account.lock?.amount ?? 0);
  if (most + wanted.amount < 0) return "too little";
  if (account.lock) return account.lock;
  account.lock = wanted;
  return "granted";
}

export const decide = (recorded: Outcome | null, proposed: Outcome): Outcome => recorded ?? proposed;

export function finish(account: Account, transaction: string, outcome: Outcome): void {
  if (account.lock?.transaction !== transaction) return;
  if (outcome === "commit") account.balance += account.lock.amount;
  account.lock = null;
}
