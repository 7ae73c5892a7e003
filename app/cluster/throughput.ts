/** Measures a replicated store's write throughput, with real processes and disks. */
import { closeSync, fdatasyncSync, mkdirSync, openSync, writeSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Cluster } from "./cluster";
import { removeRunFolder, runFolder } from "./temporary-folders";

export interface ThroughputOptions {
  /** The repository's root, below which the run's temporary files are written. */
  readonly root: string;
  /** The path of the script that each process runs. */
  readonly entry: string;
  readonly nodes: number;
  /** The number of clients. Each sends its next write as soon as the previous one is acknowledged. */
  readonly clients: number;
  /** The duration of the measurement, after the warm-up. */
  readonly seconds: number;
  /** Whether pending saves share one fsync. */
  readonly groupCommit: boolean;
}

export interface Throughput {
  readonly writesPerSecond: number;
  /** Messages between all processes, and fsyncs of all servers, for each acknowledged write. */
  readonly messagesPerWrite: number;
  readonly fsyncsPerWrite: number;
}

/** Warm-up writes before the measurement, so that the JIT has compiled the code. */
const warmUpWrites = 2000;
const maxWarmUpMs = 30_000;

export async function measureWrites(options: ThroughputOptions): Promise<Throughput> {
  const { root, entry, nodes, clients, seconds, groupCommit } = options;
  const folder = runFolder(root, `throughput-${groupCommit ? "batched" : "each"}`);
  const cluster = await Cluster.start({ protocol: "raft", nodes, folder, entry, trace: "none", groupCommit });
  try {
    const load = { clients, seed: 1, operations: 6000, pauseMs: [0, 0], kind: "writes" } as const;
    await cluster.startLoad(load);
    const deadline = cluster.nowMs + maxWarmUpMs;
    while (cluster.completedOperations < warmUpWrites && cluster.nowMs < deadline) {
      await sleep(100);
      await cluster.refreshStatus();
    }
    const before = readCounters(cluster);
    await sleep(seconds * 1000);
    await cluster.refreshStatus();
    const after = readCounters(cluster);
    const writes = after.completed - before.completed;
    return {
      writesPerSecond: (writes * 1000) / (after.atMs - before.atMs),
      messagesPerWrite: (after.sent - before.sent) / writes,
      fsyncsPerWrite: (after.syncs - before.syncs) / writes,
    };
  } finally {
    await cluster.end(false);
    await removeRunFolder(folder);
  }
}

/** The totals so far of completed operations, sent messages and the servers' fsyncs. */
function readCounters(cluster: Cluster): { atMs: number; completed: number; sent: number; syncs: number } {
  const counts = { atMs: cluster.nowMs, completed: cluster.completedOperations, sent: 0, syncs: 0 };
  for (const { status, spec } of cluster.processes) {
    counts.sent += status?.counts.sent ?? 0;
    if (spec.part.kind === "server") counts.syncs += status?.counts.syncs ?? 0;
  }
  return counts;
}

/** Measures the disk's fsyncs per second, for a single writer that writes 100 bytes before each. */
export async function measureDisk(root: string, seconds: number): Promise<number> {
  const folder = runFolder(root, "disk");
  mkdirSync(folder, { recursive: true });
  const file = openSync(join(folder, "file"), "w");
  const bytes = Buffer.alloc(100, 1);
  const startMs = performance.now();
  let count = 0;
  while (performance.now() - startMs < seconds * 1000) {
    writeSync(file, bytes);
    fdatasyncSync(file);
    count += 1;
  }
  const elapsed = performance.now() - startMs;
  closeSync(file);
  await removeRunFolder(folder);
  return (count * 1000) / elapsed;
}
