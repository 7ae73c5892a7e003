/** docs/other-texts.md names only chapters, sections and short answers that the course has. */
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mainPathOf } from "../../app/notebook/going-deeper-sections";
import { readNotebook } from "../../app/notebook/notebook";
import { outline } from "../../app/notebook/outline";

const root = join(import.meta.dirname, "../..");
const text = readFileSync(join(root, "docs/other-texts.md"), "utf8");
const rows = text
  .slice(text.indexOf("## Kleppmann"))
  .split("\n")
  .filter((line) => /^\| (?!lecture |chapter )/.test(line));

const headings = new Map(
  readdirSync(join(root, "notebooks"))
    .filter((name) => /^\d\d-.*\.ipynb$/.test(name))
    .map((name) => {
      const notebook = readNotebook(JSON.parse(readFileSync(join(root, "notebooks", name), "utf8")));
      const mainPath = new Set(mainPathOf(notebook.cells).map(({ id }) => id));
      const written = outline(notebook).map(
        (heading) => `*${heading.text.replace(/ · \d+ points$/, "")}*${mainPath.has(heading.cellId) ? "" : "†"}`,
      );
      // A folded exercise may have the title of a section on the main path, which then needs no †.
      return [
        name.slice(0, 2),
        written.filter((title) => !(title.endsWith("†") && written.includes(title.slice(0, -1)))),
      ];
    }),
);

/** What does not exist of "05 *One row*, *Three guarantees*; 14". */
const unknownIn = (places: string): string[] =>
  places.split("; ").flatMap((place) => {
    const [, chapter = "", sections] = /^(\d\d)(?: (\*.+))?$/.exec(place) ?? [];
    const known = headings.get(chapter);
    if (known === undefined) return [place];
    return (sections?.split(/(?<=[*†]), (?=\*)/) ?? []).filter((section) => !known.includes(section));
  });

test("a wrong chapter, a section of another chapter and an unreadable entry are found", () => {
  expect(unknownIn("99; 05 *One row*, *One seat*; 14; One row")).toEqual(["99", "*One seat*", "One row"]);
});

test("a section has a † exactly if it is folded", () => {
  expect(unknownIn("05 *One row*†, *Every possible run*, *Every possible run*†")).toEqual([
    "*One row*†",
    "*Every possible run*",
  ]);
  expect(unknownIn("12 *Fencing tokens*, *Fencing tokens*†")).toEqual(["*Fencing tokens*†"]);
});

test("each of the 8 + 21 lectures and 14 chapters names sections that exist, or is not covered", () => {
  expect(rows).toHaveLength(43);
  const places = rows.map((row) => row.split("|")[2]!.trim());
  expect(places.filter((one) => one !== "not covered").flatMap(unknownIn)).toEqual([]);
});

test("each of the seven papers has a page, or sections that exist", () => {
  const table = /^\| paper .*\n.*\n((?:\|.*\n)+)/m.exec(text)![1]!.trim();
  const places = table.split("\n").map((row) => row.split("|")[2]!.trim());
  expect(places).toHaveLength(7);
  expect(places.filter((one) => !one.includes("](../notebooks/q-")).flatMap(unknownIn)).toEqual([]);
});

test("each short answer exists", () => {
  const paths = [...text.matchAll(/\]\(\.\.\/(notebooks\/[^)]+)\)/g)].map(([, path]) => path!);
  expect(paths.length).toBeGreaterThan(0);
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});
