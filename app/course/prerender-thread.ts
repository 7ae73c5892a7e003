// The worker thread of prerender.ts: renders one page per request.
import { parentPort } from "node:worker_threads";
import type { PrerenderResponse, PrerenderRequest, PageRenderer } from "./prerender";

// The renderer installs browser globals, so it is a separate bundle.
const rendererUrl = new URL("../prerender/main.js", import.meta.url).href;
const renderer = import(rendererUrl) as Promise<PageRenderer>;

async function handleRequest({
  requestId,
  indexHtml,
  hydration,
  notebook,
}: PrerenderRequest): Promise<PrerenderResponse> {
  try {
    const { chapterPage } = await renderer;
    return { requestId, html: await chapterPage(indexHtml, hydration, notebook) };
  } catch (error) {
    return { requestId, error: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

parentPort?.on("message", (request: PrerenderRequest) => {
  void handleRequest(request).then((response) => parentPort?.postMessage(response, []));
});
