/** Makes the site work without a connection from the next visit on, where the browser allows it. */
import type { SiteList } from "../../../site/contents";
import { listAddress, siteCourse, siteList } from "./site";

/** Large, and needed by few cells or only with a server: they are kept when a cell has asked for them. */
const rarelyNeeded = /pglite|initdb|own-vega|one-file/;

/** All files of the site, and first those with which the open chapter goes on when the connection ends. */
async function filesInOrder(): Promise<readonly string[]> {
  const { files, page } = await siteList();
  const chapters = (await siteCourse()).map.chapters.map(({ id }) => `${id}.html`);
  const open = document.documentElement.dataset["chapter"] ?? null;
  const isElsewhere = (name: string): boolean => name.startsWith("notebooks/") && !name.includes(`/${open}.`);
  const [here, elsewhere] = [false, true].map((wanted) =>
    Object.keys(files).flatMap((name) => (isElsewhere(name) === wanted ? [files[name]!] : [])),
  );
  // The first page has two addresses: links lead to its file.
  return [
    ...new Set([".", "index.html", listAddress ?? ".", "frame.html", ...here!, ...page, ...chapters, ...elsewhere!]),
  ];
}

/** Resolves when the service worker sees what this page loads. */
async function controlled(container: ServiceWorkerContainer): Promise<void> {
  if (container.controller !== null) return;
  await new Promise((resolve) => {
    container.addEventListener("controllerchange", resolve, { once: true });
  });
}

/** A tab holds a lock for as long as it lives, which names the list of its version. */
const lockPrefix = "distlab:version:";
const pathOf = (address: string): string => new URL(address, document.baseURI).pathname;

/** The parts of the versions that other tabs still show. */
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
  // There is none in a private window, in some frames, and on a server without encryption.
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
    // A class shares one address, and what its readers open now matters more. The next visit goes on.
    if (response.status === 429) return;
    // What the page has loaded ahead, and not used yet, comes without passing the service worker.
    if (response.status === 200 && (await cache.match(url)) === undefined) await cache.put(url, response);
  }
  await forgetOthers(cache, wanted);
}

/** Deletes the parts of versions that no tab shows any more: they take the space that the reader's work may need. */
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
