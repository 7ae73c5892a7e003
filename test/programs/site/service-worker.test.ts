/** Which answer a reader gets where both the host and the browser's cache have one. */
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { serviceWorker } from "../../../app/site/offline";

function answerTo(status: number, kept: string | undefined): Promise<Response> {
  const listeners: Record<string, (event: object) => void> = {};
  runInNewContext(serviceWorker, {
    URL,
    setTimeout: () => undefined,
    registration: { scope: "http://site.test/" },
    location: { origin: "http://site.test" },
    addEventListener: (name: string, listener: (event: object) => void) => (listeners[name] = listener),
    fetch: async () => new Response("host", { status }),
    caches: { open: async () => ({ put: async () => undefined }), match: async () => kept && new Response(kept) },
  });
  return new Promise((respondWith) => {
    listeners["fetch"]!({ request: new Request("http://site.test/05-two-generals.html"), respondWith });
  });
}

test.each([
  [200, "cache", "host"],
  [404, "cache", "host"],
  [429, "cache", "cache"],
  [503, "cache", "cache"],
  [429, undefined, "host"],
])("with status %s and %s kept, the reader gets the %s's page", async (status, kept, expected) => {
  expect(await (await answerTo(status, kept)).text()).toBe(expected);
});
