/** The bank's types: operations, the state of a teller (the bank's client), and the replaceable rules. */
import type { Millis, NodeId, Out } from "../../protocol";
import type { Outcome } from "../commit/atomic-commitment";
import type { KeyValueOperation } from "../raft/key-value";
import type { ClientReply, ClientRequest } from "../raft/raft";
import type { RouterRules, RoutingTable } from "./routing";
import type { Account, AccountLock, ShardRules } from "./shard";
import type { Transfer, TransferStep } from "./transfer";

/** A customer's operation: reading a balance, or transferring money. */
export type BankOperation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "transfer"; readonly from: string; readonly to: string; readonly amount: number };

/** The purpose of a teller's pending request. */
export type Purpose =
  | "read"
  | "lock from"
  | "lock to"
  | "decide"
  | "finish from"
  | "finish to"
  | "learn outcome"
  | "clear away";

/** A request that is under way. */
export type Asked = { readonly purpose: Purpose; readonly operation: KeyValueOperation };

/** A lock of another transfer that is in the way, and how that transfer has ended, once that is known. */
export type Obstacle = { readonly account: string; readonly lock: AccountLock; outcome: Outcome | null };

export type TellerMessage = ClientRequest | ClientReply;
/** `retry`: no answer. `patience`: somebody's lock has been in the way for long enough. `next`: the next customer. */
export type TellerTimer = "retry" | "patience" | "next";

/** A teller's state. */
export type TellerState = {
  role: "teller";
  self: NodeId;
  /** The number of its last request. */
  serial: number;
  /** The number of the operation that is under way, or was the last; from 1. */
  operation: number;
  isBusy: boolean;
  answered: number;
  table: RoutingTable;
  transfer: Transfer | null;
  obstacles: Obstacle[];
  asked: Asked | null;
};

/** The durable state: the last serial and operation numbers, and the transfer that may still hold locks. */
export type TellerSaved = {
  serial: number;
  operation: number;
  transfer: Pick<Transfer, "transaction" | "from" | "to" | "amount"> | null;
};

/** The bank's rules that can be replaced one by one: shards', routers' and tellers'. */
export interface BankRules extends ShardRules, RouterRules {
  nextStep(transfer: Transfer): TransferStep;
  /** The result of reading an account: its balance, or null if the read must wait for the lock. */
  read(account: Account): number | null;
  /** The presumed outcome of a transfer whose lock blocks this teller; null to consult its outcome record. */
  presume(lock: AccountLock): Outcome | null;
}

/** A teller's configuration. */
export interface TellerConfig {
  readonly operations: readonly BankOperation[];
  readonly table: RoutingTable;
  readonly opening: number;
  readonly timeoutMs: Millis;
  readonly patienceMs: readonly [min: Millis, max: Millis];
  readonly pauseMs: readonly [min: Millis, max: Millis];
  readonly rules: BankRules;
}

/** The `out` of a teller's handlers, which records their effects. */
export type TellerOut = Out<TellerMessage, TellerTimer, TellerSaved>;
