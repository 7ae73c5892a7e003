/** Every committed chapter has its parts; and each rule that says so has caught a chapter without one. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { fromText } from "../../../app/notebook/text-form";
import { multilineText as textOf } from "../../../app/notebook/canonical";
import { chapterOf, missingParts, rules, solvedIn } from "./parts";
import type { PartRule } from "./parts";

const root = fileURLToPath(new URL("../../..", import.meta.url)).replace(/\/$/, "");
const exists = (path: string): boolean => existsSync(join(root, "notebooks", path));

const question = (index: number): string => `<details><summary>Question ${index}?</summary>\n\nYes.\n</details>\n`;
const prediction = (name: string): string =>
  `%% ts predict-${name}\npredict({ id: "05-two-generals/${name}", question: "?", choices: ["a", "b"] });\n`;
const drawing = (name: string, call: string): string => `%% ts ${name}\nshow(${call});\n`;
const exercise = (name: string): string => `{ "id": "05-two-generals/${name}", "title": "One", "points": 4 }`;
const task = (name: string): string =>
  `%% ts check-${name} {"distlab": {"exercise": "05-two-generals/${name}"}}\nawait check("05-two-generals/${name}");\n`;

const predictions = ["first", "second"].map(prediction).join("\n");

const good = `---
id: 05-two-generals
title: Two generals
question: Can two parties ever be sure?
minutes: 45
prerequisites: ["01-why-distribute", "02-eight-fallacies"]
exercises: [${["one", "two", "three"].map(exercise).join(", ")}]
---
%% md title
# Two generals

At the end you can say which doubts remain.

45 minutes · needs chapters 01 and 02

%% md body
## One row

As chapter 02 said, and chapters 13 to 15 will; see [the notes](../README.md) and [the row](#one-row).
${"Prose goes on for a while. ".repeat(40)}

${drawing("one", "player(run)")}
${drawing("two", "spaceTime(run)")}
${drawing("three", "chart.lines(rows, {})")}
${predictions}
${["one", "two", "three"].map(task).join("\n")}
%% md interview
## Questions to test yourself

${question(1)}
%% md further
## Further reading

- Somebody, *A book*, 1978, chapters 51 and 52.
- Somebody else, *A paper*, 1990.
`;

const missing = (content: string, rule: PartRule): string[] => rule(chapterOf(fromText(content)), exists);

type Twin = readonly [from: string, to: string];
const twins: Readonly<Record<keyof typeof rules, readonly Twin[]>> = {
  "promises its reader something": [
    ["you can say which doubts remain", "there are fewer doubts"],
    ["At the end you can", "After this chapter you can"],
  ],
  "says how long it takes and what it needs": [
    ["45 minutes · needs chapters 01 and 02", "It takes a while."],
    ["45 minutes ·", "40 minutes ·"],
    ["needs chapters 01 and 02", "needs chapter 01"],
    ["needs chapters 01 and 02", "needs nothing"],
  ],
  "builds on known chapters": [['"02-eight-fallacies"]', '"02-nine-fallacies"]']],
  "draws three charts or diagrams": [["spaceTime(run)", "table(run)"]],
  "asks for a prediction": [
    [predictions, ""],
    ["05-two-generals/second", "05-two-generals/first"],
    ["05-two-generals/second", "06-failure-detection/second"],
    ['predict({ id: "05-two-generals/second",', "predict({ id: named,"],
  ],
  "sets three exercises, if any": [
    [`, ${exercise("three")}`, ""],
    [task("three"), ""],
    [`exercises: [${["one", "two", "three"].map(exercise).join(", ")}]`, "exercises: []"],
  ],
  "has questions with answers": [
    [question(1), ""],
    ["Question 1?", ""],
  ],
  "names further reading": [
    ["## Further reading\n\n- Somebody, *A book*, 1978, chapters 51 and 52.", "## Thanks"],
    ["- Somebody else, *A paper*, 1990.", ""],
  ],
  "refers to chapters that there are": [
    ["As chapter 02 said", "As chapter 52 said"],
    ["chapters 13 to 15", "chapters 13 to 51"],
    ["As chapter 02 said", "As Chapter 00 said"],
  ],
  "links to what there is": [
    ["../README.md", "../NO-SUCH-FILE.md"],
    ["#one-row", "#two-rows"],
    ["[the notes](../README.md)", '<img src="no-such-picture.png">'],
  ],
  "has as much prose as code": [[drawing("one", "player(run)"), drawing("one", `player(${"run, ".repeat(300)})`)]],
};

describe("the rules", () => {
  test("a chapter with all its parts misses nothing", () => {
    expect(missing(good, missingParts)).toEqual([]);
  });

  for (const [claim, pairs] of Object.entries(twins)) {
    test.each(pairs.map(([from, to], index) => ({ from, to, index })))(
      `a chapter that breaks "${claim}" is caught (twin $index)`,
      ({ from, to }) => {
        const broken = good.replace(from, () => to);
        expect(broken).not.toBe(good);
        const found = missing(broken, rules[claim as keyof typeof rules]);
        expect(found.length).toBeGreaterThan(0);
        expect(missing(broken, missingParts)).toEqual(found);
      },
    );
  }
});

test("a cell that shows an exercise with points is found, one without is not", () => {
  const cells = fromText(good).cells.map((cell) => {
    if (cell.cell_type !== "code") return cell;
    const score = textOf(cell.source).includes("/two") ? 3 : 0;
    const data = { "application/vnd.distlab.check+json": { id: "05-two-generals/two", score, maxScore: 4 } };
    return { ...cell, outputs: [{ output_type: "display_data", data, metadata: {} }] };
  });
  expect(solvedIn({ cells })).toEqual(["05-two-generals/two shows 3 points"]);
});
