/** A reader's own cell in the page: a type error only warns, and the editor's positions are right after an emoji. */
import { expect, test } from "vitest";
import { makeCourse } from "../support/course";
import { cellOf, editorOf, open, outputOf, poll, run, savedIs, textOf, type } from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";

const cells = [
  { id: "k", source: 'import { slider } from "distlab";\nconst k = slider(0, { min: 0, max: 9, label: "K" });' },
  { id: "mine", source: "k" },
];
useCourse(() => makeCourse([{ id: "01-own", cells }], {}));
useNewReader();

test("a type error is underlined, and its warning stays beside the output", async () => {
  const { page, faults } = await open(context, server, "01-own");
  const underlined = (): Promise<string[]> => cellOf(page, "mine").locator(".cm-lintRange-warning").allTextContents();
  const shown = () => outputOf(page, "mine").textContent();
  const warning = "WarningLine 2Type 'number' is not assignable to type 'string'.";
  await run(page, "k");
  await type(page, "mine", '// Mine\n/* 🎉🎉🎉🎉 */ const n: string = k;\nconsole.log("✓", n);');
  await poll(underlined).toEqual(["n"]);
  await run(page, "mine");
  await poll(shown).toBe(`${warning}✓ 0`);
  await poll(underlined).toEqual(["n"]);

  await page.getByRole("slider", { name: "K" }).fill("3");
  await poll(shown).toBe(`${warning}✓ 3`);
  await savedIs(page, "saved");
  await page.reload();
  await poll(shown).toBe(`${warning}✓ 3`);
  await editorOf(page, "mine").click();
  await poll(underlined).toEqual(["n"]);

  await type(page, "mine", 'console.log("🎉🎉🎉");\nk.');
  await run(page, "k");
  await editorOf(page, "mine").click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.type("toFi");
  await page.locator(".cm-tooltip-autocomplete").getByText("toFixed").click();
  await poll(() => textOf(page, "mine")).toBe('console.log("🎉🎉🎉");\nk.toFixed');
  await page.keyboard.type("()");
  await run(page, "mine");
  await poll(shown).toBe("🎉🎉🎉3");
  await poll(underlined).toEqual([]);
  expect(faults).toEqual([]);
});
