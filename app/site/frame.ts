// The document of the frame in which outputs with scripts run.

/** Runs in the frame's own origin: shows what the page posts to it, once, and says how high that is. */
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
 * Starts a worker with the address that comes first, and passes on what the page and the worker say to each other. It
 * answers "ping" itself, however busy the worker is: who gets no answer knows that the browser has ended both.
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

export const workerFrame = `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Worker</title></head><body><script>${workerScript}</script></body></html>`;

export const frameDocument = `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Output</title></head><body><script>${frameScript}</script></body></html>`;

/** For /course/frame: scripts run, in an origin of their own, with no way to the network. */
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

/** For /course/worker-frame: code from links runs there, in a worker of nobody's origin, with no way to the network. */
export const workerFramePolicy = [
  "sandbox allow-scripts",
  "default-src 'none'",
  "script-src 'unsafe-inline' 'unsafe-eval'",
  "worker-src data:",
  "frame-ancestors 'self'",
].join("; ");
