/** The outline leads to a section, and Back returns from it. */
import { expect, test } from "vitest";
import { fixtureCourse } from "../support/fixture";
import { open, poll } from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";

const chapter = "14-raft-election";

useCourse(() => fixtureCourse());
useNewReader();

test("Back returns to where a link in the outline was clicked, then leaves the chapter", async () => {
  const { page } = await open(context, server, chapter);
  const links = page.getByRole("navigation", { name: "On this page" }).first();
  const top = (): Promise<unknown> => page.evaluate("Math.round(scrollY)");
  await links.getByRole("link", { name: "Your turn" }).click();
  await poll(top).not.toBe(0);
  const below = await top();
  await page.goBack();
  await poll(top).toBe(0);
  expect(page.url()).toContain(chapter);
  await page.goForward();
  await poll(async () => Math.abs(Number(await top()) - Number(below)) < 5).toBe(true);
});
