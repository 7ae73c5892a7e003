/** The remaining cases of "On call", and what holds of all their actions. */
import { describe, expect, test } from "vitest";
import { complaints, slowShop } from "../../../../lib/course/problems/incidents/incident-kinds";
import { casesOf, fixes, isInGate, testCases } from "./incident-cases";
import { testEvents, testRetries } from "./incident-sentences";

testCases((complaint, number) => !isInGate(complaint, number));
testEvents((number) => number > 6);

testRetries(18, "Cache the top /stock item");
testRetries(26, "Cache the top /stock item");
testRetries(14, "Add 4 web servers");
testRetries(3, "Wait");

describe.each(complaints)("$title", (complaint) => {
  const cases = casesOf(complaint);
  const isShop = complaint === slowShop;

  if (!isShop)
    test.each(cases)("case $number is fixed by no other action", ({ cause, open: opened }) => {
      const { file, act } = opened();
      const others = file.actions.filter((action) => !fixes[cause]!.test(action));
      expect(others.filter((action) => act([action]).verdict === "fixed")).toEqual([]);
    });

  test("no single action fixes all causes", () => {
    for (const action of new Set(cases.flatMap((one) => one.open().file.actions))) {
      const offering = cases.map((one) => one.open()).filter(({ file }) => file.actions.includes(action));
      expect(
        offering.every(({ act }) => act(isShop ? [action, "Wait"] : [action]).verdict === "fixed"),
        action,
      ).toBe(false);
    }
  });
});

test.each(casesOf(slowShop))("shop, case $number: waiting is enough only after a spike", ({ cause, open: opened }) => {
  expect(opened().act(["Wait", "Wait"]).verdict).toBe(cause === "spike" ? "fixed" : "not fixed");
});
