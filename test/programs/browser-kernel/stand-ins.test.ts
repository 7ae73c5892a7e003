/** What stands in for parts of Node in a browser's tab. */
import { expect, test } from "vitest";
import { isDeepStrictEqual } from "../../../app/browser-kernel/node/util";
import { CellModules } from "../../../app/browser-kernel/modules";

test.each<[string, (text: string) => unknown]>([
  ["strings", (text) => text],
  ["arrays", (text) => text.split("").slice(-200)],
  ["buffers", (text) => Buffer.from(text.slice(-200))],
])("isDeepStrictEqual compares long %s to their end", (_, create) => {
  const endingIn = (last: string) => create("x".repeat(10_000) + last);
  expect(isDeepStrictEqual(endingIn("a"), endingIn("b"))).toBe(false);
  expect(isDeepStrictEqual(endingIn("a"), endingIn("a"))).toBe(true);
});

test("a module that throws does so at every import", () => {
  const modules = new CellModules(() => {});
  modules.update([{ path: "/broken.js", data: 'exports.a = 1; throw new Error("halfway");' }]);
  expect(() => modules.require("./broken")).toThrow("halfway");
  expect(() => modules.require("./broken")).toThrow("halfway");
});
