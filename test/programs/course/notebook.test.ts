/** Notebooks as other tools save them: what Jupyter's own nbformat reads is read here too. */
import { expect, test } from "vitest";
import { formatNotebook, parseNotebook } from "../../../app/notebook/nbformat";

const cell = { cell_type: "code", execution_count: null, id: "a", metadata: {}, outputs: [], source: "1" };
const { outputs: _, ...withoutOutputs } = cell;
const { source: _1, ...withoutSource } = cell;
const saved = (cells: readonly object[], more: object = {}): string =>
  JSON.stringify({ cells, metadata: {}, nbformat: 4, nbformat_minor: 5, ...more });

test.each([
  ["two cells of one id", saved([cell, cell, cell]), ["a", "a-2", "a-3"]],
  ["a repaired id that is taken", saved([cell, cell, { ...cell, id: "a-2" }]), ["a", "a-2", "a-2-2"]],
  ["an id with forbidden characters", saved([{ ...cell, id: "my cell/ü" }]), ["my-cell--"]],
  ["an id that is too long", saved([{ ...cell, id: "x".repeat(80) }]), ["x".repeat(64)]],
  ["an id that is no text", saved([{ ...cell, id: null }]), ["cell"]],
  ["missing outputs", saved([withoutOutputs]), ["a"]],
  ["an output without a type", saved([{ ...cell, outputs: [{}] }]), ["a"]],
  ["a missing text", saved([withoutSource]), ["a"]],
  ["an unknown kind of cell", saved([{ ...cell, cell_type: "sql" }]), ["a"]],
  ["no minor version", saved([cell], { nbformat_minor: undefined }), ["a"]],
  ["a byte-order mark", `\ufeff${saved([cell])}`, ["a"]],
])("%s", (_name, text, ids) => {
  const notebook = parseNotebook(text);
  expect(notebook.cells.map(({ id }) => id)).toEqual(ids);
  // Once repaired, it stays as it is.
  expect(parseNotebook(formatNotebook(notebook))).toEqual(notebook);
});

test("what has no cells is no notebook, and an old format is told", () => {
  expect(() => parseNotebook("{}")).toThrow(/not a notebook: its nbformat is null/);
  expect(() => parseNotebook(saved([cell], { nbformat: 3 }))).toThrow(/nbformat is 3/);
  expect(() => parseNotebook(`{"nbformat": 4, "nbformat_minor": 5, "metadata": {}}`)).toThrow(/no list of cells/);
});
