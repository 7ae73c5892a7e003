// The worker thread of prerender.ts: renders one page per request.
import { parentPort } from "node:worker_threads";
import type { PageAnswer, PageQuestion, PageWriter } from "./prerender";

// The renderer installs browser globals, so it is a separate bundle.
const built = new URL("../prerender/main.js", import.meta.url).href;
const writer = import(built) as Promise<PageWriter>;

async function answer({ number, index, known, notebook }: PageQuestion): Promise<PageAnswer> {
  try {
    const { chapterPage } = await writer;
    return { number, page: await chapterPage(index, known, notebook) };
  } catch (error) {
    return { number, fault: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

parentPort?.on("message", (question: PageQuestion) => {
  void answer(question).then((made) => parentPort?.postMessage(made, []));
});
