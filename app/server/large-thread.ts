// A worker thread that parses one large notebook or save request, so that the server's main thread is not blocked.
import { parentPort, workerData } from "node:worker_threads";
import { messageOf } from "../../lib/base/text/error-message";
import { HttpError } from "./errors";
import type { LargeFileResponse, LargeFileRequest } from "./large-notebooks";
import { decodeNotebook, encodeNotebook } from "./notebook-files";

/** In the response, `bytes` is the notebook's JSON or the content to write, and `fields` is the rest of the body. */
function handleRequest(request: LargeFileRequest): LargeFileResponse {
  if (request.kind === "read") {
    return { kind: "done", fields: {}, bytes: Buffer.from(JSON.stringify(decodeNotebook(request.bytes))) };
  }
  let body: unknown;
  try {
    body = JSON.parse(Buffer.from(request.bytes).toString());
  } catch {
    throw new HttpError(400, "bad-request", "The body is not JSON.");
  }
  if (typeof body !== "object" || body === null || !("content" in body)) return { kind: "done", fields: body };
  const { content, ...fields } = body as { readonly content: unknown; readonly [field: string]: unknown };
  return { kind: "done", fields, bytes: encodeNotebook(content) };
}

/** Converts an exception to a response: "refused" for invalid input, "failed" for an internal error. */
function handleRequestSafely(request: LargeFileRequest): LargeFileResponse {
  try {
    return handleRequest(request);
  } catch (error) {
    const isClientError = error instanceof HttpError || request.kind === "read";
    return {
      kind: isClientError ? "refused" : "failed",
      message: messageOf(error),
    };
  }
}

parentPort?.postMessage(handleRequestSafely(workerData as LargeFileRequest), []);
