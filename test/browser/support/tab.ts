/**
 * A tab of Chromium, Firefox or WebKit (Safari's engine), started as a person starts it: with a profile on disk that
 * outlasts the process, and with the back/forward cache. WebKit's driver allows neither, so no driver is used. Instead,
 * `withRemote` puts a script into each page, which takes commands over a WebSocket.
 */
import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocketServer, type WebSocket } from "ws";
import { chromiumFlags } from "./browser";
import { waitLimitMs } from "./idle";
import { reportPageError } from "./page-errors";

/** Each browser's command line, without the address. WebKit needs Debian's webkit2gtk-driver, xvfb and xauth. */
const commands = {
  Chromium: (profile: string) => [
    process.env["CHROMIUM"] ?? "/usr/bin/chromium",
    ...chromiumFlags,
    "--headless",
    "--window-size=1280,900",
    `--user-data-dir=${profile}`,
  ],
  // With a debugging port, Firefox makes no requests of its own.
  Firefox: (profile: string) => [
    process.env["FIREFOX"] ?? "/usr/bin/firefox-esr",
    "--headless",
    "--no-remote",
    "--remote-debugging-port=0",
    "--profile",
    profile,
  ],
  WebKit: () => [
    "xvfb-run",
    "-a",
    /\S+MiniBrowser$/m.exec(execFileSync("dpkg", ["-S", "MiniBrowser"], { encoding: "utf8" }))![0],
    "--geometry=1280x900",
  ],
};

export type Engine = keyof typeof commands;

/**
 * An open socket would keep a page out of the back/forward cache. While a page `isLeaving`, WebKit fails its downloads,
 * which is no error of the page. It may report that only just after Back has restored the page.
 */
const remoteScript = (address: string): string => `if (self === top) {
  const $ = (selector) => document.querySelector(selector);
  const unsent = [];
  let socket, isLeaving, lastCommand, lastResized, resizedAtMs;
  const send = (message) => (socket?.readyState === 1 ? socket.send(JSON.stringify(message)) : unsent.push(message));
  // In a file, WebKit gives only "Script error.", also for a ResizeObserver's loop, so the report says what came before.
  const report = (error) => {
    const resized = "last resized, " + Math.round(performance.now() - resizedAtMs) + " ms before: " + lastResized;
    send({ pageError: [error, error?.stack, "last command: " + lastCommand, resized].join("\\n") });
  };
  self.ResizeObserver = class extends ResizeObserver {
    constructor(callback) {
      super((entries, observer) => {
        [lastResized, resizedAtMs] = [entries.map(({ target }) => target.className), performance.now()];
        callback(entries, observer);
      });
    }
  };
  addEventListener("error", ({ error, message }) => report(error ?? message));
  addEventListener("unhandledrejection", ({ reason }) => {
    if (!isLeaving || !/Importing a module script failed|there is no connection/.test(reason)) report(reason);
  });
  addEventListener("pagehide", () => socket?.close());
  addEventListener("pageshow", () => {
    if (isLeaving) setTimeout(() => (isLeaving = false), 2000);
    socket = new WebSocket("${address}");
    socket.onopen = () => unsent.splice(0).forEach(send);
    socket.onmessage = async ({ data }) => {
      const { id, expression } = JSON.parse(data);
      lastCommand = expression.slice(0, 200);
      try {
        send({ id, value: await eval(expression) });
      } catch (error) {
        send({ id, failure: String(error) });
      }
    };
  });
}`;

interface Message {
  readonly id?: number;
  readonly value?: unknown;
  readonly failure?: string;
  readonly pageError?: string;
}

async function waitFor(what: string, ask: () => Promise<unknown>): Promise<void> {
  const end = Date.now() + waitLimitMs;
  while (!(await ask().catch(() => false))) {
    if (Date.now() > end) throw new Error(`waited ${waitLimitMs} ms for ${what}`);
    await sleep(100);
  }
}

export class Tab {
  readonly #home = mkdtempSync(join(tmpdir(), "distlab-profile-"));
  readonly #server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  /** The connection to the page that was shown last. */
  #page: WebSocket | undefined;
  #process: ChildProcess | undefined;
  #lastId = 0;

