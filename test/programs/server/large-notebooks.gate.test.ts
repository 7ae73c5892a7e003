// A large notebook does not block the server.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { CourseServer } from "../../../app/server/main";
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

const messageOf = ({ json }: Awaited<ReturnType<typeof ask>>) => (json as { readonly message: string }).message;

/** A notebook whose one output has so many megabytes. */
function large(megabytes: number): typeof chapter {
  const text = "a line that a cell has printed, in a loop\n".repeat((megabytes * 1e6) / 42);
  const outputs = [{ output_type: "stream", name: "stdout", text }];
  return { ...chapter, cells: [{ ...chapter.cells[1]!, outputs, execution_count: 1 }] };
}

describe("a large notebook", () => {
  it("is saved and read like any other, but not by the thread that answers everybody", async () => {
    const content = large(20);
    const body = JSON.stringify({ content });
    const url = `http://127.0.0.1:${server.port}/api/contents/notebooks/large.ipynb`;
    const headers = { Authorization: `token ${server.token}` };
    // The server is in this process.
    const [read, written] = [vi.spyOn(JSON, "parse"), vi.spyOn(JSON, "stringify")];
    const saved = await fetch(url, { method: "PUT", headers, body });
    const got = await (await fetch(url, { headers })).text();
    const lengths = [...read.mock.calls.map(([text]) => text), ...written.mock.results.map(({ value }) => value)];
    vi.restoreAllMocks();
    expect(saved.status).toBe(200);
    expect(JSON.parse(got).content).toEqual(content);
    expect(lengths.length).toBeGreaterThan(0);
    expect(Math.max(...lengths.map((text) => String(text).length))).toBeLessThan(100_000);
  });

  it("that is none is refused with the reason", async () => {
    const content = { ...large(3), nbformat: 3 };
    const answer = await ask(server, "PUT", `/api/contents/${path}`, { content });
    expect([answer.status, messageOf(answer)]).toEqual([400, expect.stringMatching(/nbformat is 3/)]);
    course.write("notebooks/torn.ipynb", " ".repeat(3e6));
    const read = await ask(server, "GET", "/api/contents/notebooks/torn.ipynb");
    expect(messageOf(read)).toMatch(/torn.ipynb" cannot be read. This is not a notebook/);
  });
});
