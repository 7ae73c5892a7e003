/** The page of all summaries prints one sheet for each chapter, on A4 and on Letter paper. */
import { expect, onTestFinished, test } from "vitest";
import { chaptersOfTheCourse, copyOfTheCourse } from "../support/course";
import { launch, newContext, open, poll, serve } from "../support/harness";

test("each summary fits on a sheet", async () => {
  const lessons = chaptersOfTheCourse().filter((id) => Number(id.slice(0, 2)) <= 23);
  const course = copyOfTheCourse("committed", lessons);
  const [browser, server] = await Promise.all([launch(), serve(course)]);
  onTestFinished(async () => {
    await Promise.all([browser.close(), server.close()]);
    course.remove();
  });
  const { page } = await open(await newContext(browser, server), server, lessons[0]!);
  await page.getByRole("link", { name: "Summaries" }).click();
  await poll(() => page.locator(".summaries > section:has(.figure svg)").count()).toBe(lessons.length);
  await page.evaluate("document.fonts.ready");
  const sheetsOn = async (format: string): Promise<number | undefined> => {
    const pdf = await page.pdf({ format, margin: { top: "1cm", right: "1cm", bottom: "1cm", left: "1cm" } });
    return pdf.toString("latin1").match(/\/Type \/Page\b/g)?.length;
  };
  expect([await sheetsOn("A4"), await sheetsOn("Letter")]).toEqual([lessons.length, lessons.length]);
});
