/** A table of verdicts: a click plays that verdict's run, which can be changed and sent like any other. */
import { expect, test } from "vitest";
import { cellOf, expectOnce, open, poll, run, type } from "../support/harness";
import { button, change, copied, opened, playerIn, seen, sender, server, stageOf } from "../support/two-readers";

const code = `import { crashEverywhere, rowStore, sequential, show } from "distlab";
const db = rowStore({ count: 0 }).at("db");
function* addOne() { const { count } = yield* db.load(); yield* db.save({ count: count + 1 }); }
show(crashEverywhere({ ann: sequential(addOne), db: rowStore({ count: 0 }) }, "ann", ({ db }) => db.count));`;

test("each verdict has its colour and its own run, also for the receiver of a link", async () => {
  const { page } = await open(sender, server, "");
  await page.getByLabel("Title of the new notebook").fill("Verdicts");
  await button(page, "New notebook").click();
  await type(page, "first", code);
  await run(page, "first");
  const cell = cellOf(page, "first");
  const [right, wrong] = [button(cell, /^db.load, verdict: ✓/), button(cell, /^db.save, verdict: ✗/)];
  const colours = await Promise.all(
    [right, wrong].map((one) => one.evaluate((it) => it.ownerDocument.defaultView.getComputedStyle(it).color)),
  );
  expect(colours).toEqual(["rgb(31, 122, 77)", "rgb(179, 38, 30)"]);
  await wrong.click();
  await poll(() => cell.locator(".dln-all").textContent()).toContain("sends “save count 2” to db");
  await right.dblclick();
  await poll(() => playerIn(cell).textContent()).not.toContain("save count 2");
  await poll(() => playerIn(cell).textContent()).toContain("save count 1");
  expectOnce(await cell.locator(".dln-all li").count()).toBe(0);
  await change(cell, "db crashes");

  const other = await opened(await copied(page, button(cell, "Copy link")));
  await button(other, "Run").click();
  expectOnce(await seen(stageOf(other))).toEqual(await seen(cell));
  await poll(() => button(stageOf(other), /^db.load/).getAttribute("aria-pressed")).toBe("true");
});
