/** The course writes a notebook as Jupyter's own nbformat does, so that saving in either changes no other line. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { checkNotebook, formatNotebook } from "../../../app/notebook/nbformat";

/** Whatever nbformat treats in its own way. */
const difficult = {
  nbformat: 4,
  nbformat_minor: 5,
  metadata: { kernelspec: { display_name: "TypeScript", language: "typescript", name: "tslab" } },
  cells: [
    { id: "empty", cell_type: "markdown", metadata: {}, source: "" },
    { id: "lines", cell_type: "markdown", metadata: { tags: ["a"] }, source: "a\nb\r\nc\u2028d\u000be\n\n" },
    { id: "raw", cell_type: "raw", metadata: {}, source: 'ü 😀 \u007f "quoted" \\ \t' },
    {
      id: "attached",
      cell_type: "markdown",
      metadata: {},
      source: "![](attachment:x.png)",
      attachments: { "x.png": { "image/png": "iVBORw0KGgo=\n" } },
    },
    {
      id: "code",
      cell_type: "code",
      execution_count: 3,
      metadata: { trusted: true, collapsed: false },
      source: "const x = 1;\nx",
      outputs: [
        { output_type: "stream", name: "stdout", text: "one\ntwo" },
        {
          output_type: "display_data",
          metadata: {},
          data: { "text/plain": "a\nb", "image/svg+xml": "<svg>\n</svg>", "image/png": "iVBO\nRw0K" },
        },
        {
          output_type: "execute_result",
          execution_count: 3,
          metadata: { "application/vnd.vegalite.v5+json": { width: 1.5 } },
          data: {
            "application/vnd.vegalite.v5+json": { "10": 1, "9": [1, 2.5, -3e7], b: {}, a: [] },
            "application/json": ["x\ny"],
          },
        },
        { output_type: "error", ename: "E", evalue: "v", traceback: ["\u001b[31mE\u001b[39m", "  at x"] },
      ],
    },
  ],
};

test("a notebook gets the same bytes", () => {
  const program = "import json, nbformat, sys; nbformat.write(nbformat.from_dict(json.load(sys.stdin)), sys.stdout)";
  const input = JSON.stringify(difficult);
  const theirs = execFileSync("/usr/bin/python3", ["-X", "utf8", "-c", program], { input, encoding: "utf8" });
  expect(formatNotebook(checkNotebook(difficult))).toBe(theirs);
});
