/** Tables as text, Markdown and HTML. */
import { describe, expect, test } from "vitest";
import { table, titleOf } from "../../../lib/draw/table";
import { recentRun } from "../../../lib/draw/player/recent";
import { verdict } from "../../../lib/draw/verdict";
import { election } from "./scenes";
import { allOf, readMarkup } from "./markup";

const rows = [
  { node: "A", medianMs: 12.3456, share: 0.5, note: "x|y" },
  { node: "B", medianMs: 12_345, share: null, note: "<b>" },
];

describe("a table", () => {
  test("aligns numbers at the right and names at the left", () => {
    expect(String(table(rows, { caption: "Two nodes" }))).toBe(
      [
        "Two nodes",
        "",
        "node  median (ms)  share  note",
        "────  ───────────  ─────  ────",
        "A           12.35    0.5  x|y",
        "B          12,345         <b>",
      ].join("\n"),
    );
  });

  test("is Markdown that keeps its columns, whatever a cell says", () => {
    const text = String(table(rows).toMimeBundle()["text/markdown"]);
    expect(text.split("\n")).toEqual([
      "| node | median (ms) | share | note |",
      "| --- | ---: | ---: | --- |",
      "| A | 12.35 | 0.5 | x\\|y |",
      "| B | 12,345 |  | &lt;b> |",
    ]);
  });

  test("is well-formed HTML with heads, whatever a cell says", () => {
    const elements = allOf(readMarkup(String(table(rows, { caption: "a & b" }).toMimeBundle()["text/html"])));
    expect(elements.filter(({ tag }) => tag === "th").map(({ attributes }) => attributes["scope"])).toEqual([
      "col",
      "col",
      "col",
      "col",
    ]);
    expect(elements.some(({ tag }) => tag === "b")).toBe(false);
  });

  test("shows the columns that are asked for, with titles, units and digits", () => {
    const columns = [{ name: "medianMs", title: "time", unit: "s", digits: 2 }, "node"];
    expect(String(table(rows, { columns })).split("\n")[0]).toBe("time (s)  node");
    expect(String(table(rows, { columns: [{ name: "share", format: (value) => `${String(value)}!` }] }))).toContain(
      "null!",
    );
  });

  test("refuses a column that no row has", () => {
    expect(() => table(rows, { columns: ["mode"] })).toThrow(
      'columns has "mode"; the rows have node, medianMs, share and note',
    );
  });

  test("of no rows has its heads", () => {
    expect(String(table([], { columns: ["node"] }))).toBe("node\n────");
  });

  test("reads units from names", () => {
    expect([titleOf("medianMs"), titleOf("bytesPerSecond"), titleOf("acksSent"), titleOf("times Bob paid")]).toEqual([
      "median (ms)",
      "bytes per second",
      "acks sent",
      "times Bob paid",
    ]);
  });
});

test("the numbers of a column are grouped alike", () => {
  const counts = [
    { states: 7193, year: 1985 },
    { states: 16_635, year: 2014 },
  ];
  expect(table(counts).toString().split("\n").slice(2)).toEqual([" 7,193  1985", "16,635  2014"]);
});

describe("a table of verdicts", () => {
  const run = election();
  const drawn = table([{ level: "low", safe: verdict(false, { text: "two leaders", run }), live: verdict(true) }]);

  test("has signs in its text, and colours in its HTML", () => {
    expect(drawn.toString()).toMatch(/low +✗ two leaders +✓$/);
    expect(drawn.toMimeBundle()["text/html"]).toMatch(/left">low<.*--bad[^>]*>✗ two leaders<.*--good[^>]*>✓</);
  });

  test("names each run, and the kernel finds it by that name", () => {
    const { runs } = drawn.toMimeBundle()["application/vnd.distlab.table+json"] as { runs: { name: string }[] };
    expect(runs).toMatchObject([{ row: 0, column: 1 }]);
    expect(recentRun(runs[0]!.name)?.run).toBe(run);
  });

  test.each([true, false])("a verdict (%s) alone is one line, and its run opens with its narrator", (holds) => {
    const narrator = { step: () => undefined, ending: () => "Done." };
    const bundle = verdict(holds, { text: "<b>", run, narrator }).toMimeBundle();
    expect(bundle["text/html"]).toMatch(/^<p [^>]*>[✓✗] &lt;b&gt;<\/p>$/);
    const { runs } = bundle["application/vnd.distlab.table+json"] as { runs: { name: string }[] };
    expect(recentRun(runs[0]!.name)).toEqual({ run, options: { narrator } });
  });

  test("refuses what is no verdict or no run", () => {
    expect(() => verdict("yes" as never)).toThrow(/holds is .*yes.*true or false/);
    expect(() => verdict(false, { run: {} as never })).toThrow(/run is .*a run of simulate/);
  });
});

test("tiny and huge numbers can have one significant digit", () => {
  const text = String(table([{ p: 1.2e-5 }, { p: 3.4e30 }], { columns: [{ name: "p", digits: 1 }] }));
  expect(text).toMatch(/0\.00001\s+3e30/);
});

test.each([
  [{ A: { term: 2 }, B: null }, {}, "name  term\n────  ────\nA        2\nB"],
  [{ A: { term: 2, role: "leader" } }, { columns: ["term"] }, "name  term\n────  ────\nA        2"],
  [{ A: { name: "Ann" } }, {}, "(name)  name\n──────  ────\nA       Ann"],
  [{ sent: 20 }, {}, "name  value\n────  ─────\nsent     20"],
])("the record %j has a row for each key", (record, options, text) => {
  expect(table(record, options).toString()).toBe(text);
});
