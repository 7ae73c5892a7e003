/** A lone verdict's run opens narrated, or as a diagram. */
import { test } from "vitest";
import { cellOf, open, poll, run, type } from "../support/harness";
import { isInWindow } from "../support/player-parts";
import { button, playerIn, sender, server } from "../support/two-readers";

const hastyVoters = `import { explore, raftLogWith, raftSafety, show, verdict } from "distlab";
const protocol = raftLogWith({ isUpToDate: () => true })({ members: 3, firstLeader: "A" });
const found = explore({ protocol, properties: raftSafety, network: "ordered", firings: 1 });
show(verdict(found.holds, { text: "breaks a guarantee", run: found.counterexample }));`;

test("a lone ✗ of an edited Raft opens narrated, with its logs and the details", async () => {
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

test("a ✗ that opens as a diagram shows its closing words in a small window", async () => {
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
