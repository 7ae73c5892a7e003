/** What else must work in a folder where pnpm has installed the course. */
// @module-tag release
import { expect, test } from "vitest";
import { installed, pnpm, testUpdate } from "../packages/installed";

const there = installed(pnpm);
testUpdate(pnpm, there);

test("chapters run on stock tslab, which does not find Node's types there by itself", () => {
  const told = there().distlab("run", "05", "--kernel", "stock", "--json");
  expect(JSON.parse(told)).toMatchObject([{ ok: true, failed: 0 }]);
});
