/** Cells that know what they need: what Run runs, what a change marks, and that nothing else runs. */
import { expect, test } from "vitest";
import { cellOf, chooseForCell, ended, expectOnce, open, poll, run, savedIs, type } from "../support/harness";
import { context, server } from "../support/session";
import { flush } from "../support/idle";
import { changed, marks, ran, shown } from "./needs";
const edited = "out of date: its code has changed";

test("Run on a fresh chapter first runs what the cell needs, and nothing else", async () => {
  const { page } = await open(context, server, "01-chain");
  await run(page, "c");
  await poll(() => shown(page, "c")).toBe("c/2");
  expectOnce(await ran(page)).toEqual(["a", "b", "c"]);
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
