/** Cells that know what they need: what Run runs, what a change marks, and that nothing else runs. */
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { makeCourse } from "../support/course";
import { cellOf, chooseForCell, ended, expectOnce, open, outputOf, poll, run, savedIs, type } from "../support/harness";
import { keepsWork } from "../support/place";
import { context, server, useCourse, useNewReader } from "../support/session";
import { flush } from "../support/idle";

const text = (value: string): unknown => ({ output_type: "stream", name: "stdout", text: `${value}\n` });
/** Cells as their ids and codes, with what they showed when they were last run. */
const chapter = (id: string, cells: Readonly<Record<string, readonly [code: string, shown?: string]>>) => ({
  id,
  distlab: { id },
  cells: Object.entries(cells).map(([name, [source, shown]]) => ({
    id: name,
    source,
    ...(name === "real" && { metadata: { tags: ["processes"] } }),
    ...(shown === undefined ? {} : { outputs: shown === "" ? [] : [text(shown)] }),
  })),
});

const chapters = [
  chapter("01-chain", {
    slow: ['import { join } from "node:path";\nconsole.log("slow");', "slow"],
    a: ["let a = 1;", ""],
    b: ["const b = a + 1;\nconsole.log(b);", "2"],
    c: ['console.log(join("c", String(b)));', "c/2"],
    other: ["console.log(0);", "0"],
  }),
  chapter("03-processes", {
    rule: ["const rule = 1; // ← the repair", ""],
    real: ['import { spawnSync } from "node:child_process";\nconst started = typeof spawnSync;', ""],
    result: ["console.log(rule, started);", "1 function"],
  }),
  chapter("02-state", {
    n: ["let n = 0;"],
    wait: ["await new Promise((resolve) => setTimeout(resolve, 1500));"],
    add: ["n += 1;\nconsole.log(n);"],
  }),
];

useCourse(() => makeCourse(chapters, {}));
useNewReader();

const shown = async (page: Page, id: string): Promise<string> =>
  ((await outputOf(page, id).textContent()) ?? "").trim();
/** The cells that say that they ran. */
const ran = async (page: Page): Promise<string[]> => {
  const notes = page.locator("[data-cell]").filter({ has: page.locator(".run-note", { hasText: /^ran/ }) });
  return await notes.evaluateAll((cells) => cells.map((cell) => cell.getAttribute("data-cell") ?? ""));
};
/** What the cells say of results that no longer hold. */
const marks = async (page: Page): Promise<Record<string, string>> => {
  const cells = page.locator("[data-cell]").filter({ has: page.locator(".outdated") });
  return Object.fromEntries(
    await cells.evaluateAll((all) =>
      all.map((cell) => [cell.getAttribute("data-cell"), cell.querySelector(".outdated")?.textContent]),
    ),
  ) as Record<string, string>;
};
const changed = (name: string): string => `out of date: a change above may affect ${name}`;
const edited = "out of date: its code has changed";

test("Run on a fresh chapter first runs what the cell needs, and nothing else", async () => {
  const { page } = await open(context, server, "01-chain");
  await run(page, "c");
  await poll(() => shown(page, "c")).toBe("c/2");
  expectOnce(await ran(page)).toEqual(["a", "b", "c"]);
  expectOnce(await marks(page)).toEqual({});
});

test("one click runs what is out of date, in order", async () => {
  const { page } = await open(context, server, "01-chain");
  await type(page, "a", "let a = 5;");
  await page.getByRole("button", { name: "Update 3 results" }).click();
  await poll(() => shown(page, "c")).toBe("c/6");
  await poll(() => shown(page, "b")).toBe("6");
  await poll(() => ran(page)).toEqual(["a", "b", "c"]);
  expectOnce(await marks(page)).toEqual({});
});

test("the chain stops at a failure, and what was not run keeps its result and its mark", async () => {
  const { page } = await open(context, server, "01-chain");
  await type(page, "a", 'let a: number = JSON.parse("{");');
  await cellOf(page, "c").getByRole("button", { name: "Run", exact: true }).click();
  await ended(page, "a");
  await page.locator(".banner", { hasText: "2 cells were not run, because a cell before failed." }).waitFor();
  await poll(() => shown(page, "c")).toBe("c/2");
  await poll(() => marks(page)).toEqual({ b: changed("a"), c: changed("b") });
});

test("Run gives what a run from the top would give; running only this cell takes the kernel as it is", async () => {
  const { page } = await open(context, server, "02-state");
  await run(page, "add");
  await poll(() => shown(page, "add")).toBe("1");
  await cellOf(page, "add").focus();
  await page.keyboard.press("ControlOrMeta+Shift+Enter");
  await poll(() => shown(page, "add")).toBe("2");
  await poll(() => marks(page)).toEqual({ add: changed("n") });
  await cellOf(page, "add").focus();
  await page.keyboard.press("ControlOrMeta+Enter");
  await poll(() => shown(page, "add")).toBe("1");
  expectOnce(await marks(page)).toEqual({});
});

