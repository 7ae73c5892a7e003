/** Where links to cells lead. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { homepageOf } from "../../../app/course/published-url";

test.each([
  ['{ "homepage": "https://ada.example/course" }', "https://ada.example/course/"],
  ['{ "homepage": "http://ada.example/course/?from=npm#readme" }', "http://ada.example/course/"],
  ['{ "homepage": "https://ada.example" }', "https://ada.example/"],
  ['{ "homepage": "javascript:alert(1)" }', null],
  ['{ "homepage": "" }', null],
  ["{}", null],
  ["no JSON", null],
])("%s", (text, address) => {
  const folder = mkdtempSync(join(tmpdir(), "distlab-homepage-"));
  writeFileSync(join(folder, "package.json"), text);
  expect(homepageOf(folder)).toBe(address);
  rmSync(folder, { recursive: true });
  expect(homepageOf(folder)).toBeNull();
});
