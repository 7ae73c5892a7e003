/** The flags of `distlab site` reach the files that it writes. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { courseId } from "../../../app/site/formats";

const root = join(import.meta.dirname, "../../..");
const chapter = "05-two-generals";
const released = "idempotent-receiver";
const out = mkdtempSync(join(tmpdir(), "distlab-site-flags-"));
const read = (...path: string[]): string => readFileSync(join(...path), "utf8");

beforeAll(() => {
  const flags = ["--out", out, "--name", "spring", "--release", `${chapter}/${released}`];
  execFileSync(process.execPath, [join(root, "app/bin/distlab.mjs"), "site", chapter, ...flags]);
});
afterAll(() => rmSync(out, { recursive: true }));

test.each(["index", chapter])("%s.html and its manifest have the site's name", (page) => {
  const [tag, manifest] = /<meta name="distlab-site" content="(.+?)".*?>/.exec(read(out, `${page}.html`))!;
  expect(tag).toContain('data-name="spring"');
  expect(JSON.parse(read(out, manifest!)).id).toBe(`${courseId}-spring`);
});

test("of a chapter's solutions, the site has only the released one", () => {
  const parts = readdirSync(join(out, "parts")).map((name) => read(out, "parts", name));
  const solutions = readdirSync(join(root, "solutions", chapter));
  const published = solutions.filter((name) => {
    const text = JSON.stringify(read(root, "solutions", chapter, name));
    return parts.some((part) => part.includes(text));
  });
  expect(solutions.length).toBeGreaterThan(1);
  expect(published).toEqual([`${released}.ts`]);
});
