// A learner hands in their folder as the page leaves it: edited chapters are in `.distlab/notebooks/`.
import { rmSync, utimesSync } from "node:fs";
import { basename } from "node:path";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { exerciseIds } from "../../../../lib/course/grading/loader";
import { readSubmissions } from "../../../../app/classroom/submissions/read";
import type { ClassSubmissions } from "../../../../app/classroom/submissions/read";
import { formatNotebook } from "../../../../app/notebook/nbformat";
import { ask, chapter, makeCourse, serve } from "../../../programs/server/sample-course";
import type { Course } from "../../../programs/server/sample-course";
import { half, id, right, root, stub } from "./class";

const path = "notebooks/05-two-generals.ipynb";
let ids: readonly string[];
beforeAll(() => {
  ids = exerciseIds(root);
});

/** A course in whose chapter the learner has written an answer, in the page. */
async function used(): Promise<Course> {
  const course = makeCourse();
  onTestFinished(() => course.remove());
  course.write(`exercises/${id}.ts`, stub);
  const about = { ...(chapter.metadata["distlab"] as object), id: "05-two-generals" };
  course.write(path, formatNotebook({ ...chapter, metadata: { distlab: about } }));
  const server = await serve(course);
  try {
    const { content } = (await ask(server, "GET", `/api/contents/${path}?content=1`)).json as { content: object };
    const source = right.replaceAll("export ", "");
    const cell = {
      id: "mine",
      cell_type: "code",
      metadata: { tags: [id] },
      source,
      execution_count: null,
      outputs: [],
    };
    const saved = await ask(server, "PUT", `/api/contents/${path}`, {
      type: "notebook",
      format: "json",
      content: { ...content, cells: [cell] },
    });
    expect(saved.status).toBe(200);
  } finally {
    await server.close();
  }
  return course;
}

const read = (folder: string): Promise<ClassSubmissions> => readSubmissions([folder], { root, ids });
const answerOf = ({ submissions }: ClassSubmissions): string => submissions[0]!.answers[0]!.name;

test.each([
  ["a checkout", []],
  ["the folder in which the course is a package", ["notebooks", "solutions", "test", "docs", ".git", "README.md"]],
])("the answer in an edited chapter counts before the stub in %s", async (_name, absent) => {
  const course = await used();
  for (const name of absent) rmSync(course.path(name), { recursive: true });
  const all = await read(course.root);
  expect(all.submissions.map(({ learner }) => learner)).toEqual([basename(course.root)]);
  expect(answerOf(all)).toBe(`.distlab/${path}, the cells tagged ${id}`);
  expect(all.submissions[0]!.remarks).toEqual([
    "Of this copy of the course, only exercises/, notebooks/ and .distlab/notebooks/ were read",
    `For ${id}, .distlab/${path}, the cells tagged ${id} counts; not exercises/${id}.ts, which is the unchanged stub`,
  ]);
});

test("a newer answer in exercises/ counts before an edited chapter, and what the course keeps is no answer", async () => {
  const course = await used();
  course.write(`exercises/${id}.ts`, half);
  course.write(`.distlab/kept/exercises/${id}.ts`, right);
  const later = Date.now() / 1000 + 60;
  utimesSync(course.path("exercises", `${id}.ts`), later, later);
  const all = await read(course.root);
  expect(answerOf(all)).toBe(`exercises/${id}.ts`);
  expect(all.submissions[0]!.remarks.join()).toMatch(/not \.distlab\/notebooks.*, which is older$/);
});
