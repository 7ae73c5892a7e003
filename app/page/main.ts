/** The page's entry point. A prerendered chapter is painted first, since loading the scripts would delay it. */

const paintTimeoutMs = 300;

/** Resolves after the next paint, or after a timeout in a background tab. */
const waitForPaint = (): Promise<void> =>
  new Promise((resolve) => {
    requestAnimationFrame(() => setTimeout(resolve));
    setTimeout(resolve, paintTimeoutMs);
  });

/** Preloads all scripts in parallel, to avoid a waterfall of imports. */
function preloadScripts(): void {
  document.head.append(document.querySelector<HTMLTemplateElement>("#scripts")!.content);
}

async function start(): Promise<void> {
  const isPrerendered = document.querySelector("#known") !== null;
  if (isPrerendered) await waitForPaint();
  preloadScripts();
  // Only a static site runs and grades code in the browser, so a server's page skips that download.
  const isSite = document.querySelector('meta[name="distlab-site"]') !== null;
  const tabKernels = isSite ? await import("./client/open-kernel") : undefined;
  if (isPrerendered) {
    // The kernel's worker parses its script on another core during layout.
    tabKernels?.prestartKernel(`notebooks/${document.documentElement.dataset["chapter"]}.ipynb`);
    // Import one at a time, so that input is not blocked by one long task.
    await import("./editor/editor");
    await import("./prose/markdown");
  }
  const { startPage } = await import("./start");
  await startPage(tabKernels?.openSiteKernel);
}

start().catch((error: unknown) => {
  // Stop intercepting keys and clicks (./early.ts), so that scrolling, links and folds still work.
  document.documentElement.dataset["stuck"] = "";
  throw error;
});
