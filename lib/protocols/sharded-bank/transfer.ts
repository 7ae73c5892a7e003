/**
 * A transfer between two accounts that may live in different shards: two-phase commit, whose participants are groups.
 *
 * Lock both accounts, have the outcome recorded, finish both. The record is the commit point: before it anybody may
 * still have the transfer aborted, after it nobody can. So what counts is the *recorded* outcome, not the proposal.
 */
import type { Outcome } from "../commit/atomic-commitment";

/** A transfer, with the replies that its teller (the coordinating client) has received so far. */
export type Transfer = {
  /** The transaction's id. A transfer that is retried gets a new one. */
  readonly transaction: string;
  /** The account that pays. */
  readonly from: string;
  /** The account that is paid. */
  readonly to: string;
  readonly amount: number;
  /** The reply to the lock request for `from`; null until it arrives. `too little`: insufficient funds. */
  fromLock: null | "granted" | "too little";
  /** The reply to the lock request for `to`; null until it arrives. */
  toLock: null | "granted" | "too little";
  /** The recorded outcome; null until the teller has learnt it. */
  outcome: Outcome | null;
  /** Whether the outcome has been applied to the account `from`, and its lock released. */
  fromFinished: boolean;
  /** Whether the outcome has been applied to the account `to`, and its lock released. */
  toFinished: boolean;
};

/**
 * A transfer's next step: a request to a shard, the reply to the customer, or a retry as a new transaction. `done` says
 * whether the money was transferred.
 */
export type TransferStep =
  | { readonly do: "lock from" | "lock to" }
  | { readonly do: "decide"; readonly outcome: Outcome }
  | { readonly do: "finish from" | "finish to" }
  | { readonly do: "answer"; readonly done: boolean }
  | { readonly do: "begin again" };

/** Two-phase commit as one question: what is the next step of a transfer that has come this far? */
export function nextStep(transfer: Transfer): TransferStep {
  const { fromLock, toLock, outcome, fromFinished, toFinished } = transfer;
  if (fromLock === null) return { do: "lock from" };
  // Nothing is locked yet, so nothing has to be undone.
  if (fromLock === "too little") return { do: "answer", done: false };
  if (toLock === null) return { do: "lock to" };
  if (outcome === null) return { do: "decide", outcome: "commit" };
  if (!fromFinished) return { do: "finish from" };
  if (!toFinished) return { do: "finish to" };
  // An abort came from a blocked teller, not from a lack of money, so the transfer is retried.
  return outcome === "commit" ? { do: "answer", done: true } : { do: "begin again" };
}
