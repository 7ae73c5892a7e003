/** Broken twins of the sharded bank. */
import { bankRules, raftHandlers } from "distlab";
import type { ReplacedBankRules } from "distlab";
import { serverOf } from "../../../../lib/protocols/raft/complete";
import { lastIndex } from "../../../../lib/structures/log";

/** Mistakes of the bank and of its groups, each with the rule that makes it. */
export const bankMistakes: { readonly [mistake: string]: ReplacedBankRules } = {
  "a shard gives an account to whoever asks last": {
    bank: {
      lock(account, lock) {
        if (account.balance + lock.amount < 0) return "too little";
        account.lock = lock;
        return "granted";
      },
    },
  },
  "a shard does not look at the balance": {
    bank: { lock: (account, lock) => bankRules.lock({ ...account, balance: Infinity }, lock) && take(account, lock) },
  },
  "the last word decides": { bank: { decide: (_, proposed) => proposed } },
  "any transfer opens any lock": {
    bank: {
      finish(account, _, outcome) {
        if (account.lock !== null) bankRules.finish(account, account.lock.transaction, outcome);
      },
    },
  },
  "a transfer is decided with one lock": {
    bank: {
      nextStep: (transfer) =>
        transfer.fromLock === "granted" && transfer.outcome === null
          ? { do: "decide", outcome: "commit" }
          : bankRules.nextStep({ ...transfer, toLock: transfer.toLock ?? (transfer.outcome && "granted") }),
    },
  },
  "nothing is recorded": {
    bank: {
      nextStep: (transfer) =>
        bankRules.nextStep(
          transfer.toLock === "granted" ? { ...transfer, outcome: transfer.outcome ?? "commit" } : transfer,
        ),
    },
  },
  "an abort is taken for a success": {
    bank: { nextStep: (transfer) => again(transfer, { do: "answer", done: true }) },
  },
  "an abort is taken for too little money": {
    bank: { nextStep: (transfer) => again(transfer, { do: "answer", done: false }) },
  },
  "the account that gets the money is forgotten": {
    bank: { nextStep: (transfer) => bankRules.nextStep({ ...transfer, toFinished: transfer.outcome !== null }) },
  },
  "reads go through locks": { bank: { read: ({ balance }) => balance } },
  "reads believe what a lock intends": { bank: { read: ({ balance, lock }) => balance + (lock?.amount ?? 0) } },
  "a lock in the way is thought to be aborted, without asking": { bank: { presume: () => "abort" } },
  "a leader commits what it has alone": {
    raft: {
      advanceCommit: (state, out, config) => serverOf(state, out, config).commitUpTo(lastIndex(state.log)),
      appendEntriesReply: (state, reply, from, out, config) => {
        raftHandlers.appendEntriesReply(state, reply, from, out, config);
        if (state.role === "leader") serverOf(state, out, config).commitUpTo(lastIndex(state.log));
      },
    },
  },
};

function take(account: Parameters<typeof bankRules.lock>[0], lock: Parameters<typeof bankRules.lock>[1]) {
  if (account.lock !== null && account.lock.transaction !== lock.transaction) return account.lock;
  account.lock = lock;
  return "granted" as const;
}

function again(transfer: Parameters<typeof bankRules.nextStep>[0], instead: ReturnType<typeof bankRules.nextStep>) {
  const step = bankRules.nextStep(transfer);
  return step.do === "begin again" ? instead : step;
}
