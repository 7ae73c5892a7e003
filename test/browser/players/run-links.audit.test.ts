/** Whoever opens the link to a run, in a browser that knows nothing of the sender, sees the same two futures. */
import { expect, test } from "vitest";
import { isOnScreen } from "../support/failure-page";
import { cellOf, expectOnce, open, poll, scrollTo, textOf, type } from "../support/harness";
import {
  button,
  change,
  copied,
  homepage,
  opened,
  ownRun,
  playerIn,
  seen,
  sender,
  server,
  stageOf,
} from "../support/two-readers";
import { touchPlayer } from "../support/player-parts";

test("a changed run opens at once, and can be changed and sent back", async () => {
  const { page } = await open(sender, server, "famous-failures");
  const address = await copied(page, button(page, "Send this failure: DynamoDB, 2025"));
  expect(address).toBe(`${homepage}failure-dynamodb.html`);
  const cell = cellOf(page, "dynamodb-run");
  await scrollTo(cell);
  await change(cell, /enactor1 → dns is lost$/);
  for (const _ of [1, 2]) await cell.getByRole("slider", { name: "Moment" }).press("ArrowRight");
  const link = await copied(page, button(cell, "Copy link"));
  expect(link).toMatch(/\/failure-dynamodb\.html#run-4-dynamodb-run_[\w-]{100,200}$/);

  const other = await opened(link);
  await other.getByRole("heading", { name: /^What if “Apply 2” from enactor1 to dns is lost/ }).waitFor();
  for (const part of [".future-verdict", ".future-first"]) await poll(() => isOnScreen(other.locator(part))).toBe(true);
  expectOnce(await seen(stageOf(other))).toEqual(await seen(cell));
  expectOnce(await stageOf(other).getByRole("alert").allInnerTexts()).toEqual([]);
  await button(other, "Your turn").click();
  await button(other, "enactor2 crashes").click();
  await other.getByRole("heading", { name: /^What if enactor2 crashes/ }).waitFor();
  expectOnce(await copied(other, button(stageOf(other), "Copy link"))).toMatch(/failure-dynamodb\.html#run-4-/);

  // Made by the first release that had links, from the cell as it was then.
  const earlier = await opened(
    `${homepage}famous-failures.html#code-1-dynamodb-run_lZFBTsMwEEWv8uVVIlkpaStQ0wXiAEjsWCRZuE1CXRzb8kyEqihbDsBl2HMUToISGgRILFj-kf_7f8a5SB-PRxYyzy_kpcyFbr0LjB5VcF6CdNsZxTUGNMG1KESliY3aFWIrpFgscH9QDN3gxntzwhJvr6it2rMLKd6fX1BZgiYYRwzFSFebJEVL10J-y7J0Z5QlCa86-itMSEEH9xR5o051iOZqUS-kAJIkiRqlTRfmiQ-O3d6Z7Isf9di71qtQU4ZGmTEqltPjRnWGKUM-NYgKMS9RCIkeim8pw9WFRGdZm1Gkqw2GuBztQxwnzrN2ln7RJgX8EyrPtvEPon46RoafbnbjpLI0CsuHDEt5Bn6eeKacC455u_pB2wzpeo0hjreiLMvyAw`,
  );
  const linked = earlier.getByRole("region", { name: "Code from a link" });
  await button(linked, "Run").click();
  const moment = linked.getByRole("slider", { name: "Moment" });
  await poll(() => moment.getAttribute("aria-valuetext")).toMatch(/^140 ms/);
  await change(linked, "planner crashes");
});

test("a changed cell that the run needs travels with it, once it has run", async () => {
  const { page } = await open(sender, server, "15-raft-log");
  const cell = cellOf(page, "sam-and-ben");
  await scrollTo(cell);
  await touchPlayer(cell);
  await change(cell, "D crashes");
  const withThree = await seen(cell);
  await scrollTo(cellOf(page, "cut"));
  await cellOf(page, "cut").locator(".fold-line").click();
  await poll(() => textOf(page, "cut")).toContain("seed: 3");
  await type(page, "cut", (await textOf(page, "cut")).replace("seed: 3", "seed: 11"));
  await button(cell, "Copy link").click();
  await page.locator(".banner", { hasText: "a link would show another one" }).getByText("Run the cell").click();
  // The change is carried over to the new run.
  await poll(() => seen(cell)).not.toEqual(withThree);
  await button(cell, "Undo").click();
  await touchPlayer(cell);
  await change(cell, "D crashes");
  const link = await copied(page, button(cell, "Copy link"));

  const other = await opened(link);
  await other.getByText("Show the code").click();
  await other.getByText("seed: 11").waitFor();
  expectOnce(await playerIn(stageOf(other)).count()).toBe(0);
  await button(other, "Run").click();
  await touchPlayer(stageOf(other));
  const there = await seen(stageOf(other));
  expect(there).toEqual(await seen(cell));
  expect(there).not.toEqual(withThree);
  await other.getByRole("link", { name: "Read chapter 15" }).click();
  await cellOf(other, "sam-and-ben").waitFor();
});

test("a protocol in a new notebook is sent, after a word on what a link cannot carry", async () => {
  const { page, cell } = await ownRun("My shop", "\nconst unused = Math.random();");
  await button(cell, "Copy link").click();
  const warning = page.locator(".banner", { hasText: "A link cannot carry the numbers that Math.random has drawn" });
  const link = await copied(page, button(warning, "Copy the link anyway"));
  const here = await seen(cell);
  expect(here.join()).toContain("backup ends with orders = 0 instead of 1");

  const other = await opened(link);
  await other.getByRole("heading", { name: "My shop" }).waitFor();
  await button(other, "Run").click();
  expectOnce(await seen(stageOf(other))).toEqual(here);
  await other.getByText("Show the code").click();
  await button(other, "Keep as my notebook").click();
  await poll(() => textOf(other, "first")).toContain('relay("backup")');
});

test("a higher load, set with the slider of the machines, travels in a link", async () => {
  const { page } = await open(sender, server, "01-why-distribute");
  const cell = cellOf(page, "open-for-business");
  await scrollTo(cell);
  await cell.getByRole("slider", { name: "Moment" }).fill("12");
  await cell.getByRole("slider", { name: "Load" }).press("End");
  const question = await cell.getByRole("heading", { name: /^What if the load is 4 times as high/ }).innerText();
  const other = await opened(await copied(page, button(cell, "Copy link")));
  await other.getByRole("heading", { name: question }).waitFor();
  const ends = [];
  for (const place of [cell, stageOf(other)]) {
    await playerIn(place).press("End");
    // The changed run is long, and comes in parts: the orders have piled up only in the last.
    ends.push(await button(place, /^shop: orders has [3-9]\d items$/).textContent());
  }
  expect(ends[1]).toBe(ends[0]);
  expectOnce(await stageOf(other).getByRole("alert").count()).toBe(0);
});
