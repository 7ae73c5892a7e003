// Parses and serialises large notebooks in a worker thread, since that would block the server for seconds.
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { courseRoot } from "../course/paths";
import { badRequest } from "./errors";

/** The size from which the worker is used. Every chapter of the course is smaller. */
export const largeFileBytes = 2 * 1024 * 1024;

export type LargeFileRequest =
  /** Parses the body of a request to save a notebook. */
  | { readonly kind: "save"; readonly bytes: Uint8Array }
  /** Parses a notebook's file, and serialises it as JSON for a client. */
  | { readonly kind: "read"; readonly bytes: Uint8Array };

export type LargeFileResponse =
  /** `bytes` is the notebook's JSON or the content to write. `fields` is the rest of a save request's body. */
  | { readonly kind: "done"; readonly fields: unknown; readonly bytes?: Uint8Array }
  /** "refused" means invalid input, and "failed" an internal error. */
  | { readonly kind: "refused" | "failed"; readonly message: string };

/** JSON that is already serialised. */
export class SerialisedJson {
  constructor(readonly bytes: Uint8Array) {}
}

async function runInWorker(request: LargeFileRequest): Promise<Extract<LargeFileResponse, { readonly kind: "done" }>> {
  const worker = new Worker(join(courseRoot(), "app/dist/server/large-thread.js"), { workerData: request });
  const response = await new Promise<LargeFileResponse>((resolve, reject) => {
    worker.once("message", resolve);
    worker.once("error", reject);
    worker.once("exit", () => reject(new Error("the thread for large notebooks exited without a result")));
  });
  if (response.kind !== "done")
    throw response.kind === "refused" ? badRequest(response.message) : new Error(response.message);
  return response;
}

/** Parses a notebook's file in the worker. @throws HttpError 400 if the notebook is invalid */
export async function readLargeNotebook(bytes: Uint8Array): Promise<SerialisedJson> {
  return new SerialisedJson((await runInWorker({ kind: "read", bytes })).bytes!);
}

/** Parses a save request in the worker. The result's `content` holds the bytes to write. @throws HttpError 400 */
export async function parseLargeSaveRequest(body: Uint8Array): Promise<unknown> {
  const { fields, bytes } = await runInWorker({ kind: "save", bytes: body });
  return bytes === undefined ? fields : { ...(fields as object), content: bytes };
}
