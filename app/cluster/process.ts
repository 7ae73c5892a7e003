/** The entry point of a cluster's process: runs a `RealHost` under its parent's control, and exits with the parent. */
import { RealHost } from "distlab";
import type { AnyProtocol, NodeId } from "distlab";
import { findProtocol } from "./built-in-protocols";
import type { FromProcess, ProcessSpec, ToProcess } from "./ipc-messages";
import { clientNames, operationsOf } from "./workload";
import { loadUserProtocol } from "./user-protocol";
import { blockWhileFileExists } from "./pause";
import { oneShotClient } from "./one-shot-client";

let host: RealHost | undefined;

function sendToParent(message: FromProcess): void {
  if (process.connected) process.send!(message);
}

/** The protocol of each node in this process. A "visitor" is a one-shot client. */
async function nodesOf({
  protocolName,
  module,
  serverCount,
  part: job,
}: ProcessSpec): Promise<{ readonly [node: NodeId]: AnyProtocol }> {
  const clusterProtocol =
    module === undefined ? findProtocol(protocolName) : await loadUserProtocol(protocolName, module);
  const serverProtocols = clusterProtocol.servers(serverCount);
  if (job.kind === "server") return { [job.node]: serverProtocols[job.node]! };
  if (job.kind === "visitor")
    return { [job.node]: oneShotClient(clusterProtocol, Object.keys(serverProtocols), job.task) };
  const client = clusterProtocol.client!;
  const { load } = job;
  return Object.fromEntries(
    clientNames(load.clients).map((name) => [
      name,
      client(Object.keys(serverProtocols), operationsOf(name, load), load.pauseMs),
    ]),
  );
}

async function openHost(spec: ProcessSpec): Promise<void> {
  host = await RealHost.open({ ...spec, nodes: await nodesOf(spec), onFailure: fail });
  sendToParent({ kind: "listens", address: await host.listen() });
}

/** The line at which a handler threw. Only frames of the user's file and of this program are source-mapped. */
function errorLocationOf(cause: unknown): string {
  const frame = cause instanceof Error ? /^ +at .*?([^\\/]+\.[cm]?ts):(\d+):\d+\)?$/m.exec(cause.stack ?? "") : null;
  return frame === null || frame[1] === "process.ts" ? "" : ` (line ${frame[2]} of ${frame[1]})`;
}

/** Reports an error to the parent, and ends this process. */
function fail(error: unknown): void {
  process.exitCode = 1;
  sendToParent({
    kind: "failed",
    message: error instanceof Error ? error.message + errorLocationOf(error.cause) : String(error),
  });
  // `disconnect` sends pending messages first.
  if (process.connected) process.disconnect!();
}

async function stop(): Promise<void> {
  await host?.stop();
  sendToParent({ kind: "stopped" });
  process.disconnect!();
}

async function handleMessage(message: ToProcess): Promise<void> {
  switch (message.kind) {
    case "open":
      return openHost(message.spec);
    case "route":
      return host!.route(message.directory);
    case "start":
      return host!.start();
    case "cut":
      return host!.cut(message.links);
    case "slow":
      return host!.slow(message.node, message.delayMs);
    case "status":
      return sendToParent({ kind: "status", status: host!.status() });
    case "stand still":
      // Replaces SIGSTOP on Windows.
      return blockWhileFileExists(message.markerPath);
    case "stop":
      return stop();
  }
}

process.on("message", (message: ToProcess) => {
  handleMessage(message).catch(fail);
});
process.on("uncaughtException", fail);
// Ctrl-C reaches all processes of a terminal. The parent decides whether this one exits.
process.on("SIGINT", () => undefined);
process.on("disconnect", () => process.exit());
