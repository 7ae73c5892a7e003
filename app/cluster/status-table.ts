/** Formats a cluster's status table, with a row per process. No side effects. */
import { dataText } from "distlab";
import type { HostStatus, NodeId } from "distlab";

/** A snapshot of one process. */
export interface ProcessSnapshot {
  /** The process's name. */
  readonly process: string;
  readonly pid: number;
  readonly condition: "up" | "paused" | "down";
  /** The process's latest report of its nodes and counters, if any. */
  readonly status: HostStatus | undefined;
}

/** A snapshot of all processes. */
export interface ClusterSnapshot {
  /** The time since the cluster started. */
  readonly atMs: number;
  readonly processes: readonly ProcessSnapshot[];
}

const headings = ["process", "pid", "", "role", "state", "messages/s", "saves/s", "fsyncs/s"] as const;

/** The rows of a table, the headings first. Rates are since the previous snapshot. */
export function statusRows(
  current: ClusterSnapshot,
  previous: ClusterSnapshot | undefined,
): readonly (readonly string[])[] {
  const seconds = previous === undefined ? 0 : (current.atMs - previous.atMs) / 1000;
  const rows = current.processes.map((snapshot) => {
    const previousStatus = previous?.processes.find(({ pid }) => pid === snapshot.pid)?.status;
    const { process, pid, condition, status } = snapshot;
    const rate = (read: (counts: HostStatus["counts"]) => number): string => {
      if (condition !== "up" || status === undefined || previousStatus === undefined || !(seconds > 0)) return "";
      return String(Math.round((read(status.counts) - read(previousStatus.counts)) / seconds));
    };
    const [role, state] = condition === "down" ? ["", ""] : roleAndState(status);
    return [
      process,
      condition === "down" ? "" : String(pid),
      condition,
      role,
      state,
      rate(({ sent }) => sent),
      rate(({ saves }) => saves),
      rate(({ syncs }) => syncs),
    ];
  });
  return [headings, ...rows];
}

/** The role and view fields of a process's node; for several clients, their number and operation counts. */
function roleAndState(status: HostStatus | undefined): readonly [role: string, state: string] {
  const nodes = Object.entries(status?.nodes ?? {});
  if (status === undefined || nodes.length === 0) return ["", ""];
  if (nodes.length > 1) {
    const { invoked, completed } = status.counts;
    return [`${nodes.length} clients`, `asked ${invoked}, answered ${completed}`];
  }
  const [, { view }] = nodes[0] as [NodeId, HostStatus["nodes"][NodeId]];
  const fields = Object.entries(view.fields ?? {}).map(([name, value]) => `${name} ${truncateStart(dataText(value))}`);
  return [view.role ?? "", fields.join("  ")];
}

const maxFieldLength = 24;
const truncateStart = (text: string): string => {
  const unquoted = text.replace(/^"(.*)"$/, "$1");
  return unquoted.length <= maxFieldLength ? unquoted : `…${unquoted.slice(unquoted.length - maxFieldLength + 1)}`;
};
