/** Makes the site work without a connection from the next visit on, where the browser allows it. */
import type { SiteList } from "../../../site/contents";
import { listAddress, siteCourse, siteList } from "./site";

/** Large files that few cells need, or only a server. They are cached on first use. */
const rarelyNeeded = /pglite|initdb|own-vega|one-file/;

/** All files of the site, starting with those that the open chapter needs offline. */
async function filesInOrder(): Promise<readonly string[]> {
  const { files, page } = await siteList();
  const chapters = (await siteCourse()).map.chapters.map(({ id }) => `${id}.html`);
  const open = document.documentElement.dataset["chapter"] ?? null;
  const isElsewhere = (name: string): boolean => name.startsWith("notebooks/") && !name.includes(`/${open}.`);
  const [here, elsewhere] = [false, true].map((wanted) =>
    Object.keys(files).flatMap((name) => (isElsewhere(name) === wanted ? [files[name]!] : [])),
  );
  // The home page has two URLs, and links use index.html.
  return [
    ...new Set([".", "index.html", listAddress ?? ".", "frame.html", ...here!, ...page, ...chapters, ...elsewhere!]),
  ];
}

/** Resolves when the service worker controls this page. */
async function controlled(container: ServiceWorkerContainer): Promise<void> {
  if (container.controller !== null) return;
  await new Promise((resolve) => {
    container.addEventListener("controllerchange", resolve, { once: true });
  });
}

/** Each open tab holds a lock that is named after its version's file list. */
const lockPrefix = "distlab:version:";
const pathOf = (address: string): string => new URL(address, document.baseURI).pathname;

/** The files of the site versions that open tabs still use. */
async function neededElsewhere(cache: Cache): Promise<readonly string[]> {
  const { held = [] } = (await (navigator.locks as LockManager | undefined)?.query()) ?? {};
  const lists = held.flatMap(({ name = "" }) => (name.startsWith(lockPrefix) ? [name.slice(lockPrefix.length)] : []));
  const parts = lists.map(async (list) => {
    const found = await cache.match(list);
    const { files, page } = found === undefined ? { files: {}, page: [] } : ((await found.json()) as SiteList);
    return [list, ...page, ...Object.values(files)];
  });
  return (await Promise.all(parts)).flat();
}

export async function workOffline(): Promise<void> {
  const locks = navigator.locks as LockManager | undefined;
  void locks?.request(lockPrefix + pathOf(listAddress!), { mode: "shared" }, () => new Promise(() => {}));
  // Service workers are unavailable in a private window, in some iframes, and without HTTPS.
  const container = "serviceWorker" in navigator ? navigator.serviceWorker : null;
  if (container === null) return;
  const { scope } = await container.register(new URL("sw.js", document.baseURI), { updateViaCache: "none" });
  await controlled(container);
  const wanted = await filesInOrder();
  const cache = await caches.open(`distlab:${new URL(scope).pathname}`);
  for (const address of wanted) {
    if (rarelyNeeded.test(address)) continue;
    const url = new URL(address, document.baseURI);
    const response = await fetch(url, { priority: "low" });
    // Rate limited. A class shares one IP address, so leave the quota to its readers; the next visit resumes.
    if (response.status === 429) return;
    // Preloaded files that have not been used yet bypass the service worker.
    if (response.status === 200 && (await cache.match(url)) === undefined) await cache.put(url, response);
  }
  await forgetOthers(cache, wanted);
}

/** Evicts the cached files of versions that no tab uses, to free space for the reader's work. */
async function forgetOthers(cache: Cache, wanted: readonly string[]): Promise<void> {
  const index = await (await cache.match(new URL(".", document.baseURI)))?.text();
  // A newer version came out while this page was open: its parts are needed, and the next page tidies up.
  if (listAddress === null || index?.includes(listAddress) !== true) return;
  const known = new Set([...wanted, ...(await neededElsewhere(cache))].map((address) => pathOf(address)));
  for (const request of await cache.keys()) {
    const { pathname } = new URL(request.url);
    if (pathname.includes("/parts/") && !known.has(pathname)) await cache.delete(request);
  }
}
