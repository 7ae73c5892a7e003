/** Links that a mail program has changed, and chapters that are saved as files. */
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { test } from "vitest";
import { poll, run, savedIs, textOf, type as typeInto } from "../support/harness";
import { chapter, context, files, linked, linkWith, openAt, savedBy, server } from "./links";

test("a link in which a mail program has replaced the # still opens", async () => {
  const page = await context.newPage();
  await page.goto(`${files.address}${chapter}.html%23${await linkWith('"by mail"')}`);
  await linked(page).getByText('"by mail"').waitFor();
});

test("a chapter is saved as a file with the reader's own text, and a newer file is not taken for an older one", async () => {
  const page = await openAt(`${server.origin}/${chapter}.html`);
  const save = async (text: string): Promise<Page> => {
    await typeInto(page, "two-bobs", text);
    await page.getByRole("button", { name: "Chapter actions" }).click();
    const file = await savedBy(page, () => page.getByRole("menuitem", { name: "Save as one file" }).click());
    return openAt(pathToFileURL(file).href);
  };
  const first = await save('"my own"');
  await poll(() => textOf(first, "two-bobs")).toBe('"my own"');
  await run(first, "two-bobs");
  await savedIs(first, "saved");
  await first.close();
  const second = await save('"my newer one"');
  await poll(() => textOf(second, "two-bobs")).toBe('"my newer one"');
});
