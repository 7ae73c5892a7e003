// The routes for notebooks: no save loses anything.
import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { formatNotebook, parseNotebook } from "../../../app/notebook/nbformat";
import { digest, withPathLock, removeTemporaryFiles, writeAtomically } from "../../../app/work/disk/files";
import type { NotebookModel } from "../../../app/work/work-api";
import type { CourseServer } from "../../../app/server/main";
import { needs } from "../../support/needs";
import { ask, chapter, makeCourse, serve } from "./sample-course";
import type { Course } from "./sample-course";

const path = "notebooks/05-two-generals.ipynb";
let course: Course;
let server: CourseServer;

beforeEach(async () => {
  course = makeCourse();
  server = await serve(course);
});
afterEach(async () => {
  await server.close();
  course.remove();
});

const onDisk = (name = path): string => readFileSync(course.path(name), "utf8");
const read = (name: string): ReturnType<typeof ask> => ask(server, "GET", `/api/contents/${name}`);
const get = async (): Promise<NotebookModel> => (await read(path)).json as NotebookModel;
const remove = (): ReturnType<typeof ask> => ask(server, "DELETE", `/api/contents/${path}`);
const edited = { ...chapter, cells: [...chapter.cells, { ...chapter.cells[1]!, id: "added", source: "2 + 2\n" }] };
const save = (base: unknown, content: unknown = edited): ReturnType<typeof ask> =>
  ask(server, "PUT", `/api/contents/${path}`, { content, distlab_base: base });

/** Lists in lists. */
function nested(depth: number): object {
  let value: object = [];
  for (let level = 0; level < depth; level += 1) value = [value];
  return { value };
}

