// What the page saves of a chapter goes to the learner's copy; the course's file stays as it is, and its newer version
// comes to the reader without taking anything away.
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { formatNotebook } from "../../../app/notebook/nbformat";
import type { Notebook } from "../../../app/notebook/nbformat";
import type { CourseServer } from "../../../app/server/main";
import { ask, chapter, makeCourse, serve } from "./sample-course";
import type { Answer, Course } from "./sample-course";

const name = "05-two-generals.ipynb";
const path = `notebooks/${name}`;
const code = (id: string, source: string, text = ""): Notebook["cells"][number] => ({
  id,
  cell_type: "code",
  metadata: {},
  source,
  execution_count: text === "" ? null : 1,
  outputs: text === "" ? [] : [{ output_type: "stream", name: "stdout", text }],
});
const about = { ...(chapter.metadata["distlab"] as object), id: "05-two-generals" };
const made = (...cells: Notebook["cells"]): Notebook => ({ ...chapter, metadata: { distlab: about }, cells });
const first = made(code("one", "1", "1\n"), code("two", "2", "2\n"), code("three", "3", "3\n"));

let course: Course;
let server: CourseServer;
beforeEach(async () => {
  course = makeCourse();
  course.write(path, formatNotebook(first));
  server = await serve(course);
});
afterEach(async () => {
  await server.close();
  course.remove();
});

interface Model {
  readonly content: Notebook;
  readonly hash: string;
}
const get = async (): Promise<Model> =>
  (await ask(server, "GET", `/api/contents/${path}?content=1&hash=1`)).json as Model;
const put = (content: Notebook, base?: string): Promise<Answer> =>
  ask(server, "PUT", `/api/contents/${path}`, { type: "notebook", format: "json", content, distlab_base: base });
const sources = ({ content }: Model): string[] => content.cells.map((cell) => String(cell.source));
const onDisk = (file = path): string => readFileSync(course.path(file), "utf8");

/** What the reader is told about a newer chapter. */
const news = ({ content }: Model): unknown => (content.metadata["distlab"] as { news?: string }).news;

it("a saved chapter is the learner's copy: the course's file keeps each byte, and the page gets what was saved", async () => {
  const before = onDisk();
  const saved = await put(made(code("one", "11", "11\n"), ...first.cells.slice(1)), (await get()).hash);
  expect(saved.status).toBe(200);
  expect(onDisk()).toBe(before);
  expect(sources(await get())).toEqual(["11", "2", "3"]);
  expect(existsSync(course.path(".distlab", path))).toBe(true);
});

it("a notebook of the learner's own is saved in its place", async () => {
  const own = { ...chapter, metadata: {} };
  course.write("notebooks/mine.ipynb", formatNotebook(own));
  const body = { type: "notebook", format: "json", content: { ...own, cells: [] } };
  expect((await ask(server, "PUT", "/api/contents/notebooks/mine.ipynb", body)).status).toBe(200);
  expect(JSON.parse(onDisk("notebooks/mine.ipynb"))).toMatchObject({ cells: [] });
});

it("deleting a chapter brings the course's own back, and keeps what was deleted", async () => {
  await put(made(code("one", "mine")));
  expect((await ask(server, "DELETE", `/api/contents/${path}`)).status).toBe(204);
  expect(sources(await get())).toEqual(["1", "2", "3"]);
});

