/** Links and addresses of earlier releases lead somewhere, however their chapter has changed since. */
import { readFileSync } from "node:fs";
import { deflateRawSync, gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { resolveLegacyAnchor, legacyCodeOf } from "../../../app/page/model/earlier-chapters";
import { encodeLink } from "../../../app/page/model/link";
import { parseLinkAddress } from "../../../app/page/model/link-address";
import { resolveSharedLink } from "../../../app/page/model/resolve-link";

const at = (path: string) => new URL(`../../../${path}`, import.meta.url);
const today = (chapter: string) => readNotebook(JSON.parse(readFileSync(at(`notebooks/${chapter}.ipynb`), "utf8")));
const linkOf = (form: number, cell: string) =>
  parseLinkAddress(
    `code-${form}-${cell}_${deflateRawSync(JSON.stringify({ cells: [[cell, null, []]] })).toString("base64url")}`,
  )!;

const kept = JSON.parse(gunzipSync(readFileSync(at("test/formats/programs/2026-12-26.json.gz"))).toString());
const chapters = Object.keys(kept.notebooks).flatMap((file) => (/^\d/.test(file) ? [file.replace(".ipynb", "")] : []));

test.each(chapters)("a link of format 3 to any cell of %s brings the code of its time", async (chapter) => {
  const now = today(chapter);
  for (const { id, source } of kept.notebooks[`${chapter}.ipynb`]) {
    const { link: linked, course } = await resolveSharedLink(chapter, now, linkOf(2, id));
    expect(linked).toMatchObject({ appliesCleanly: true, cells: [{ source, original: source }] });
    expect(course).toEqual(legacyCodeOf(chapter, "2"));
    expect(now.cells.map((cell) => cell.id)).toContain(resolveLegacyAnchor(chapter, `cell-${id}`, now));
  }
});

test("a link of today brings today's code, and an earlier one stays an earlier one when it is sent on", async () => {
  const changed = readNotebook({ nbformat: 4, cells: [{ cell_type: "code", id: "two-bobs", source: "// new" }] });
  const read = async (address: ReturnType<typeof parseLinkAddress>) =>
    (await resolveSharedLink("05-two-generals", changed, address!)).link;
  expect((await read(linkOf(4, "two-bobs"))).cells[0]!.source).toBe("// new");
  const { appliesCleanly: _, ...earlier } = await read(linkOf(2, "two-bobs"));
  expect(earlier.cells[0]!.source).toContain("storedIn");
  expect((await read(parseLinkAddress(await encodeLink(earlier)))).cells).toEqual(earlier.cells);
});

test("a place that is gone leads to the nearest one above it, and one that never was leads nowhere", () => {
  const [first, second, third] = legacyCodeOf("05-two-generals", "3")!.cells;
  const left = { ...today("05-two-generals"), cells: [first!, second!] };
  expect(resolveLegacyAnchor("05-two-generals", `cell-${third!.id}`, left)).toBe(second!.id);
  expect(resolveLegacyAnchor("05-two-generals", "section-questions-to-test-yourself", left)).toBe(second!.id);
  expect(resolveLegacyAnchor("05-two-generals", "cell-never-was", left)).toBeNull();
});

test("a link of form 3 brings the code of its time, and opens in today's chapter if that code is the same", async () => {
  const then = legacyCodeOf("05-two-generals", "3")!;
  const read = (now: typeof then) => resolveSharedLink("05-two-generals", now, linkOf(3, "two-bobs"));
  expect((await read(then)).course).toBe(then);
  const edited = (isEdited: (id: string) => boolean) => ({
    ...then,
    cells: then.cells.map((cell) => (isEdited(cell.id) ? { ...cell, source: "1;" } : cell)),
  });
  for (const now of [edited((id) => id === "two-bobs"), edited((id) => id !== "two-bobs"), { ...then, cells: [] }]) {
    const { link: linked, course } = await read(now);
    expect(course).toEqual(then);
    expect(await encodeLink(linked)).toMatch(/^code-3-/);
  }
});

test("the address of a replaced cell or section leads to its successor", () => {
  const replaces = ["cell-two-bobs", "section-one-row"];
  const cells = [{ id: "title" }, { id: "successor", metadata: { distlab: { replaces } } }];
  const now = readNotebook({ nbformat: 4, cells: cells.map((cell) => ({ cell_type: "markdown", ...cell })) });
  for (const place of replaces) expect(resolveLegacyAnchor("05-two-generals", place, now)).toBe("successor");
});
