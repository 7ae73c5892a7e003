/** A table of verdicts: a click plays that verdict's run, which can be changed and sent like any other. */
import { expect, test } from "vitest";
import { cellOf, expectOnce, open, poll, run, type } from "../support/harness";
import { isInWindow } from "../support/player-parts";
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

const hastyVoters = `import { explore, raftLogWith, raftSafety, show, verdict } from "distlab";
const protocol = raftLogWith({ isUpToDate: () => true })({ members: 3, firstLeader: "A" });
const found = explore({ protocol, properties: raftSafety, network: "ordered", firings: 1 });
show(verdict(found.holds, { text: "breaks a guarantee", run: found.counterexample }));`;

test("a lone ✗ of an edited Raft opens narrated, with its logs and the details", { tags: "release" }, async () => {
  const { page } = await open(sender, server, "");
  await page.getByLabel("Title of the new notebook").fill("Hasty voters");
  await button(page, "New notebook").click();
  await type(page, "first", hastyVoters);
  await run(page, "first");
  const cell = cellOf(page, "first");
  await button(cell, /✗ breaks/).click();
  await poll(() => cell.locator(".dln-sentence").textContent()).toBe("A begins as the leader of term 1.");
  await poll(() => cell.locator("[data-logs]").textContent()).not.toContain("term 2");
  await playerIn(cell).press("End");
  await poll(() => cell.locator(".dln-sentence").textContent()).toContain("a voter refuses a log that is behind");
  await poll(() => cell.locator("[data-logs]").textContent()).toContain("term 2");
  await button(cell, "Show details").click();
  await button(cell, "Step forward").waitFor();
});

const longElection = `import { changRoberts, show, simulate, verdict } from "distlab";
const run = simulate({ protocol: changRoberts({ members: 6 }) });
show(verdict(false, { text: "too slow", run, outcome: () => "the client still waits" }));`;

test("a ✗ that opens as a diagram shows its closing words in a small window", { tags: "release" }, async () => {
  const { page } = await open(sender, server, "");
  await page.setViewportSize({ width: 1366, height: 600 });
  await page.getByLabel("Title of the new notebook").fill("Long election");
  await button(page, "New notebook").click();
  await type(page, "first", longElection);
  await run(page, "first");
  const cell = cellOf(page, "first");
  await button(cell, /✗ too slow/).click();
  await poll(() => isInWindow(cell.locator(".dlp-notes").getByText("the client still waits"))).toBe(true);
});
