/**
 * The commands of a shard.
 *
 * A teller locks both accounts of a transfer, has its outcome decided, and then finishes it at both accounts. Write
 * these three commands. A transfer that commits must change each of its accounts exactly once, and no balance may
 * change before a commit or fall below 0. Every teller must learn the same outcome. Refuse a lock only when you must.
 * Right after its `finish`, a transfer holds no lock on that account.
 *
 * Any command may come late or twice, between those of other transfers. A teller that finds a lock in its way proposes
 * to abort that transfer, and finishes it, even if its own teller is still at work. You need not remember finished
 * transfers: no `lock` arrives after its transfer has committed.
 *
 * An account is `{ balance, lock }`, and `lock` is `null` if the account is free. A lock is
 * `{ transaction, home, amount }`: the transfer `transaction` will change the balance by `amount`, which is negative if
 * it takes money. Only tellers need `home`.
 * - `lock(account, wanted)` returns `"granted"` if the account now has the lock `wanted`. Otherwise it returns the lock
 *   that is in the way, and the teller tries again later, or `"too little"`, and the transfer fails for lack of money.
 *   That is allowed only if the money is short however the transfers under way end.
 * - `decide(recorded, proposed)` returns a transfer's outcome, `"commit"` or `"abort"`, which some teller must have
 *   proposed. `recorded` is what it last returned for this transfer, or `null`.
 * - `finish(account, transaction, outcome)` tells the account how this transfer has ended.
 *
 * Change `account` in place. Use only the arguments. With a clock or random numbers, the servers would not agree.
 *
 * Try it: `npx distlab check 20-capstone/replicated-shard`, or the Check button on the page.
 */
import type { Account, AccountLock, LockAnswer, Outcome } from "distlab";

export function lock(account: Account, wanted: AccountLock): LockAnswer {
  void [account, wanted]; // Your answer goes here, instead of these two lines.
  return "too little";
}

export function decide(recorded: Outcome | null, proposed: Outcome): Outcome {
  void recorded; // And here.
  return proposed;
}

export function finish(account: Account, transaction: string, outcome: Outcome): void {
  void [account, transaction, outcome]; // And here.
}