test("a name whose declaration was renamed or deleted is gone, as after a restart", async () => {
  const { page } = await open(context, server, "01-chain");
  await run(page, "c");
  await type(page, "a", "let z = 1;");
  await run(page, "b");
  await poll(() => shown(page, "b")).toMatch(/Cannot find name .a./);
  await type(page, "a", "let a = 1;");
  await run(page, "c");
  await poll(() => shown(page, "c")).toBe("c/2");
  await chooseForCell(page, "b", "Delete");
  await poll(() => cellOf(page, "b").count()).toBe(0);
  await run(page, "c");
  await poll(() => shown(page, "c")).toMatch(/Cannot find name .b./);
  // What else the kernel has is still there.
  await type(page, "other", "console.log(a);");
  await run(page, "other");
  await poll(() => shown(page, "other")).toBe("1");
});

test("pressing Run twice on a cell that waits runs it once", async () => {
  const { page } = await open(context, server, "02-state");
  await cellOf(page, "wait").getByRole("button", { name: "Run", exact: true }).click();
  for (const _ of [1, 2]) {
    await cellOf(page, "add").getByRole("button", { name: "Run", exact: true }).click();
  }
  await ended(page, "add");
  await poll(() => shown(page, "add")).toBe("1");
  const count = await cellOf(page, "add").locator(".run-number").textContent();
  expect(count).toBe("[3]");
});

test("an edit reruns its first result, and the others only where a reader wants it", { tags: "sample" }, async () => {
  const { page } = await open(context, server, "01-chain");
  await type(page, "a", "let a = 5;");
  await run(page, "a");
  await ended(page, "b");
  await poll(() => shown(page, "b")).toBe("6");
  await poll(() => marks(page)).toEqual({ c: changed("b") });
  await run(page, "a");
  await flush(page);
  expectOnce(await ran(page)).toEqual(["a", "b"]);
  await page.getByRole("button", { name: "Chapter actions" }).click();
  await page.getByRole("menuitem", { name: "After an edit, rerun all dependent cells" }).click();
  await type(page, "a", "let a = 7;");
  await run(page, "a");
  await poll(() => shown(page, "c")).toBe("c/8");
  await ended(page, "c");
  expectOnce(await ran(page)).toEqual(["a", "b", "c"]);
});

test("a result waits for its button if a cell that it needs may start processes", async () => {
  const { page } = await open(context, server, "03-processes");
  await type(page, "rule", "const rule = 2;");
  await run(page, "rule");
  await poll(() => marks(page)).toEqual({ result: changed("rule") });
  await flush(page);
  expectOnce(await ran(page)).toEqual(["rule"]);
});

test("a line is tinted for as long as it has the arrow", async () => {
  const { page } = await open(context, server, "03-processes");
  const tinted = (): Promise<string[]> => page.locator(".marked-line").allTextContents();
  await poll(tinted).toEqual(["const rule = 1; // ← the repair"]);
  await type(page, "rule", "const rule = 1;\nconst other = 2; // ←");
  await poll(tinted).toEqual(["const other = 2; // ←"]);
});

test("a run of all cells says how far it is, and how long it will take", async () => {
  const { page } = await open(context, server, "02-state");
  await page.getByRole("button", { name: "Run all" }).click();
  await page.getByText("running 2 of 3", { exact: false }).waitFor();
  await ended(page, "add");
  await page.getByRole("button", { name: "Run all" }).click();
  await page.getByText(/^running 2 of 3, about .* left$/).waitFor();
});

if (keepsWork) {
  test("a change marks what depends on it, also after a reload, and undoing it leaves no mark", async () => {
    const { page } = await open(context, server, "01-chain");
    await type(page, "a", "let a = 5;");
    const expected = { a: edited, b: changed("a"), c: changed("b") };
    // A cell without a result has nothing that could be out of date.
    await poll(() => marks(page)).toEqual(expected);
    await savedIs(page, "saved");
    await page.reload();
    await poll(() => marks(page)).toEqual(expected);
    await type(page, "a", "let a = 1; // as before");
    await poll(() => marks(page)).toEqual({});
    expectOnce(await ran(page)).toEqual([]);
  });

  test("a cell that is run as soon as its chapter opens is up to date, also after a reload", async () => {
    const { page } = await open(context, server, "01-chain");
    await type(page, "other", "console.log(1);");
    await poll(() => marks(page)).toEqual({ other: edited });
    await savedIs(page, "saved");
    await page.reload({ waitUntil: "commit" });
    await run(page, "other");
    await poll(() => shown(page, "other")).toBe("1");
    await flush(page);
    expectOnce(await marks(page)).toEqual({});
    await savedIs(page, "saved");
    await page.reload();
    await flush(page);
    expectOnce(await marks(page)).toEqual({});
  });
}
