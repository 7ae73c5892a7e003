/** The faults that a nemesis plans. The jobs `nemesis` and `nemesis-broken` carry such plans out. */
import { expect, test } from "vitest";
import { nemesisPlan } from "../../../app/cluster/nemesis";

test("the same seed plans the same blows, another seed others, and all of them end within the run", () => {
  const nodes = ["A", "B", "C", "D", "E"];
  expect(nemesisPlan(7, 20, nodes)).toEqual(nemesisPlan(7, 20, nodes));
  expect(nemesisPlan(7, 20, nodes)).not.toEqual(nemesisPlan(8, 20, nodes));
  for (const { atMs, fault: blow } of nemesisPlan(7, 20, nodes)) expect(atMs + blow.forMs).toBeLessThanOrEqual(20_001);
});
