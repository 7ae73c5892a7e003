/** A reader chooses a short cut on the first page, and *Next* and *Continue* follow it, also in another browser. */
import { expect, test } from "vitest";
import { makeCourse } from "../support/course";
import { newContext, open, poll } from "../support/harness";
import { flush } from "../support/idle";
import { browser, context, server, useCourse, useNewReader } from "../support/session";

const ids = ["14-election", "15-log", "16-generals", "24-store"];

useCourse(() =>
  makeCourse(
    ids.map((id) => ({
      id,
      distlab: { id, exercises: [{ id: `${id}/task`, title: "A task", points: 1 }] },
      cells: [{ id: "title", type: "markdown", source: `# About ${id}` }],
    })),
    {},
  ),
);
useNewReader();

test("Next and Continue follow the chosen route, also in another browser", async () => {
  const { page, faults } = await open(context, server, "");
  await page.getByLabel("Your route").selectOption("A short cut to Raft");
  await page.getByRole("link", { name: /Start here\s*14/ }).click();
  for (const next of ["15-log", "24-store"]) {
    await page.locator("html[data-live] .to-next", { hasText: next }).click();
    await page.waitForURL(`**/${next}.html`);
  }
  await page.locator("html[data-live] .brand").click();
  await page.getByRole("link", { name: /Continue where you left off\s*24/ }).waitFor();

  const { page: other } = await open(await newContext(browser, server), server, "");
  await other.getByRole("link", { name: /Continue where you left off\s*24/ }).waitFor();
  await poll(() => other.getByLabel("Your route").inputValue()).toBe("raft");
  // The link at the short cut's end changes the route, and the first page learns of it when it gets the focus.
  await other.getByRole("link", { name: /Continue where you left off\s*24/ }).click();
  await other.locator("html[data-live] .to-next", { hasText: "16-generals" }).click();
  await other.waitForURL("**/16-generals.html");
  await other.locator("html[data-live]").waitFor({ state: "attached" });
  await flush(other);
  await page.evaluate('dispatchEvent(new Event("focus"))');
  await page.getByRole("link", { name: /Continue where you left off\s*16/ }).waitFor();
  expect(faults).toEqual([]);
});
