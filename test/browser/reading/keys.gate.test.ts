/** Keys that come at an awkward moment: before the search has loaded, and just after the notes were opened. */
import { onTestFinished, test } from "vitest";
import { makeCourse } from "../support/course";
import { newContext, open, poll } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

const chapter = "05-two-generals";
const text = (id: string, source: string) => ({ id, type: "markdown" as const, source });

useCourse(() => {
  const cells = [text("title", "# Two generals"), text("two", "## Two rows\n\nSuch a call is **idempotent**.")];
  return makeCourse([{ id: chapter, distlab: { id: chapter, title: "Two generals" }, cells }], {});
});

async function pageAt(address: string) {
  const context = await newContext(browser, server);
  onTestFinished(() => context.close());
  return (await open(context, server, address)).page;
}

test("an Enter before the search's script has arrived opens the first result", async () => {
  const page = await pageAt("");
  const typed = Promise.withResolvers<void>();
  await page.route("**/search-dialog-*.js", (route) => typed.promise.then(() => route.continue()));
  const requested = page.waitForRequest("**/search-dialog-*.js");
  await page.keyboard.type("/idempotent");
  await page.keyboard.press("Enter");
  await requested;
  typed.resolve();
  await page.locator("strong.is-found").waitFor();
});

test("Space moves on after the notes were opened by keyboard, and they empty when Escape ends the talk", async () => {
  const page = await pageAt("");
  await page.goto(`${server.origin}/${chapter}.html?present`);
  const opening = page.waitForEvent("popup");
  await page.getByRole("button", { name: "Notes and clock" }).press("Enter");
  const notes = await opening;
  await page.bringToFront();
  await page.keyboard.press("Space");
  await poll(() => notes.locator("[aria-current=step]").textContent()).toBe("Two rows");
  await page.keyboard.press("Escape");
  await notes.getByText("Nothing is being presented").waitFor();
});
