// Prerenders chapters to HTML with the page's own components (app/page/prerender/main.tsx), for the server and for
// static sites. Rendering runs in a worker thread, because it needs browser globals and must not block the caller.
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { courseRoot } from "./paths";
import type { ChapterHydrationData } from "./api-types";

/** The module that the worker thread loads. Given a null `notebook`, it returns the cached HTML, or null. */
export interface PageRenderer {
  chapterPage(indexHtml: string, hydration: ChapterHydrationData, notebook: unknown): Promise<string | null>;
}

/** A message to the worker thread. A null `notebook` requests the cached page. */
export interface PrerenderRequest {
  readonly requestId: number;
  readonly indexHtml: string;
  readonly hydration: ChapterHydrationData;
  readonly notebook: unknown;
}

/** `html` is null if a cached page was requested in vain. */
export type PrerenderResponse =
  | { readonly requestId: number; readonly html: string | null }
  | { readonly requestId: number; readonly error: string };

interface PendingRequest {
  resolve(page: string | null): void;
  reject(error: Error): void;
}

/** Renders pages. The thread starts with the first page or `prepare`, and does not keep the process alive when idle. */
export class Prerenderer {
  #thread: Worker | null = null;
  #requestCount = 0;
  /** The unanswered requests, by id. */
  readonly #pendingRequests = new Map<number, PendingRequest>();

  /** Starts the thread early, so that the first page need not wait for it. */
  prepare(): void {
    this.#thread ??= this.#start();
  }

  #start(): Worker {
    // No inherited Node options: some are not allowed in a worker.
    const thread = new Worker(join(courseRoot(), "app/dist/course/prerender-thread.js"), { execArgv: [] });
    thread.unref();
    thread.on("message", (response: PrerenderResponse) => {
      const request = this.#pendingRequests.get(response.requestId);
      this.#pendingRequests.delete(response.requestId);
      if (this.#pendingRequests.size === 0) thread.unref();
      if ("html" in response) request?.resolve(response.html);
      else request?.reject(new Error(response.error));
    });
    const rejectAll = (reason: unknown): void => {
      this.#thread = null;
      for (const { reject } of this.#pendingRequests.values())
        reject(new Error(`no page was written: ${String(reason)}`));
      this.#pendingRequests.clear();
    };
    thread.on("error", rejectAll);
    thread.on("exit", (code) => rejectAll(`the thread ended with ${code}`));
    return thread;
  }

  /**
   * @param indexHtml the text of app/dist/page/index.html
   * @param hydration the data about the course and its reader that is embedded in the page
   * @param notebook the parsed JSON of the chapter's file
   * @returns the HTML of the chapter's page, to be served beside that index.html
   */
  async chapterPage(indexHtml: string, hydration: ChapterHydrationData, notebook: object): Promise<string> {
    return (await this.#sendRequest(indexHtml, hydration, notebook))!;
  }

  /** The cached page, or null if it is missing or outdated. Needs no notebook, and takes a tenth of the time. */
  cachedPage(indexHtml: string, hydration: ChapterHydrationData): Promise<string | null> {
    return this.#sendRequest(indexHtml, hydration, null);
  }

  #sendRequest(indexHtml: string, hydration: ChapterHydrationData, notebook: object | null): Promise<string | null> {
    this.prepare();
    this.#requestCount += 1;
    const requestId = this.#requestCount;
    return new Promise((resolve, reject) => {
      this.#pendingRequests.set(requestId, { resolve, reject });
      this.#thread!.ref();
      this.#thread!.postMessage({ requestId, indexHtml, hydration, notebook } satisfies PrerenderRequest, []);
    });
  }

  async close(): Promise<void> {
    await this.#thread?.terminate();
  }
}

/** A chapter's page without prerendered content. The page's script renders the chapter. */
export const clientRenderedPage = (indexHtml: string, id: string): string =>
  indexHtml.replace('<html lang="en">', `<html lang="en" data-chapter="${id}">`);
