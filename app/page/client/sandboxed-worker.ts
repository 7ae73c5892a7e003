/**
 * Starts workers in a sandboxed iframe with an opaque origin and no network access. A server's page, which is more
 * privileged than a static site's, then need not allow workers. Chromium also gives the iframe its own process, so a
 * worker that runs out of memory crashes only the iframe.
 */
import { workerFrame } from "../../site/sandboxed-iframes";
import {
  describeWorkerError,
  outOfMemoryReason,
  startWorker,
  bootstrapUrl,
  type RunningWorker,
  type StartWorker,
} from "./worker";

/** A message from the iframe: see `workerFrame` in app/site/sandboxed-iframes.ts. */
type FrameMessage =
  | { readonly kind: "message"; readonly data: unknown }
  | { readonly kind: "error"; readonly message?: string }
  | { readonly kind: "alive" };

const pingIntervalMs = 1000;
/** How many pings may go unanswered before the iframe counts as not started or crashed. Hidden tabs ping less often. */
const maxMissedPings = { atFirst: 4, later: 10 };

/**
 * @param content the iframe's URL or HTML
 * @param fallback the fallback if the host's content security policy blocks the iframe's script
 */
const createFrameStarter =
  (content: { readonly src: string } | { readonly srcdoc: string }, fallback?: StartWorker): StartWorker =>
  (program, onMessage, onError) => {
    const frame = Object.assign(document.createElement("iframe"), { ...content, hidden: true });
    frame.sandbox.add("allow-scripts");
    // Messages queued until the iframe first replies.
    let queuedMessages: unknown[] | null = [];
    let missedPings = 0;
    let fallbackWorker: RunningWorker | undefined;
    let timer: ReturnType<typeof setInterval> | undefined;
    // The iframe's origin is opaque, so the target origin must be "*".
    const post = (message: unknown): void => frame.contentWindow?.postMessage(message, "*");
    const removeFrame = (): void => {
      clearInterval(timer);
      removeEventListener("message", onFrameMessage);
      frame.remove();
    };
    const onAlive = (): void => {
      missedPings = 0;
      if (queuedMessages === null) return;
      // The worker starts from `bootstrapUrl`, a tiny script that evaluates its first message.
      for (const message of [bootstrapUrl, program, ...queuedMessages]) post(message);
      queuedMessages = null;
    };
    const onFrameMessage = ({ data, source }: MessageEvent): void => {
      if (source !== frame.contentWindow) return;
      const frameMessage = data as FrameMessage;
      if (frameMessage.kind === "alive") onAlive();
      else if (frameMessage.kind === "message") onMessage(frameMessage.data);
      else onError(describeWorkerError(frameMessage.message));
    };
    const ping = (): void => {
      missedPings += 1;
      if (missedPings <= (queuedMessages === null ? maxMissedPings.later : maxMissedPings.atFirst)) return post("ping");
      removeFrame();
      if (queuedMessages === null) return onError(outOfMemoryReason);
      if (fallback === undefined) return onError("the frame for its worker did not start");
      fallbackWorker = fallback(program, onMessage, onError);
      for (const message of queuedMessages) fallbackWorker.send(message);
    };
    frame.addEventListener("load", () => {
      timer = setInterval(ping, pingIntervalMs);
      ping();
    });
    addEventListener("message", onFrameMessage);
    document.body.append(frame);
    return {
      send(message) {
        if (fallbackWorker !== undefined) fallbackWorker.send(message);
        else if (queuedMessages === null) post(message);
        else queuedMessages.push(message);
      },
      end() {
        removeFrame();
        fallbackWorker?.end();
      },
    };
  };

/** @param address the URL of the iframe's document */
export const frameWorkerStarter = (address: string): StartWorker => createFrameStarter({ src: address });

/** Starts a worker in its own iframe, for code that may run out of memory. */
export const startIsolatedWorker: StartWorker = createFrameStarter({ srcdoc: workerFrame }, startWorker);
