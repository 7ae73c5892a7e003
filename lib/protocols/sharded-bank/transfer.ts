/**
 * A transfer between two accounts that may live in different shards: two-phase commit, whose participants are groups.
 *
 * Lock both accounts, have the outcome recorded, finish both. The record is the commit point: before it anybody may
 * still have the transfer aborted, after it nobody can. So what counts is the *recorded* outcome, not the proposal.
 */
import type { Outcome } from "../commit/atomic-commitment";

/** A transfer, with the replies that its teller (the coordinating client) has received so far. */
export type Transfer = {
  readonly transaction: string;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
  fromLock: null | "granted" | "too little";
  toLock: null | "granted" | "too little";
  /** The recorded outcome; null until the teller has learnt it. */
  outcome: Outcome | null;
  fromFinished: boolean;
  toFinished: boolean;
};

/** A transfer's next step: a request to a shard, the reply to the customer, or a retry as a new transaction. */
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
