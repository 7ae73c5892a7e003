/** News that a notebook brings are told once and leave nothing behind. */
import { expect, test } from "vitest";
import { takeNotebookNotice, withNotebookNotice } from "../../../app/notebook/notice";

const notebook = { cells: [], metadata: { distlab: { id: "05-x" }, kernelspec: {} }, formatMinor: 5 };

test("news come out as they went in, and the notebook is then what it was", () => {
  expect(takeNotebookNotice(withNotebookNotice(notebook, "It is newer."))).toEqual({ notebook, news: "It is newer." });
});

test("a notebook without news stays the same object, so that nothing is saved", () => {
  expect(takeNotebookNotice(notebook).notebook).toBe(notebook);
});
