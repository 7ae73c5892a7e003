/** The run on the first page is a real election, and says what happens in it. */
import { expect, test } from "vitest";
import { crash } from "distlab";
import { simulateDemo, describeRoles } from "../../../app/page/model/home-demo";

test("a crash changes nothing before it; then the others wait, vote and have a new leader", () => {
  const [calm, struck] = [simulateDemo([], 1000), simulateDemo([crash("A", { atMs: 200 })], 1000)];
  expect(struck.messagesAt(160)).toEqual(calm.messagesAt(160));
  expect(struck.messagesAt(160)).toHaveLength(4);
  const told = new Set(Array.from({ length: 200 }, (_, at) => describeRoles(struck.rolesAt(at * 5))));
  expect([...told].join("\n")).toMatch(
    /^A is the leader.*\nThe leader is silent.*\n(?:.* their votes\.\n)+[B-E] leads.*$/,
  );
});

test("three servers down leave no majority", () => {
  const faults = ["A", "B", "C"].map((node) => crash(node, { atMs: 100 }));
  const roles = simulateDemo(faults, 2000).rolesAt(2000);
  expect(roles).not.toContain("leader");
  expect(describeRoles(roles)).toContain("no majority");
});
