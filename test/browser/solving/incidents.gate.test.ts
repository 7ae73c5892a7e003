/** An incident in the page: by keyboard on a server, offline on a phone, from a link, in the review and in a room. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, test } from "vitest";
import { slowShop, vanishedChange } from "../../../lib/course/problems/incidents/incident-kinds";
import { fragmentOf } from "../../../lib/course/problems/link";
import { expectOnce, poll } from "../support/harness";
import { causes, choose, fence, id, server, site, visit } from "./incidents";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

test("a case is diagnosed by keyboard, marked only after the action, and saved once", async () => {
  const { page, card, faults } = await visit(server, "");
  const loads = "performance.getEntriesByType('resource').filter(({ name }) => name.includes('incidents')).length";
  expectOnce(await page.evaluate(loads)).toBe(0);
  await page.getByRole("link", { name: /^On call Diagnose/ }).click();
  await card.getByRole("radio").first().press("Enter");
  await card.getByText("Choose a cause first.").waitFor();
  await poll(() => page.evaluate(loads)).toBe(1);
  await page.keyboard.press("Space");
  await page.keyboard.press("Enter");
  await card.getByRole("radio", { name: fence }).waitFor();
  await poll(() => card.getByRole("img", { name: "0 of 5 answered" }).count()).toBe(1);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  await page.keyboard.press("Enter");
  const own = card.getByRole("region", { name: "Your action" });
  await own.getByText("Not fixed.").waitFor();
  await card.getByText(`Why not “${causes.failover}”?`).waitFor();
  await poll(() => card.getByTitle("Deciding evidence").allTextContents()).toContainEqual(
    expect.stringContaining("lease 2 expired"),
  );
  expectOnce(await card.innerText()).not.toMatch(/Fencing|older lease|A pause can outlast/);
  await card.getByRole("button", { name: "Show what fixes it" }).press("Enter");
  await card.getByRole("region", { name: "Other actions" }).getByText("Fixed.", { exact: true }).waitFor();
  await poll(() => page.locator(":focus").innerText()).toMatch(/^Fencing token/);
  await page.evaluate(axe);
  expectOnce(await page.evaluate("axe.run('.incident').then((found) => found.violations)")).toEqual([]);
  await card.getByRole("button", { name: "Try another action" }).click();
  await choose(card, fence);
  await own.getByText("Fixed.", { exact: true }).waitFor();
  await poll(() => server.ask("course/practice")).toMatchObject([{ id, given: { case: 1 }, isRight: false }]);
  await card.getByRole("button", { name: "Next case" }).click();
  await page.reload();
  await card.getByText("Case 2 of 5").waitFor();
  expect(faults).toEqual([]);
});

test("a case stays through Back and a reload until the reader leaves it, and a copied entry is one line", async () => {
  const { page, card, faults } = await visit(site, "on-call");
  const logs = await card.getByRole("group", { name: "Evidence" }).innerText();
  expect(logs).toMatch(/^\d\d:\d\d\.\d\d WARN lease 2 expired$/m);
  await choose(card, causes.failover);
  await poll(async () => Object.values((await site.ask("course/practice")) as object)).toHaveLength(1);
  await page.goto(`${site.origin}/01-first.html`);
  await page.goBack();
  await card.getByText(`Your diagnosis: ${causes.failover}.`).waitFor();
  await poll(() => card.getByRole("img", { name: "0 of 5 answered" }).count()).toBe(1);
  await choose(card, fence);
  await card.getByText("Fencing token.").waitFor();
  await page.reload();
  await card.getByText(`You chose: ${fence}`).waitFor();
  await card.getByRole("img", { name: "1 of 5 answered, 0 right" }).waitFor();
  await card.getByRole("button", { name: "Next case" }).click();
  await card.getByText("Case 2 of 5").waitFor();
  expect(Object.values((await site.ask("course/practice")) as object)).toHaveLength(1);
  expect(faults).toEqual([]);
});

test("the pointer and the keyboard mark one moment in all graphs, and name the change there", async () => {
  const { page, card } = await visit(site, "");
  await page.goto(`${site.origin}/index.html#${fragmentOf({ kind: slowShop.id, given: { case: 1 } })}`);
  const marks = () => card.locator("svg .moment").allTextContents();
  const graph = card.getByRole("img", { name: /first tries: / });
  const { width } = (await graph.boundingBox())!;
  await graph.hover({ position: { x: 0.44 * width, y: 50 } });
  await poll(marks).toEqual(Array(8).fill("28 s: release"));
  await page.mouse.move(0, 0);
  await poll(marks).toEqual([]);
  await card.getByRole("slider", { name: "Mark a moment in all graphs" }).focus();
  await poll(marks).toEqual(Array(8).fill("27 s: backup and newsletter"));
  await page.keyboard.press("ArrowLeft");
  await poll(marks).toEqual(Array(8).fill("26 s"));
});

test("a miss comes back in the review, also after a link to an unknown case", async () => {
  const { page, card } = await visit(site, "on-call");
  await choose(card, causes.failover);
  await choose(card, fence);
  await card.getByText("Not quite").waitFor();
  // The card does not wait until the diagnosis is stored.
  await poll(async () => Object.values((await site.ask("course/practice")) as object)).toMatchObject([
    { id, isRight: false },
  ]);
  await page.goto(`${site.origin}/index.html#${fragmentOf({ kind: id, given: { case: 99 } })}`);
  await page.getByText("This link cannot be opened").waitFor();
  await page.clock.setSystemTime(Date.now() + 2 * 86_400_000);
  await page.goto(`${site.origin}/index.html#review`);
  await page.reload();
  await choose(card, causes.staleRead);
  await poll(async () => Object.values((await site.ask("course/practice")) as object)).toHaveLength(2);
  await page.reload();
  await card.getByText(`Your diagnosis: ${causes.staleRead}.`).waitFor();
});

test("a simulator that could not be loaded can be tried again", async () => {
  const { page, card } = await visit(server, "");
  await page.route(/incidents\.js/, (route) => route.fulfill({ status: 503 }), { times: 1 });
  await page.getByRole("link", { name: /^On call Diagnose/ }).click();
  await card.getByText("status 503").waitFor();
  await card.getByRole("button", { name: "Try again" }).click();
  await card.getByText(vanishedChange.question).waitFor();
});
