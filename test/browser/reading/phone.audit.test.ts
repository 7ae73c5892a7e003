/** The chapters on a phone, as they come with their results. */
import { expect, test } from "vitest";
import { chaptersOfTheCourse, copyOfTheCourse } from "../support/course";
import { launch, newContext, serve } from "../support/harness";

const width = 360;
/** On a larger phone, the drawings and tables that go on beyond the edge of their box. */
const cutOff = `[...document.querySelectorAll(".shadow-output, .text-output, .table-frame")]
  .filter((box) => box.scrollWidth > box.clientWidth + 1)
  .map((box) => box.closest("[data-cell]").dataset.cell)`;
/** Unfolds all, and measures what is there then. */
const unfolded = `
  for (const fold of document.querySelectorAll("details")) fold.open = true;
  document.documentElement.scrollWidth`;

test("no chapter is wider than the screen, whatever is unfolded, and drawings and tables are whole", async () => {
  const [browser, course] = [await launch(), copyOfTheCourse("committed")];
  const server = await serve(course);
  const options = { javaScriptEnabled: false, viewport: { width, height: 740 }, isMobile: true };
  const page = await (await newContext(browser, server, options)).newPage();
  const widths: Record<string, unknown> = {};
  const cut: unknown[] = [];
  for (const chapter of chaptersOfTheCourse()) {
    await page.setViewportSize({ width, height: 740 });
    await page.goto(`${server.origin}/${chapter}.html`);
    widths[chapter] = await page.evaluate(unfolded);
    await page.setViewportSize({ width: 390, height: 844 });
    cut.push(...((await page.evaluate(cutOff)) as readonly string[]));
  }
  await browser.close();
  await server.close();
  course.remove();
  expect(cut).toEqual([]);
  expect(widths).toEqual(Object.fromEntries(chaptersOfTheCourse().map((chapter) => [chapter, width])));
});
