/** A cell with its code is passed on: as a link, or as a file where the course has no address. */
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { cellOf, type as typeInto } from "../support/harness";
import { chapter, files, linked, openAt, original, press, savedBy, server } from "./links";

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
