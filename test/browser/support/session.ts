/**
 * The fixture of the browser tests. A file calls the `use…` functions at its top, and imports the variables that they
 * fill. Each test file has its own instance of this module.
 */
import type { Browser, BrowserContext } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach } from "vitest";
import type { CourseFolder } from "./course";
import { launch, newContext, serve } from "./harness";
import type { CourseServer } from "./place";

export let browser: Browser;
export let course: CourseFolder;
export let server: CourseServer;
export let context: BrowserContext;

/** One `browser` for the file's tests. */
export function useBrowser(): void {
  beforeAll(async () => {
    browser = await launch();
  });
  afterAll(() => browser?.close());
}

/** One `browser`, `course` and `server` for the file's tests. With `graded`, the server checks answers. */
export function useCourse(make: () => CourseFolder, { graded = false } = {}): void {
  useBrowser();
  beforeAll(async () => {
    course = make();
    server = await serve(course, graded);
  });
  afterAll(async () => {
    await Promise.all(browser?.contexts().map((open) => open.close()) ?? []);
    await server?.close();
    course?.remove();
  });
}

/** After `useCourse`: each test gets the course as it was, a new `context`, and kernels that have run nothing. */
export function useNewReader(): void {
  beforeEach(async () => {
    course.restore();
    context = await newContext(browser, server);
  });
  afterEach(async () => {
    await context.close();
    await server.endKernels();
  });
}
