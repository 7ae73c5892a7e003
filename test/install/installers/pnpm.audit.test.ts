/** The course as a package that pnpm installs. */
import { expect, test } from "vitest";
import { installed, pnpm, testCommands } from "../packages/installed";

const there = installed(pnpm);
testCommands(there);

test("chapters run on stock tslab, which does not find Node's types there by itself", () => {
  const told = there().distlab("run", "q-canary", "--kernel", "stock", "--json");
  expect(JSON.parse(told)).toMatchObject([{ ok: true, failed: 0 }]);
});
