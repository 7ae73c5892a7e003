/** How a learner saves an answer and waits for its verdict: with `check --watch`, the page's server, or a static site. */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { LabResult } from "../../lib/course/grading/result";
import type { ExerciseFile, ExerciseResult, RunningCheck } from "../../app/course/api-types";
import { serveFolder } from "../../test/browser/support/static-server";
import { launchChromium } from "../page/chromium";
import type { Learner } from "./processes";

export interface Wait {
  /** From saving to the first verdict. */
  readonly seconds: number;
  /** Until the progress said that a run fails, if it did so before the first verdict. */
  readonly failureSeconds?: number | undefined;
  /** The score of all runs, with the complaint that is open. Missing unless `toTheEnd` was asked for. */
  readonly verdict?: string;
}

export interface Route {
  /** @param toTheEnd whether to wait for the last run too, or else to end the check after its first verdict */
  save(id: string, text: string, toTheEnd: boolean): Promise<Wait>;
  stop(): Promise<void>;
}

export async function watchRoute(learner: Learner, ids: readonly string[]): Promise<Route> {
  const command = learner.start("check", "--watch", ...ids);
  await command.prints(new RegExp(`(?:checked in [^]*?){${ids.length}}`));
  return {
    async save(id, text, toTheEnd) {
      command.forget();
      const before = command.seconds();
      learner.save(id, text);
      await command.prints(/checked in |The remaining runs decide/);
      const seconds = command.seconds() - before;
      if (!toTheEnd && !command.output.includes("checked in ")) {
        learner.save(id, "");
        await command.prints(/is empty[^]*checked in /);
        return { seconds };
      }
      const [, score, report] = await command.prints(/ (\d+ of \d+ points) ([^]*)checked in /);
      return { seconds, verdict: `${score}, ${/✗ Complaint (\d+)/.exec(report!)?.[1]}` };
    },
    stop: () => command.stop(),
  };
}

/** As in app/page/client/server-work.ts. */
const pollIntervalMs = 80;

export async function pageRoute(learner: Learner): Promise<Route> {
  const command = learner.start("start", "--no-open", "--port", "0");
  const [, origin, token] = await command.prints(/(http:\/\/127\.0\.0\.1:\d+)\/\?token=([\w-]+)/);
  const headers = { Authorization: `token ${token}`, "Content-Type": "application/json" };
  async function ask<Reply>(method: string, path: string, body?: object): Promise<Reply> {
    const reply = await fetch(`${origin}/course/exercises/${path}`, {
      method,
      headers,
      ...(body && { body: JSON.stringify(body) }),
    });
    if (!reply.ok) throw new Error(`${method} ${path}: ${await reply.text()}`);
    return (await reply.json()) as Reply;
  }
  return {
    async save(id, content, toTheEnd) {
      // The editor has asked for the type errors of the text before this one.
      const file = await ask<ExerciseFile>("GET", id);
      await ask("POST", `${id}/types`, { content: file.content });
      const before = command.seconds();
      await ask("PUT", id, { content, base: file.version });
      const checked = ask<ExerciseResult>("POST", `${id}/check`, {});
      const hasEnded = (): Promise<boolean> => Promise.race([checked.then(() => true), sleep(pollIntervalMs, false)]);
      let failureSeconds: number | undefined;
      while (!(await hasEnded())) {
        const { first, progress } = await ask<RunningCheck>("GET", `${id}/check?first`);
        if (first) break;
        if (progress?.isShrinking) failureSeconds ??= command.seconds() - before;
      }
      const seconds = command.seconds() - before;
      if (!toTheEnd) await ask("POST", `${id}/stop`, {});
      // The baseline's results have no `form`.
      const { checks, ladder } = (await checked) as LabResult;
      return {
        seconds,
        failureSeconds,
        ...(toTheEnd && { verdict: `${checks.map(({ points }) => points).join(" + ")}, ${ladder?.current}` }),
      };
    },
    stop: () => command.stop(),
  };
}

/** Runs in the page: the seconds from the next Ctrl+Enter until a verdict is announced to screen readers. */
const watchVerdict = `void (globalThis.waited = new Promise((resolve) => {
  const region = document.querySelector('.unseen[role="alert"]');
  region.textContent = "";
  let pressedMs;
  addEventListener("keydown", (event) => (pressedMs ??= event.timeStamp), { capture: true, once: true });
  new MutationObserver(() => region.textContent && resolve((performance.now() - pressedMs) / 1000))
    .observe(region, { childList: true });
}))`;

/** How long a reader looks at the edited answer before checking it. */
const thinkingMs = 1500;

/** It ends each check after its first verdict. */
export async function siteRoute(
  learner: Learner,
  ids: readonly string[],
  repairIds: readonly string[],
): Promise<Route> {
  const folder = join(learner.home, "site");
  await learner.start("site", "--out", folder, ...new Set(ids.map((id) => id.split("/")[0]!))).ended;
  const server = await serveFolder(folder, "/course/");
  const browser = await launchChromium();
  // Without a service worker, the page does not download its offline copy in the background.
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, serviceWorkers: "block" });
  const stopButton = page.getByRole("button", { name: /^Stop/ }).last();
  let openId: string | undefined;
  async function openEditor(id: string): Promise<void> {
    const [chapter, name] = id.split("/");
    // The address of its check also unfolds a deeper exercise.
    const anchor = repairIds.includes(id) ? `workbench-${name}` : `cell-check-${name}`;
    await page.goto("about:blank");
    await page.goto(`${server.address}${chapter}.html#${anchor}`);
    await page.locator("html[data-live]").waitFor({ state: "attached" });
    await editorOf(id).click();
    // A reader needs longer for the first answer than the compiler needs to load.
    await page.keyboard.insertText(" ");
    await sleep(2 * thinkingMs);
    openId = id;
  }
  const editorOf = (id: string) => page.getByRole("textbox", { name: `File exercises/${id}.ts` }).last();
  return {
    async save(id, text) {
      if (id !== openId) await openEditor(id);
      await editorOf(id).focus();
      await page.keyboard.press("ControlOrMeta+a");
      await page.keyboard.press("Delete");
      await page.keyboard.insertText(text);
      await sleep(thinkingMs);
      await page.evaluate(watchVerdict);
      await page.keyboard.press("ControlOrMeta+Enter");
      const seconds = await page.evaluate<number>("waited");
      // The remaining runs would slow down the next wait.
      if (await stopButton.isVisible()) await stopButton.dispatchEvent("click", {}, { timeout: 500 }).catch(() => {});
      return { seconds };
    },
    async stop() {
      await browser.close();
      await server.close();
    },
  };
}
