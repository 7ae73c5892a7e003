/**
 * A real server in a process of its own, and Chromium: what the browser tests stand on. The server is the built one,
 * since a test must be able to kill it.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { Browser, BrowserContext, BrowserContextOptions, Locator, Page } from "playwright-core";
import { expect, vi } from "vitest";
import { hasPage } from "../../../app/course/notebook-ids";
import { newPrivateWindow } from "./browser";
import type { CourseFolder } from "./course";
import { allowPageError } from "./page-errors";
import { hasServer, keepsWork, place, type CourseServer } from "./place";
import { near, rendered, waitLimitMs } from "./idle";

export { launch } from "./browser";

const repository = fileURLToPath(new URL("../../..", import.meta.url));
const built = new URL("../../../app/dist/server/main.js", import.meta.url).href;
const builtGrader = new URL("../../../app/dist/course/grader.js", import.meta.url).href;
export const token = "a-token-for-the-browser-tests";

/** Without `warmUp: false`, each test's kernel would spend seconds on a compiler that most tests never use. */
const serverScript = `
const { startServer } = await import(process.env.SERVER_MODULE);
const { COURSE_ROOT: root, COURSE_PORT: port, COURSE_TOKEN: token, COURSE_PAGE: pageFolder } = process.env;
const grading = process.env.GRADER_MODULE ? await import(process.env.GRADER_MODULE) : null;
const grader = grading === null ? {} : { grader: grading.courseGrader(root) };
const server = await startServer({ root, port: Number(port), token, pageFolder, quiet: true, warmUp: false, ...grader });
console.log("listening " + server.port);
`;

export class TestServer implements CourseServer {
  #process: ChildProcess | null = null;
  #port = 0;

  /** @param graded whether the course's grader checks answers */
  constructor(
    readonly course: CourseFolder,
    readonly graded = false,
  ) {}

  get origin(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  get #runs(): boolean {
    return this.#process !== null && this.#process.exitCode === null && this.#process.signalCode === null;
  }

  /** Starts, on the same port when it was started before. One that runs goes on. */
  async start(): Promise<void> {
    if (this.#runs) return;
    const env = {
      ...process.env,
      SERVER_MODULE: built,
      GRADER_MODULE: this.graded ? builtGrader : "",
      COURSE_ROOT: this.course.path,
      COURSE_PORT: String(this.#port),
      COURSE_TOKEN: token,
      COURSE_PAGE: `${repository}/app/dist/page`,
    };
    const child = spawn(process.execPath, ["--input-type=module", "-e", serverScript], {
      env,
      stdio: ["ignore", "pipe", "pipe"],
    });
    this.#process = child;
    let complaints = "";
    child.stderr.on("data", (chunk: Buffer) => (complaints += chunk.toString()));
    this.#port = await new Promise<number>((resolve, reject) => {
      child.stdout.on("data", (chunk: Buffer) => {
        const match = /listening (\d+)/.exec(chunk.toString());
        if (match !== null) resolve(Number(match[1]));
      });
      child.once("exit", () => reject(new Error(`the server did not start: ${complaints}`)));
    });
  }

  /** Starts on a port that it never had. */
  async startElsewhere(): Promise<void> {
    this.#port = 0;
    await this.start();
  }

  /** Ends it without warning. Its kernels notice by themselves. */
  async kill(): Promise<void> {
    // The page learns from this error that a part of it is missing.
    allowPageError(/Failed to fetch dynamically imported module/);
    await this.#end("SIGKILL");
  }

  /** Logs in without loading the page, so that nothing is in the browser's cache yet. */
  async enter(context: BrowserContext): Promise<void> {
    await context.request.get(`${this.origin}/?token=${token}`);
  }

  /** A request to the server's API, as a program makes it. */
  async ask(path: string, init: { method?: string; body?: unknown } = {}): Promise<unknown> {
    const response = await fetch(`${this.origin}/${path}`, {
      method: init.method ?? "GET",
      headers: { Authorization: `token ${token}`, "Content-Type": "application/json" },
      ...(init.body === undefined ? {} : { body: JSON.stringify(init.body) }),
    });
    const text = await response.text();
    return text === "" ? null : JSON.parse(text);
  }

