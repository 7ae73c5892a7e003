/** Links and addresses of earlier releases lead somewhere, however their chapter has changed since. */
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { expect, test } from "vitest";
import {
  codeVersionOf,
  followAnchor,
  releasedCode,
  type ReleaseRecords,
} from "../../../app/course/earlier-chapter-versions";
import { publicationOf } from "../../../app/course/plan/publication";
import { publishedRecordsOf, recordsOf } from "../../../app/course/published-records";
import { readNotebook, type Notebook } from "../../../app/notebook/notebook";
import { takeNotebookNotice } from "../../../app/notebook/notice";
import { controlAt } from "../../../app/page/model/control";
import { encodeLink } from "../../../app/page/model/share-link";
import { parseLinkAddress } from "../../../app/page/model/link-address";
import { updateCell } from "../../../app/page/model/cell-operations";
import { resolveSharedLink } from "../../../app/page/model/resolve-link";
import { buildLinkPayload } from "../../../app/page/model/shared-cells";
import { keptPrograms } from "../../formats/programs/read";
import { formatsFrom } from "../../formats/versions";

const read = (path: string) => JSON.parse(readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8"));
const records = read("app/course/released-chapters.json") as ReleaseRecords;
const released = (chapter: string, format: number): Notebook =>
  releasedCode(
    records,
    records.releases.find((release) => release.format === format)!,
    chapter,
  )!;
/** Hundreds of links lead into the same few chapters. */
function oncePerChapter<Value>(compute: (chapter: string) => Value): (chapter: string) => Value {
  const values = new Map<string, Value>();
  return (chapter) => values.get(chapter) ?? values.set(chapter, compute(chapter)).get(chapter)!;
}
const today = oncePerChapter((chapter) => readNotebook(read(`notebooks/${chapter}.ipynb`)));
const wholeRecords = oncePerChapter((chapter) => recordsOf(records, [chapter]));
const withoutSolutions = oncePerChapter((chapter) =>
  recordsOf(publishedRecordsOf(records, new Map([[chapter, today(chapter)]]), publicationOf([chapter])), [chapter]),
);
const linkOf = (form: number, cell: string) =>
  `code-${form}-${cell}_${deflateRawSync(JSON.stringify({ cells: [[cell, null, []]] })).toString("base64url")}`;
const opened = (link: string, now: Notebook, chapter = "05-two-generals", recordsFor = wholeRecords) =>
  resolveSharedLink(chapter, now, parseLinkAddress(link)!, async () => recordsFor(chapter));
/** The chapter after an author has changed these cells' code. */
const edited = (notebook: Notebook, isEdited: (id: string) => boolean = () => true): Notebook => ({
  ...notebook,
  cells: notebook.cells.map((cell) => (isEdited(cell.id) ? { ...cell, source: "1;" } : cell)),
});
const fifth = released("05-two-generals", 5);

test.each(formatsFrom(2))("the record of format %i has each cell's code, and its address leads somewhere", (format) => {
  for (const [file, cells] of Object.entries(keptPrograms[format - 1]!.notebooks)) {
    const chapter = file.replace(".ipynb", "");
    const [then, now] = [released(chapter, format), today(chapter)];
    expect(then.cells.map(({ id, source }) => [id, source])).toEqual(cells.map(({ id, source }) => [id, source]));
    const ids = now.cells.map(({ id }) => id);
    // An address has no format, so the case of the first format that had it follows it.
    const earlier = format === 2 ? [] : (keptPrograms[format - 2]!.notebooks[file] ?? []).map(({ id }) => id);
    for (const { id } of cells.filter((cell) => !earlier.includes(cell.id)))
      expect(ids).toContain(followAnchor(records, chapter, `cell-${id}`, now)?.cell);
  }
});

test.each([1, 2, 3, 4])("a link of form %i brings the code of its time, also when it is sent on", async (form) => {
  const then = released("05-two-generals", form + 1);
  expect((await opened(linkOf(form, "two-bobs"), then)).course).toBe(then);
  const changes = [
    edited(then, (id) => id === "two-bobs"),
    edited(then, (id) => id !== "two-bobs"),
    { ...then, cells: [] },
  ];
  for (const now of changes) {
    const { link, course } = await opened(linkOf(form, "two-bobs"), now);
    expect(course).toEqual(then);
    const { cells, codeVersion } = link;
    expect((await opened(await encodeLink({ cells, codeVersion }), now)).link.cells).toEqual(cells);
  }
});

const links: { name: string; chapter: string; link: string; source: string }[] = formatsFrom(5).flatMap((format) =>
  read(`test/formats/${format}/links.json`),
);
/** A release that did not change a chapter's code wrote the same links to it as the one before. */
const samples = [...new Map(links.map((one) => [[one.chapter, one.link, one.source].join(" "), one])).values()];

test.each(samples)("$name opens whole, even if every cell has other code and a new id", async (sample) => {
  const now = today(sample.chapter);
  const rewritten = { ...now, cells: edited(now).cells.map((cell) => ({ ...cell, id: `new-${cell.id}` })) };
  for (const course of [now, edited(now), rewritten]) {
    const { link } = await opened(sample.link, course, sample.chapter);
    expect([link.appliesCleanly, link.cells.at(-1)!.source]).toEqual([true, sample.source]);
  }
});

test.each(formatsFrom(9))("a reader's choice and an update's notice of format %i stay", async (format) => {
  const { chapter, link, value } = read(`test/formats/${format}/choice.json`);
  const sent = await opened(link, edited(today(chapter)), chapter);
  expect(sent.link.cells.at(-1)!.controls).toMatchObject([{ value }]);
  const { notebook, ...notice } = takeNotebookNotice(readNotebook(read(`test/formats/${format}/choice.ipynb`)));
  expect(controlAt(notebook.cells[0]!.outputs, 0)).toMatchObject({ kind: "choice", value });
  expect(notice).toEqual({ news: "Updated.", earlierCopy: "earlier-copy" });
});

test("a new link finds its release by its code, and a teacher's own chapter is not taken for a release", async () => {
  const linkIn = (course: Notebook) => encodeLink(buildLinkPayload(course, course, "two-bobs"));
  const teachers = updateCell(fifth, "two-bobs", { source: "// The teacher's." });
  // A later release may have the same code.
  expect(codeVersionOf((await opened(await linkIn(fifth), teachers)).course!)).toBe(codeVersionOf(fifth));
  expect((await opened(await linkIn(teachers), teachers)).course).toBe(teachers);
  expect((await opened(await linkIn(teachers), edited(fifth))).course).toEqual(edited(fifth));
});

test.each(samples)("$name opens whole in a copy that withholds the solutions", async ({ chapter, link, source }) => {
  const sent = await opened(link, edited(today(chapter)), chapter, withoutSolutions);
  expect([sent.link.appliesCleanly, sent.link.cells.at(-1)!.source]).toEqual([true, source]);
});

test("a link from a copy that withheld the solutions finds its release, and is sent on with it", async () => {
  const chapter = "05-two-generals";
  const publication = publicationOf([chapter]);
  const then = { ...fifth, cells: fifth.cells.filter(publication.hasCell) };
  expect(then.cells.length).toBeLessThan(fifth.cells.length);
  let link = await encodeLink(buildLinkPayload(then, then, "two-bobs"));
  for (let sends = 0; sends < 2; sends += 1) {
    const sent = await opened(link, edited(today(chapter)), chapter, withoutSolutions);
    expect(sent.link.cells.at(-1)!.source).toBe(fifth.cells.find(({ id }) => id === "two-bobs")!.source);
    link = await encodeLink({ cells: sent.link.cells, codeVersion: sent.link.codeVersion });
  }
});

test("the records that the page loads for a chapter have all its releases, and nothing of another", () => {
  const chapter = "05-two-generals";
  const own = recordsOf(records, [chapter]);
  const codeIn = (some: ReleaseRecords) => some.releases.flatMap((one) => releasedCode(some, one, chapter) ?? []);
  expect(codeIn(own)).toEqual(codeIn(records));
  expect(JSON.stringify(own).length).toBeLessThan(JSON.stringify(records).length / 10);
});

test("a place that is gone leads to its successor, or near to where it was", () => {
  // Later releases have other cells around these.
  const upToFifth = { ...records, releases: records.releases.slice(0, 5) };
  const at = (anchor: string, ...cells: object[]) => {
    const now = readNotebook({ nbformat: 4, cells: [{ id: "title" }, ...cells] });
    return followAnchor(upToFifth, "05-two-generals", anchor, now)?.cell ?? null;
  };
  const [first, second] = fifth.cells.map(({ id, source }) => ({ id, source }));
  expect(at(`cell-${second!.id}`, first!)).toBe(first!.id);
  expect(at(`cell-${second!.id}`, first!, { id: "in-its-place" })).toBe("in-its-place");
  expect(at(`cell-${second!.id}`, { id: "new" }, { ...second, id: "moved" }, first!)).toBe("moved");
  expect(at("section-summary", { id: "summary", source: "## In short" }, first!)).toBe("summary");
  expect(at("cell-summary", { id: "new" }, { id: "in-short", source: "## Summary" })).toBe("in-short");
  const replaces = ["cell-two-bobs", "section-one-row"];
  for (const anchor of replaces)
    expect(at(anchor, first!, { id: "new" }, { id: "successor", metadata: { distlab: { replaces } } })).toBe(
      "successor",
    );
  expect(at("cell-never-was", first!)).toBeNull();
});
