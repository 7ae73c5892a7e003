/** Sends a worker's requests to the page, and matches the replies to them. */
import type { FromCellsWorker, PageRequest, ToCellsWorker } from "./messages";
import { postToPage } from "./worker-scope";

/** The requests that await a reply, by id. */
const pendingRequests = new Map<number, { resolve(reply: unknown): void; reject(error: Error): void }>();
let requestCount = 0;

/** Asks the page for something that this worker cannot do. */
export function requestFromPage(request: PageRequest): Promise<unknown> {
  requestCount += 1;
  const requestId = requestCount;
  const message: FromCellsWorker = { kind: "request", requestId, ...request };
  return new Promise((resolve, reject) => {
    pendingRequests.set(requestId, { resolve, reject });
    postToPage(message);
  });
}

export function handlePageReply(message: Extract<ToCellsWorker, { readonly kind: "reply" }>): void {
  const request = pendingRequests.get(message.requestId);
  pendingRequests.delete(message.requestId);
  if ("failure" in message) request?.reject(new Error(message.failure));
  else request?.resolve(message.reply);
}
