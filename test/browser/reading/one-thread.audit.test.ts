/** Restore, beside a result that uses an edit in another cell. */
import { test } from "vitest";
import { cellOf, expectOnce, outputOf, poll, run, type } from "../support/harness";
import { first, topOf, visit } from "./one-thread";

test("the note about an edit elsewhere stands above the result, and Restore leaves nothing to update", async () => {
  const page = await visit(first);
  await type(page, "setting", "const timeout = 1;");
  await run(page, "result");
  const note = cellOf(page, "result").locator(".edit-note");
  await note.waitFor();
  expectOnce(await topOf(note)).toBeLessThan(await topOf(outputOf(page, "result")));
  await note.getByRole("button", { name: "Restore" }).click();
  await poll(() => outputOf(page, "result").innerText()).toContain("200");
  // A new edit shows that the marks have been worked out again.
  await type(page, "drawing", "console.log(1);");
  await cellOf(page, "drawing").locator(".outdated").waitFor();
  await poll(() => page.locator(".run-outdated").innerText()).toBe("Update 1 result");
});

test("restoring an edit elsewhere keeps the reader's choice, and Undo brings the earlier result back", async () => {
  const page = await visit(first);
  const cell = cellOf(page, "chosen");
  await type(page, "setting", "const timeout = 7;");
  await run(page, "chosen");
  await cell.getByRole("radio", { name: "3" }).click();
  await poll(() => outputOf(page, "chosen").innerText()).toContain("21");
  await cell.getByRole("button", { name: "Restore" }).click();
  await poll(() => outputOf(page, "chosen").innerText()).toContain("300");
  expectOnce(await cell.getByRole("radio", { name: "3" }).isChecked()).toBe(true);
  await poll(() => cell.locator(".outdated").count()).toBe(0);
  await cell.getByRole("button", { name: "Undo" }).click();
  await poll(() => outputOf(page, "chosen").innerText()).toContain("21");
  await cell.getByText("Uses your change").waitFor();
});
