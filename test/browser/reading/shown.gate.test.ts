/** The page shows what Jupyter shows, follows the browser's settings, and keeps its apparatus out of the way. */
import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { withComputedFields } from "../../../app/notebook/computed-fields";
import { formatNotebook } from "../../../app/notebook/nbformat";
import { fromText } from "../../../app/notebook/text-form";
import { copyOfTheCourse } from "../support/course";
import { cellOf, expectOnce, newContext, open, poll } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

const id = "11-quorums";
const formulas: readonly (readonly [source: string, count: number])[] = [
  ["$$W + R > N$$.\n\nWrites overlap if\n\n$$2W > N$$", 2],
  ["It is $$1 - p^n$$ with $ n $ replicas, or \\\\(p\\\\).", 3],
  ["So\n\\begin{align}\nW\n+ R &> N \\\\\n2W &> N\n\\end{align}", 1],
  ["So $$\na\n$$\nand\n$$\nb\n- c\n$$", 2],
  ["\\begin{eqnarray}a &=& b\\end{eqnarray}", 1],
];
const pictures = ["Übersicht.svg", "时序图.svg", "run (1), a+b.svg"];
const drawing = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>';
const chapter = `---
id: ${id}
---
%% md title
# Quorums

5 minutes · needs nothing

%% ts teller {"distlab":{"fold":"Tell the run","scenery":true},"jupyter":{"source_hidden":true}}
const narrator = {};

%% md pictures
${pictures.map((name) => `![](<${name}>)`).join(" ")} <img src="attachment:a.svg">

%% md money
It costs $5 or $6, 5 $ and 6 $, and \`$a$\` is code.

${formulas.map(([source], index) => `%% md formula-${index}\n${source}\n`).join("\n")}
%% md one {"distlab":{"deeper":"Why?"}}
## One

%% md two {"distlab":{"deeper":"How?"}}
## Two
`;

useCourse(
  () => {
    const folder = copyOfTheCourse("committed", [id]);
    const notebook = withComputedFields(fromText(chapter));
    const attachments = { "a.svg": { "image/svg+xml": drawing } };
    const cells = notebook.cells.map((cell) => (cell["id"] === "pictures" ? { ...cell, attachments } : cell));
    writeFileSync(folder.notebook(id), formatNotebook({ ...notebook, cells }));
    for (const name of pictures) writeFileSync(join(dirname(folder.notebook(id)), name), drawing);
    return folder;
  },
  { graded: true },
);

let page: Page;
beforeAll(async () => {
  ({ page } = await open(await newContext(browser, server), server, id, "held back"));
});
const styleOf = (selector: string, property: string): Promise<string> =>
  page.evaluate(`getComputedStyle(document.querySelector(${JSON.stringify(selector)})).${property}`);

test("formulas and pictures", async () => {
  for (const [index, [source, count]] of formulas.entries()) {
    const cell = cellOf(page, `formula-${index}`);
    await poll(() => cell.locator("math").count()).toBe(count);
    expectOnce(await cell.textContent(), source).not.toMatch(/[$\\]|Error/);
  }
  expectOnce(await cellOf(page, "money").locator(".math").count()).toBe(0);
  await poll(() => page.evaluate("[...document.images].map((image) => image.naturalWidth)")).toEqual([9, 9, 9, 9]);
});

test("the title stands once, deeper sections share a box, and the keys reach a hidden narrator", async () => {
  expect((await page.locator(".page").innerText()).match(/Quorums|Going deeper/gi)).toHaveLength(2);
  expectOnce(await cellOf(page, "teller").isVisible()).toBe(false);
  await cellOf(page, "title").click();
  await page.keyboard.press("ArrowDown");
  await poll(() => cellOf(page, "teller").isVisible()).toBe(true);
});

test("forced colours outline the focus, and text follows the font size", async () => {
  await page.emulateMedia({ forcedColors: "active" });
  await cellOf(page, "pictures").press("ArrowDown");
  await poll(() => styleOf(".cell:focus", "outlineStyle")).toBe("solid");
  await page.getByRole("button", { name: "Chapter actions" }).press("Enter");
  await poll(() => styleOf(".menu-list :focus", "outlineStyle")).toBe("solid");
  await page.evaluate('document.documentElement.style.fontSize = "24px"');
  expectOnce(await styleOf(".prose", "fontSize")).toBe("27.75px");
});
