/** The entry point of a cluster's process: runs a `RealHost` under its parent's control, and exits with the parent. */
import { RealHost } from "distlab";
import type { AnyProtocol, NodeId } from "distlab";
import { protocolNamed } from "./catalogue";
import type { FromProcess, ProcessSpec, ToProcess } from "./control";
import { clientNames, operationsOf } from "./operations";
import { loadOwn } from "./own";
import { standStill } from "./pause";
import { visitorFor } from "./visitors";

let host: RealHost | undefined;

function tell(message: FromProcess): void {
  if (process.connected) process.send!(message);
}

async function nodesOf({
  protocol,
  module,
  servers,
  part,
}: ProcessSpec): Promise<{ readonly [node: NodeId]: AnyProtocol }> {
  const entry = module === undefined ? protocolNamed(protocol) : await loadOwn(protocol, module);
  const all = entry.servers(servers);
  if (part.kind === "server") return { [part.node]: all[part.node]! };
  if (part.kind === "visitor") return { [part.node]: visitorFor(entry, Object.keys(all), part.errand) };
  const client = entry.client!;
  const { load } = part;
  return Object.fromEntries(
    clientNames(load.clients).map((name) => [name, client(Object.keys(all), operationsOf(name, load), load.pauseMs)]),
  );
}

async function open(spec: ProcessSpec): Promise<void> {
  host = await RealHost.open({
    ...spec,
    nodes: await nodesOf(spec),
    onFailure: fail,
    onRefusal: (why) => tell({ kind: "refused", why }),
  });
  tell({ kind: "listens", address: await host.listen() });
}

/** The line at which a handler threw. Only frames of the user's file and of this program are source-mapped. */
function lineOf(cause: unknown): string {
  const frame = cause instanceof Error ? /^ +at .*?([^\\/]+\.[cm]?ts):(\d+):\d+\)?$/m.exec(cause.stack ?? "") : null;
  return frame === null || frame[1] === "process.ts" ? "" : ` (line ${frame[2]} of ${frame[1]})`;
}

function fail(error: unknown): void {
  process.exitCode = 1;
  tell({ kind: "failed", message: error instanceof Error ? error.message + lineOf(error.cause) : String(error) });
  // `disconnect` sends pending messages first.
  if (process.connected) process.disconnect();
}

async function stop(): Promise<void> {
  await host?.stop();
  tell({ kind: "stopped" });
  process.disconnect();
}

async function obey(message: ToProcess): Promise<void> {
  switch (message.kind) {
    case "open":
      return open(message.spec);
    case "route":
      return host!.route(message.directory);
    case "start":
      return host!.start();
    case "cut":
      return host!.cut(message.links);
    case "slow":
      return host!.slow(message.node, message.delayMs);
    case "status":
      return tell({ kind: "status", status: host!.status() });
    case "stand still":
      return standStill(message.while);
    case "stop":
      return stop();
  }
}

process.on("message", (message: ToProcess) => {
  obey(message).catch(fail);
});
process.on("uncaughtException", fail);
// Ctrl-C goes to every process of the terminal; the one that started this one decides what ends.
process.on("SIGINT", () => undefined);
process.on("disconnect", () => process.exit());
