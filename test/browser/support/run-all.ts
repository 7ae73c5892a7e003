/** "Run all" in an open chapter: every cell ends well, and nothing goes wrong in the page. */
import { expect } from "vitest";
import { codeCellsOf } from "./course";
import { cellOf, ended } from "./harness";
import type { OpenPage } from "./harness";

export async function runsWhole({ page, faults }: OpenPage, chapter: string): Promise<void> {
  await page.getByRole("button", { name: "Run all" }).click();
  for (const id of codeCellsOf(chapter)) {
    // A database that opens takes long on a busy machine.
    await ended(page, id, 120_000);
    const note = await cellOf(page, id).locator(".cell-bar .run-note").first().textContent();
    expect(`${id} ${note}`).toMatch(new RegExp(`^${id} ran`));
  }
  expect(faults).toEqual([]);
}
