/** Cells that a reader adds: what waits for them, and the imports that they get. */
import { expect, test } from "vitest";
import { startOwnNotebook } from "../support/fixture";
import { cellOf, expectOnce, open, outputOf, poll, run, textOf, type } from "../support/harness";
import { server } from "../support/session";
import { addBelow, context, focusedCell } from "./experiments";

test("a course's cell waits for an added one only if that assigns its variable, and Restore leaves it", async () => {
  const { page, faults } = await open(context, server, "10-cap");
  const mine = await addBelow(page, "store", "code", "play(store);\nwhile (true) {}");
  await run(page, "read");
  expectOnce(await page.locator(".edit-note, .outdated").count()).toBe(0);

  await type(page, mine, "key = 2;\nwhile (true) {}");
  await cellOf(page, "read").getByRole("button", { name: "Run", exact: true }).click();
  await cellOf(page, "read").getByText("waits for your cell “key = 2;”").getByRole("button").click();
  await poll(() => focusedCell(page)).toBe(mine);
  await page.locator(".toolbar").getByRole("button", { name: "Interrupt" }).click();
  await page.locator(".banner", { hasText: "The run was interrupted in the cell “key = 2;”." }).waitFor();

  await type(page, mine, "key = 2;");
  await run(page, "read");
  await poll(() => page.locator(".edit-note").allTextContents()).toEqual(["Uses your cell with key"]);
  await page.getByRole("button", { name: "Chapter actions" }).click();
  await page.getByRole("menuitem", { name: "Restore the chapter" }).click();
  await cellOf(page, "read").locator(".outdated").waitFor();
  expect([await textOf(page, mine), faults]).toEqual(["key = 2;", []]);
});

test("a new notebook's example runs, and Run adds an import that one undo takes back", async () => {
  const { page, faults } = await open(context, server, "");
  await startOwnNotebook(page);
  await run(page, "first");
  await cellOf(page, "first")
    .getByRole("group", { name: /^Player/ })
    .waitFor();
  const code = "console.log(inSeries(0.5, 0.5), majority(3));";
  await type(page, "first", code);
  await cellOf(page, "first").getByRole("button", { name: "Run", exact: true }).click();
  await outputOf(page, "first").getByText("0.25 2").waitFor();
  const repaired = `import { inSeries, majority } from "distlab";\n\n${code}`;
  await poll(() => textOf(page, "first")).toBe(repaired);
  await page.keyboard.press("ControlOrMeta+z");
  await poll(() => textOf(page, "first")).toBe(code);
  await type(page, "first", "console.log(typeof raft(), 2);");
  await page.keyboard.press("Control+Enter");
  await outputOf(page, "first").getByText("object 2").waitFor();
  await poll(() => textOf(page, "first")).toContain("import { raft }");
  await page.keyboard.press("ControlOrMeta+z");
  await poll(() => textOf(page, "first")).toBe("console.log(typeof raft(), 2);");
  await type(page, "first", "checkLineariz");
  await page.keyboard.press("Control+Space");
  await page.locator(".cm-tooltip-autocomplete").getByText("checkLinearizable", { exact: true }).click();
  await poll(() => textOf(page, "first")).toBe('import { checkLinearizable } from "distlab";\n\ncheckLinearizable');
  expect(faults).toEqual([]);
});
