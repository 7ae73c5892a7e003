// Stubs for the remaining Jupyter routes that clients request at start-up.
import type { FastifyInstance } from "fastify";
import type { JsonFields } from "../work/json-fields";
import { HttpError, notFound } from "./errors";
import type { Kernels } from "./kernels";
import { requestBody, routeParameter } from "./requests";

const userName = "learner";

/** The version of Jupyter Server whose API is implemented. */
const jupyterApiVersion = "2.14.0";

export interface ServerStatus {
  readonly started: Date;
  readonly lastActivity: () => Date;
}

export function jupyterRoutes(app: FastifyInstance, kernels: Kernels, status: ServerStatus): void {
  app.get("/api", async () => ({ version: jupyterApiVersion }));
  app.get("/api/status", async () => {
    const models = kernels.list();
    return {
      started: status.started.toISOString(),
      last_activity: status.lastActivity().toISOString(),
      kernels: models.length,
      connections: models.reduce((sum, model) => sum + model.connections, 0),
    };
  });
  app.get("/api/me", async () => ({
    identity: {
      username: userName,
      name: userName,
      display_name: userName,
      initials: "L",
      avatar_url: null,
      color: null,
    },
    permissions: {},
  }));
  app.get("/api/terminals", async () => []);
  app.post("/api/terminals", async () => {
    throw new HttpError(501, "no-terminals", "This server has no terminals.");
  });
  app.get("/api/nbconvert", async () => ({}));
  app.get("/api/settings", async () => ({ settings: [] }));
  app.get("/api/settings/*", async (request) => {
    throw notFound(`There are no settings ${JSON.stringify(routeParameter(request, "*"))}.`);
  });
  configRoutes(app);
  workspaceRoutes(app);
}

/** Stores the settings of Jupyter clients in memory. The course's own page uses browser storage instead. */
function configRoutes(app: FastifyInstance): void {
  const sections = new Map<string, JsonFields>();
  const route = "/api/config/:section";
  app.get(route, async (request) => sections.get(routeParameter(request, "section")) ?? {});
  app.patch(route, async (request) => {
    const section = routeParameter(request, "section");
    const mergedConfig = { ...sections.get(section), ...requestBody(request) };
    setWithLimit(sections, section, mergedConfig);
    return mergedConfig;
  });
}

function workspaceRoutes(app: FastifyInstance): void {
  const workspaces = new Map<string, JsonFields>();
  app.get("/api/workspaces", async () => ({
    workspaces: { ids: [...workspaces.keys()], values: [...workspaces.values()] },
  }));
  app.get("/api/workspaces/*", async (request) => {
    const id = routeParameter(request, "*");
    return workspaces.get(id) ?? { data: {}, metadata: { id } };
  });
  app.put("/api/workspaces/*", async (request, reply) => {
    setWithLimit(workspaces, routeParameter(request, "*"), requestBody(request));
    return reply.code(204).send();
  });
  app.delete("/api/workspaces/*", async (request, reply) => {
    workspaces.delete(routeParameter(request, "*"));
    return reply.code(204).send();
  });
}

/** Stores at most 100 entries, so that a client cannot use unbounded memory. */
function setWithLimit(store: Map<string, JsonFields>, key: string, value: JsonFields): void {
  if (!store.has(key) && store.size >= 100) throw new HttpError(507, "too-many", "Too many are kept already.");
  store.set(key, value);
}
