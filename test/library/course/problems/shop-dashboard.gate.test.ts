/** The shop's dashboard without a question. */
import { expect, test } from "vitest";
import { healthyShop, shopDashboard } from "../../../../lib/course/problems/incidents/cell";

test("the parts of the dashboard add up to the whole", () => {
  expect(shopDashboard().join("\n")).toBe(String(healthyShop()));
});

test("a case that does not exist is refused", () => {
  expect(() => shopDashboard(0)).toThrow("caseNumber");
});
