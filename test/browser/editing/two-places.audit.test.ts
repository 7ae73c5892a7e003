/** Text that was written in two places, or for a server that is elsewhere now: all of it is still there afterwards. */
import { readFileSync } from "node:fs";
import type { BrowserContext, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import type { CourseFolder } from "../support/course";
import { fixtureCourse } from "../support/fixture";
import {
  expectOnce,
  newContext,
  open,
  poll,
  savedIs,
  TestServer,
  textOf,
  type as typeInto,
  exerciseIn,
} from "../support/harness";
import { browser, useBrowser } from "../support/session";

let course: CourseFolder;
let server: TestServer;
let context: BrowserContext;
const chapter = "14-raft-election";
const id = "14-raft-election/request-vote";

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

const exerciseOf = (page: Page): Locator => exerciseIn(page, id);
const answerOf = (page: Page): Locator => exerciseOf(page).locator(".exercise-editor .cm-content");
const choiceOf = (page: Page): Locator => exerciseOf(page).getByRole("group", { name: "This file has two versions" });
const note = (page: Page, words: string): Promise<void> => exerciseOf(page).getByText(words).first().waitFor();
const file = (): string => readFileSync(course.exercise(id), "utf8");

async function openExercise(): Promise<Page> {
  const { page } = await open(context, server, chapter);
  await answerOf(page).waitFor();
  return page;
}

async function write(page: Page, text: string): Promise<void> {
  await answerOf(page).click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text);
}

/** Lets a tab read but not save. */
async function keepFromSaving(page: Page): Promise<void> {
  await page.route("**/course/exercises/**", (route) =>
    route.request().method() === "PUT" ? route.abort() : route.continue(),
  );
}

/** What a reader can open as an earlier version. */
async function earlier(page: Page): Promise<string> {
  await exerciseOf(page).getByRole("button", { name: "Earlier versions" }).click();
  const group = exerciseOf(page).getByRole("group", { name: "Earlier versions" });
  await group.locator(".cm-content").waitFor();
  return (await group.locator(".cm-content").textContent()) ?? "";
}

describe("two tabs with one exercise", () => {
  test("that wrote while the server was away, and were closed: both texts are there on return", async () => {
    const [left, right] = [await openExercise(), await openExercise()];
    await server.kill();
    await write(left, "// from the left\n");
    await write(right, "// from the right\n");
    await note(left, "not saved");
    await note(right, "not saved");
    await left.close();
    await right.close();
    await server.start();
    const page = await openExercise();
    await choiceOf(page).locator(".cm-content").waitFor();
    const both = `${await answerOf(page).textContent()} ${await choiceOf(page).textContent()}`;
    expect(both).toContain("// from the left");
    expect(both).toContain("// from the right");
    const mine = (await answerOf(page).textContent()) ?? "";
    await choiceOf(page).getByRole("button", { name: "Keep my text" }).click();
    await poll(file).toBe(`${mine}\n`);
    // The other one can be opened again, also after a reload.
    await page.reload();
    await answerOf(page).waitFor();
    const other = mine.includes("left") ? "// from the right" : "// from the left";
    expectOnce(await earlier(page)).toContain(other);
    await exerciseOf(page).getByRole("button", { name: "Use this version" }).click();
    await poll(file).toBe(`${other}\n`);
  });

  test("of which one saves while the other cannot: a reload keeps what the other one wrote", async () => {
    const [left, right] = [await openExercise(), await openExercise()];
    await keepFromSaving(right);
    await write(right, "// from the right\n");
    await note(right, "not saved");
    await write(left, "// from the left\n");
    await poll(file).toBe("// from the left\n");
    await right.unroute("**/course/exercises/**");
    await choiceOf(right).waitFor();
    await left.bringToFront();
    await write(left, "// from the left again\n");
    await poll(file).toBe("// from the left again\n");
    await right.reload();
    await choiceOf(right).locator(".cm-content").waitFor();
    await poll(() => answerOf(right).textContent()).toContain("// from the right");
    await poll(() => choiceOf(right).textContent()).toContain("// from the left again");
  });

  test("see each other's text while neither has anything unsaved", async () => {
    const [left, right] = [await openExercise(), await openExercise()];
    await write(left, "// from the left\n");
    await poll(() => answerOf(right).textContent()).toContain("// from the left");
  });

  test("of which one is reloaded in the middle of a word: the word goes on", async () => {
    const [page] = [await openExercise(), await openExercise()];
    await keepFromSaving(page);
    await write(page, "// half a wo");
    await page.reload();
    await poll(() => answerOf(page).textContent()).toContain("// half a wo");
  });
});

test("two tabs with one chapter that wrote while the server was away keep both texts", async () => {
  const [left, right] = [(await open(context, server, chapter)).page, (await open(context, server, chapter)).page];
  await savedIs(left, "saved");
  await savedIs(right, "saved");
  await server.kill();
  await typeInto(left, "last", "'from the left'");
  await typeInto(right, "last", "'from the right'");
  await savedIs(left, "failed");
  await savedIs(right, "failed");
  await left.close();
  await right.close();
  await server.start();
  const { page } = await open(context, server, chapter);
  await page.getByText("The cell above was also changed in another place").waitFor();
  const both = [await textOf(page, "last"), await textOf(page, "last-other")].toSorted();
  expect(both).toEqual(["'from the left'", "'from the right'"]);
});

describe("a server that comes back on another port", () => {
  test("saves what a tab wrote that is still open at the old one", async () => {
    const page = await openExercise();
    await server.kill();
    await write(page, "// written for the old port\n");
    await typeInto(page, "last", "'written for the old port'");
    await note(page, "not saved");
    await server.startElsewhere();
    await poll(file).toBe("// written for the old port\n");
    await savedIs(page, "saved");
    expect(readFileSync(course.notebook(chapter), "utf8")).toContain("'written for the old port'");
  });

  test("says where text waits that a closed tab has left, and it is saved there", async () => {
    const old = await openExercise();
    await server.kill();
    await write(old, "// written for the old port\n");
    await note(old, "not saved");
    await old.close();
    await server.startElsewhere();
    const { page } = await open(context, server, "");
    await page.getByText("You have unsaved text at the course's former address.").waitFor();
    const [opened] = await Promise.all([
      context.waitForEvent("page"),
      page.getByRole("link", { name: "Open it at port" }).click(),
    ]);
    await poll(() => answerOf(opened).textContent()).toContain("// written for the old port");
    await poll(file).toBe("// written for the old port\n");
    await poll(() => page.getByText("You have unsaved text").count()).toBe(0);
  });
});
