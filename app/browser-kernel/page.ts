/** Sends a worker's requests to the page, and matches the replies to them. */
import type { FromCells, PageRequest, ToCells } from "./messages";
import { tell } from "./scope";

const waiting = new Map<number, { resolve(reply: unknown): void; reject(error: Error): void }>();
let count = 0;

/** Asks the page for something that this worker cannot do. */
export function askPage(request: PageRequest): Promise<unknown> {
  count += 1;
  const number = count;
  const message: FromCells = { kind: "request", number, ...request };
  return new Promise((resolve, reject) => {
    waiting.set(number, { resolve, reject });
    tell(message);
  });
}

export function takeReply(message: Extract<ToCells, { readonly kind: "reply" }>): void {
  const asked = waiting.get(message.number);
  waiting.delete(message.number);
  if ("failure" in message) asked?.reject(new Error(message.failure));
  else asked?.resolve(message.reply);
}
