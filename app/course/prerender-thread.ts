// The worker thread of prerender.ts: renders one page per request.
import { parentPort } from "node:worker_threads";
import type { PageAnswer, PageQuestion, PageWriter } from "./prerender";

// The renderer installs browser globals, so it is a separate bundle.
const rendererUrl = new URL("../prerender/main.js", import.meta.url).href;
const renderer = import(rendererUrl) as Promise<PageWriter>;

async function handleRequest({
  number,
  index: indexHtml,
  known: hydration,
  notebook,
}: PageQuestion): Promise<PageAnswer> {
  try {
    const { chapterPage } = await renderer;
    return { number, page: await chapterPage(indexHtml, hydration, notebook) };
  } catch (error) {
    return { number, fault: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

parentPort?.on("message", (request: PageQuestion) => {
  void handleRequest(request).then((response) => parentPort?.postMessage(response, []));
});
