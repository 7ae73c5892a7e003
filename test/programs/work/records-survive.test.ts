/** A record loses no entry to a second process, a full disk or a damaged file. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { DiskStore } from "../../../app/work/disk/disk-store";
import { digest } from "../../../app/work/disk/files";
import { WorkRecord } from "../../../app/work/json-file";
import { plainFile } from "../../../app/work/read-record";
import { attemptsPath } from "../../../app/work/record-paths";

function learnersFolder() {
  const learner = mkdtempSync(join(tmpdir(), "distlab-records-"));
  onTestFinished(() => rmSync(learner, { recursive: true }));
  /** A record as another process has it: with no lock in common but the file system's. */
  function open() {
    const [warn, onSaveError] = [vi.fn<() => void>(), vi.fn<() => void>()];
    const store = new DiskStore({ course: learner, learner, warn });
    store.withLock = (change) => change();
    const record = new WorkRecord(store, { ...plainFile(attemptsPath), hasLastGoodCopy: true }, onSaveError);
    const earn = (id: string, best: number) =>
      record.change((old) => ({ next: { ...old, [id]: { best } }, result: null }));
    return { store, record, earn, warn, onSaveError };
  }
  return { folder: join(learner, ".distlab"), open };
}

test("of eight processes that write at once, each keeps its entry", async () => {
  const { open } = learnersFolder();
  const ids = [..."abcdefgh"];
  await Promise.all(ids.map((id) => open().earn(id, 1)));
  expect(Object.keys(await open().record.read()).toSorted()).toEqual(ids);
});

test("the lock of a killed process is taken over", async () => {
  const { folder, open } = learnersFolder();
  await open().earn("a", 1);
  const lock = join(folder, `.distlab-${digest("exercises.json").slice(0, 12)}.tmp`);
  writeFileSync(lock, "");
  utimesSync(lock, 0, 0);
  await open().earn("b", 1);
  expect(readdirSync(folder).filter((name) => name.endsWith(".tmp"))).toEqual([]);
});

test("a failed write is reported and made up for, but replaces no newer points", async () => {
  const { open } = learnersFolder();
  const [server, terminal] = [open(), open()];
  const write = vi.spyOn(server.store, "write").mockRejectedValue(Object.assign(new Error("full"), { code: "ENOSPC" }));
  await server.earn("both", 3);
  await server.earn("server", 4);
  expect(server.onSaveError).toHaveBeenCalledWith(attemptsPath, "ENOSPC");
  write.mockRestore();
  await terminal.earn("both", 11);
  await terminal.earn("terminal", 5);
  await server.earn("later", 6);
  expect(await terminal.record.read()).toEqual({
    both: { best: 11 },
    server: { best: 4 },
    terminal: { best: 5 },
    later: { best: 6 },
  });
});

test("a damaged record falls back to its last good copy, and is backed up before it is replaced", async () => {
  const { folder, open } = learnersFolder();
  const { record, earn, warn } = open();
  await earn("first", 11);
  const path = join(folder, "exercises.json");
  const damaged = readFileSync(path, "utf8").trimEnd().slice(0, -1);
  writeFileSync(path, damaged);
  expect(await record.read()).toEqual({ first: { best: 11 } });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("Its last good copy is used."));
  await earn("second", 2);
  expect(JSON.parse(readFileSync(path, "utf8"))).toEqual({ first: { best: 11 }, second: { best: 2 } });
  const backup = readdirSync(folder).find((name) => name.includes(".unreadable-"))!;
  expect(readFileSync(join(folder, backup), "utf8")).toBe(damaged);
});
