// After a restart on another port, the server also listens on its previous ports if they are free, so that pages that
// are still open can reconnect and save their edits.
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import type { Server } from "node:net";
import { join } from "node:path";
import type { FastifyInstance } from "fastify";
import type { Settings } from "./options";

const maxStoredPorts = 4;

function readPorts(path: string): readonly number[] {
  try {
    return readFileSync(path, "utf8").split("\n").map(Number).filter(isPort);
  } catch {
    return [];
  }
}

const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port <= 65_535;

/** Listens on an additional port. Resolves to null if that fails, as when another program uses it. */
function listenOnExtraPort(app: FastifyInstance, host: string, port: number): Promise<Server | null> {
  const server = createServer((socket) => void app.server.emit("connection", socket));
  return new Promise((resolve) => {
    server.once("error", () => resolve(null));
    server.listen({ host, port }, () => resolve(server));
  });
}

/** @returns a function that stops listening */
export async function listenOnPreviousPorts(
  app: FastifyInstance,
  { host, learner, readOnlyWarning, socket }: Settings,
  port: number,
): Promise<() => void> {
  if (readOnlyWarning !== null || socket !== null) return () => {};
  const path = join(learner, ".distlab", "ports");
  const previousPorts = readPorts(path).filter((previousPort) => previousPort !== port);
  writeFileSync(path, [port, ...previousPorts].slice(0, maxStoredPorts).join("\n"));
  const servers = await Promise.all(previousPorts.map((previousPort) => listenOnExtraPort(app, host, previousPort)));
  return () => {
    for (const server of servers) server?.close();
  };
}
