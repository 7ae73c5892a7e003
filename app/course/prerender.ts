// Prerenders chapters to HTML with the page's own components (app/page/prerender/main.tsx). It uses a worker thread,
// because they need browser globals and must not block the caller.
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { courseRoot } from "./paths";
import type { KnownChapter } from "./contract";

export interface PageWriter {
  chapterPage(index: string, known: KnownChapter, notebook: unknown): Promise<string | null>;
}

export interface PageQuestion {
  readonly number: number;
  readonly index: string;
  readonly known: KnownChapter;
  readonly notebook: unknown;
}

export type PageAnswer =
  | { readonly number: number; readonly page: string | null }
  | { readonly number: number; readonly fault: string };

interface Waiting {
  resolve(page: string | null): void;
  reject(error: Error): void;
}

/** Renders pages. The thread starts with the first page or `prepare`, and does not keep the process alive when idle. */
export class Prerenderer {
  #thread: Worker | null = null;
  #count = 0;
  readonly #waiting = new Map<number, Waiting>();

  /** Starts the thread early, so that the first page need not wait for it. */
  prepare(): void {
    this.#thread ??= this.#start();
  }

  #start(): Worker {
    // No inherited Node options: some are not allowed in a worker.
    const thread = new Worker(join(courseRoot(), "app/dist/course/prerender-thread.js"), { execArgv: [] });
    thread.unref();
    thread.on("message", (answer: PageAnswer) => {
      const waiting = this.#waiting.get(answer.number);
      this.#waiting.delete(answer.number);
      if (this.#waiting.size === 0) thread.unref();
      if ("page" in answer) waiting?.resolve(answer.page);
      else waiting?.reject(new Error(answer.fault));
    });
    const end = (reason: unknown): void => {
      this.#thread = null;
      for (const { reject } of this.#waiting.values()) reject(new Error(`no page was written: ${String(reason)}`));
      this.#waiting.clear();
    };
    thread.on("error", end);
    thread.on("exit", (code) => end(`the thread ended with ${code}`));
    return thread;
  }

  /**
   * @param index the text of app/dist/page/index.html
   * @param known the hydration data about the course and its reader
   * @param notebook the chapter's notebook, as it stands in its file
   * @returns the text of the chapter's own page, to be served beside that index.html
   */
  async chapterPage(index: string, known: KnownChapter, notebook: object): Promise<string> {
    return (await this.#ask(index, known, notebook))!;
  }

  /** The cached page, or null if it is missing or outdated. Needs no notebook, and takes a tenth of the time. */
  keptPage(index: string, known: KnownChapter): Promise<string | null> {
    return this.#ask(index, known, null);
  }

  #ask(index: string, known: KnownChapter, notebook: object | null): Promise<string | null> {
    this.prepare();
    this.#count += 1;
    const number = this.#count;
    return new Promise((resolve, reject) => {
      this.#waiting.set(number, { resolve, reject });
      this.#thread!.ref();
      this.#thread!.postMessage({ number, index, known, notebook } satisfies PageQuestion, []);
    });
  }

  async close(): Promise<void> {
    await this.#thread?.terminate();
  }
}

/** A chapter's page without prerendered content. The page's script renders the chapter. */
export const withoutChapter = (index: string, id: string): string =>
  index.replace('<html lang="en">', `<html lang="en" data-chapter="${id}">`);
