/** A link to a famous failure opens its run one step before it goes wrong, and the reader prevents it with one change. */
import { expect, test } from "vitest";
import { isNumberedChapter } from "../../../app/course/notebook-ids";
import { isOptionalChapter } from "../../../app/course/reading-order";
import { chaptersOfTheCourse, copyOfTheCourse } from "../support/course";
import { failures, phone, twoTapsTellAll } from "../support/failure-page";
import { newContext, open, poll } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

useCourse(() => copyOfTheCourse("committed"));

test("the first page leads to the gallery, its list to a failure, and that explains itself on a phone", async () => {
  const small = await newContext(browser, server, phone);
  const { page, faults } = await open(small, server, "");
  const chapters = chaptersOfTheCourse().filter((id) => isNumberedChapter(id) && !isOptionalChapter({ id }));
  await poll(() => page.locator(".kicker").first().innerText()).toMatch(
    new RegExp(`^${chapters.length} chapters`, "i"),
  );
  await page
    .getByRole("navigation", { name: "Also in the course" })
    .getByRole("link", { name: "Famous failures" })
    .tap();
  const list = page.getByRole("navigation", { name: "Failures" });
  await list.waitFor();
  await poll(() => page.locator(".kicker").first().innerText()).toMatch(/^gallery · 45 minutes/i);
  await poll(() => list.locator("a strong").allInnerTexts()).toEqual(failures.map(({ title }) => title));
  expect(new Set(await list.locator("a span").allInnerTexts()).size).toBe(12);
  await poll(() => page.locator(".sections a").count()).toBe(12);

  const github = failures.find(({ id }) => id === "github")!;
  await list.getByRole("link", { name: github.title }).tap();
  await page.waitForURL(/failure-github\.html$/);
  await twoTapsTellAll(page, github);
  await page.getByRole("button", { name: "Your turn" }).tap();
  await page.getByRole("button", { name: "office crashes" }).tap();
  await poll(() => page.locator(".future-verdict").innerText()).toMatch(
    /^It still fails, at 510 ms: acknowledged but lost/,
  );
  expect(faults).toEqual([]);
  await small.close();
});
