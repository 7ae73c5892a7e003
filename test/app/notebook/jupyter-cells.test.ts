/** A notebook's file hides results and links to exercises for Jupyter; the course's programs never see those cells. */
import { expect, test } from "vitest";
import { formatNotebook, parseNotebook, type Notebook } from "../../../app/notebook/nbformat";
import { readNotebook } from "../../../app/notebook/notebook";
import { fromText } from "../../../app/notebook/text-form";
import { computeCellDigests } from "../../../app/work/chapter-digests";

const question = (id: string): string => `%% ts ${id} {"distlab":{"prediction":{"right":"One","why":"No other."}}}
predict({ id: "05-two-generals/${id}", question: "How many?", choices: ["One", "Two"] });
`;

const notebook = fromText(`---
id: 05-two-generals
---
${question("first")}
%% ts answer {"collapsed":true,"jupyter":{"outputs_hidden":true}}
1;

${question("second")}
%% md next
## The next section

${question("third")}
%% md task
### An exercise

%% ts check {"distlab":{"exercise":"05-two-generals/retry"}}
await check("05-two-generals/retry");
`);
const file = formatNotebook(notebook);
const { cells } = JSON.parse(file) as Notebook;

test("a collapsed heading follows each prediction, one level deeper within a section", () => {
  const headings = cells.flatMap(({ metadata, source }, at) =>
    metadata["jp-MarkdownHeadingCollapsed"] === true
      ? [`${String(cells[at - 1]!["id"])} ${source[0]!.split(" ")[0]}`]
      : [],
  );
  expect(headings).toEqual(["first ####", "second #####", "third ####"]);
  expect(file).not.toContain("outputs_hidden");
});

test("a link to the exercise's file precedes its check", () => {
  expect(cells.at(-2)!.source[0]).toContain("](../exercises/05-two-generals/retry.ts)");
});

test("reading drops these cells, so a merge finds no change against a file without them", () => {
  expect(parseNotebook(file)).toEqual(notebook);
  expect(readNotebook(JSON.parse(file))).toEqual(readNotebook(notebook));
  expect(computeCellDigests(parseNotebook(file), String)).toEqual(computeCellDigests(notebook, String));
  expect(formatNotebook(JSON.parse(file) as Notebook)).toBe(file);
});

test("a note that a reader wrote into such a cell stays", () => {
  const edited = cells.with(1, { ...cells[1]!, source: "#### I was wrong here" });
  const saved = formatNotebook(parseNotebook(JSON.stringify({ ...notebook, cells: edited })));
  expect(parseNotebook(saved).cells[1]!.source).toBe("#### I was wrong here");
  expect((JSON.parse(saved) as Notebook).cells).toHaveLength(cells.length);
});
