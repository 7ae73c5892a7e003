/**
 * The site's service worker, whose URL must stay `sw.js`. It is independent of the course's version. Files in parts/
 * have content hashes in their names and are served cache-first. All others are network-first, with the cache as the
 * fallback.
 */
export const serviceWorker = `// Lets the course be read and run without a connection.
const cacheName = "distlab:" + new URL(registration.scope).pathname;
const patienceMs = 4000;

addEventListener("install", () => void skipWaiting());
addEventListener("activate", (event) => event.waitUntil(clients.claim()));

async function keep(request, response) {
  // A host that is asked too much answers with a page of its own.
  if (response.status !== 200 || response.redirected) return;
  const copy = response.clone();
  await caches.open(cacheName).then((cache) => cache.put(request, copy)).catch(() => undefined);
}

async function load(request) {
  const response = await fetch(request);
  await keep(request, response);
  return response;
}

const known = (request) => caches.match(request, { cacheName, ignoreSearch: true });

async function newest(request) {
  const answer = load(request);
  const late = new Promise((resolve) => setTimeout(resolve, patienceMs));
  const first = await Promise.race([answer.catch(() => undefined), late]);
  // A host that limits requests, or has failed, answers with a page of its own.
  const isUsable = first !== undefined && first.status !== 429 && first.status < 500;
  return isUsable ? first : ((await known(request)) ?? answer);
}

addEventListener("fetch", (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== "GET" || origin !== location.origin) return;
  const isPart = pathname.includes("/parts/");
  event.respondWith(isPart ? known(request).then((found) => found ?? load(request)) : newest(request));
});
`;
