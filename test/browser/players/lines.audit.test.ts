/** Chapter 14's election and chapter 17's blocked participant, step by step, with the course's server and on a site. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { CourseFolder } from "../support/course";
import { cellOf, expectOnce, newContext, open, poll, run, scrollTo, serve, type } from "../support/harness";
import {
  commit,
  compareSteps,
  countOfBlocked,
  countOfElection,
  election,
  panelOf,
  showCode,
  twoChapters,
} from "../support/lines-parts";
import { buttonOf } from "../support/player-parts";
import type { CourseServer } from "../support/place";
import { SiteServer } from "../support/site-server";
import { browser, useBrowser } from "../support/session";

useBrowser();

const own = `import { player, simulate, type Protocol } from "distlab";
const echo: Protocol<{ heard: number }, number> = {
  name: "echo",
  members: ["A", "B"],
  start(self, _saved, out) {
    if (self === "A") out.send("B", 1);
    return { heard: 0 };
  },
  onMessage(state, n, from, out) {
    state.heard = n;
    if (out.guard("stops at three", n < 3)) {
      out.send(from, n + 1);
    }
  },
};
player(simulate({ protocol: echo, network: { latencyMs: 10 }, untilMs: 40_000 }), { begin: "end" });`;

async function asSite(course: CourseFolder): Promise<CourseServer> {
  const site = new SiteServer(course, false);
  await site.start();
  return site;
}

describe.for(["server", "site"])("on a %s", (place) => {
  let course: CourseFolder;
  let server: CourseServer;
  beforeAll(async () => {
    course = twoChapters();
    server = await (place === "site" ? asSite(course) : serve(course));
  });
  afterAll(async () => {
    await server.close();
    course.remove();
  });
  const opened = async (chapter: string): ReturnType<typeof open> =>
    open(await newContext(browser, server, { viewport: { width: 1360, height: 900 } }), server, chapter);

  // lessons/lines.audit.test.ts has the election on a server.
  if (place === "site")
    test("the election, also on a wall", async () => {
      const [{ page, context, faults }, count] = await Promise.all([opened(election), countOfElection()]);
      const cell = cellOf(page, "player");
      await showCode(cell);
      expectOnce(await compareSteps(cell, count)).toBe(count.ran.size);
      await page.getByRole("button", { name: "Chapter actions" }).click();
      await page.getByRole("menuitem", { name: "Present" }).click();
      await page.locator(".presenter-step", { hasText: /^1 / }).waitFor();
      for (let presses = 0; presses < 10 && !(await cell.isVisible()); presses++) await page.keyboard.press("PageDown");
      // The player is made anew, and a further key could turn the page before it is there.
      await panelOf(cell).waitFor();
      await cell.locator(".code-line.has-run").first().click();
      const sizes = `[...document.querySelectorAll(".code-panel *")].map((one) => parseFloat(getComputedStyle(one).fontSize) * one.currentCSSZoom)`;
      expect(Math.min(...(await page.evaluate<number[]>(sizes)))).toBeGreaterThan(17.99);
      expect(faults).toEqual([]);
      await context.close();
    });

  if (place === "server")
    test("the blocked participant", async () => {
      const [{ page, context, faults }, count] = await Promise.all([opened(commit), countOfBlocked()]);
      const cell = cellOf(page, "blocked");
      await showCode(cell);
      expectOnce(await compareSteps(cell, count)).toBe(count.ran.size);
      expect(faults).toEqual([]);
      await context.close();
    });

  // small-runs.gate.test.ts has a protocol of a cell on a server.
  if (place === "site")
    test("a protocol that is typed into a cell, and the long run without its guard", async () => {
      const { page, context, faults } = await opened(commit);
      const cell = cellOf(page, "good-day");
      await scrollTo(cell);
      await type(page, "good-day", own);
      await run(page, "good-day");
      await showCode(cell);
      const decision = cell.locator(".code-decision");
      await poll(() => decision.innerText()).toBe("This rule applied: “stops at three”.");
      await poll(() => buttonOf(cell, "Line 12, did not run").count()).toBe(1);
      await buttonOf(cell, "Run without the guard “stops at three”").click();
      await buttonOf(cell, "Line 12, ran").waitFor();
      await cell.getByRole("slider", { name: "Moment" }).press("End");
      await cell.getByRole("list", { name: "Fields that changed" }).getByText("4000").waitFor();
      await buttonOf(cell, "Line 12, ran").click();
      await poll(() => panelOf(cell).getByRole("status").innerText()).toMatch(
        /steps of this part of the run \(events 5000 to/,
      );
      expect(faults).toEqual([]);
      await context.close();
    });
});
