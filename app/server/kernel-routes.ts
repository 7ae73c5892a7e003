// The routes for kernels, and the WebSocket that carries a kernel's messages. The page talks to a kernel through
// Jupyter's client library, which fixes the addresses below /api/kernels/:id.
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { WebSocket } from "@fastify/websocket";
import { messageOf } from "../../lib/base/text/error-message";
import { badRequest, HttpError } from "./errors";
import { kernelName, type Kernels } from "./kernels";
import { requestBody, routeParameter, queryField } from "./requests";
import { BadFrame, decodeFrame, encodeFrame } from "./websocket-frames";

/** A page with more unsent data than this is disconnected, to bound the server's memory. It may reconnect. */
const maxUnsentBytes = 128 * 1024 * 1024;
const pingIntervalMs = 30_000;

/** Converts a failed kernel start to an HTTP error that includes the reason. */
async function withStartError(task: Promise<void>): Promise<void> {
  try {
    await task;
  } catch (error) {
    const reason = messageOf(error);
    throw new HttpError(500, "kernel-failed", `The kernel did not start: ${reason}.`);
  }
}

export function kernelRoutes(app: FastifyInstance, kernels: Kernels): void {
  app.get("/api/kernels", async () => kernels.list());
  app.post("/api/kernels", async (request) => {
    const { path, name = kernelName } = requestBody(request);
    if (typeof path !== "string") throw badRequest("path must be the path of a notebook.");
    if (name !== kernelName)
      throw badRequest(`The kernel ${JSON.stringify(name)} is not available here; "${kernelName}" is.`);
    return (await kernels.open(path)).model;
  });
  app.get("/api/kernels/:id", async (request) => kernels.get(routeParameter(request, "id")).model);
  app.delete("/api/kernels/:id", async (request, reply) => {
    await kernels.shutdown(routeParameter(request, "id"));
    return reply.code(204).send();
  });
  app.post("/api/kernels/:id/interrupt", async (request, reply) => {
    await kernels.get(routeParameter(request, "id")).interrupt();
    return reply.code(204).send();
  });
  app.post("/api/kernels/:id/restart", async (request) => {
    const kernel = kernels.get(routeParameter(request, "id"));
    await withStartError(kernel.restart());
    return kernel.model;
  });
  const requireKernel = async (request: FastifyRequest): Promise<void> =>
    void kernels.get(routeParameter(request, "id"));
  app.get("/api/kernels/:id/channels", { websocket: true, preValidation: requireKernel }, (socket, request) => {
    connectSocket(kernels, routeParameter(request, "id"), queryField(request, "session_id") ?? request.id, socket);
  });
}

/** Connects a page's WebSocket to its kernel until either closes. */
function connectSocket(kernels: Kernels, id: string, session: string, socket: WebSocket): void {
  let hasAnsweredPing = true;
  const pingTimer = setInterval(() => {
    if (!hasAnsweredPing) return socket.terminate();
    hasAnsweredPing = false;
    socket.ping();
  }, pingIntervalMs);
  const connection = kernels.connect(id, session, {
    send: (message) => {
      if (socket.bufferedAmount > maxUnsentBytes) return socket.terminate();
      socket.send(encodeFrame(message, socket.protocol));
    },
    close: (code, reason) => socket.close(code, reason),
  });
  socket.on("pong", () => {
    hasAnsweredPing = true;
  });
  socket.on("message", (data, isBinary) => {
    try {
      connection.receive(decodeFrame(toBuffer(data), isBinary, socket.protocol));
    } catch (error) {
      if (!(error instanceof BadFrame)) throw error;
      // 1003 means "unsupported data". WebSocket limits the reason to 123 bytes.
      socket.close(1003, `not a kernel message: ${error.message}`.slice(0, 120));
    }
  });
  socket.on("error", () => socket.terminate());
  socket.on("close", () => {
    clearInterval(pingTimer);
    connection.leave();
  });
}

function toBuffer(data: Buffer | ArrayBuffer | Buffer[]): Buffer {
  if (Buffer.isBuffer(data)) return data;
  return Array.isArray(data) ? Buffer.concat(data) : Buffer.from(data);
}
