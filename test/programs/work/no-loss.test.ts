/** The moments at which a learner's text or points could be lost: failed writes, races, updates and imports. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { ExerciseResult } from "../../../app/course/api-types";
import { backUpText, readBackups } from "../../../app/work/backups";
import { DiskStore } from "../../../app/work/disk/disk-store";
import { importLearnerWork } from "../../../app/work/disk/import-work";
import { baseOf, isOnlyRun, mergeFile } from "../../../app/work/disk/update/merge-file";
import { WorkRecord } from "../../../app/work/json-file";
import { plainFile } from "../../../app/work/read-record";
import type { Store } from "../../../app/work/store";
import { MemoryStore } from "../../../app/work/text-store";
import { parseMergeSide, updateChapterCopy } from "../../../app/work/update-chapter-copy";
import { course, id, path, workIn } from "./stores";

const day = (number: number): string => `2020-01-0${number}T10:00:00.000Z`;
const backupsIn = async (store: Store) => (await readBackups(store, path)).map(({ content }) => content);
const storeWithAnswer = (text: string) => new MemoryStore({ [path]: { text, at: day(1) } });

function emptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "distlab-no-loss-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

function chapter(sources: Record<string, string>): string {
  const cells = Object.entries(sources).map(([name, source]) => ({
    id: name,
    cell_type: "code",
    source,
    metadata: {},
    outputs: [],
  }));
  return JSON.stringify({ nbformat: 4, metadata: { distlab: { id: "01-a", title: "A" } }, cells });
}

test("a change that could not be written is saved with the next one", async () => {
  const store = new MemoryStore();
  const record = new WorkRecord(store, plainFile("record.json"), () => {});
  const add = (field: string) => record.change((old) => ({ next: { ...old, [field]: 1 }, result: null }));
  await add("before");
  vi.spyOn(store, "write").mockRejectedValueOnce(Object.assign(new Error("full"), { code: "ENOSPC" }));
  await add("during");
  expect(await record.read()).toHaveProperty("during");
  await add("after");
  expect(Object.keys(await record.read())).toEqual(["before", "during", "after"]);
});

test("two backups of the same millisecond are both kept", async () => {
  const store = new MemoryStore();
  await backUpText(store, path, "one", day(1));
  await backUpText(store, path, "two", day(1));
  expect(await backupsIn(store)).toEqual(["two", "one"]);
});

describe("text that an editor saves at the last moment", () => {
  function racingStore(): Store {
    const store = storeWithAnswer("old");
    const write = store.write.bind(store);
    vi.spyOn(store, "write").mockImplementationOnce(async (...args) => {
      await write(path, "from the editor");
      await write(...args);
    });
    return store;
  }

  test("is not overwritten by the page", async () => {
    const store = racingStore();
    const { file } = await workIn(store).answers.save(id, "from the page", store.versionOf("old"));
    expect(file.content).toBe("from the editor");
  });

  test("is backed up by a reset", async () => {
    const store = racingStore();
    await workIn(store).answers.reset(id);
    expect(await backupsIn(store)).toContain("from the editor");
  });
});

describe("after a check that earned 2 points", () => {
  async function checkAgain(outcome: Partial<ExerciseResult>) {
    const store = storeWithAnswer("!!");
    const first = await workIn(store).attempts.check(id);
    const stages = outcome.form === "lab" && { form: "lab" as const, stages: [{ title: "One", hints: [] }] };
    const metadata = async () => ({ ...(await course().metadata()), ...stages });
    const { attempts } = workIn(store, {
      ...course(),
      metadata,
      check: async () => ({ ...first, ...outcome }) as ExerciseResult,
    });
    await attempts.check(id);
    return { store, record: (await attempts.all())[id]! };
  }

  test.each<[string, Partial<ExerciseResult>, number]>([
    ["a worse answer lowers the score", { score: 1 }, 1],
    ["a timeout does not lower the score", { score: 1, unjudged: true }, 2],
    [
      "the first runs earn no points",
      { form: "lab", score: 4, isQuick: true, stages: [{ title: "One", passed: true }] },
      2,
    ],
  ])("%s", async (_claim, outcome, score) => {
    const { record } = await checkAgain(outcome);
    expect(record.score).toBe(score);
    expect(record.best).toBe(2);
  });

  test("a check with stages backs up the answer", async () => {
    const { store } = await checkAgain({ form: "lab", stages: [{ title: "One", passed: true }] });
    expect(await backupsIn(store)).toEqual(["!!"]);
  });
});

describe("a chapter's copy", () => {
  const original = { a: "1;", b: "2;", c: "3;" };

  /** @returns what the update did to the copy, in order */
  async function update(mine: Record<string, string>, version = "new", isCurrent = true): Promise<string[]> {
    const actions: string[] = [];
    const { digests } = parseMergeSide({ text: chapter(original), version: "present" }, encodeURIComponent);
    await updateChapterCopy("01-a.ipynb", {
      readChapter: async () => ({ text: chapter({ ...original, c: "4;" }), version }),
      readCopy: async () => chapter(mine),
      readBase: async () => ({ ...digests, earlier: ["old"] }),
      readReleases: async () => [],
      isCurrent: async () => isCurrent,
      digest: encodeURIComponent,
      write: async () => void actions.push("write"),
      writeBase: async () => {},
      async backUp() {
        actions.push("back up");
        return null;
      },
    });
    return actions;
  }

  test.each<[string, Record<string, string>]>([
    ["edited", { ...original, a: "9;" }],
    ["added", { ...original, d: "9;" }],
    ["deleted", { b: "2;", c: "3;" }],
    ["moved", { b: "2;", a: "1;", c: "3;" }],
  ])("with one %s cell is backed up before an update", async (_how, mine) => {
    expect(await update(mine)).toEqual(["back up", "write"]);
  });

  test("without edits is updated without a backup", async () => {
    expect(await update(original)).toEqual(["write"]);
  });

  test("goes back to an earlier version only if the course has gone back", async () => {
    expect(await update(original, "old", false)).toEqual([]);
    expect(await update(original, "old", true)).toEqual(["write"]);
  });

  test("with one edited cell does not count as only run", () => {
    const base = Buffer.from(chapter(original));
    const change = { path: "notebooks/01-a.ipynb", base: baseOf(base), content: null, mode: undefined };
    expect(isOnlyRun(change, base)).toBe(true);
    expect(isOnlyRun(change, Buffer.from(chapter({ ...original, a: "9;" })))).toBe(false);
  });
});

