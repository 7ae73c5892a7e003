/** Generates a key-value workload: few keys, so that clients contend, and unique values. */
import { createRandom } from "distlab";
import type { KeyValueOperation } from "distlab";

export interface LoadOptions {
  /** The number of clients. */
  readonly clients: number;
  readonly seed: number;
  /** The maximum number of operations per client. */
  readonly operations: number;
  /** The pause between two of a client's operations, in milliseconds. */
  readonly pauseMs: readonly [min: number, max: number];
  /**
   * `mixed`: reads, writes, compare-and-set, and appends to the client's journal (a key that only it writes). `writes`:
   * only puts. `journals`: puts, but every fifth operation appends to the journal.
   */
  readonly kind: "mixed" | "writes" | "journals";
}

const sharedKeyCount = 8;

/** The key of a client's append-only journal. Every acknowledged entry must be there at the end. */
export function journalKeyOf(client: string): string {
  return `journal of ${client}`;
}

/** Client names are short, because a diagram has a column for each. */
export function clientNames(clients: number): readonly string[] {
  return Array.from({ length: clients }, (_, index) => `c${index + 1}`);
}

/** The name of a client that reads every key once, at the end of a run. */
export function readerName(number: number): string {
  return `r${number}`;
}

/** The name of a client that executes one typed command. */
export function commandClientName(number: number): string {
  return `you${number}`;
}

export function isReader(client: string): boolean {
  return /^r\d+$/.test(client);
}

/** All keys that a load touches. */
export function keysOf({ clients, kind }: LoadOptions): readonly string[] {
  const sharedKeys = Array.from({ length: sharedKeyCount }, (_, key) => `k${key}`);
  return kind === "writes" ? sharedKeys : [...sharedKeys, ...clientNames(clients).map(journalKeyOf)];
}

/** One client's sequence of operations. */
export function operationsOf(client: string, { seed, operations, kind }: LoadOptions): readonly KeyValueOperation[] {
  const random = createRandom(seed, `load of ${client}`);
  const recentValues: string[] = [];
  return Array.from({ length: operations }, (_, index): KeyValueOperation => {
    const key = `k${random.index(sharedKeyCount)}`;
    const value = `${client}.${index}`;
    const journalAppend: KeyValueOperation = { kind: "append", key: journalKeyOf(client), value: `${index} ` };
    if (kind === "journals" && index % 5 === 0) return journalAppend;
    if (kind !== "mixed") return { kind: "put", key, value };
    const roll = random.index(10);
    if (roll < 4) return { kind: "get", key };
    if (roll < 7) return { kind: "put", key, value: recordValue(recentValues, value) };
    if (roll < 8) {
      const expected = recentValues[random.index(Math.max(1, recentValues.length))] ?? null;
      return { kind: "compareAndSet", key, expected, value: recordValue(recentValues, value) };
    }
    // About one operation in 25, so that journals stay short.
    if (index % 5 === 0) return journalAppend;
    return { kind: "get", key };
  });
}

/** Records a written value. Only the last four are retained, as likely matches for compare-and-set. */
function recordValue(recentValues: string[], value: string): string {
  recentValues.push(value);
  if (recentValues.length > 4) recentValues.shift();
  return value;
}
