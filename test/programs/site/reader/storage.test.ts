/** What a reader writes stays in the browser, whatever other tabs write, and the reader is told where it may not. */
import { parseHTML } from "linkedom";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { newReader, publish } from "./browser";
import { keepFiles } from "./databases";

beforeEach(() => {
  publish({ "course.json": { map: { chapters: [] }, chapters: [] } });
});
afterEach(() => vi.unstubAllGlobals());

test("changes that two tabs make at the same time are all kept", async () => {
  keepFiles();
  const tabs = [await newReader(), await newReader()];
  const changes = ["one", "two", "three", "four"].map((cell, at) =>
    tabs[at % 2]!.changeProgress("05-two-generals", { ran: [cell] }),
  );
  await Promise.all(changes);
  const { text } = (await tabs[0]!.store.read(".distlab/progress.json"))!;
  expect(JSON.parse(text).chapters["05-two-generals"].ran.toSorted()).toEqual(["four", "one", "three", "two"]);
});

test("backups that the first sites kept in one record are shown, and opening the site writes nothing", async () => {
  const id = "05-two-generals/find-disagreement";
  publish({ "notebooks/05-two-generals.exercises.json": { [id]: { stub: "stub" } } });
  keepFiles();
  const backups = ["second", "first"].map((content) => ({ at: "2026-01-01T00:00:00.000Z", content }));
  const { store } = await newReader();
  await store.write(".distlab/kept-answers.json", JSON.stringify({ [id]: backups }));
  const reader = await newReader();
  expect((await reader.answerBackups(id)).map(({ content }) => content).toSorted()).toEqual(["first", "second"]);
  expect(await store.list("")).toEqual([".distlab/kept-answers.json"]);
});

/** A browser that keeps files for good when it is asked to, or not even then. */
function storageThat(agrees: boolean) {
  let isPersisted = false;
  return { persisted: async () => isPersisted, persist: async () => (isPersisted = agrees) };
}

const work = JSON.stringify({ distlabWork: 1, files: {} });

test.each([
  ["saves something", ({ predict }) => predict("a", { answer: "x", confidence: 1 })],
  ["loads a file", ({ importWorkText }) => importWorkText(work)],
] satisfies [string, (reader: Awaited<ReturnType<typeof newReader>>) => Promise<unknown>][])(
  "the browser is asked to keep the work when the reader %s",
  async (_what, act) => {
    keepFiles({ storage: storageThat(true) });
    const reader = await newReader();
    expect(await reader.storageLifetime()).toBe("space");
    await act(reader);
    await expect.poll(reader.storageLifetime).toBe("good");
  },
);

test("the warning stays where the browser does not agree, or cannot be asked", async () => {
  for (const storage of [storageThat(false), undefined]) {
    keepFiles(storage === undefined ? {} : { storage });
    const reader = await newReader();
    await reader.importWorkText(work);
    expect(await reader.storageLifetime()).toBe("space");
  }
});

test("a browser that deletes what is not visited for a week is known, until it keeps the work for good", async () => {
  keepFiles({ storage: storageThat(true), vendor: "Apple Computer, Inc." });
  const reader = await newReader();
  expect(await reader.storageLifetime()).toBe("week");
  await reader.importWorkText(work);
  await expect.poll(reader.storageLifetime).toBe("good");
});

test("the reader is reminded of what was written since the work was saved as a file, and not of what was read", async () => {
  keepFiles();
  const reader = await newReader();
  await reader.changeProgress("05-two-generals", { ran: ["one"] });
  expect(await reader.hasUnexportedWork()).toBe(false);
  await reader.predict("a", { answer: "x", confidence: 1 });
  expect(await reader.hasUnexportedWork()).toBe(true);
  await reader.recordExport();
  expect(await reader.hasUnexportedWork()).toBe(false);
  // What comes from a file is in a file.
  const file = { distlabWork: 1, files: { "notebooks/mine.ipynb": { text: "{}", at: "2026-01-01T00:00:00.000Z" } } };
  expect((await reader.importWorkText(JSON.stringify(file))).count).toBe(1);
  expect(await reader.hasUnexportedWork()).toBe(false);
});

