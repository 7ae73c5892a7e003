/** The other parts of the ninety-minute lesson, and its exercises and problems, with a clicker. */
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { clickThrough } from "../support/clicker";
import { cellOf, poll } from "../support/harness";
import { folderFor, open, testParts } from "./ninety-minutes";

testParts((words) => words !== "An election");

test.each([
  ["who gets an answer", "practise-who-answers"],
  ["takes one node's place", "practise-you-are-in-a-commit"],
])("half a day, %s: the problems are seen whole", async (words, cell) => {
  const { seen, unseen } = await clickThrough(await open(words), 1, folderFor(words), "Problem 3 of");
  const inCell = (name: string): boolean => name.startsWith(`${cell} `);
  expect(seen.filter(inCell).length).toBeGreaterThan(1);
  expect(unseen.filter(inCell)).toEqual([]);
});

async function photograph(page: Page, name: string): Promise<void> {
  const folder = folderFor("exercises");
  if (folder) await page.screenshot({ path: join(folder, `${name}.png`) });
}

test("idempotent-receiver: the room gets the task, its address, a countdown and a failing run", async () => {
  const page = await open("`idempotent-receiver`");
  await page.getByLabel("Minutes", { exact: true }).pressSequentially("35\n");
  await page.getByRole("button", { name: "Address" }).click();
  await page.getByLabel("Address of your site").fill("example.org/ds");
  await page.keyboard.press("Enter");
  const code = page.getByAltText(
    "QR code for https://example.org/ds/05-two-generals.html#cell-task-idempotent-receiver",
  );
  await poll(() => code.evaluate((image) => Reflect.get(image, "naturalWidth"))).toBeGreaterThan(0);
  await page.keyboard.press("ArrowRight");
  await code.waitFor({ state: "hidden" });
  await page.reload();
  await poll(() => page.locator(".countdown").innerText()).toMatch(/^34:\d\d\s+Finished early\?/);
  await photograph(page, "task");
  const exercise = cellOf(page, "check-idempotent-receiver");
  await exercise.locator("[data-exercise] .cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(
    'export function receive(state: any, { id, body }: any, client: any, out: any) {\n  out.send(client, { kind: "Reply", id, result: state.rows.push(body) });\n}',
  );
  await exercise.getByRole("button", { name: "Check", exact: true }).click();
  await exercise.locator(".result").waitFor();
  const { seen } = await clickThrough(page, 1, folderFor("failing run"), "Repair: the double top-up");
  expect(seen).toContain("check-idempotent-receiver player-output 1");
  await page.clock.setFixedTime(Date.now() + 35 * 60_000);
  await page.getByText("Time is up").waitFor();
});

test("both counts of a problem are wide bars, and the clicker goes on from a count to a reason for and one against", async () => {
  const page = await open("You are the client");
  const problem = cellOf(page, "practise-you-are-the-client");
  await problem.getByRole("button", { name: "Count again" }).waitFor();
  await page.keyboard.type("20\n9\n12\n5\n1\n\n24\n2\n22", { delay: 50 });
  await photograph(page, "counts");
  for (const count of [0, 1])
    expect((await problem.locator(".hands-bars i").nth(count).boundingBox())!.width).toBeGreaterThan(300);
  const { texts } = await clickThrough(page, 1, folderFor("counts"), "Problem 2 of");
  expect(new Set(texts).size).toBe(3);
});

test("two-leaders: a move is played by its number", async () => {
  const page = await open("`two-leaders`");
  await page.getByRole("button", { name: "Play it step by step" }).click();
  await page.getByText("What happens after step 0?").waitFor();
  await page.keyboard.press("1");
  await page.getByText("What happens after step 1?").waitFor();
  await photograph(page, "moves");
});

test("one press too many is undone by one press back, and fast presses skip no sentence", async () => {
  const page = await open("An election");
  const { texts } = await clickThrough(page);
  await page.keyboard.press("PageUp");
  expect((await clickThrough(page)).texts).toEqual(texts.slice(-1));
  const place = cellOf(page, "player").locator(".dln-place");
  for (let press = 0; press < 30 && !(await place.textContent())!.startsWith("1 of"); press++)
    await page.keyboard.press("PageUp", { delay: 100 });
  await Promise.all([1, 2, 3].map(() => page.keyboard.press("PageDown")));
  await poll(() => place.innerText()).toMatch(/^4 of/);
});
