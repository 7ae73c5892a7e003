/** The course gets a newer version of a chapter that the reader has edited: it is shown, said, and nothing is lost. */
import { readFileSync, writeFileSync } from "node:fs";
import type { Browser } from "playwright-core";
import { afterEach, beforeEach, expect, test } from "vitest";
import { makeCourse } from "../support/course";
import type { CellSource, CourseFolder } from "../support/course";
import {
  expectOnce,
  launch,
  newContext,
  open,
  poll,
  savedIs,
  TestServer,
  textOf,
  type as typeInto,
} from "../support/harness";

const chapter = "05-two-generals";
let browser: Browser;
let course: CourseFolder;
let server: TestServer;
beforeEach(async () => {
  browser = await launch();
  const cells: CellSource[] = ["one", "two", "three"].map((id) => ({ id, source: `const ${id} = "old";` }));
  cells.splice(1, 0, {
    id: "aside",
    type: "markdown",
    source: "## An aside",
    metadata: { distlab: { deeper: "Why?" } },
  });
  course = makeCourse([{ id: chapter, distlab: { id: chapter, title: "Two generals" }, cells }], {});
  server = new TestServer(course);
  await server.start();
});
afterEach(async () => {
  await browser.close();
  await server.close();
  course.remove();
});

test("what was edited stays, the rest is new, and the reader hears of it once", async () => {
  const context = await newContext(browser, server);
  const file = course.notebook(chapter);
  const before = readFileSync(file, "utf8");
  const { page } = await open(context, server, chapter);
  await typeInto(page, "two", "const two = 'mine';");
  await typeInto(page, "one", "const one = 'mine';");
  await savedIs(page, "saved");
  expect(readFileSync(file, "utf8")).toBe(before);

  writeFileSync(
    file,
    before
      .replace(String.raw`two = \"old\"`, "two = 0, helper = 1")
      .replace(String.raw`three = \"old\"`, "three = helper"),
  );
  await page.reload();
  await page.locator("#main").getByText("The course has a newer version of this chapter").waitFor();
  await poll(() => textOf(page, "one")).toBe("const one = 'mine';");
  await page.getByText("Holds your edits and two versions to choose from").waitFor();
  await page.locator(".deeper").evaluate((section) => section.removeAttribute("open"));
  await page.getByRole("button", { name: "Go to the two versions" }).click();
  await page.getByText("This is the course's version. The cell above is yours.").waitFor();
  await page.getByText("Only this version has helper. Cells that need it: three.").waitFor();
  await poll(() => page.locator(".other-version del").textContent()).toMatch(/^yours +const two = 'mine';$/);
  await poll(() => textOf(page, "two")).toBe("const two = 'mine';");
  await poll(() => textOf(page, "two-other")).toBe("const two = 0, helper = 1;");
  await poll(() => textOf(page, "three")).toBe("const three = helper;");
  await savedIs(page, "saved");

  const again = await open(context, server, chapter);
  expectOnce(await again.page.getByText("The course has a newer version of this chapter").count()).toBe(0);
});

test("an edit that needs a removed name moves to the end, and the notice links to the earlier version", async () => {
  const file = course.notebook(chapter);
  const { page } = await open(await newContext(browser, server), server, chapter);
  await typeInto(page, "three", "const three = one;");
  await savedIs(page, "saved");
  writeFileSync(file, readFileSync(file, "utf8").replace("const one", "const renamed"));
  await page.reload();
  await poll(() => textOf(page, "three")).toBe('const three = "old";');
  await poll(() => textOf(page, "earlier-three")).toBe("const three = one;");
  await page.getByRole("link", { name: "Open your earlier version" }).click();
  await poll(() => textOf(page, "three")).toBe("const three = one;");
});