test("an answer for which there is no space is not called saved, and the reason can be told", async () => {
  let isFull = false;
  keepFiles({ isFull: () => isFull });
  const id = "05-two-generals/find-disagreement";
  publish({ "notebooks/05-two-generals.exercises.json": { [id]: { stub: "stub", form: "plain", hints: ["Look."] } } });
  const { loadExercise, openHint, saveExercise } = await newReader();
  const { hasUnsavedRecords } = await import("../../../../app/page/state/saving/unsaved-records");
  const { version } = await loadExercise(id);
  isFull = true;
  await expect(saveExercise(id, "mine", version)).rejects.toThrow("this browser has no space left");
  expect(hasUnsavedRecords.value).toBe(false);
  expect((await openHint(id))?.hints).toEqual(["Look."]);
  expect(hasUnsavedRecords.value).toBe(true);
  isFull = false;
  expect(await loadExercise(id)).toMatchObject({ content: "stub", version });
  expect(await saveExercise(id, "mine", version)).toMatchObject({ kind: "saved" });
});

test("a browser that keeps no files is known", async () => {
  expect(await (await newReader()).storageLifetime()).toBe("tab");
});

test("without a connection the reader is told so, and the next try works", async () => {
  const { loadMap } = await newReader();
  const online = fetch;
  vi.stubGlobal("fetch", () => Promise.reject(new TypeError("Failed to fetch")));
  await expect(loadMap()).rejects.toThrow("there is no connection");
  vi.stubGlobal("fetch", async () => ({ ok: true, text: () => Promise.reject(new TypeError("network error")) }));
  await expect(loadMap()).rejects.toThrow("there is no connection");
  vi.stubGlobal("fetch", online);
  await expect(loadMap()).resolves.toHaveProperty("chapters");
});

test("what the page keeps beside the files is a named site's own, and stays where it was without a name", async () => {
  const keyWith = async (dataset: object) => {
    vi.resetModules();
    vi.stubGlobal("document", { querySelector: () => ({ dataset }) });
    return (await import("../../../../app/page/state/storage/namespaced-key")).namespacedKey("draft:");
  };
  expect([await keyWith({}), await keyWith({ name: "spring" })]).toEqual(["distlab:draft:", "distlab-spring:draft:"]);
});

test("a named site has a database of its own", async () => {
  keepFiles();
  const open = vi.spyOn(indexedDB, "open");
  await newReader();
  expect(open.mock.calls).toEqual([["distlab:test", 1]]);
});

test("a file that the host refuses, or that the browser does not load while it is online, is named", async () => {
  const { loadMap } = await newReader();
  vi.stubGlobal("fetch", async () => new Response("", { status: 503 }));
  await expect(loadMap()).rejects.toThrow("parts/course.json could not be loaded (status 503); reload the page");
  vi.stubGlobal("fetch", async (_: URL, { method }: RequestInit) =>
    method === "HEAD" ? new Response() : Promise.reject(new TypeError("Failed to fetch")),
  );
  await expect(loadMap()).rejects.toThrow("the browser did not load parts/course.json. An extension");
});

test("a banner shows from ten seconds without an answer of the storage, until the last request has ended", async () => {
  const { reportingStall } = await import("../../../../app/page/client/site/stalled-storage");
  const { document } = parseHTML("<html><body></body></html>");
  vi.stubGlobal("document", document);
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  for (const seconds of [1, 11, 12]) void reportingStall(new Promise((resolve) => setTimeout(resolve, 1000 * seconds)));
  const shown: number[] = [];
  for (let second = 1; second < 20; second += 1) {
    await vi.advanceTimersByTimeAsync(1000);
    if (document.body.textContent!.includes("has not answered for 10 seconds")) shown.push(second);
  }
  expect(shown).toEqual([10, 11]);
});
