// Reads a request's parameters, query and body, all of which are untrusted.
import type { FastifyRequest } from "fastify";
import { isJsonFields } from "../work/json-fields";
import type { JsonFields } from "../work/json-fields";
import { badRequest } from "./errors";

/** A parameter of the route; "*" is what a wildcard matched. */
export function routeParameter(request: FastifyRequest, name: string): string {
  const parameters = request.params;
  const value = isJsonFields(parameters) ? parameters[name] : undefined;
  return typeof value === "string" ? value : "";
}

/** A field of the query; the last one when it is repeated. */
export function queryField(request: FastifyRequest, name: string): string | undefined {
  const query = request.query;
  const value: unknown = isJsonFields(query) ? query[name] : undefined;
  const lastValue: unknown = Array.isArray(value) ? value.at(-1) : value;
  return typeof lastValue === "string" ? lastValue : undefined;
}

/** The body, which must be a JSON object or empty. @throws HttpError 400 */
export function requestBody(request: FastifyRequest): JsonFields {
  if (request.body === undefined || request.body === null) return {};
  if (!isJsonFields(request.body)) throw badRequest("The body must be a JSON object.");
  return request.body;
}
