// What the page needs for code from links: the course's own text, and a place where such code can run.
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { formatNotebook } from "../../../app/notebook/nbformat";
import type { CourseServer } from "../../../app/server/main";
import { ask, chapter, makeCourse, serve } from "./sample-course";
import type { Course } from "./sample-course";

const id = "05-two-generals";
const known = { ...chapter, metadata: { ...chapter.metadata, distlab: { id } } };
let course: Course;
let server: CourseServer;

beforeAll(async () => {
  course = makeCourse();
  course.write(`notebooks/${id}.ipynb`, formatNotebook(known));
  server = await serve(course);
});
afterAll(async () => {
  await server.close();
  course.remove();
});

it("gives the course's text of a chapter, also after the reader has changed it", async () => {
  const content = { ...known, cells: [] };
  await ask(server, "PUT", `/api/contents/notebooks/${id}.ipynb`, { type: "notebook", format: "json", content });
  expect((await ask(server, "GET", `/course/chapters/${id}/text`)).json).toMatchObject({ cells: chapter.cells });
  expect((await ask(server, "GET", `/api/contents/notebooks/${id}.ipynb`)).json).toMatchObject({ content });
});

it.each(["no-chapter/text", "no-chapter/one-file", "..%2F..%2Fpackage/text"])("knows no %s", async (path) => {
  expect((await ask(server, "GET", `/course/chapters/${path}`)).status).toBe(404);
});

it("starts workers in a frame that belongs to no site and reaches no network", async () => {
  const { headers } = await ask(server, "GET", "/course/worker-frame");
  const policy = headers.get("content-security-policy");
  expect(policy).toContain("sandbox allow-scripts; default-src 'none'");
  expect(policy).not.toContain("connect-src");
});

it("hands out the kernel for tabs, and nothing about the exercises", async () => {
  expect((await ask(server, "GET", "/course/tab-kernel/cells.js")).status).toBe(200);
  for (const name of ["solutions.json", "exercises.json", "..%2F.built", "..%2Fserver%2Fmain.js", "none.js"]) {
    expect([name, (await ask(server, "GET", `/course/tab-kernel/${name}`)).status]).toEqual([name, 404]);
  }
});

it("keeps a request for the kernel for tabs waiting while that is being built", async () => {
  const key = Symbol.for("distlab.building");
  const order: string[] = [];
  let finish = (): void => undefined;
  const building = new Promise<void>((resolve) => (finish = resolve));
  const asked = new Promise<void>((resolve) => {
    Object.defineProperty(globalThis, key, { configurable: true, get: () => (resolve(), building) });
  });
  onTestFinished(() => void Reflect.deleteProperty(globalThis, key));
  const kernel = ask(server, "GET", "/course/tab-kernel/none.js").then(() => order.push("kernel"));
  await asked;
  await ask(server, "GET", `/course/chapters/${id}/text`);
  // An incident needs only its own step of the build.
  expect((await ask(server, "GET", "/course/tab-kernel/incidents.js")).status).toBe(200);
  order.push("text");
  finish();
  await kernel;
  expect(order).toEqual(["text", "kernel"]);
});
