/** Sliders and choices in the page: what depends on them follows, the last value wins, and nothing is left behind. */
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { makeCourse } from "../support/course";
import { cellOf, expectOnce, letTimePass, open, outputOf, poll, run, savedIs, type } from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";

const wait = "const wait = (ms: number) => new Promise((done) => setTimeout(done, ms));";
const k = (max: number, more = ""): string =>
  `import { slider } from "distlab";\n${wait}\nconst k = slider(0, { min: 0, max: ${max}, label: "K"${more} });`;
const chapter = (id: string, cells: Readonly<Record<string, string>>) => ({
  id,
  cells: Object.entries(cells).map(([name, source]) => ({ id: name, source })),
});

const chapters = [
  chapter("01-fast", {
    k: k(100),
    b: "console.log(k * 2);",
    c: "console.log(`b${k}`);",
    other: "console.log('other');",
  }),
  chapter("02-slow", { k: k(100), runs: "let runs = 0;", b: "runs += 1;\nawait wait(400);\nconsole.log(k);" }),
  chapter("03-same", {
    all: `${k(9)}\nimport { choice } from "distlab";\nconst by = choice("two", ["two", "three"], { label: "By" });
console.log(k * (by === "two" ? 2 : 3));`,
  }),
  chapter("06-released", { k: k(9, ", onRelease: true"), b: "console.log(k);" }),
  chapter("07-timer", {
    k: k(9),
    count: "let ticks = 0;",
    b: "setInterval(() => { ticks += 1; }, 20);\nconsole.log(k);",
  }),
  chapter("08-fails", {
    k: k(9),
    b: 'if (k === 5) throw new Error("five");\nconsole.log(k);',
    c: "console.log(k + 1);",
  }),
];

useCourse(() => makeCourse(chapters, {}));
useNewReader();

const shown = async (page: Page, id: string): Promise<string> => (await outputOf(page, id).textContent())!.trim();
const slider = (page: Page): Locator => page.getByRole("slider", { name: "K" });

/** Opens a chapter and runs its cells. */
async function opened(id: string, ...cells: readonly string[]): Promise<Page> {
  const { page } = await open(context, server, id);
  for (const cell of cells) await run(page, cell);
  return page;
}

/** Moves the handle through these values, one each 16 ms, as a hand does; lets go unless told otherwise. */
async function drag(page: Page, values: readonly number[], release = true): Promise<void> {
  await slider(page).evaluate(
    async (element, [all, isReleased]) => {
      const input = element as typeof element & { value: string };
      for (const value of all) {
        input.value = String(value);
        input.dispatchEvent(new Event("input", { bubbles: true }));
        await new Promise((done) => setTimeout(done, 16));
      }
      if (isReleased) input.dispatchEvent(new Event("change", { bubbles: true }));
    },
    [values, release] as const,
  );
}

const upTo = (last: number): number[] => Array.from({ length: last }, (_, at) => at + 1);

test("cells that depend on a slider follow it while it is held; others do not run", async () => {
  const page = await opened("01-fast", "b", "c", "other");
  const before = await cellOf(page, "k").locator(".run-number").textContent();
  await drag(page, [10, 20], false);
  await poll(() => shown(page, "b")).toBe("40");
  await poll(() => shown(page, "c")).toBe("b20");
  await drag(page, upTo(60));
  await poll(() => shown(page, "c")).toBe("b60");
  await poll(() => shown(page, "b")).toBe("120");
  expectOnce(await cellOf(page, "k").locator(".run-number").textContent()).toBe(before);
  expectOnce(await page.locator(".outdated").count()).toBe(0);
});

test("the handle stays the same element, and the rest of its own cell follows", async () => {
  const page = await opened("03-same", "all");
  const handle = await slider(page).elementHandle();
  const box = (await slider(page).boundingBox())!;
  await page.mouse.move(box.x + 8, box.y + box.height / 2);
  await page.mouse.down();
  for (const part of [0.2, 0.5, 0.8]) {
    await page.mouse.move(box.x + box.width * part, box.y + box.height / 2);
    const value = Number(await slider(page).inputValue());
    await poll(() => outputOf(page, "all").locator("pre").textContent()).toMatch(new RegExp(`^${value * 2}\\s*$`));
  }
  await page.mouse.move(box.x + box.width + 30, box.y + box.height / 2);
  await poll(() => shown(page, "all")).toContain("18");
  await page.mouse.up();
  await poll(() => handle!.evaluate((element) => element.isConnected)).toBe(true);
  await page.getByRole("radio", { name: "three" }).click();
  await poll(() => shown(page, "all")).toContain("27");
  await poll(() => slider(page).inputValue()).toBe("9");
});