  /** Ends the kernels that have run something, so that the next test finds fresh ones: each start takes seconds. */
  async endKernels(): Promise<void> {
    if (!this.#runs) return;
    const kernels = (await this.ask("api/kernels")) as readonly { id: string }[];
    const leaving = kernels.map(async ({ id }) => {
      const runs = (await this.ask(`course/kernels/${id}/executions`)) as readonly unknown[];
      if (runs.length > 0) await this.ask(`api/kernels/${id}`, { method: "DELETE" });
    });
    await Promise.all(leaving);
  }

  async close(): Promise<void> {
    await this.#end("SIGTERM");
  }

  async #end(signal: "SIGKILL" | "SIGTERM"): Promise<void> {
    if (!this.#runs) return;
    const gone = once(this.#process!, "exit");
    this.#process!.kill(signal);
    await gone;
  }
}

/** Serves a course as this run of the tests wants it. @param graded whether the course's server checks answers */
export async function serve(course: CourseFolder, graded = false): Promise<CourseServer> {
  const server = hasServer
    ? new TestServer(course, graded)
    : new (await import("./site-server")).SiteServer(course, place === "isolated");
  await server.start();
  return server;
}

/** A page that is logged in, and what went wrong in it. */
export interface OpenPage {
  readonly page: Page;
  readonly context: BrowserContext;
  /** Exceptions and refused actions that the browser reported. */
  readonly faults: readonly string[];
}

export async function newContext(
  browser: Browser,
  server: Pick<CourseServer, "origin" | "enter">,
  options: BrowserContextOptions = {},
): Promise<BrowserContext> {
  const allOptions = { viewport: { width: 1280, height: 900 }, ...options };
  const context = await (server instanceof TestServer
    ? newPrivateWindow(browser, allOptions)
    : browser.newContext(allOptions));
  await server.enter(context);
  return context;
}

/**
 * Opens the home page (`""`) or a chapter in a tab of the context, and waits until nothing moves by itself.
 * @param outcomes "held back" leaves the page as readers get it; the others want all cells, also deeper ones
 */
export async function open(...args: Parameters<typeof beginToOpen>): Promise<OpenPage> {
  const opened = await beginToOpen(...args);
  await rendered(opened.page);
  return opened;
}

/** `open` for a test that holds back a script, without which the page cannot finish rendering. */
export async function beginToOpen(
  context: BrowserContext,
  server: Pick<CourseServer, "origin" | "enter">,
  chapter: string,
  outcomes: "shown" | "held back" = "shown",
): Promise<OpenPage> {
  const page = await context.newPage();
  if (outcomes === "shown")
    await page.addInitScript("if (origin !== 'null') localStorage.setItem('distlab:outcomes', 'shown')");
  const faults: string[] = [];
  page.on("pageerror", (error) => faults.push(`${error.name}: ${error.message}`));
  page.on("console", (message) => {
    if (/Content Security Policy/.test(message.text())) faults.push(message.text());
  });
  const isPage = hasPage(chapter);
  await page.goto(`${server.origin}/${isPage ? `${chapter}.html` : `#/${chapter}`}`);
  if (place === "offline") await loseConnection(page);
  if (chapter === "") await page.locator(".map-row").first().waitFor();
  else await page.locator(".cell").first().waitFor();
  await page.locator("html[data-live]").waitFor({ state: "attached" });
  await page.locator(".is-far").first().waitFor({ state: "detached" });
  if (!keepsWork && outcomes === "shown" && chapter !== "") await showOutcomes(page);
  if (outcomes === "shown") await openDeeperSections(page);
  return { page, context, faults };
}

/** Opens all *Going deeper* sections of the chapter in the page. */
export async function openDeeperSections(page: Page): Promise<void> {
  await page.evaluate("for (const section of document.querySelectorAll('details.deeper')) section.open = true");
}

/** Where the browser keeps nothing, the page has to be told each time. */
async function showOutcomes(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Chapter actions" }).click();
  await page.getByRole("menuitem", { name: "Always show results" }).click();
}

/** All files of the page's site, and those of them that the browser has kept. */
const missing = `(async () => {
  const list = await (await fetch(document.querySelector('meta[name="distlab-site"]').content)).json();
  const all = [...Object.values(list.files), ...list.page, location.pathname];
  const wanted = all.filter((name) => !/pglite|initdb|bundled-vega|one-file/.test(name));
  const kept = await Promise.all(wanted.map((name) => caches.match(name)));
  return kept.filter((one) => one === undefined).length;
})()`;

/** From now on the browser has only what it kept. */
export async function loseConnection(page: Page): Promise<void> {
  await vi.waitUntil(async () => (await page.evaluate(missing)) === 0, { timeout: waitLimitMs, interval: 200 });
  await page.context().setOffline(true);
  await page.reload();
}

export const cellOf = (page: Page, id: string): Locator => near(page, `[data-cell="${id}"]`);
export const exerciseIn = (page: Page, id: string): Locator => near(page, `[data-exercise="${id}"]`);
export const editorOf = (page: Page, id: string): Locator =>
  cellOf(page, id).locator(".cell-editor .cm-content").first();
export const outputOf = (page: Page, id: string): Locator => cellOf(page, id).locator(".outputs");

/** Brings an element into view, also one that the page replaces meanwhile by its living twin. */
export async function scrollTo(target: Locator, block: "center" | "start" = "center"): Promise<void> {
  const scroll = () =>
    target.evaluate((element, where) => {
      // As a reader does it: from then on the page no longer holds the place where it was left.
      element.dispatchEvent(new Event("wheel", { bubbles: true }));
      element.scrollIntoView({ block: where });
      return element.isConnected;
    }, block);
  while (!(await scroll()));
}

export async function kernelIs(page: Page, state: string): Promise<void> {
  await page.locator(`[data-kernel="${state}"]`).waitFor();
}

export async function savedIs(page: Page, state: string): Promise<void> {
  await page.locator(`[data-save="${state}"]`).waitFor();
}

/** Replaces a cell's code by typing. */
export async function type(page: Page, id: string, text: string): Promise<void> {
  await editorOf(page, id).click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text);
}

/** Runs a cell with its button and waits until it has ended. */
export async function run(page: Page, id: string): Promise<void> {
  const cell = cellOf(page, id);
  await cell.getByRole("button", { name: "Run", exact: true }).click();
  await ended(page, id);
}

export async function ended(page: Page, id: string): Promise<void> {
  await cellOf(page, id)
    .locator(".cell-bar .run-note")
    .filter({ hasText: /^(ran|failed|stopped|lost)/ })
    .first()
    // A question's cell does not show how long it took.
    .waitFor({ state: "attached" });
}

/** The text of a cell's editor, line by line as one sees it once its imports are unfolded. */
export async function textOf(page: Page, id: string): Promise<string> {
  await editorOf(page, id)
    .locator(".imports-fold")
    .evaluateAll((folds) => folds.forEach((fold) => (fold as unknown as { click(): void }).click()));
  const lines = await editorOf(page, id).locator(".cm-line").allTextContents();
  return lines.join("\n");
}

/** Asks again until the answer is as expected: a busy machine may take a while. */
export function poll<Value>(ask: () => Value | Promise<Value>, message = ""): ReturnType<typeof expect.poll<Value>> {
  return expect.poll(ask, { timeout: waitLimitMs, message });
}

/** Asserts a single read on purpose: that something is absent or has not changed, or what an action has returned. */
export const expectOnce: typeof expect = expect;

/** A fixed wait, only where no condition exists: a person's pause, or the time in which nothing may happen. */
export const letTimePass = (ms: number): Promise<void> => sleep(ms);

/** Stops a cell as a person does: a click within half a second after *Run* is taken for the second of a double click. */
export async function stop(page: Page, id: string): Promise<void> {
  await letTimePass(600);
  await cellOf(page, id).getByRole("button", { name: "Interrupt", exact: true }).click();
}

/** Chooses an item of a cell's menu, also one that a chapter has behind "More". */
export async function chooseForCell(page: Page, id: string, name: string): Promise<void> {
  await cellOf(page, id).getByTitle("Cell actions").click();
  const item = page.getByRole("menuitem", { name });
  await page.getByRole("menu").waitFor();
  if ((await item.count()) === 0) await page.getByRole("menuitem", { name: "More" }).click();
  await item.click();
}
