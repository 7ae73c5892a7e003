// The documents and security policies of the sandboxed iframes: one for outputs with scripts, one for workers.

/** The output iframe's script: shows the HTML that the page posts, once, and reports its height. */
const frameScript = `
addEventListener("message", (event) => {
  if (event.source !== parent || event.data === null || event.data.kind !== "show") return;
  document.documentElement.dataset.theme = event.data.theme;
  document.open();
  document.write(event.data.html);
  document.close();
  const tell = () => parent.postMessage({ kind: "height", pixels: document.documentElement.offsetHeight }, "*");
  new ResizeObserver(tell).observe(document.documentElement);
  addEventListener("load", tell);
  tell();
}, { once: true });
`;

/**
 * The worker iframe's script: starts a worker from the URL in the first message, then relays messages both ways. It
 * answers "ping" itself, however busy the worker is, so a missing reply means that the browser has killed both.
 */
export const workerScript = `
let worker = null;
addEventListener("message", ({ data, source }) => {
  if (source !== parent) return;
  if (data === "ping") return parent.postMessage({ kind: "alive" }, "*");
  if (worker !== null) return worker.postMessage(data);
  worker = new Worker(data);
  worker.onmessage = (event) => parent.postMessage({ kind: "message", data: event.data }, "*");
  worker.onerror = (event) => parent.postMessage({ kind: "error", message: event.message }, "*");
});
`;

/** The HTML of the worker iframe. */
export const workerFrame = `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Worker</title></head><body><script>${workerScript}</script></body></html>`;

/** The HTML of the output iframe. */
export const frameDocument = `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Output</title></head><body><script>${frameScript}</script></body></html>`;

/** The content security policy of /course/frame: scripts run in an opaque origin, without network access. */
export const framePolicy = [
  "sandbox allow-scripts",
  "default-src 'none'",
  "script-src 'unsafe-inline'",
  "style-src 'unsafe-inline'",
  "img-src data: blob:",
  "font-src data:",
  "media-src data: blob:",
  "form-action 'none'",
  "base-uri 'none'",
  "frame-ancestors 'self'",
].join("; ");

/**
 * The content security policy of /course/worker-frame: code from shared links runs in a worker with an opaque origin
 * and no network access.
 */
export const workerFramePolicy = [
  "sandbox allow-scripts",
  "default-src 'none'",
  "script-src 'unsafe-inline' 'unsafe-eval'",
  "worker-src data:",
  "frame-ancestors 'self'",
].join("; ");