test.each([
  ["leaves an answer alone", path, false, "1\n2\nnew\n", undefined],
  ["merges a partner's lines into an answer", path, true, "1\n2\nnew\n", "mine\n2\nnew\n"],
  ["leaves conflicting notes alone", "notes.md", false, "new\n2\n3\n", undefined],
  ["replaces a conflicting program by the course's", "lib/a.ts", false, "new\n2\n3\n", "new\n2\n3\n"],
  ["does not replace a conflicting program by a partner's", "lib/a.ts", true, "new\n2\n3\n", undefined],
])("an update %s", async (_claim, file, isShared, theirs, expected) => {
  const change = {
    path: file,
    base: baseOf(Buffer.from("1\n2\n3\n")),
    content: Buffer.from(theirs),
    mode: undefined,
    isShared,
  };
  const merged = await mergeFile(change, Buffer.from("mine\n2\n3\n"), emptyFolder());
  expect(merged?.content?.toString()).toBe(expected);
});

test("of several imported answers, the one that was edited last counts, and the others are backed up", async () => {
  const folders = { course: emptyFolder(), learner: emptyFolder() };
  for (const number of [1, 3, 2]) {
    const other = emptyFolder();
    await new DiskStore({ course: other, learner: other }).write(path, `day ${number}`, day(number));
    await importLearnerWork(other, folders);
  }
  const store = new DiskStore(folders);
  expect((await store.read(path))?.text).toBe("day 3");
  expect((await backupsIn(store)).toSorted()).toEqual(["day 1", "day 2"]);
});
