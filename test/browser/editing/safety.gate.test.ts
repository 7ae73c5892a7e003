/** Nothing that one has written is lost: two tabs, a server that is killed, a tab that is closed, a file that changes. */
import { readFileSync, writeFileSync } from "node:fs";
import type { BrowserContext } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import type { CourseFolder } from "../support/course";
import { fixtureCourse } from "../support/fixture";
import {
  cellOf,
  editorOf,
  kernelIs,
  newContext,
  open,
  outputOf,
  poll,
  run,
  savedIs,
  TestServer,
  textOf,
  type as typeInto,
} from "../support/harness";
import { browser, useBrowser } from "../support/session";
import { idle } from "../support/idle";

let course: CourseFolder;
let server: TestServer;
let context: BrowserContext;
const chapter = "05-two-generals";

useBrowser();
beforeAll(async () => {
  course = fixtureCourse();
  server = new TestServer(course);
});
afterAll(async () => {
  await server.close();
  course.remove();
});
beforeEach(async () => {
  course.restore();
  // The test before may have killed it.
  await server.start();
  context = await newContext(browser, server);
});
afterEach(async () => {
  await context.close();
  await server.endKernels();
});

function saved(): string {
  return readFileSync(course.notebook(chapter), "utf8");
}

describe("two tabs on one chapter", () => {
  test("show both versions of a cell that both changed, until one is chosen", async () => {
    const [left, right] = [await open(context, server, chapter), await open(context, server, chapter)];
    // The right tab cannot save for a while, and so does not see what the left one does.
    await right.page.route("**/api/contents/**", (route) => route.abort());
    await typeInto(right.page, "one", "const mine = 'right';");
    await savedIs(right.page, "failed");
    await typeInto(left.page, "one", "const mine = 'left';");
    await savedIs(left.page, "saved");
    await right.page.unroute("**/api/contents/**");
    await right.page.getByText("The cell above was also changed in another place").waitFor();
    await savedIs(right.page, "saved");
    await poll(() => textOf(right.page, "one")).toBe("const mine = 'right';");
    await poll(() => textOf(right.page, "one-other")).toBe("const mine = 'left';");
    expect(saved()).toContain("'left'");
    expect(saved()).toContain("'right'");
    await right.page.getByRole("button", { name: "Keep this version" }).click();
    await poll(() => textOf(right.page, "one")).toBe("const mine = 'left';");
    // The version that was not kept can be opened again, also by a reader who comes back.
    await savedIs(right.page, "saved");
    await right.page.reload();
    await cellOf(right.page, "one").waitFor();
    await cellOf(right.page, "one").getByTitle("Cell actions").click();
    await right.page.getByRole("menuitem", { name: "Open the other version" }).click();
    await poll(() => textOf(right.page, "one-other")).toBe("const mine = 'right';");
  });

  test("settle: when both only read, neither saves again", async () => {
    const [left, right] = [await open(context, server, chapter), await open(context, server, chapter)];
    await run(left.page, "one");
    await run(right.page, "two");
    await savedIs(right.page, "saved");
    await poll(async () => await outputOf(left.page, "two").count()).toBe(1);
    await poll(async () => await outputOf(right.page, "one").count()).toBe(1);
    await savedIs(left.page, "saved");
    await savedIs(right.page, "saved");
    const puts: string[] = [];
    for (const { page } of [left, right]) {
      page.on("request", (request) => {
        if (request.method() === "PUT") puts.push(request.url());
      });
    }
    await left.page.bringToFront();
    await right.page.bringToFront();
    await Promise.all([idle(left.page), idle(right.page)]);
    expect(puts).toEqual([]);
  });
});

describe("a server that is killed", () => {
  test("while one types loses nothing: the page says so, and saves when the server is back", async () => {
    const { page } = await open(context, server, chapter);
    await kernelIs(page, "idle");
    await run(page, "one");
    await savedIs(page, "saved");
    await editorOf(page, "two").click();
    await page.keyboard.press("ControlOrMeta+End");
    await page.keyboard.type("\n// typed before ");
    await server.kill();
    await page.keyboard.type("and after the end");
    await savedIs(page, "failed");
    await page.getByText("The server does not answer.", { exact: true }).first().waitFor();
    await server.start();
    await savedIs(page, "saved");
    expect(saved()).toContain("// typed before and after the end");
    await kernelIs(page, "idle");
    await page.getByText("Restarted; variables").first().waitFor();
    await poll(() => page.getByText("The server does not answer").count()).toBe(0);
    await run(page, "two");
    await poll(() => outputOf(page, "two").textContent()).toContain("2");
  });
});

describe("a file that is changed by another program", () => {
  test("is taken over when one comes back, together with what is being written", async () => {
    const { page } = await open(context, server, chapter);
    await savedIs(page, "saved");
    writeFileSync(course.notebook(chapter), saved().replace("const three = 3;", "const three = 'from git';"));
    await typeInto(page, "one", "const one = 'here';");
    await savedIs(page, "saved");
    await poll(() => textOf(page, "three")).toContain("from git");
    await poll(saved).toContain("'here'");
    expect(saved()).toContain("from git");
  });
});