  static async create(engine: Engine): Promise<Tab> {
    const tab = new Tab(engine);
    await once(tab.#server, "listening");
    return tab;
  }

  private constructor(readonly engine: Engine) {
    this.#server.on("connection", (page) => {
      this.#page = page;
      page.on("message", (data: Buffer) => {
        const message = JSON.parse(data.toString()) as Message;
        if (message.pageError === undefined) page.emit(`reply ${message.id}`, message);
        else reportPageError(message.pageError);
      });
    });
  }

  /** A page with the script. That stands before the page's security policy, which must only allow its socket. */
  readonly withRemote = (html: string): string => {
    const address = `ws://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    return html.replace(/<meta\s+http-equiv="Content-Security-Policy"\s+content="([^"]*)"/, (_, policy: string) => {
      const others = policy.replace(/connect-src[^;]*; /, "");
      const sources = /connect-src([^;]*)/.exec(policy)?.[1] ?? "";
      const meta = `<meta http-equiv="Content-Security-Policy" content="connect-src ${address}${sources}; ${others}"`;
      return `<script>${remoteScript(address)}</script>${meta}`;
    });
  };

  /** Quits the browser if it runs, and starts it with this address. */
  async start(url: string): Promise<void> {
    await this.#quit();
    const [program, ...options] = commands[this.engine](this.#home);
    const env = { PATH: process.env["PATH"], HOME: this.#home, WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
    await this.#untilNextPage(url, async () => {
      this.#process = spawn(program!, [...options, url], { detached: true, stdio: "ignore", env });
      await once(this.#process, "spawn");
    });
  }

  async #untilNextPage(what: string, act: () => Promise<unknown>): Promise<void> {
    const page = this.#page;
    await act();
    await waitFor(what, async () => this.#page !== page);
  }

  /** Runs a statement that leaves the page, such as `history.back()`, and waits for the next page. */
  navigate(statement: string): Promise<void> {
    return this.#untilNextPage(statement, () =>
      this.evaluate(`void setTimeout(() => [(isLeaving = true), ${statement}], 50)`),
    );
  }

  /** The value of an expression, in which `$` is `document.querySelector`. */
  async evaluate(expression: string): Promise<unknown> {
    const [page, id] = [this.#page!, (this.#lastId += 1)];
    const fail = (): void => void page.emit(`reply ${id}`, { failure: "the page was left" });
    page.once("close", fail).send(JSON.stringify({ id, expression }), (error) => error && fail());
    const [reply] = (await once(page, `reply ${id}`, { signal: AbortSignal.timeout(waitLimitMs / 2) })) as [Message];
    page.off("close", fail);
    if (reply.failure !== undefined) throw new Error(`${expression} failed: ${reply.failure}`);
    return reply.value;
  }

  /** Waits until such an expression is truthy. */
  until(expression: string): Promise<void> {
    return waitFor(expression, () => this.evaluate(`Boolean(${expression})`));
  }

  shows(selector: string, text: string): Promise<void> {
    return this.until(
      `($("${selector}").scrollIntoView(), $("${selector}").textContent.includes(${JSON.stringify(text)}))`,
    );
  }

  async press(selector: string, name: string): Promise<void> {
    const button = `[...$("${selector}").querySelectorAll("button")].find((one) => one.textContent.trim() === "${name}")`;
    await this.until(button);
    await this.evaluate(`${button}.click()`);
  }

  /** Selects all in an editor, and pastes a text. */
  async write(selector: string, text: string): Promise<void> {
    await this.until(`($("${selector}").scrollIntoView(), $("${selector} [contenteditable=true]"))`);
    await this.evaluate(`(() => {
      const editor = $("${selector} .cm-content");
      editor.focus();
      editor.dispatchEvent(new KeyboardEvent("keydown", { key: "a", ctrlKey: true, bubbles: true, cancelable: true }));
      const clipboardData = { getData: () => ${JSON.stringify(text)} };
      editor.dispatchEvent(Object.assign(new Event("paste", { bubbles: true, cancelable: true }), { clipboardData }));
    })()`);
  }

  /** Ends the browser as the system does at a logout, and waits until none of its processes holds the profile. */
  async #quit(): Promise<void> {
    const pid = this.#process?.pid;
    this.#process = undefined;
    if (pid === undefined) return;
    const runningCount = (): number =>
      execFileSync("ps", ["-e", "-o", "pgid=,stat="], { encoding: "utf8" })
        .split("\n")
        .filter((line) => new RegExp(`^ *${pid} +[^Z ]`).test(line)).length;
    // xvfb-run does not pass the signal on.
    if (runningCount() > 0) process.kill(this.engine === "WebKit" ? -pid : pid);
    await waitFor(`the end of ${this.engine}`, async () => runningCount() === 0);
  }

  async close(): Promise<void> {
    await this.#quit();
    this.#server.close();
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 5 });
  }
}
