/** A reader of a small site mistypes addresses, and takes work along: as a saved file, and as a chapter in one file. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Locator } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { second as chapter, smallCourse } from "../../programs/site/small-course";
import { expectOnce, open, outputOf, poll, run, savedIs, type as typeInto } from "../support/harness";
import { browser, useBrowser } from "../support/session";
import { serveFolder } from "../support/static-server";

useBrowser();

test("an edit reaches another browser and a file that runs offline, and wrong addresses lead to the course", async () => {
  const { root, type } = smallCourse();
  expect((await type("site", "1", "5", "--out", "site")).exitCode).toBe(0);
  const serve = async (headers = {}) => {
    const server = await serveFolder(join(root, "site"), "/some/course/", { headers });
    onTestFinished(() => server.close());
    return { origin: server.address.slice(0, -1), enter: async () => {} };
  };
  const download = async (button: Locator): Promise<string> => {
    const [file] = await Promise.all([button.page().waitForEvent("download"), button.click()]);
    await file.saveAs(join(root, file.suggestedFilename()));
    return file.suggestedFilename();
  };
  const site = await serve();
  const { page, faults } = await open(await browser.newContext({ serviceWorkers: "block" }), site, chapter);
  await typeInto(page, "sum", "console.log(6 * 7);");
  await savedIs(page, "saved");
  await page.getByRole("button", { name: "Chapter actions" }).click();
  expectOnce(await download(page.getByRole("menuitem", { name: "Save as one file" }))).toBe(`${chapter}.html`);

  for (const [typed, found] of [
    ["05-Two-Generals.HTM/?a=1#cell-sum", `${chapter}.html?a=1#cell-sum`],
    [`${chapter}.html%23cell-sum`, `${chapter}.html#cell-sum`],
  ]) {
    await page.goto(`${site.origin}/${typed}`, { waitUntil: "commit" });
    await poll(() => page.url()).toBe(`${site.origin}/${found}`);
    await page.locator("html[data-live]").waitFor();
  }
  await page.goto(`${site.origin}/notes/of/mine.html`);
  await page.locator('a[href="/some/course/"]').click();

  const work = page.getByRole("region", { name: "Your work" });
  const unsaved = work.getByText("You have work that has not been saved to a file yet.");
  await unsaved.waitFor();
  await poll(() => work.innerText()).toContain("may delete them when the disk is nearly full");
  expectOnce(await page.getByRole("button", { name: /Save them as a file|Send the file/ }).count()).toBe(0);
  expectOnce(await download(work.getByRole("button", { name: "Save as a file" }))).toBe("distlab-work.json");
  await unsaved.waitFor({ state: "detached" });
  expect(faults).toEqual([]);
  await page.close();

  // A page that belongs to no site has no storage.
  const isolated = await serve({ "content-security-policy": "sandbox allow-scripts" });
  const { page: other } = await open(await browser.newContext(), isolated, "");
  const otherWork = other.getByRole("region", { name: "Your work" });
  await otherWork.getByText("They are deleted when you close this tab.").waitFor();
  for (const [name, status] of [
    ["package.json", "The file was not loaded: this is not a file of saved work."],
    ["distlab-work.json", "Loaded 1 file and your progress."],
    ["distlab-work.json", "Loaded your progress."],
  ] as const) {
    await otherWork.locator("input").setInputFiles(join(root, name));
    await poll(() => otherWork.getByRole("status").textContent()).toBe(status);
    expectOnce(await otherWork.locator("input").inputValue()).toBe("");
  }
  await other.close();

  const alone = await browser.newPage({ offline: true });
  const errors: string[] = [];
  alone.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  await alone.goto(pathToFileURL(join(root, `${chapter}.html`)).href);
  await run(alone, "sum");
  expect([await outputOf(alone, "sum").textContent(), errors]).toEqual([expect.stringContaining("42"), []]);
});
