/**
 * Starts workers in a sandboxed iframe with an opaque origin and no network access. A server's page, which is more
 * privileged than a static site's, then need not allow workers. Chromium also gives the iframe its own process, so a
 * worker that runs out of memory crashes only the iframe.
 */
import { workerFrame } from "../../site/frame";
import { faultIn, outOfMemory, startWorker, starter, type RunningWorker, type StartWorker } from "./worker";

/** A message from the iframe: see `workerFrame` in app/site/frame.ts. */
type FromFrame =
  | { readonly kind: "message"; readonly data: unknown }
  | { readonly kind: "error"; readonly message?: string }
  | { readonly kind: "alive" };

const askEveryMs = 1000;
/** How many pings may go unanswered before the iframe counts as not started or crashed. Hidden tabs ping less often. */
const unansweredMax = { atFirst: 4, later: 10 };

/**
 * @param content the iframe's URL or HTML
 * @param instead the fallback if the host's content security policy blocks the iframe's script
 */
const framed =
  (content: { readonly src: string } | { readonly srcdoc: string }, instead?: StartWorker): StartWorker =>
  (program, onMessage, onFault) => {
    const frame = Object.assign(document.createElement("iframe"), { ...content, hidden: true });
    frame.sandbox.add("allow-scripts");
    // Messages queued until the iframe first replies.
    let waiting: unknown[] | null = [];
    let unanswered = 0;
    let replacement: RunningWorker | undefined;
    let timer: ReturnType<typeof setInterval> | undefined;
    // The iframe's origin is opaque, so the target origin must be "*".
    const post = (message: unknown): void => frame.contentWindow?.postMessage(message, "*");
    const end = (): void => {
      clearInterval(timer);
      removeEventListener("message", hear);
      frame.remove();
    };
    const answered = (): void => {
      unanswered = 0;
      if (waiting === null) return;
      for (const message of [starter, program, ...waiting]) post(message);
      waiting = null;
    };
    const hear = ({ data, source }: MessageEvent): void => {
      if (source !== frame.contentWindow) return;
      const told = data as FromFrame;
      if (told.kind === "alive") answered();
      else if (told.kind === "message") onMessage(told.data);
      else onFault(faultIn(told.message));
    };
    const ask = (): void => {
      unanswered += 1;
      if (unanswered <= (waiting === null ? unansweredMax.later : unansweredMax.atFirst)) return post("ping");
      end();
      if (waiting === null) return onFault(outOfMemory);
      if (instead === undefined) return onFault("the frame for its worker did not start");
      replacement = instead(program, onMessage, onFault);
      for (const message of waiting) replacement.send(message);
    };
    frame.addEventListener("load", () => {
      timer = setInterval(ask, askEveryMs);
      ask();
    });
    addEventListener("message", hear);
    document.body.append(frame);
    return {
      send(message) {
        if (replacement !== undefined) replacement.send(message);
        else if (waiting === null) post(message);
        else waiting.push(message);
      },
      end() {
        end();
        replacement?.end();
      },
    };
  };

/** @param address the URL of the iframe's document */
export const inFrame = (address: string): StartWorker => framed({ src: address });

/** Starts a worker in its own iframe, for code that may run out of memory. */
export const startApart: StartWorker = framed({ srcdoc: workerFrame }, startWorker);