describe("a newer chapter", () => {
  const second = made(code("one", "1", "1\n"), code("two", "2 + 0", "2\n"), code("four", "4", "4\n"));

  it("replaces one that was only read, without a word", async () => {
    await put((await get()).content);
    course.write(path, formatNotebook(second));
    const model = await get();
    expect([sources(model), news(model)]).toEqual([["1", "2 + 0", "4"], undefined]);
  });

  it("brings its cells, leaves the learner's text and outputs, and says so", async () => {
    await put(made(code("one", "1", "run by me\n"), first.cells[1]!, code("three", "3 + mine", "4\n")));
    course.write(path, formatNotebook(second));
    const model = await get();
    const setApart = expect.stringMatching(/^## Your cells from the earlier version/);
    expect(sources(model)).toEqual(["1", "2 + 0", "4", setApart, "3 + mine"]);
    expect(JSON.stringify(model.content.cells[0])).toContain("run by me");
    expect(news(model)).toMatch(/newer version of this chapter/);
    const kept = /is in (\S+)\.$/.exec(String(news(model)))?.[1] ?? "";
    expect(onDisk(kept)).toContain("3 + mine");
    expect((await get()).hash).toBe(model.hash);
  });

  it("shows a cell that both have changed in both versions", async () => {
    await put(made(first.cells[0]!, code("two", "mine")));
    course.write(path, formatNotebook(second));
    const model = await get();
    expect(sources(model)).toEqual(["1", "mine", "2 + 0", "4"]);
    expect(model.content.cells[2]).toMatchObject({ metadata: { distlab: { otherVersionOf: "two" } } });
    expect(news(model)).toMatch(/One cell was changed by both/);
  });

  it.each([true, false])("is merged by lines (the base has texts: %s)", async (hasSources) => {
    course.write(path, formatNotebook(made(code("one", "1\n2\n3"))));
    await put(made(code("one", "1\n2\nmine")));
    if (!hasSources) {
      const basePath = `.distlab/${path}.base.json`;
      course.write(basePath, JSON.stringify({ ...JSON.parse(onDisk(basePath)), sources: undefined }));
      const releases = [{ chapters: { "05-two-generals": { code: "one:x" } } }];
      course.write(
        "app/course/released-chapters.json",
        JSON.stringify({ releases, cells: { x: { source: "1\n2\n3" } } }),
      );
    }
    course.write(path, formatNotebook(made(code("one", "new\n2\n3"))));
    expect(sources(await get())).toEqual(["new\n2\nmine"]);
  });

  it("waits for a restart if the programs are newer too", async () => {
    await put(made(code("one", "mine"), ...first.cells.slice(1)));
    course.write("lib/package.json", '{ "version": "9.0.0" }');
    expect(sources(await get())).toEqual(["mine", "2", "3"]);
    course.write(path, formatNotebook(second));
    expect(await get()).toMatchObject({ message: expect.stringContaining("start it again") });
    expect(onDisk(`.distlab/${path}`)).not.toContain("2 + 0");
    await server.close();
    server = await serve(course);
    expect(sources(await get())).toEqual(["mine", "2 + 0", "4"]);
  });

  it("has no false conflict after an earlier server recorded a wrong base", async () => {
    await put(first);
    const basePath = `.distlab/${path}.base.json`;
    course.write(basePath, JSON.stringify({ file: JSON.parse(onDisk(basePath)).file, cells: { two: "wrong" } }));
    await get();
    course.write(path, formatNotebook(second));
    expect(sources(await get())).toEqual(["1", "2 + 0", "4"]);
  });

  it("refuses a save that is based on the old one, whether there is a copy or not", async () => {
    const { hash } = await get();
    course.write(path, formatNotebook(second));
    expect((await put(first, hash)).status).toBe(409);
    const saved = (await put(made(code("one", "mine")), (await get()).hash)).json as Model;
    course.write(path, formatNotebook(first));
    expect((await put(second, saved.hash)).status).toBe(409);
  });

  it("is asked about once, also when the update was cut off between its two writes", async () => {
    await put(made(first.cells[0]!, code("two", "mine")));
    const base = onDisk(`.distlab/${path}.base.json`);
    course.write(path, formatNotebook(second));
    const before = sources(await get());
    course.write(`.distlab/${path}.base.json`, base);
    expect(sources(await get())).toEqual(before);
  });
});

describe("with a learner's folder of its own", () => {
  let learner: string;
  beforeEach(async () => {
    await server.close();
    learner = mkdtempSync(join(tmpdir(), "distlab-learner-"));
    server = await serve(course, { learner });
  });
  afterEach(() => rmSync(learner, { recursive: true }));

  it("everything that is written lies there, and the course stays as it is", async () => {
    const before = [onDisk(), onDisk("exercises/05-two-generals/find-disagreement.ts")];
    await put(made(code("one", "mine")));
    const route = "/course/exercises/05-two-generals/find-disagreement";
    const { version } = (await ask(server, "GET", route)).json as { version: string };
    expect((await ask(server, "PUT", route, { content: "// mine\n", base: version })).status).toBe(200);
    expect((await ask(server, "PUT", "/api/contents/notebooks/note.ipynb", { content: chapter })).status).toBe(200);
    await ask(server, "PATCH", "/course/progress/05-two-generals", { ran: ["one"] });
    expect(sources(await get())).toEqual(["mine"]);
    expect([onDisk(), onDisk("exercises/05-two-generals/find-disagreement.ts")]).toEqual(before);
    expect(readFileSync(join(learner, "exercises/05-two-generals/find-disagreement.ts"), "utf8")).toBe("// mine\n");
    expect(existsSync(join(learner, ".distlab/progress.json"))).toBe(true);
    expect(existsSync(course.path(".distlab/progress.json"))).toBe(false);
  });

  it("what only the course has can be opened", async () => {
    expect((await ask(server, "GET", "/files/docs/instructor.md")).status).toBe(200);
  });
});

it("gives the course's text of an edited chapter", async () => {
  await put(made(code("one", "11")), (await get()).hash);
  const notebook = (await ask(server, "GET", "/course/chapters/05-two-generals/text")).json as Notebook;
  expect(notebook.cells.map(({ source }) => [source].flat().join(""))).toEqual(["1", "2", "3"]);
  expect(sources(await get())).toEqual(["11"]);
});
