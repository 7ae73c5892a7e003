/** A sample of chapters in a real browser, run whole from cleared outputs. */
import type { Browser } from "playwright-core";
import { afterAll, afterEach, beforeAll, test } from "vitest";
import { copyOfTheCourse, type CourseFolder } from "../../browser/course";
import { launch, newContext, open, TestServer } from "../../browser/harness";
import { runsWhole } from "../../browser/run-all";
import { sampleNotebooks } from "../../jupyter/sample";

let browser: Browser;
let course: CourseFolder;
let server: TestServer;

beforeAll(async () => {
  browser = await launch();
  course = copyOfTheCourse();
  server = new TestServer(course);
  await server.start();
});
afterAll(async () => {
  await browser.close();
  await server.close();
  course.remove();
});
afterEach(() => server.endKernels());

test.each(sampleNotebooks)("Run all of %s", async (chapter) => {
  const context = await newContext(browser, server);
  await runsWhole(await open(context, server, chapter), chapter);
  await context.close();
});
