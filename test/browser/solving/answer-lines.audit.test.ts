/** A wrong answer is stepped through, with a server and on a site. The lines that are marked are compared with a plain count. */
import { expect, test } from "vitest";
import { firstFailure } from "../support/answer-lines";
import { newContext, open, poll } from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder } from "../support/static-server";
import { browser } from "../support/session";
import { expectFirstCall, expectRun, expectWrongCall, id, picture, source } from "./answer-lines";

test("on a site, on a phone and with reduced motion", async () => {
  const files = await serveFolder(await sharedSite(), "/some/course/");
  const site = { origin: files.address.replace(/\/$/, ""), enter: async () => {} };
  const phone = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };
  const context = await newContext(browser, site, { ...phone, reducedMotion: "reduce" });
  try {
    const { page, faults } = await open(context, site, "05-two-generals");
    const failure = await firstFailure(page, id, source);
    await expectWrongCall(failure);
    await picture(failure, "calls-phone");
    await failure.getByRole("list", { name: "Steps" }).getByRole("button").first().tap();
    await expectFirstCall(failure);
    await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(390);
    await expectRun(page);
    expect(faults).toEqual([]);
  } finally {
    await context.close();
    await files.close();
  }
});