describe("reading", () => {
  it("gives a notebook with its texts joined, its hash and its date", async () => {
    const last_modified = statSync(course.path(path)).mtime.toISOString();
    expect(await get()).toEqual({ content: chapter, hash: digest(onDisk()), last_modified });
  });

  it("gives a version without content when that is asked for", async () => {
    expect((await read(`${path}?content=0`)).json).toMatchObject({ content: null, hash: digest(onDisk()) });
  });

  it.each([
    ["notebooks/torn.ipynb", '{"cells": [', /torn.ipynb" cannot be read. This is not a notebook/],
    ["notebooks/old.ipynb", '{"nbformat": 3, "worksheets": []}', /nbformat is 3/],
    ["notebooks/note.txt", "{}", /not the relative path of an .ipynb file/],
    ["notebooks/none.ipynb", null, /There is no "notebooks\/none.ipynb"/],
  ])("says what is wrong with %s", async (name, text, message) => {
    if (text !== null) course.write(name, text);
    expect((await read(name)).json).toMatchObject({ message: expect.stringMatching(message) });
  });

  it("does not wait for ever at a file that is a pipe", needs("mkfifo", process.platform !== "win32"), async () => {
    execFileSync("mkfifo", [course.path("notebooks/pipe.ipynb")]);
    expect((await read("notebooks/pipe.ipynb")).status).toBe(404);
    expect((await ask(server, "GET", "/files/notebooks/pipe.ipynb")).status).toBe(404);
  });
});

describe("saving", () => {
  it("writes what Jupyter's format says, and reading it back gives the same", async () => {
    expect((await save(undefined)).json).toMatchObject({ content: null, hash: digest(formatNotebook(edited)) });
    expect(onDisk()).toBe(formatNotebook(edited));
    expect((await get()).content).toEqual(edited);
  });

  it("of an unchanged notebook changes no byte", async () => {
    const before = onDisk();
    expect((await save(undefined, (await get()).content)).status).toBe(200);
    expect(onDisk()).toBe(before);
  });

  it.each([
    [{ content: { cells: [] } }, /nbformat is null/],
    [{ content: { ...chapter, cells: [{}] } }, /cell 1 has an unknown cell_type/],
    [{ content: { ...chapter, cells: [chapter.cells[0], chapter.cells[0]] } }, /cell 2 has the id "title"/],
    [{ content: chapter, distlab_base: 1 }, /must be a hash or null/],
    [{}, /not a notebook/],
    [[], /body must be a JSON object/],
  ])("refuses %j and keeps the old file", async (body, message) => {
    const before = onDisk();
    const answer = await ask(server, "PUT", `/api/contents/${path}`, body);
    expect(answer.status).toBe(400);
    expect((answer.json as { message: string }).message).toMatch(message);
    expect(onDisk()).toBe(before);
  });

  it("refuses what is nested too deep to be read again, however it is sent", async () => {
    expect((await save(undefined, { ...chapter, metadata: nested(3000) })).text).toContain("500 deep");
    const deep = `${"[".repeat(10_000)}${"]".repeat(10_000)}`;
    const text = JSON.stringify({ content: chapter });
    const url = `http://127.0.0.1:${server.port}/api/contents/${path}`;
    const headers = { Authorization: `token ${server.token}` };
    const body = text.replace('"cells":[', `"x":${deep},"cells":[`);
    expect((await fetch(url, { method: "PUT", headers, body })).status).toBe(400);
  });

  it("refuses a body that is not JSON, and one that is too long, and keeps the old file", async () => {
    const before = onDisk();
    const url = `http://127.0.0.1:${server.port}/api/contents/${path}`;
    const headers = { Authorization: `token ${server.token}` };
    expect((await fetch(url, { method: "PUT", headers, body: '{"type": "note' })).status).toBe(400);
    const long = "x".repeat(65 * 1024 * 1024);
    expect((await fetch(url, { method: "PUT", headers, body: long }).catch(() => ({ status: 413 }))).status).toBe(413);
    expect(onDisk()).toBe(before);
  });
});

describe("two writers", () => {
  it("the second save, based on what the first has replaced, is refused and loses nothing", async () => {
    const { hash } = await get();
    expect((await save(hash)).status).toBe(200);
    const second = await save(hash, { ...chapter, cells: [] });
    expect(second.status).toBe(409);
    expect(second.json).toMatchObject({ reason: "conflict" });
    expect(parseNotebook(onDisk())).toEqual(edited);
  });

  it("each save's answer is the next save's base", async () => {
    const first = (await save((await get()).hash)).json as NotebookModel;
    expect((await save(first.hash, chapter)).status).toBe(200);
  });

  it("an editor beside the page counts as a writer", async () => {
    const { hash } = await get();
    course.write(path, formatNotebook({ ...chapter, cells: [] }));
    expect((await save(hash)).status).toBe(409);
    expect(parseNotebook(onDisk()).cells).toEqual([]);
  });

  it("a file that was deleted meanwhile is not quietly made again, unless that is asked for", async () => {
    const { hash } = await get();
    await remove();
    expect((await save(hash)).status).toBe(409);
    expect(existsSync(course.path(path))).toBe(false);
    expect((await save(null)).status).toBe(200);
    expect((await save(null)).status).toBe(409);
  });

  it("of twenty saves at once from the same base exactly one wins", async () => {
    const { hash } = await get();
    const answers = await Promise.all(
      Array.from({ length: 20 }, (_, n) => save(hash, { ...chapter, metadata: { n } })),
    );
    expect(answers.filter(({ status }) => status === 200)).toHaveLength(1);
    expect(answers.filter(({ status }) => status === 409)).toHaveLength(19);
    const winner = answers.findIndex(({ status }) => status === 200);
    expect(parseNotebook(onDisk()).metadata).toEqual({ n: winner });
  });
});

describe("an atomic write", () => {
  it("keeps the file's mode, and leaves nothing else behind", async () => {
    chmodSync(course.path(path), 0o640);
    await save(undefined);
    expect(statSync(course.path(path)).mode & 0o777).toBe(0o640);
    expect(readdirSync(course.path("notebooks"))).toEqual(["02-eight-fallacies.ipynb", "05-two-generals.ipynb"]);
  });

  it("that is called off at the last moment leaves the old file as it was", async () => {
    const before = onDisk();
    const refuse = (): Promise<void> => Promise.reject(new Error("changed"));
    await expect(writeAtomically(course.path(path), "new", refuse)).rejects.toThrow("changed");
    expect(onDisk()).toBe(before);
    expect(readdirSync(course.path("notebooks"))).toHaveLength(2);
  });

  it("never shows a reader half of a file", async () => {
    const texts = ["a", "b"].map((letter) => letter.repeat(300_000));
    const file = course.path("notebooks/big.txt");
    await writeAtomically(file, texts[0]!);
    const lengths = new Set<number>();
    const timer = setInterval(() => lengths.add(readFileSync(file, "utf8").length), 0);
    for (let turn = 0; turn < 20; turn += 1) await writeAtomically(file, texts[turn % 2]!);
    clearInterval(timer);
    expect([...lengths]).toEqual([300_000]);
  });

  it("that a killed server left half-done is swept away, and nothing else is", async () => {
    course.write("notebooks/.distlab-0123456789ab.tmp", "half");
    course.write("exercises/05-two-generals/.distlab-0123456789ab.tmp", "half");
    course.write("notebooks/.distlab-mine.tmp", "mine");
    await removeTemporaryFiles(course.path("notebooks"));
    await removeTemporaryFiles(course.path("exercises"));
    expect(readdirSync(course.path("notebooks")).filter((name) => name.startsWith("."))).toEqual([".distlab-mine.tmp"]);
    expect(readdirSync(course.path("exercises/05-two-generals"))).toEqual(["find-disagreement.ts"]);
  });

  it("waits for the one before it, also when that fails", async () => {
    const order: string[] = [];
    const first = withPathLock("x", async () => {
      await new Promise((resolve) => setTimeout(resolve, 20));
      order.push("first");
      throw new Error("failed");
    });
    const second = withPathLock("x", async () => order.push("second"));
    await expect(first).rejects.toThrow("failed");
    await second;
    expect(order).toEqual(["first", "second"]);
  });
});

describe("deleting", () => {
  it("a deleted file is put aside", async () => {
    const before = onDisk();
    await remove();
    const kept = readdirSync(course.path(".distlab/kept/notebooks"));
    expect(kept).toHaveLength(1);
    expect(onDisk(`.distlab/kept/notebooks/${kept[0]}`)).toBe(before);
  });
});
