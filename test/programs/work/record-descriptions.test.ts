/** What follows from a record's description: damage is ignored, unknown fields stay, and reading migrates without writing. */
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test, vi } from "vitest";
import { progress } from "../../../app/course/records/progress";
import { courseMapWithProgress, type ChapterMetadata } from "../../../app/work/course-map";
import { mergeRecords } from "../../../app/work/merge-records";
import { parseRecord } from "../../../app/work/read-record";
import { learnersFiles } from "../../../app/work/record-files";
import { attemptsPath, progressPath } from "../../../app/work/record-paths";
import { MemoryStore } from "../../../app/work/text-store";
import { id, workIn } from "./stores";

const day = (number: number): string => `2026-12-0${number}T10:00:00.000Z`;

function learnerWith(records: { readonly [path: string]: unknown }) {
  const files = Object.entries(records).map(([path, value]) => [path, { text: JSON.stringify(value), at: day(1) }]);
  const store = new MemoryStore(Object.fromEntries(files));
  const stored = async (path: string) => JSON.parse((await store.read(path))!.text);
  return { store, stored, ...workIn(store) };
}

test("a damaged field is reported and ignored, and its neighbours count", async () => {
  const chapters = { a: { openedAt: day(1), cell: 3, ran: ["x", null] }, b: { cell: "y" } };
  const { records } = learnerWith({ [progressPath]: { chapters } });
  expect((await records.progress()).chapters).toEqual({
    a: { openedAt: day(1), readAt: day(1), lastAt: "", cell: null, ran: ["x"] },
  });
  expect(await records.warnings()).toEqual([
    `${progressPath} cannot be read completely: chapters > a > cell is 3; it must be an id. This value and 2 more will not count.`,
  ]);
});

test("a damaged entry stays in its file while another is changed", async () => {
  const { attempts, stored } = learnerWith({ [attemptsPath]: { other: { best: "3" } } });
  await attempts.hint(id);
  expect(await stored(attemptsPath)).toMatchObject({ other: { best: "3" }, [id]: { openHints: { exercise: [1] } } });
});

test("the fields of a later release outlast a change and an import", async () => {
  const later = {
    [progressPath]: { chapters: { a: { openedAt: day(1), note: "mine" } }, goal: { minutes: 30 } },
    [attemptsPath]: { [id]: { best: 1, rating: 5 } },
  };
  const from = learnerWith(later);
  await from.records.changeProgress("a", { cell: "x" });
  await from.records.mergeProgress({ tour: { current: null, done: [], at: day(2) } });
  await from.attempts.hint(id);
  const to = learnerWith({ [progressPath]: { chapters: { a: { openedAt: day(2) } } }, [attemptsPath]: { [id]: {} } });
  await mergeRecords(from.store, to.store, new Set());
  for (const [path, value] of Object.entries(later)) expect(await to.stored(path)).toMatchObject(value);
});

test("a change counts, even if the stored time is from a clock that is ahead", async () => {
  const future = "2999-01-01T00:00:00.000Z";
  const chapters = { a: { openedAt: future, lastAt: future, cell: "x" } };
  const { records } = learnerWith({ [progressPath]: { chapters, leftOff: { chapter: "a", cell: "x", at: future } } });
  await records.changeProgress("a", { cell: null });
  expect(await records.progress()).toMatchObject({ chapters: { a: { cell: null } }, leftOff: { cell: null } });
});

test("of two tours, the newer gives the step, and both give the finished ones", () => {
  const early = { chapters: {}, leftOff: null, tour: { current: "b", done: ["a"], at: day(1) } };
  const late = { ...early, tour: { current: null, done: ["c"], at: day(2) } };
  for (const { tour } of [progress.withChange(early, late), progress.withChange(late, early)])
    expect({ ...tour, done: tour!.done.toSorted() }).toEqual({ current: null, done: ["a", "c"], at: day(2) });
});

test("hints that an open tab of 0.13.0 has counted are added to the open ones", async () => {
  const { attempts } = learnerWith({ [attemptsPath]: { [id]: { openHints: { exercise: [2] }, hintsShown: 1 } } });
  expect((await attempts.state(id)).hints).toEqual(["Look again.", "Look."]);
});

const formats = join(import.meta.dirname, "../../formats");

test.each(globSync("*/*/.distlab/exercises.json", { cwd: formats }).map((path) => join(path, "..")))(
  "the records in %s are undamaged, are read without a write, and are migrated twice as once",
  async (folder) => {
    const names = globSync("*.json", { cwd: join(formats, folder) });
    const samples = Object.fromEntries(
      learnersFiles
        .filter(({ path }) => names.includes(basename(path)))
        .map(({ path }) => [path, JSON.parse(readFileSync(join(formats, folder, basename(path)), "utf8"))]),
    );
    for (const file of learnersFiles) {
      const once = parseRecord(file, samples[file.path] ?? {});
      expect([once.damages, parseRecord(file, once.fields)]).toEqual([[], once]);
    }
    const { store, answers, attempts, records } = learnerWith(samples);
    const write = vi.spyOn(store, "writeAll");
    const map = await courseMapWithProgress({ title: "" }, [], { answers, records, scores: await attempts.all() });
    expect([map.warnings, write.mock.calls]).toEqual([undefined, []]);
    expect(JSON.stringify(await records.progress())).not.toContain("finished");
  },
);

test("a field that progress does not describe stays out of the course map", async () => {
  const foreign = { title: "Mine", homepage: "https://example.com/", weeks: 3, warnings: 4 };
  const { answers, records } = learnerWith({ [progressPath]: { ...foreign, route: { id: "raft", at: day(1) } } });
  expect(await courseMapWithProgress({ title: "The course" }, [], { answers, records, scores: {} })).toEqual({
    title: "The course",
    chapters: [],
    leftOff: null,
    route: { id: "raft", at: day(1) },
  });
});

test.each(["constructor", "__proto__"])("a notebook named %s has progress like any other", async (name) => {
  const { answers, records } = learnerWith({});
  const notebook = { id: name, exercises: [], questions: [] } as unknown as ChapterMetadata;
  const map = () => courseMapWithProgress({ title: "" }, [notebook], { answers, records, scores: {} });
  expect((await map()).chapters[0]!.progress).toBeNull();
  await records.changeProgress(name, { ran: ["x"] });
  expect([(await map()).chapters[0]!.progress?.ran, await records.warnings()]).toEqual([["x"], []]);
});

test.each([{ ladder: {} }, { ladder: { steps: [null] } }, { stages: 3 }, { stages: undefined }])(
  "a stored result with %j is reported and ignored, and all points count",
  async (damage) => {
    const result = { form: "repair", passed: true, checks: [], problems: [], stages: [], ...damage };
    const { attempts, records } = learnerWith({
      [attemptsPath]: { other: { best: 3, last: { at: day(1), version: "", result } }, [id]: { best: 1 } },
    });
    expect(await attempts.all()).toMatchObject({ other: { best: 3, last: null }, [id]: { best: 1 } });
    expect(await records.warnings()).toEqual([expect.stringContaining("other > last > result > ")]);
  },
);
