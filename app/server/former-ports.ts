// A page that is open keeps its address, and in the browser text that waits for this server. When the server comes back
// on another port it listens on the earlier ones too, if they are free, so that such a page goes on and saves its text.
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import type { Server } from "node:net";
import { join } from "node:path";
import type { FastifyInstance } from "fastify";
import type { Settings } from "./options";

const portsKept = 4;

function readPorts(path: string): readonly number[] {
  try {
    return readFileSync(path, "utf8").split("\n").map(Number).filter(isPort);
  } catch {
    return [];
  }
}

const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port <= 65_535;

/** A port that is in use belongs to another program now: that is no fault of ours. */
function listenToo(app: FastifyInstance, host: string, port: number): Promise<Server | null> {
  const server = createServer((socket) => void app.server.emit("connection", socket));
  return new Promise((resolve) => {
    server.once("error", () => resolve(null));
    server.listen({ host, port }, () => resolve(server));
  });
}

/** @returns what ends it */
export async function listenOnFormerPorts(
  app: FastifyInstance,
  { host, learner, unsaved, socket }: Settings,
  port: number,
): Promise<() => void> {
  if (unsaved !== null || socket !== null) return () => {};
  const path = join(learner, ".distlab", "ports");
  const former = readPorts(path).filter((one) => one !== port);
  writeFileSync(path, [port, ...former].slice(0, portsKept).join("\n"));
  const servers = await Promise.all(former.map((one) => listenToo(app, host, one)));
  return () => {
    for (const server of servers) server?.close();
  };
}
