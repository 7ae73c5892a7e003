/** Makes the site work without a connection from the next visit on, where the browser allows it. */
import type { SiteManifest } from "../../../site/formats";
import { fileListAddress, siteCourse, siteFileList } from "./site";

/** Large files that only a few cells, or only a page on a server, need. They are cached on first use. */
const rarelyNeededPattern = /pglite|initdb|bundled-vega|one-file/;

/** All files of the site, starting with those that the open chapter needs offline. */
async function filesInOrder(): Promise<readonly string[]> {
  // `files` maps names to URLs, and `page` lists the URLs of the page's own assets.
  const { files, page } = await siteFileList();
  const chapters = (await siteCourse()).map.chapters.map(({ id }) => `${id}.html`);
  const openChapter = document.documentElement.dataset["chapter"] ?? null;
  const isOfOtherChapter = (name: string): boolean =>
    name.startsWith("notebooks/") && !name.includes(`/${openChapter}.`);
  const [currentFiles, otherChapterFiles] = [false, true].map((isOther) =>
    Object.keys(files).flatMap((name) => (isOfOtherChapter(name) === isOther ? [files[name]!] : [])),
  );
  // The home page has two URLs, and links use index.html.
  return [
    ...new Set([
      ".",
      "index.html",
      fileListAddress ?? ".",
      "frame.html",
      ...currentFiles!,
      ...page,
      ...chapters,
      ...otherChapterFiles!,
    ]),
  ];
}

/** Resolves when the service worker controls this page. */
async function waitForController(container: ServiceWorkerContainer): Promise<void> {
  if (container.controller !== null) return;
  await new Promise((resolve) => {
    container.addEventListener("controllerchange", resolve, { once: true });
  });
}

/** Each open tab holds a lock that is named after its version's file list. */
const lockPrefix = "distlab:version:";
const pathOf = (address: string): string => new URL(address, document.baseURI).pathname;

/** The files of the site versions that open tabs still use. */
async function filesUsedByOpenTabs(cache: Cache): Promise<readonly string[]> {
  const { held: heldLocks = [] } = (await (navigator.locks as LockManager | undefined)?.query()) ?? {};
  const manifestPaths = heldLocks.flatMap(({ name = "" }) =>
    name.startsWith(lockPrefix) ? [name.slice(lockPrefix.length)] : [],
  );
  const filesPerVersion = manifestPaths.map(async (manifestPath) => {
    const response = await cache.match(manifestPath);
    const { files, page } =
      response === undefined ? { files: {}, page: [] } : ((await response.json()) as SiteManifest);
    return [manifestPath, ...page, ...Object.values(files)];
  });
  return (await Promise.all(filesPerVersion)).flat();
}

export async function enableOfflineUse(): Promise<void> {
  const locks = navigator.locks as LockManager | undefined;
  void locks?.request(lockPrefix + pathOf(fileListAddress!), { mode: "shared" }, () => new Promise(() => {}));
  // Service workers are unavailable in a private window, in some iframes, and without HTTPS.
  const container = "serviceWorker" in navigator ? navigator.serviceWorker : null;
  if (container === null) return;
  const { scope } = await container.register(new URL("sw.js", document.baseURI), { updateViaCache: "none" });
  await waitForController(container);
  const addresses = await filesInOrder();
  const cache = await caches.open(`distlab:${new URL(scope).pathname}`);
  for (const address of addresses) {
    if (rarelyNeededPattern.test(address)) continue;
    const url = new URL(address, document.baseURI);
    const response = await fetch(url, { priority: "low" });
    // Rate limited. A class shares one IP address, so leave the quota to its readers; the next visit resumes.
    if (response.status === 429) return;
    // Preloaded files that have not been used yet bypass the service worker.
    if (response.status === 200 && (await cache.match(url)) === undefined) await cache.put(url, response);
  }
  await evictUnusedFiles(cache, addresses);
}

/** Evicts the cached files of versions that no tab uses, to free space for the reader's work. */
async function evictUnusedFiles(cache: Cache, addresses: readonly string[]): Promise<void> {
  const indexHtml = await (await cache.match(new URL(".", document.baseURI)))?.text();
  // A newer version was published while this page was open. Its files are needed, so leave eviction to the next page.
  if (fileListAddress === null || indexHtml?.includes(fileListAddress) !== true) return;
  const usedPaths = new Set([...addresses, ...(await filesUsedByOpenTabs(cache))].map((address) => pathOf(address)));
  for (const request of await cache.keys()) {
    const { pathname } = new URL(request.url);
    if (pathname.includes("/parts/") && !usedPaths.has(pathname)) await cache.delete(request);
  }
}
