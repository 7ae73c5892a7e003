/** A tab of WebKit, Safari's engine, driven by WebDriver. Needs Debian's webkit2gtk-driver, xvfb and xauth. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

export interface WebKitTab {
  goto(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  /** The value of an expression, in which `$` is `document.querySelector`. */
  evaluate(expression: string): Promise<unknown>;
  /** Waits until such an expression is truthy. */
  until(expression: string): Promise<void>;
  close(): Promise<void>;
}

const timeoutMs = 40_000;

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

async function waitFor(what: string, ask: () => Promise<unknown>): Promise<void> {
  const end = Date.now() + timeoutMs;
  while (!(await ask().catch(() => false))) {
    if (Date.now() > end) throw new Error(`WebKit: waited ${timeoutMs} ms for ${what}`);
    await sleep(150);
  }
}

export async function openWebKit(): Promise<WebKitTab> {
  const binary = /\S+MiniBrowser$/m.exec(execFileSync("dpkg", ["-S", "MiniBrowser"], { encoding: "utf8" }))![0];
  const [home, port] = [mkdtempSync(join(tmpdir(), "distlab-webkit-")), await freePort()];
  const driver = spawn("xvfb-run", ["-a", "WebKitWebDriver", "--host=127.0.0.1", `--port=${port}`], {
    detached: true,
    stdio: "ignore",
    env: { PATH: process.env["PATH"], HOME: home, WEBKIT_DISABLE_COMPOSITING_MODE: "1" },
  });
  await once(driver, "spawn");
  const exited = once(driver, "exit");
  const close = async (): Promise<void> => {
    if (driver.exitCode === null) process.kill(-driver.pid!);
    await exited;
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };
  const post = async (path: string, body: object): Promise<unknown> => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method: "POST", body: JSON.stringify(body) });
    const { value } = (await response.json()) as { value: unknown };
    if (!response.ok) throw new Error(`WebKit refused ${JSON.stringify(body)}: ${JSON.stringify(value)}`);
    return value;
  };
  try {
    await waitFor("its driver", () => fetch(`http://127.0.0.1:${port}/status`));
    const alwaysMatch = { "webkitgtk:browserOptions": { binary, args: ["--automation"] } };
    const { sessionId } = (await post("/session", { capabilities: { alwaysMatch } })) as { sessionId: string };
    const evaluate = (expression: string): Promise<unknown> =>
      post(`/session/${sessionId}/execute/sync`, {
        script: `const $ = (selector) => document.querySelector(selector); return ${expression}`,
        args: [],
      });
    return {
      goto: (url) => post(`/session/${sessionId}/url`, { url }),
      reload: () => post(`/session/${sessionId}/refresh`, {}),
      evaluate,
      until: (expression) => waitFor(expression, () => evaluate(`Boolean(${expression})`)),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}
