/** From a name to its code: a cell's helpers are found without the rest of their cells, and never an answer. */
import { expect, test } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { fromText } from "../../../app/notebook/text-form";
import { helpersOf } from "../../../app/page/model/find-helper-code";

const { cells } = readNotebook(
  fromText(`---
---
%% ts set-up {"distlab":{"fold":"Set up"}}
import { show } from "distlab";
const limit = 1; // the first limit
const unused = 2;

%% ts open
const plain = 3;

%% ts result
const outcome = "two Bobs"; // the result
/** Checks a store. */
function checkStore() {
  return limit;
}
outcome;

%% ts solution {"distlab":{"answers":["05-a/b"]}}
const whole = unused;

%% ts uses
show([checkStore(), plain, whole, { unused: 1 }.unused]);

%% ts later {"distlab":{"fold":"Again"}}
function checkStore() {}
`),
);

test("a helper comes with its comments and its own helpers, from the nearest cell above", () => {
  expect(helpersOf(cells, "uses", (id) => id === "result")).toEqual([
    { name: "checkStore", code: "/** Checks a store. */\nfunction checkStore() {\n  return limit;\n}" },
    { name: "whole", code: null },
    { name: "limit", code: "const limit = 1; // the first limit", usedBy: "checkStore" },
  ]);
});

test("code that is in sight is no helper", () => {
  expect(helpersOf(cells, "uses", () => false).map(({ name }) => name)).toEqual(["whole"]);
});
