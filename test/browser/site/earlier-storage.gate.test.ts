/**
 * What earlier releases have left in a browser's local storage (`test/formats/N/local-storage.json`): unsaved text of a
 * chapter and of an answer, and from version 2 on the note that `a` was changed from 1 to 5 and run, but `b` was not.
 */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { makeCourse, type CourseFolder } from "../support/course";
import { stub } from "../support/fixture";
import { cellOf, expectOnce, newContext, open, poll, run, savedIs, TestServer } from "../support/harness";
import { flush } from "../support/idle";
import { browser, useBrowser } from "../support/session";

const exercise = "14-raft-election/request-vote";
const printed = (text: string) => [{ output_type: "stream", name: "stdout", text }];
const kept = {
  id: "01-kept",
  cells: [
    { id: "title", type: "markdown" as const, source: "# Kept" },
    { id: "a", source: "const a = 5;\nconsole.log(a);", outputs: printed("5\n") },
    { id: "b", source: "console.log(a * 2);", outputs: printed("2\n") },
    { id: "other", source: "console.log(7);", outputs: printed("7\n") },
  ],
};
const asking = { id: "14-raft-election", cells: [{ id: "exercise", source: `await check("${exercise}");` }] };

let course: CourseFolder;
let server: TestServer;

useBrowser();
beforeAll(async () => {
  course = makeCourse([kept, asking], { [exercise]: stub });
  server = new TestServer(course);
  await server.start();
});
afterAll(async () => {
  await server.close();
  course.remove();
});

async function openWith(version: number, keys = /./) {
  course.restore();
  const entries = JSON.parse(readFileSync(`test/formats/${version}/local-storage.json`, "utf8"));
  const localStorage = Object.entries<string>(entries).flatMap(([name, value]) =>
    keys.test(name) ? { name, value } : [],
  );
  const storageState = { cookies: [], origins: [{ origin: server.origin, localStorage }] };
  const context = await newContext(browser, server, { storageState });
  const { page, faults } = await open(context, server, kept.id);
  const marked = () => Promise.all(["a", "b", "other"].map((id) => cellOf(page, id).getByText("out of date").count()));
  return { context, page, faults, marked };
}

test("reading a chapter shows the marks of its earlier notes, and writes nothing", async () => {
  const { context, page, marked } = await openWith(4, /:seen:/);
  const before = readFileSync(course.notebook(kept.id), "utf8");
  await poll(marked).toEqual([0, 1, 0]);
  await flush(page);
  expect(before).not.toContain("fingerprint");
  expect(readFileSync(course.notebook(kept.id), "utf8")).toBe(before);
  expectOnce(await page.evaluate(() => Object.keys(localStorage))).toContain("distlab:seen:notebooks/01-kept.ipynb");
  await context.close();
});

test.each([1, 2, 3, 4])("the entries of format version %i open whole", async (version) => {
  const { context, page, faults, marked } = await openWith(version);
  await poll(() => readFileSync(course.notebook(kept.id), "utf8")).toContain("A note that was not saved.");
  if (version > 1) {
    await poll(marked).toEqual([0, 1, 0]);
    // A note of today beside the earlier ones.
    await run(page, "other");
    await savedIs(page, "saved");
    await page.reload();
    await poll(marked).toEqual([0, 1, 0]);
  }
  await page.goto(`${server.origin}/${asking.id}.html`);
  await poll(() => readFileSync(course.exercise(exercise), "utf8")).toBe("// An answer that was not saved.\n");
  expect(faults).toEqual([]);
  await context.close();
  await server.endKernels();
});
