/** Runs cells in a headless browser, from Node. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Route } from "playwright-core";
import type { Message } from "../kernel/messages";
import { OutputCollector, outputOf } from "../kernel/outputs";
import type { NotebookOutput } from "../kernel/outputs";
import type { CellResult, CellRunner, ExecuteLimits } from "../notebook/run";
import { openFirefox } from "./firefox";
import type { Tab } from "./tab";

/** A fake origin: requests are intercepted and served from the build folder. Web Crypto requires HTTPS. */
const address = "https://course.invalid/";

const flags = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

interface Said {
  readonly type: string;
  readonly content: Message["content"];
}

/** How long to wait for late output after the last cell has ended. */
const settleMs = 200;

export interface HeadlessOptions {
  /** The path of the browser's executable. */
  readonly browser: string;
  /** Whether the browser is Firefox; otherwise it is based on Chromium. */
  readonly isFirefox?: boolean;
  /** The folder of the built kernel. */
  readonly files: string;
}

async function openChromium(executablePath: string, files: string): Promise<Tab> {
  const { chromium } = await import("playwright-core");
  // Chromium's own sandbox does not work for root.
  const args = process.getuid?.() === 0 ? [...flags, "--no-sandbox"] : flags;
  const browser = await chromium.launch({ executablePath, args });
  const page = await browser.newPage();
  await page.route("**/*", (route) => answer(route, files));
  await page.goto(address);
  // Use DevTools directly: Playwright abandons a page when one of its frames crashes, as an answer's frame may.
  const devTools = await page.context().newCDPSession(page);
  return {
    async evaluate(expression) {
      const options = { expression, awaitPromise: true, returnByValue: true };
      const { result, exceptionDetails } = await devTools.send("Runtime.evaluate", options);
      if (exceptionDetails === undefined) return result.value;
      throw new Error(exceptionDetails.exception?.description ?? exceptionDetails.text);
    },
    close: () => browser.close(),
  };
}

export class HeadlessKernel implements CellRunner {
  readonly #tab: Tab;
  readonly #listeners = new Map<string, ExecuteLimits["onLate"]>();
  #count = 0;

  private constructor(tab: Tab) {
    this.#tab = tab;
  }

  static async start({ browser, isFirefox = false, files }: HeadlessOptions): Promise<HeadlessKernel> {
    return new HeadlessKernel(await (isFirefox ? openFirefox : openChromium)(browser, files));
  }

  async execute(code: string, { timeoutMs, onLate }: ExecuteLimits = {}): Promise<CellResult> {
    const started = performance.now();
    this.#count += 1;
    const id = String(this.#count);
    const call = `distlabKernel.run(${JSON.stringify(id)}, ${JSON.stringify(code)}, ${timeoutMs ?? null})`;
    const { outcome, messages } = (await this.#tab.evaluate(call)) as { outcome: string; messages: readonly Said[] };
    this.#listeners.set(id, onLate);
    const collector = new OutputCollector();
    for (const message of messages) collector.add(messageOf(message));
    const milliseconds = performance.now() - started;
    if (outcome !== "late")
      return { status: outcome === "ok" ? "ok" : "error", outputs: collector.outputs, milliseconds };
    const evalue = `the cell ran longer than ${timeoutMs} ms and was interrupted`;
    const late: NotebookOutput = { output_type: "error", ename: "TimeoutError", evalue, traceback: [evalue] };
    const outputs = collector.outputs.filter((output) => output.output_type !== "error");
    return { status: "error", outputs: [...outputs, late], milliseconds };
  }

  async settle(): Promise<void> {
    await sleep(settleMs);
    for (const [id, tell] of this.#listeners) {
      const said = (await this.#tab.evaluate(`distlabKernel.late(${JSON.stringify(id)})`)) as readonly Said[];
      for (const output of said.map((one) => outputOf(messageOf(one)))) if (output !== undefined) tell?.(output);
    }
  }

  async shutdown(): Promise<void> {
    await this.#tab.close();
  }
}

function messageOf({ type, content }: Said): Message {
  const header = { msg_id: "", msg_type: type, session: "", username: "", date: "", version: "" };
  return { header, parent_header: {}, metadata: {}, content, buffers: [] };
}

async function answer(route: Route, files: string): Promise<void> {
  const url = route.request().url();
  if (url === address) {
    return route.fulfill({ contentType: "text/html", body: '<!doctype html><script src="tab.js"></script>' });
  }
  const name = url.startsWith(address) ? url.slice(address.length) : "";
  if (!/^[\w-]+\.\w+$/.test(name)) return route.abort();
  const contentType = name.endsWith(".js") ? "text/javascript" : "application/octet-stream";
  return route.fulfill({ contentType, body: readFileSync(join(files, name)) });
}
