/**
 * The workloads of the judge's clients. Every written value is unique, so a read shows exactly which writes took
 * effect.
 */
import type { NodeId } from "../../protocol";
import type { StoreClientOptions } from "./client";
import type { StoreOperation } from "./types";

/** The clients of a run, by name. */
export type Workload = { readonly [client: NodeId]: Omit<StoreClientOptions, "servers"> };

type Menu = readonly `${StoreOperation["kind"]} ${string}`[];

/** The simplest operation comes first, because shrinking prefers it. */
function choosing(menu: Menu): (seq: number, self: NodeId) => readonly StoreOperation[] {
  const items = menu.map((item) => item.split(" ") as [StoreOperation["kind"], string]);
  return (seq, self) => {
    const value = `${self[0]}${seq};`;
    return items.map(([kind, key]) => (kind === "get" ? { kind, key } : { kind, key, value }));
  };
}

/** Nothing is ever put into x, so a write that is lost or repeated there stays visible. */
const mixed = choosing(["append x", "get x", "append x", "get x", "append x", "put y", "append y", "get y"]);
const mostlyReads = choosing(["append x", "get x", "get x", "get x", "put y", "get y"]);
const shortValues = choosing(["put x", "append x", "get x", "put y", "append y", "get y"]);
const reads = choosing(["get x"]);

function three(client: Workload[NodeId]): Workload {
  return { ann: client, bob: client, cy: client };
}

const usual = { operations: mixed, thinkMs: [0, 120], wanders: true } as const;

/** A client that keeps to a key of its own adds to the log, and little to the work of checking the history. */
const bystander = {
  operations: (seq: number, self: NodeId) => choosing([`put ${self}`])(seq, self),
  thinkMs: [0, 200],
} as const;
const bystanders = ["dan", "eve", "fay", "gus", "hal", "ivy", "jo", "kim", "lee"];

export const workloads = {
  none: {},
  usual: three(usual),
  single: { ann: { operations: mixed, thinkMs: [0, 10] } },
  slow: { ann: { ...usual, thinkMs: [0, 300] }, bob: { ...usual, thinkMs: [0, 300] } },
  reading: three({ ...usual, operations: mostlyReads, thinkMs: [0, 80] }),
  crowd: { ann: usual, bob: usual, ...Object.fromEntries(bystanders.map((name) => [name, bystander])) },
  busy: three({ operations: shortValues, thinkMs: [0, 10] }),
  writesThenReads: three({ operations: (seq, self) => (seq <= 5 ? mixed : reads)(seq, self) }),
  readerAndWriter: {
    ann: { operations: reads, thinkMs: [1, 3] },
    bob: { operations: choosing(["append x"]), thinkMs: [0, 100] },
    cy: { operations: reads, thinkMs: [0, 100] },
  },
} satisfies Record<string, Workload>;

/** Mixes in which operations that are rare elsewhere race with each other, each at three speeds. */
export const unusualMixes: readonly Workload[] = (
  [
    ["put x", "get x"],
    ["put x", "append x", "get x"],
    ["put x", "get x", "get x", "get x", "get x", "get x", "get x", "get x"],
    ["append x", "append x", "append x", "append x", "append x", "append x", "append x", "get x"],
  ] as const
).flatMap((menu) => [10, 100, 600].map((ms) => three({ operations: choosing(menu), thinkMs: [0, ms], wanders: true })));
