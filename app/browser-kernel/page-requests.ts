/** Sends a worker's requests to the page, and matches the replies to them. */
import type { FromCellsWorker, PageRequest, ToCellsWorker } from "./messages";
import { postToPage } from "./worker-scope";

/** The requests that await a reply, by id (the messages' `number`). */
const pendingRequests = new Map<number, { resolve(reply: unknown): void; reject(error: Error): void }>();
let requestCount = 0;

/** Asks the page for something that this worker cannot do. */
export function requestFromPage(request: PageRequest): Promise<unknown> {
  requestCount += 1;
  const number = requestCount;
  const message: FromCellsWorker = { kind: "request", number, ...request };
  return new Promise((resolve, reject) => {
    pendingRequests.set(number, { resolve, reject });
    postToPage(message);
  });
}

export function handlePageReply(message: Extract<ToCellsWorker, { readonly kind: "reply" }>): void {
  const request = pendingRequests.get(message.number);
  pendingRequests.delete(message.number);
  if ("failure" in message) request?.reject(new Error(message.failure));
  else request?.resolve(message.reply);
}
