/** Nothing is downloaded under the store's lock, where a slow network would stop every tab from saving. */
import { afterEach, expect, test, vi } from "vitest";
import { publish } from "./browser";
import { keepFiles } from "./databases";

const id = "05-two-generals/find-disagreement";
const path = "notebooks/05-two-generals.ipynb";
const copyPath = `.distlab/${path}`;

const notebook = (one: string, two: string): object => ({
  nbformat: 4,
  nbformat_minor: 5,
  metadata: {},
  cells: Object.entries({ one, two }).map(([name, source]) => ({
    id: name,
    cell_type: "code",
    source,
    metadata: {},
    outputs: [],
  })),
});

afterEach(() => vi.unstubAllGlobals());

/** A new tab on this version of the site, which has downloaded only the list of files. */
async function openTab(version: string) {
  const files = {
    "course.json": { map: { chapters: [{ id: "05-two-generals", path, exercises: [] }] }, chapters: [] },
    "notebooks/05-two-generals.exercises.json": { [id]: { stub: "stub" } },
    [path]: notebook("old", version),
  };
  publish(files, version);
  const downloads: { readonly name: string; readonly isLocked: boolean }[] = [];
  let isLocked = false;
  const note = (name: string): void => void downloads.push({ name, isLocked });
  vi.doMock("../../../../app/page/client/site/chapters", (load) => (note("chapters.js"), load()));
  vi.doMock("../../../../app/work/merge-chapter", (load) => (note("merge-chapter.js"), load()));
  vi.resetModules();
  const work = await (await import("../../../../app/page/client/site/readers-work")).siteWork();
  const store = await (await import("../../../../app/page/client/site/site")).readersStore();
  const fetchFile = fetch;
  vi.stubGlobal("fetch", (url: URL) => (note(url.pathname), fetchFile(url)));
  const withLock = store.withLock.bind(store);
  store.withLock = (change) =>
    withLock(() => {
      isLocked = true;
      return change().finally(() => (isLocked = false));
    });
  return { ...work, store, downloads };
}

type Tab = Awaited<ReturnType<typeof openTab>>;

async function importFile(name: string, text: string): Promise<void> {
  const { importWorkText } = await import("../../../../app/page/client/site/export-import-work");
  await importWorkText(JSON.stringify({ distlabWork: 1, files: { [name]: { text, at: "2999-01-01T00:00:00.000Z" } } }));
}

const acts: [what: string, hasCopy: boolean, act: (tab: Tab) => Promise<unknown>][] = [
  ["the first save of a chapter", false, (tab) => tab.saveNotebook(path, notebook("mine", "v2"), undefined)],
  ["the update of a copy", true, (tab) => tab.loadNotebook(path, true)],
  ["the save of an answer", false, (tab) => tab.saveExercise(id, "mine", tab.store.versionOf("stub"))],
  ["the import of an answer", false, () => importFile(`exercises/${id}.ts`, "theirs")],
  ["the import of a chapter", true, () => importFile(copyPath, JSON.stringify(notebook("theirs", "v2")))],
];

test.each(acts)("%s downloads what it needs outside the lock", async (_what, hasCopy, act) => {
  keepFiles();
  if (hasCopy) await (await openTab("v1")).saveNotebook(path, notebook("mine", "v1"), undefined);
  const tab = await openTab("v2");
  await act(tab);
  expect(tab.downloads).not.toEqual([]);
  expect(tab.downloads.filter(({ isLocked }) => isLocked)).toEqual([]);
});

test("what another tab saves while a copy is being updated stays", async () => {
  keepFiles();
  await (await openTab("v1")).saveNotebook(path, notebook("mine", "v1"), undefined);
  const tab = await openTab("v2");
  vi.doMock("../../../../app/work/merge-chapter", async (load) => {
    await tab.store.write(copyPath, JSON.stringify(notebook("typed meanwhile", "v1")));
    return load();
  });
  const { cells } = (await tab.loadNotebook(path, true)).content as { cells: { source: string[] }[] };
  expect(cells.map(({ source }) => [source].flat().join(""))).toEqual(["typed meanwhile", "v2"]);
});
