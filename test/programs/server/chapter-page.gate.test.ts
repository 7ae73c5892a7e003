/** A chapter as HTML, written without a browser: what can be read, what is held back, and what may not come in. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { Prerenderer } from "../../../app/course/prerender";
import { courseRoot } from "../../../app/course/paths";

const writer = new Prerenderer();
afterAll(() => writer.close());

const id = "05-two-generals";
const index = readFileSync(join(courseRoot(), "app/dist/page/index.html"), "utf8");
const about = { path: `notebooks/${id}.ipynb`, title: "Two generals", question: "What can be known?", minutes: 35 };
const rest = { prerequisites: [], exercises: [], predictions: [], cells: [], own: false, progress: null };
const map = { title: "", leftOff: null, chapters: [{ id, ...about, ...rest }] };

type Cell = readonly [kind: "code" | "markdown", source: string, data?: Readonly<Record<string, unknown>>];

function pageOf(cells: readonly Cell[], predictions: Parameters<typeof writer.chapterPage>[1]["predictions"] = []) {
  const notebook = {
    nbformat: 4,
    nbformat_minor: 5,
    metadata: {},
    cells: cells.map(([kind, source, data], at) => ({
      id: `cell-${at}`,
      cell_type: kind,
      metadata: {},
      source,
      ...(kind === "code" ? { execution_count: 1, outputs: [] } : {}),
      ...(data === undefined ? {} : { outputs: [{ output_type: "display_data", metadata: {}, data }] }),
    })),
  };
  const version = JSON.stringify(cells);
  return writer.chapterPage(index, { chapter: id, version, map, predictions, exercises: [] }, notebook);
}

const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><text>in the drawing</text></svg>';

test("text, code, tables and drawings stand in it, with the chapter's title", async () => {
  const page = await pageOf([
    ["markdown", "# Two generals\n\nThe *valley* is between them: $n^2$."],
    ["code", "const messenger = 1 < 2;", { "image/svg+xml": svg, "text/plain": "a drawing" }],
    ["code", "2", { "text/html": "<table><tr><td>a table</td></tr></table>" }],
  ]);
  expect(page).toContain("<title>Two generals · distlab</title>");
  expect(page).toContain("<em>valley</em>");
  expect(page).toContain("<math");
  expect(page).toContain("const messenger = 1 &lt; 2;");
  expect(page).toMatch(/<template shadowrootmode="open">[^]*in the drawing/);
  expect(page).toContain("<td>a table</td>");
});

test.each([
  ["*What can be known?*", true],
  ["It can be *known*.", false],
])("below the title, %s is a subtitle: %s", async (line, isSubtitle) => {
  const page = await pageOf([["markdown", `# Two generals\n\n${line}`]]);
  expect(page.includes('<p class="subtitle">')).toBe(isSubtitle);
});

test("what follows a question is folded until it was answered", async () => {
  const question = { id: `${id}/what`, question: "What comes out?", choices: ["this", "that"] };
  const cells: readonly Cell[] = [
    ["code", "1", { "application/vnd.distlab.predict+json": question, "text/plain": "?" }],
    ["markdown", "The result"],
  ];
  expect(await pageOf(cells)).toMatch(/<details [^>]*class="held-back"[^]*The result[^]*<\/details>/);
  const answered = [{ id: question.id, answer: "this", confidence: 0.8, at: "2026-01-01T00:00:00.000Z" }];
  const page = await pageOf(cells, answered);
  expect(page).not.toContain('class="held-back"');
  expect(page).toContain("The result");
});

test("nothing of a notebook can act in it", async () => {
  const page = await pageOf([
    [
      "markdown",
      '<script>owned()</script> <img src=x onerror=owned()> <a href="javascript:owned()">a</a> [b](javascript:owned())',
    ],
    [
      "markdown",
      '<div style="position:fixed" onclick="owned()">c</div> <form action="https://owned"></form> <scr<b>ipt>owned()',
    ],
    ["code", "1", { "image/svg+xml": svg.replace("<text>", '<script>owned()</script><text onclick="owned()">') }],
    ["code", "1", { "text/html": "<p>d</p><script>owned()</script><iframe src=owned></iframe>" }],
    ["code", "1", { "text/html": "</template></div><style>@import 'owned'</style><p onclick=owned()>e" }],
  ]);
  expect(page).not.toMatch(/<[^>]*owned/);
  expect(page.match(/<script/g)).toHaveLength(index.match(/<script/g)!.length + 1);
});

test.each([
  ["## Exercises", ["Early lab", "A drill", "Late lab"]],
  ["## Tasks", ["A drill", "Late lab", "Early lab"]],
])("below %s, the offers of labs stand in the order %j", async (heading, order) => {
  const offers = [
    { exercise: `${id}/a`, title: "Late lab" },
    { exercise: `${id}/b`, title: "Early lab", first: true as const },
  ];
  const chapter = { id, path: "", title: "", question: null, minutes: null, own: false, progress: null };
  const chapters = [{ ...chapter, prerequisites: [], exercises: [], cells: [], predictions: [], offers }];
  const given = { chapter: id, version: heading, map: { ...map, chapters }, predictions: [], exercises: [] };
  const page = await writer.chapterPage(index, given, {
    nbformat: 4,
    cells: [{ source: heading }, { source: "A drill" }],
  });
  expect(page.match(/(?<=>)(?:\w+ lab|A drill)(?=<)/g)).toEqual(order);
});

test("a page that was written already needs no notebook, unless something has changed", async () => {
  const cells: readonly Cell[] = [["markdown", "Written once"]];
  const known = { chapter: id, version: JSON.stringify(cells), map, predictions: [], exercises: [] };
  expect(await writer.cachedPage(index, known)).toBeNull();
  expect(await writer.cachedPage(index, { ...known, version: "other" })).toBeNull();
  const page = await pageOf(cells);
  expect(await writer.cachedPage(index, known)).toBe(page);
  expect(await writer.cachedPage(index, { ...known, version: "other" })).toBeNull();
});

test.each(readdirSync(join(courseRoot(), "notebooks")).filter((name) => name.endsWith(".ipynb")))(
  "%s can be written, with its drawings",
  async (name) => {
    const notebook = JSON.parse(readFileSync(join(courseRoot(), "notebooks", name), "utf8")) as object;
    const given = { chapter: id, version: name, map, predictions: [], exercises: [] };
    expect(await writer.chapterPage(index, given, notebook)).toMatch(/<template shadowrootmode="open">[^]*<svg/);
  },
);
