/** What is kept for visits without a connection does not grow with each version of the course. */
import { expect, test, vi } from "vitest";
import { publish } from "./browser";

const site = "http://site.test/";

/** A browser's cache with these texts in it, by their addresses. */
function cacheOf(texts: Record<string, string>) {
  const known = new Map(Object.entries(texts).map(([path, text]) => [site + path, text]));
  return {
    paths: () => [...known.keys()].map((url) => url.slice(site.length)),
    keys: async () => [...known.keys()].map((url) => ({ url })),
    match: async (address: URL | string) => {
      const { href } = new URL(address, site);
      return known.has(href) ? new Response(known.get(href)) : undefined;
    },
    put: vi.fn<(url: URL) => Promise<void>>(async () => undefined),
    delete: async ({ url }: { url: string }) => known.delete(url),
  };
}

/** Locks that tabs hold, by their names. */
const locksOf = (...names: readonly string[]) => ({
  request: async () => undefined,
  query: async () => ({ held: names.map((name) => ({ name })) }),
});

async function visit(cache: ReturnType<typeof cacheOf>, locks?: ReturnType<typeof locksOf>): Promise<void> {
  vi.stubGlobal("caches", { open: async (name: string) => (name === "distlab:/" ? cache : cacheOf({})) });
  vi.stubGlobal("navigator", { locks, serviceWorker: { controller: {}, register: async () => ({ scope: site }) } });
  vi.resetModules();
  const { enableOfflineUse } = await import("../../../../app/page/client/site/offline");
  await enableOfflineUse();
}

test("the parts of a version that another tab shows stay until it is closed", async () => {
  publish({ "course.json": { map: { chapters: [] } } });
  const older = { id: "test", page: ["parts/page.js"], files: { "cells.js": "parts/cells.js" } };
  const cache = cacheOf({
    "": 'content="list.json"',
    "parts/older.json": JSON.stringify(older),
    "parts/page.js": "",
    "parts/cells.js": "",
    "parts/oldest.js": "",
  });
  await visit(cache, locksOf("distlab:version:/list.json", "distlab:version:/parts/older.json", "distlab:changes"));
  expect(cache.paths()).toEqual(["", "parts/older.json", "parts/page.js", "parts/cells.js"]);
  await visit(cache, locksOf("distlab:version:/list.json"));
  expect(cache.paths()).toEqual([""]);
});

test.each([
  ["the parts of earlier versions go", "list.json", ["", "parts/course.json"]],
  ["nothing goes when a newer version has come out", "list-2.json", ["", "parts/course.json", "parts/old.json"]],
])("%s", async (_what, list, left) => {
  publish({ "course.json": { map: { chapters: [] } } });
  const cache = cacheOf({ "": `content="${list}"`, "parts/course.json": "{}", "parts/old.json": "{}" });
  await visit(cache);
  expect(cache.paths()).toEqual(left);
});

test("fetching ahead ends when the host says that it is asked too much", async () => {
  publish({ "course.json": { map: { chapters: [{ id: "01-a" }, { id: "02-b" }] } } });
  const [plain, asked] = [fetch, [] as string[]];
  vi.stubGlobal("fetch", async (address: URL | string, options?: RequestInit) => {
    if (options?.priority !== "low") return await plain(address, options);
    asked.push(String(address));
    return new Response("", { status: asked.length < 2 ? 200 : 429 });
  });
  await visit(cacheOf({}));
  expect(asked).toHaveLength(2);
});

test("a visit keeps the open chapter's files first, then all others but the large and rare ones", async () => {
  const names = [
    "notebooks/01-a.ipynb",
    "notebooks/02-b.ipynb",
    "vega.js",
    "pglite.data",
    "initdb.wasm",
    "one-file.html",
  ];
  const course = { map: { chapters: [{ id: "01-a" }, { id: "02-b" }, { id: "03-missing" }] } };
  publish({ "course.json": course, ...Object.fromEntries(names.map((name) => [name, ""])) });
  document.documentElement.dataset["chapter"] = "02-b";
  const plain = fetch;
  vi.stubGlobal("fetch", async (url: URL) => (/json|missing/.test(url.href) ? plain(url) : new Response("")));
  const [cache, locks] = [cacheOf({}), locksOf()];
  const request = vi.spyOn(locks, "request");
  await visit(cache, locks);
  expect(cache.put.mock.calls.map(([url]) => url.pathname).join(" ")).toBe(
    "/ /index.html /list.json /frame.html /parts/course.json /parts/notebooks/02-b.ipynb /parts/vega.js " +
      "/01-a.html /02-b.html /parts/notebooks/01-a.ipynb",
  );
  expect(request).toHaveBeenCalledWith("distlab:version:/list.json", { mode: "shared" }, expect.any(Function));
});
