/** On a site, each famous failure has an address with a preview, and explains itself on a phone within two taps. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { writeSite } from "../../../app/cli/site/write";
import { Writer } from "../../../app/cli/terminal";
import type { FamousFailure } from "../../../app/course/famous-failures";
import { readPublication } from "../../../app/course/read-publication";
import { failures, phone, twoTapsTellAll } from "../support/failure-page";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";
import { expectOnce } from "../support/harness";

const root = join(import.meta.dirname, "../../..");
const out = mkdtempSync(join(tmpdir(), "distlab-failures-"));
let site: StaticServer;

useBrowser();
beforeAll(async () => {
  const publication = readPublication(root, { only: ["famous-failures"] });
  await writeSite({ out, publication }, { root, cwd: root, out: new Writer({ write: () => true }, {}) });
  site = await serveFolder(out, "/some/course/");
});
afterAll(async () => {
  await site?.close();
  rmSync(out, { recursive: true, maxRetries: 5 });
});

test("each failure's page has a picture for previews", async () => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  for (const { id } of failures) {
    await page.goto(`${site.address}failure-${id}.html`);
    const picture = await page.locator('meta[property="og:image"]').getAttribute("content");
    expect((await page.request.get(new URL(picture!, site.address).href)).ok(), id).toBe(true);
  }
  await page.close();
});

const answerLengthOf = ({ outcome, prevention }: FamousFailure): number => [outcome, ...prevention].join("").length;
const longest = failures.toSorted((one, other) => answerLengthOf(other) - answerLengthOf(one)).slice(0, 3);
/** Those that need the most room, and the one that no change prevents. */
const tapped = failures.filter((failure) => longest.includes(failure) || failure.id === "traitor");

test.each(tapped)("$title", async (failure) => {
  const page = await browser.newPage(phone);
  await page.goto(`${site.address}failure-${failure.id}.html`);
  await twoTapsTellAll(page, failure);
  await page.close();
});

test("a site that names no address gives links to its own", async () => {
  const address = "https://course.example/some/course/";
  const reader = async (link: string) => {
    const page = await browser.newPage({ permissions: ["clipboard-read", "clipboard-write"], serviceWorkers: "block" });
    await page.route("**/*", (route) =>
      route.fulfill({ path: join(out, route.request().url().slice(address.length)) }),
    );
    await page.goto(link);
    return page;
  };
  const page = await reader(`${address}failure-redis.html`);
  await page.getByRole("button", { name: "What prevents it?" }).click();
  await page.locator(".future-head").waitFor();
  await page.getByRole("button", { name: "Copy link" }).click();
  await page.locator(".banner", { hasText: "The link was copied" }).waitFor();
  const link = (await page.evaluate("navigator.clipboard.readText()")) as string;
  expect(link).toContain(`${address}failure-redis.html#run-4-redis-run_`);
  const other = await reader(link);
  expectOnce(await other.locator(".future-head").innerText()).toBe(await page.locator(".future-head").innerText());
});