test("the keyboard moves it, and one button brings the code's value back", async () => {
  const page = await opened("01-fast", "b");
  await slider(page).focus();
  for (const _ of [1, 2, 3]) await page.keyboard.press("ArrowRight");
  await poll(() => shown(page, "b")).toBe("6");
  await page.keyboard.press("End");
  await poll(() => shown(page, "b")).toBe("200");
  await page.getByRole("button", { name: "Reset to 0" }).click();
  await poll(() => shown(page, "b")).toBe("0");
});

test("a slider for slow cells waits until it is let go", async () => {
  const page = await opened("06-released", "b");
  await drag(page, upTo(5), false);
  await letTimePass(400);
  expectOnce(await shown(page, "b")).toBe("0");
  await drag(page, [6]);
  await poll(() => shown(page, "b")).toBe("6");
});

test("what an earlier run has left behind ends", async () => {
  const page = await opened("07-timer", "b");
  for (const value of [1, 2, 3]) {
    await drag(page, [value]);
    await poll(() => shown(page, "b")).toBe(`${value}`);
  }
  await type(page, "count", "const before = ticks;\nawait wait(1000);\nconsole.log(ticks - before);");
  await cellOf(page, "count").focus();
  await page.keyboard.press("ControlOrMeta+Shift+Enter");
  await poll(() => shown(page, "count")).toMatch(/^\d+$/);
  // One timer ticks at most fifty times in a second; four would tick two hundred times.
  expect(Number(await shown(page, "count"))).toBeLessThan(70);
});

test("a value with which a cell fails stops there, and the next value goes on", async () => {
  const page = await opened("08-fails", "b", "c");
  await drag(page, [5]);
  await poll(() => shown(page, "b")).toContain("five");
  await poll(() => shown(page, "c")).toBe("1");
  await drag(page, [6]);
  await poll(() => shown(page, "c")).toBe("7");
  await poll(() => shown(page, "b")).toBe("6");
});

test("a value that was changed in the code counts more than the reader's", async () => {
  const page = await opened("01-fast", "b");
  await drag(page, [30]);
  await poll(() => shown(page, "b")).toBe("60");
  await type(page, "k", k(100).replace("slider(0", "slider(8"));
  await run(page, "b");
  await poll(() => shown(page, "b")).toBe("16");
  await poll(() => slider(page).inputValue()).toBe("8");
});

test("the value is there after a reload, and in another tab, which runs nothing", async () => {
  const page = await opened("01-fast", "b");
  const other = (await open(context, server, "01-fast")).page;
  await other.bringToFront();
  await drag(page, [30]);
  await poll(() => shown(other, "b")).toBe("60");
  await poll(() => slider(other).inputValue()).toBe("30");
  await poll(() => cellOf(other, "b").locator(".run-note").allTextContents()).toEqual([]);
  await savedIs(page, "saved");
  await page.reload();
  await poll(() => slider(page).inputValue()).toBe("30");
  await run(page, "b");
  await poll(() => shown(page, "b")).toBe("60");
  await poll(() => slider(page).inputValue()).toBe("30");
});

test("a tab that opens before the first has saved does not put an older result back", async () => {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await context.route(/\.ipynb/, async (route) => {
    if (route.request().method() === "PUT") await released;
    await route.continue();
  });
  const page = await opened("01-fast", "b");
  const other = (await open(context, server, "01-fast")).page;
  await poll(() => shown(other, "b")).toBe("0");
  await drag(page, [30]);
  await poll(() => shown(page, "b")).toBe("60");
  release();
  await poll(() => shown(other, "b")).toBe("60");
  await savedIs(other, "saved");
  await poll(() => shown(page, "b")).toBe("60");
});

test("a slider stays where it is while the page learns late what ran before", async () => {
  // The server answers only when the reader has moved the slider for a while.
  let answer = (): void => {};
  const moved = new Promise<void>((resolve) => (answer = resolve));
  const page = await opened("02-slow", "b");
  await savedIs(page, "saved");
  await page.route(/\/executions$/, async (route) => {
    await moved;
    await route.continue();
  });
  await page.reload();
  await page.locator("html[data-live]").waitFor({ state: "attached" });
  await slider(page).focus();
  const seen: string[] = [];
  for (const value of upTo(20)) {
    await page.keyboard.press("ArrowRight");
    await letTimePass(80);
    seen.push(await slider(page).inputValue());
    if (value === 12) answer();
  }
  expect(seen).toEqual(upTo(20).map(String));
  await poll(() => shown(page, "b")).toBe("20");
  expectOnce(await page.getByText(/failed after|out of date/).count()).toBe(0);
});

test("a slider whose end comes nearer goes there, not back to the value in the code", async () => {
  const page = await opened("01-fast", "b");
  await drag(page, [70]);
  await poll(() => shown(page, "b")).toBe("140");
  await type(page, "k", k(50));
  await run(page, "b");
  await poll(() => shown(page, "b")).toBe("100");
  await poll(() => slider(page).inputValue()).toBe("50");
});
