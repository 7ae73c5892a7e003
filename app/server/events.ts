// Jupyter's event stream: notifies every page that a file was saved, renamed or deleted. A second tab with the same
// chapter thus learns of a change before its own save would conflict.
import type { FastifyInstance } from "fastify";
import type { WebSocket } from "@fastify/websocket";
import type { FileChangeNotifier } from "./contents-routes";

const schema = "https://events.jupyter.org/jupyter_server/contents_service/v1";
/** A page with more unsent data than this is disconnected. */
const maxUnsentBytes = 1024 * 1024;

/** Adds the stream's route. @returns a function that broadcasts a file's change */
export function eventRoutes(app: FastifyInstance): FileChangeNotifier {
  const listeners = new Set<WebSocket>();
  app.get("/api/events/subscribe", { websocket: true }, (socket) => {
    listeners.add(socket);
    socket.on("error", () => socket.terminate());
    socket.on("close", () => listeners.delete(socket));
  });
  return (action, path, renamedFrom) => {
    const event = {
      schema_id: schema,
      __schema__: schema,
      __timestamp__: new Date().toISOString(),
      action,
      path,
      ...(renamedFrom === undefined ? {} : { source_path: renamedFrom }),
    };
    for (const socket of listeners) {
      if (socket.bufferedAmount > maxUnsentBytes) socket.terminate();
      else socket.send(JSON.stringify(event));
    }
  };
}
