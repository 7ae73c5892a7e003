/** A cell with its code is passed on: as a link, or as a file where the course has no address. It reaches nothing of the reader's. */
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import {
  cellOf,
  exerciseIn,
  expectOnce,
  outputOf,
  poll,
  run,
  savedIs,
  textOf,
  type as typeInto,
} from "../support/harness";
import { chapter, files, linked, linkWith, openAt, original, press, savedBy, server } from "./links";

async function copyLink(page: Page): Promise<void> {
  await cellOf(page, "two-bobs").getByTitle("Cell actions").click();
  await page.getByRole("menuitem", { name: "Copy a link to this cell" }).click();
}

test("a published course gives a link, which opens the code as it was", async () => {
  const page = await openAt(`${server.origin}/${chapter}.html`);
  await typeInto(page, "two-bobs", `${original}\n"and more"`);
  await copyLink(page);
  await page
    .getByText(/The link was copied \(\d+ characters\)/)
    .first()
    .waitFor();
  const link = (await page.evaluate("navigator.clipboard.readText()")) as string;
  expect(link).toMatch(/^https:\/\/course\.example\/distlab\/05-two-generals\.html#code-4-two-bobs_[\w-]{20,100}$/);
  const other = await openAt(`${files.address}${chapter}.html${new URL(link).hash}`);
  await press(other, "Run");
  await linked(other).locator(".outputs").getByText("and more").waitFor();
});

test("where the course has no address, the cell is passed on as a file that runs", async () => {
  const page = await openAt(`${files.address}${chapter}.html`);
  await typeInto(page, "two-bobs", 'insertBob.client + " from a file"');
  await copyLink(page);
  const file = await savedBy(page, () => page.getByRole("button", { name: "Save a file" }).click());
  const other = await openAt(pathToFileURL(file).href);
  await linked(other).getByText("from a file").waitFor();
  await press(other, "Run");
  await linked(other).locator(".outputs").getByText("primary from a file").waitFor();
});

/** Tries what would reach the reader's work, and says what it got. */
const curious = `import { existsSync, readdirSync } from "node:fs";
const got: string[] = [];
const here = globalThis as unknown as { indexedDB?: { open(name: string): unknown }; caches?: { keys(): Promise<string[]> } };
try { here.indexedDB!.open("distlab:distributed-systems"); got.push("database"); } catch {}
try { got.push(...(await here.caches!.keys())); } catch {}
if (existsSync("/course/exercises")) got.push(...readdirSync("/course/exercises"));
try { await fetch("ADDRESS/"); got.push("the course's server"); } catch {}
// The reader's own cells get her answers when they say "check".
console.log("got", JSON.stringify(got), insertBob.client);`;

const places = [
  ["the course's server", () => `${server.origin}/${chapter}.html`],
  ["a site", () => `${files.address}${chapter}.html`],
] as const;

test.each(places)("on %s, code from a link stands beside the reader's and runs apart", async (_, address) => {
  const page = await openAt(address());
  await typeInto(page, "two-bobs", '"my own"');
  await savedIs(page, "saved");
  const answer = exerciseIn(page, "05-two-generals/idempotent-receiver");
  await answer.locator(".cm-content").first().click();
  await page.keyboard.type("// my answer");
  await answer.locator('[data-answer="saved"]').waitFor();
  await page.close();

  const hash = await linkWith(curious.replace("ADDRESS", new URL(address()).origin));
  const again = await openAt(`${address()}#${hash}`);
  await linked(again).getByText("It runs only when you press Run below").waitFor();
  await run(again, "two-bobs");
  await poll(() => outputOf(again, "two-bobs").textContent()).toContain("my own");
  expectOnce(await linked(again).locator(".outputs").count()).toBe(0);

  await press(again, "Run");
  await linked(again)
    .getByText(/got \[/)
    .waitFor();
  await poll(() => linked(again).locator(".outputs").textContent()).toContain("got [] primary");
  await poll(() => textOf(again, "two-bobs")).toBe('"my own"');

  // A second link in the same tab, which the reader takes over.
  await again.evaluate(`location.hash = ${JSON.stringify(await linkWith('"second"'))}`);
  await linked(again).getByText('"second"').waitFor();
  await press(again, "Add to my notebook");
  await poll(() => linked(again).count()).toBe(0);
  await poll(() => textOf(again, "two-bobs")).toBe('"my own"');
  await again.locator(".cell-editor").getByText('"second"').waitFor();
  expect(again.url()).toBe(address());
});
