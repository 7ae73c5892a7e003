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

/** Starts the kernel's worker, which parses its script on another core during layout. */
async function startKernel(): Promise<void> {
  const { prestartKernel } = await import("./client/open-kernel");
  prestartKernel(`notebooks/${document.documentElement.dataset["chapter"]}.ipynb`);
}

async function start(): Promise<void> {
  const isPrerendered = document.querySelector("#known") !== null;
  if (isPrerendered) await waitForPaint();
  preloadScripts();
  if (isPrerendered) {
    // Import one at a time, so that input is not blocked by one long task.
    await startKernel();
    await import("./editor/editor");
    await import("./prose/markdown");
  }
  const { startPage } = await import("./start");
  await startPage();
}

start().catch((error: unknown) => {
  // Stop intercepting keys and clicks (./early.ts), so that scrolling, links and folds still work.
  document.documentElement.dataset["stuck"] = "";
  throw error;
});
