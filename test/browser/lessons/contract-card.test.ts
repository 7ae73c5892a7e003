/** A reader switches off a rule on a protocol's contract card, and sees what it prevents. */
// @module-tag release
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { copyOfTheCourse, type CourseFolder } from "../support/course";
import { cellOf, launch, newContext, open, scrollTo, serve } from "../support/harness";
import type { CourseServer } from "../support/place";

let course: CourseFolder;
let server: CourseServer;
let browser: Browser;

beforeAll(async () => {
  course = copyOfTheCourse("committed");
  [browser, server] = await Promise.all([launch(), serve(course, true)]);
});
afterAll(async () => {
  await browser?.close();
  await server?.close();
  course?.remove();
});

test("a rule that is switched off shows the shortest run that goes wrong, and comes back", async () => {
  const context = await newContext(browser, server);
  const { page } = await open(context, server, "17-two-and-three-phase-commit");
  const card = cellOf(page, "card-with-switches");
  await scrollTo(card);
  const rule = (name: string) => card.getByRole("group", { name: "Rule switched off" }).getByRole("radio", { name });
  await rule("commits only if all have voted yes").click();
  const run = card.getByRole("group", { name: /^Player/ });
  await run.waitFor({ timeout: 60_000 });
  await expect.poll(() => card.getByRole("table").innerText()).toMatch(/no two nodes decide differently\W+breaks/);
  await card.getByRole("button", { name: "What next …" }).waitFor();
  await rule("none").click();
  await run.waitFor({ state: "detached", timeout: 60_000 });
  await context.close();
});
