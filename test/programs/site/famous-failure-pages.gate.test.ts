/** What a chat program finds at the address of a famous failure. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseHTML } from "linkedom";
import { expect, onTestFinished, test } from "vitest";
import { writeFailurePages } from "../../../app/site/famous-failure-pages";
import { previewSvg } from "../../../app/site/link-preview";
import { withChapterList } from "../../../app/site/pages";

const root = join(import.meta.dirname, "../../..");

test("each of the twelve has a page with its own title, words and picture", async () => {
  const folder = mkdtempSync(join(tmpdir(), "distlab-previews-"));
  onTestFinished(() => rmSync(folder, { recursive: true, maxRetries: 5 }));
  const index = readFileSync(join(root, "app/page/index.html"), "utf8");
  await writeFailurePages(folder, root, index, "https://course.example/distlab/");
  const pages = readdirSync(folder).filter((name) => name.endsWith(".html"));
  const previews = pages.map((name) => {
    const { document } = parseHTML(readFileSync(join(folder, name), "utf8"));
    const fact = (what: string) => document.querySelector(`meta[property="og:${what}"]`)!.getAttribute("content")!;
    const picture = name.replace(/html$/, "png");
    expect(fact("image")).toBe(`https://course.example/distlab/${picture}`);
    expect(document.title).toBe(`${fact("title")} · distlab`);
    expect(fact("description")).toMatch(/^[^[\]*`]{80,}$/);
    const png = readFileSync(join(folder, picture));
    expect([png.toString("latin1", 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual(["PNG", 1200, 630]);
    // An empty picture of this size has 5 kB.
    expect(png.length).toBeGreaterThan(30_000);
    return [fact("title"), fact("description"), png.toString("base64")];
  });
  expect(new Set(previews.flat()).size).toBe(3 * 12);
  expect(previews.map(([title]) => title)).toContain("GitHub, 2018");
});

test("the first page has a complete preview, with its own address", () => {
  const index = '<head><meta name="description" content="" /><title>distlab</title></head><noscript></noscript>';
  const course = { map: { title: 'A "course"', chapters: [], homepage: "https://course.example/distlab/" } };
  const page = withChapterList(index, { course, descriptions: new Map() } as never);
  expect(page).toContain('<meta property="og:title" content="A &quot;course&quot;" />');
  expect(page).toContain('<meta property="og:url" content="https://course.example/distlab/" />');
  expect(page).toContain('<meta property="og:image" content="https://course.example/distlab/preview.png" />');
});

test("a picture's title has lines of up to 15 characters, and its diagram is fitted in beside them", () => {
  const svg = previewSvg(
    "Above",
    "The lock of a & sleeping program",
    "Below",
    '<svg width="9" viewBox="0 0 9 7"></svg>',
  );
  const lines = [...svg.matchAll(/<text x="56" y="(\d+)"[^>]*>([^<]*)/g)].map(([, y, text]) => `${y} ${text}`);
  expect(lines).toEqual(["100 Above", "210 The lock of a &amp;", "276 sleeping", "342 program", "550 Below"]);
  expect(svg).toContain('<svg x="520" y="20" width="660" height="590" viewBox="0 0 9 7"');
});
