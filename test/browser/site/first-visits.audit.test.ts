/** A class opens the course in the same minute, over a line of 10 Mbit/s; then the server goes away. */
import { expect, test } from "vitest";
import { visitTogether } from "../support/first-visits";
import { sharedSite } from "../support/shared-site";
import { tenMegabits } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

useBrowser();

test("thirty readers have a first result within a minute, and go on without the server", async () => {
  const together = { readers: 30, line: tenMegabits };
  const { firstResultMs, unedited, edited } = await visitTogether(await sharedSite(), browser, together);
  expect(firstResultMs).toBeLessThan(60_000);
  expect(unedited).toContain("10 Bob");
  expect(edited).toContain("42");
});
