/** Whatever buttons a reader presses, each text that they wrote can still be opened from the page. */
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { readNotebook } from "../../../../app/notebook/notebook";
import { setSource } from "../../../../app/page/model/cell-operations";
import type { ChapterContext, Notice } from "../../../../app/page/state/chapter/chapter-context";
import { assertProperty } from "../../page/state/seeds";
import { newReader, publish } from "./browser";

vi.mock("../../../../app/page/announcer", () => ({ announce() {} }));
vi.mock("../../../../app/page/state/course/course", () => ({ loadCourse: async () => {} }));
vi.mock("../../../../app/page/state/saving/drafts", () => ({
  allDrafts: () => [],
  DraftStore: class {
    write = () => true;
    findOrphans = async () => [];
    clear() {}
    release() {}
  },
}));

const id = "05-two-generals";
const [path, exercise] = [`notebooks/${id}.ipynb`, `${id}/retry`];
const chapterWith = (last: string) => ({
  nbformat: 4,
  nbformat_minor: 5,
  metadata: { distlab: { id } },
  cells: ["# Generals", "one();", "## More", last].map((source, index) =>
    index % 2 === 0
      ? { id: `cell-${index}`, cell_type: "markdown", metadata: {}, source }
      : { id: `cell-${index}`, cell_type: "code", metadata: {}, source, execution_count: null, outputs: [] },
  ),
});

/** The site's storage, and the page's state over it. Nothing runs. */
async function openSite() {
  publish({
    "course.json": { map: { chapters: [{ id, path, exercises: [] }] }, chapters: [] },
    [`notebooks/${id}.exercises.json`]: { [exercise]: { stub: "// stub" } },
    [path]: chapterWith("two();"),
  });
  const deaf = { addEventListener() {}, removeEventListener() {} };
  vi.stubGlobal("window", deaf);
  Object.assign(document, deaf);
  const reader = await newReader();
  vi.doMock("../../../../app/page/client/backend", () => ({ readersWork: async () => reader }));
  const { ChapterDocument } = await import("../../../../app/page/state/chapter/document");
  const { Edits } = await import("../../../../app/page/state/chapter/edits");
  const { Saver } = await import("../../../../app/page/state/saving/saver");
  const { OpenExercise } = await import("../../../../app/page/state/exercises/exercise");
  const { saveRemovedText } = await import("../../../../app/page/state/saving/removed-text");
  const { deleteNotebook } = await import("../../../../app/page/state/course/own-notebooks");
  const restoring = await import("../../../../app/page/state/chapter/restore");

  async function openPage() {
    const cells = new ChapterDocument();
    const actions: NonNullable<Notice["action"]>[] = [];
    const chapter = {
      id,
      document: cells,
      edits: new Edits(id, cells),
      saver: new Saver(path, cells, () => {}),
      runner: { forget() {} },
      notify: (_text: string, action?: Notice["action"]) => void (action && actions.push(action)),
    } as unknown as ChapterContext;
    const answer = new OpenExercise(exercise);
    restoring.lastRestore.value = null;
    await Promise.all([chapter.saver.open(), answer.open()]);
    return {
      chapter,
      answer,
      actions,
      close: () => Promise.all([chapter.saver.close(), answer.close(), saveRemovedText()]),
    };
  }
  return { reader, openPage, deleteNotebook, ...restoring };
}

const step = fc.record({
  act: fc.constantFrom(
    ...(["edit", "edit", "add", "delete", "restore", "undo", "undo key", "delete a notebook"] as const),
    ...(["answer", "answer", "reset", "undo reset", "earlier version", "load", "reload"] as const),
  ),
  pick: fc.nat(11),
});

test("edits, deletions, resets, restores, undos, loads and reloads lose no text", async () => {
  const { reader, openPage, deleteNotebook, restoreOriginal, offerUndo, lastRestore } = await openSite();
  const ownNotebooks = async () => (await reader.loadMap()).chapters.filter(({ own }) => own);
  const property = fc.property(fc.array(step, { minLength: 4, maxLength: 20, size: "max" }), async (steps) => {
    for (const file of await reader.store.list("")) await reader.store.remove(file);
    const written: string[] = [];
    // A reader only ever adds a line, so only a button can remove one.
    const withLine = (text: string): string => `${text}\n${written[written.push(`// line ${written.length}.`) - 1]}`;
    let page = await openPage();
    for (const { act, pick } of steps) {
      const { chapter, answer, actions } = page;
      const { document: cells } = chapter;
      const before = cells.notebook.peek();
      const one = <Item>(items: readonly Item[]): Item | undefined => items[pick % items.length];
      const cell = one(before.cells)!;
      cells.select(cell.id);
      if (act === "edit") cells.change(() => setSource(before, cell.id, withLine(cell.source)));
      if (act === "add") {
        cells.insert("below");
        cells.change((notebook) => setSource(notebook, cells.selected.peek()!, withLine("")));
      }
      if (act === "delete") {
        cells.delete(cell.id);
        offerUndo(chapter, "Deleted.", before, true);
      }
      if (act === "restore") await restoreOriginal(chapter, one(["cell", "section", "chapter"] as const)!, cell.id);
      if (act === "undo") one([...actions.map(({ act: undo }) => undo), () => lastRestore.peek()?.undo()])!();
      if (act === "undo key") cells[one(["undo", "redo"] as const)!]();
      if (act === "answer") answer.edit(withLine(answer.text.peek()));
      if (act === "reset") await answer.reset();
      if (act === "undo reset") await answer.undoReset();
      if (act === "earlier version") await answer.replaceText(one(await reader.answerBackups(exercise))?.content ?? "");
      if (!["load", "reload", "delete a notebook"].includes(act)) continue;
      await page.close();
      const notebook = one((await ownNotebooks()).filter((own) => own.id !== "removed-text"));
      if (act === "delete a notebook" && notebook !== undefined) await deleteNotebook(notebook);
      if (act === "load") {
        const at = `${pick % 2 === 0 ? 2000 : 3000}-01-01T00:00:00.000Z`;
        const files = {
          [`exercises/${exercise}.ts`]: { text: withLine(""), at },
          [`.distlab/${path}`]: { text: JSON.stringify(chapterWith(withLine("two();"))), at },
        };
        await reader.importWorkText(JSON.stringify({ distlabWork: 1, files }));
      }
      page = await openPage();
    }
    await page.close();

    const notebooks = [path, ...(await ownNotebooks()).map((own) => own.path)].map(async (file) =>
      readNotebook((await reader.loadNotebook(file, true)).content).cells.map(({ source }) => source),
    );
    const answers = [await reader.loadExercise(exercise), ...(await reader.answerBackups(exercise))];
    const reachable = [await Promise.all(notebooks), answers.map(({ content }) => content)].flat(2).join("\n");
    expect(written.filter((line) => !reachable.includes(line))).toEqual([]);
  });
  await assertProperty(property);
});
