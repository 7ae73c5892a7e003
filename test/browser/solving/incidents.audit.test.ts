/** An incident offline on a phone, and in a room. */
import { expect, test } from "vitest";
import { slowShop } from "../../../lib/course/problems/incidents/incident-kinds";
import { openIncident } from "../../../lib/course/problems/incidents/open";
import { fragmentOf } from "../../../lib/course/problems/link";
import { loseConnection, poll } from "../support/harness";
import { causes, choose, fence, site, visit } from "./incidents";

test("the shop opens from a link on a phone that is offline, and gives the same numbers as in Node", async () => {
  const { page, card } = await visit(site, "on-call", {
    viewport: { width: 390, height: 844 },
  });
  await loseConnection(page);
  const problem = { kind: slowShop.id, given: { case: 1 } };
  const plan = ["Roll back the release", "Shed load with short queues"];
  await page.goto(`${site.origin}/index.html#${fragmentOf(problem)}`);
  await card.getByRole("img", { name: /first tries: \D+\d+ / }).waitFor();
  await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  await choose(card, slowShop.causes.badRelease);
  await choose(card, plan[0]!);
  await card.getByText("What do you do next?").waitFor();
  await choose(card, plan[1]!);
  await card.getByRole("region", { name: "Your action" }).getByText(openIncident(problem).act(plan).result).waitFor();
  await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  await card.getByRole("button", { name: "Another case" }).click();
  await choose(card, slowShop.causes.hotKey);
  await page.reload();
  await card.getByText(`Your diagnosis: ${slowShop.causes.hotKey}.`).waitFor();
});

test("a room can read the evidence, votes on the cause and on the action, and nothing is saved", async () => {
  const { page, card } = await visit(site, "");
  await page.goto(`${site.origin}/on-call.html?present#cell-round`);
  const cause = card.getByRole("button", { name: `Add a hand to: ${causes.expiredLease}` });
  await cause.waitFor();
  const sizes =
    (await page.evaluate(`[...document.querySelectorAll(".incident :is(.incident-evidence span, li button)")]
    .map((one) => parseFloat(getComputedStyle(one).fontSize) * one.currentCSSZoom)`)) as number[];
  expect(sizes.toSorted((one, other) => one - other)[0]).toBeGreaterThanOrEqual(18);
  await card.locator(".incident-question").evaluate((question) => question.scrollIntoView({ behavior: "instant" }));
  await cause.click();
  await page.keyboard.press("ArrowRight");
  await card.getByRole("button", { name: `Add a hand to: ${fence}` }).click();
  await page.keyboard.press("ArrowRight");
  await card.getByText("Right diagnosis").waitFor();
  await card.getByText(`You chose: ${fence}`).waitFor();
  await page.goto(`${site.origin}/on-call.html`);
  await card.getByText("Case 1 of 5").waitFor();
});
