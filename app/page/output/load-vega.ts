/** Loads Vega. On a static site, the page shares the file with the tab's kernel, so that it is downloaded once. */
import { isSite, siteText } from "../client/site/site";

interface Vega {
  readonly vega: unknown;
  readonly vegaLite: unknown;
}

async function load(): Promise<Vega> {
  if (!isSite) return import("./own-vega");
  const script = await siteText("vega.js");
  // oxlint-disable-next-line no-implied-eval -- the site's own file, which cells are sent as a text
  return (new Function(`${script};return part`) as () => Vega)();
}

let loading: Promise<void> | null = null;

/** The build lets vega-embed find Vega in the global scope. */
async function provide(): Promise<void> {
  Reflect.set(globalThis, "distlabVega", await load());
}

/** After a failure, for instance without a connection, the next call tries again. */
export async function loadCharts(): Promise<typeof import("./vega")> {
  loading ??= provide().catch((error: unknown) => {
    loading = null;
    throw error;
  });
  await loading;
  return import("./vega");
}
