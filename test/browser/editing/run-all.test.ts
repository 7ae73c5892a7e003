/** A sample of chapters in a real browser, run whole from cleared outputs. */
// @module-tag release
import { afterAll, afterEach, beforeAll, test } from "vitest";
import { copyOfTheCourse, type CourseFolder } from "../support/course";
import { newContext, open, TestServer } from "../support/harness";
import { runsWhole } from "../support/run-all";
import { sampleNotebooks } from "../../programs/jupyter/sample";
import { browser, useBrowser } from "../support/session";

let course: CourseFolder;
let server: TestServer;

useBrowser();
beforeAll(async () => {
  course = copyOfTheCourse();
  server = new TestServer(course);
  await server.start();
});
afterAll(async () => {
  await server.close();
  course.remove();
});
afterEach(() => server.endKernels());

test.each(sampleNotebooks)("Run all of %s", async (chapter) => {
  const context = await newContext(browser, server);
  await runsWhole(await open(context, server, chapter), chapter);
  await context.close();
});
