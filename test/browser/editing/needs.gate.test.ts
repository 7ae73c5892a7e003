/** An edit marks the results that depend on it, and runs them again where the reader wants it. */
import { test } from "vitest";
import { cellOf, ended, expectOnce, open, poll, run, type } from "../support/harness";
import { context, server } from "../support/session";
import { flush } from "../support/idle";
import { changed, marks, ran, shown } from "./needs";

test("one click runs what is out of date, in order", async () => {
  const { page } = await open(context, server, "01-chain");
  await type(page, "a", "let a = 5;");
  await page.getByRole("button", { name: "Update 3 results" }).click();
  await poll(() => shown(page, "c")).toBe("c/6");
  await poll(() => shown(page, "b")).toBe("6");
  await poll(() => ran(page)).toEqual(["a", "b", "c"]);
  expectOnce(await marks(page)).toEqual({});
});

test("an edit reruns its first result, and the others only where a reader wants it", async () => {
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
