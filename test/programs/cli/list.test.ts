/** `distlab list`: what programs and what people get to see. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { commandLine } from "./fakes";

const header = `---
id: 05-two-generals
title: Two generals
question: Can two parties ever be sure?
minutes: 45
prerequisites: ["01-why-distribute"]
exercises: [
  { "id": "05-two-generals/idempotent-receiver", "title": "Pay once", "points": 4 },
  { "id": "05-two-generals/find-disagreement", "title": "The proof as a program", "points": 6 }
]
exerciseFacts: {
  "idempotent-receiver": { "minutes": 30 },
  "find-disagreement": { "minutes": 45 },
  "double-top-up": { "minutes": 40, "optional": true }
}
---
`;
const chapters = {
  "05-two-generals": `${header}%% ts a\n1\n\n%% ts b\n2\n`,
  "14-raft-election": "---\ntitle: Finding a leader\nminutes: 50\n---\n%% ts a\n1\n",
};

test("--json has the documented shape", async () => {
  const { exitCode, out, error } = await commandLine({ chapters }).type("list", "--json");
  expect({ exitCode, error }).toEqual({ exitCode: 0, error: "" });
  expect(JSON.parse(out)).toEqual([
    {
      id: "05-two-generals",
      title: "Two generals",
      minutes: 45,
      exercises: [
        { id: "05-two-generals/idempotent-receiver", title: "Pay once", points: 4 },
        { id: "05-two-generals/find-disagreement", title: "The proof as a program", points: 6 },
      ],
    },
    { id: "14-raft-election", title: "Finding a leader", minutes: 50, exercises: [] },
  ]);
});

test("a repair counts like any main exercise, also in --json", async () => {
  const optional = `{ "id": "05-two-generals/double-top-up", "title": "Repair", "points": 10 },`;
  const text = chapters["05-two-generals"].replace("exercises: [", `exercises: [${optional}`);
  const line = commandLine({ chapters: { "05-two-generals": text } });
  const { out } = await line.type("list");
  expect(out).toContain("3 main exercises, 20 points");
  expect(out).toContain("05-two-generals/double-top-up  10 points");
  expect((await line.type("list", "--json")).out).toContain("double-top-up");
});

test("the table shows minutes, exercises and points, in columns, and the ids that other commands take", async () => {
  const { out } = await commandLine({ chapters }).type("list");
  expect(out.split("\n")).toEqual([
    "   05  Two generals      45 min  2 main exercises, 10 points",
    "         main      05-two-generals/idempotent-receiver  4 points, 30 min",
    "         main      05-two-generals/find-disagreement  6 points, 45 min",
    "   14  Finding a leader  50 min",
    "",
  ]);
});

test("the course's short answers are left out, but not a notebook of one's own with such a name", async () => {
  const notebooks = {
    "q-short": "---\nid: q-short\n---\n%% ts a\n1\n",
    "q-long-header": `---\nid: q-long-header\ntitle: ${"long ".repeat(1000)}\n---\n%% ts a\n1\n`,
    "q-my-copy": "---\nid: q-short\n---\n%% ts a\n1\n",
  };
  const { out } = await commandLine({ chapters: notebooks }).type("list", "--json");
  expect(JSON.parse(out)).toMatchObject([{ id: "q-my-copy" }]);
});

test("a lab does not look as short as its text", async () => {
  const lab = {
    "24-build-a-store":
      '---\ntitle: Build a store\nminutes: 25\nlab: {"duration": "several evenings"}\n---\n%% ts a\n1\n',
  };
  expect((await commandLine({ chapters: lab }).type("list")).out).toContain("25 min + several evenings");
});

test("chapters stand in the order in which they are read", async () => {
  const ids = ["17-two-and-three-phase-commit", "18-sagas", "21-isolation"];
  const some = Object.fromEntries(ids.map((id) => [id, `---\ntitle: ${id}\n---\n%% ts a\n1\n`]));
  const { out } = await commandLine({ chapters: some }).type("list", "--json");
  expect((JSON.parse(out) as { id: string }[]).map(({ id }) => id)).toEqual(ids);
});

test("a chapter is done when its exercises have passed, not when its cells were run", async () => {
  const line = commandLine({ chapters });
  mkdirSync(join(line.root, ".distlab"));
  const at = "2026-01-01T00:00:00.000Z";
  const ran = { openedAt: at, lastAt: at, cell: null, ran: ["a", "b"] };
  const leftOff = { chapter: "05-two-generals", cell: "a", at };
  const progress = { chapters: { "05-two-generals": ran, "14-raft-election": ran }, leftOff };
  writeFileSync(join(line.root, ".distlab/progress.json"), JSON.stringify(progress));
  const { out } = await line.type("list");
  expect(out).toMatch(/^▸ .*begun$/m);

  const passed = (best: number) => ({ score: best, best, maxScore: best, hintsShown: 0, solutionShown: false });
  const record = { "05-two-generals/idempotent-receiver": passed(4) };
  const path = join(line.root, ".distlab/exercises.json");
  writeFileSync(path, JSON.stringify(record));
  expect((await line.type("list")).out).toMatch(/^▸ .*50% done$/m);
  writeFileSync(path, JSON.stringify({ ...record, "05-two-generals/find-disagreement": passed(6) }));
  expect((await line.type("list")).out).toMatch(/^✓ .*done$/m);
});

test("a notebook without tasks, such as the gallery, has no standing, though it was opened", async () => {
  const gallery = "---\ntitle: Famous failures\nminutes: 45\n---\n%% ts a\n1\n";
  const line = commandLine({ chapters: { "famous-failures": gallery } });
  mkdirSync(join(line.root, ".distlab"));
  const at = "2026-01-01T00:00:00.000Z";
  const opened = { openedAt: at, lastAt: at, cell: "a", ran: ["a"] };
  const progress = { chapters: { "famous-failures": opened }, leftOff: null };
  writeFileSync(join(line.root, ".distlab/progress.json"), JSON.stringify(progress));
  expect((await line.type("list")).out.trim()).toBe("Famous failures  45 min");
});

test("a notebook that cannot be read is listed, with a warning", async () => {
  const line = commandLine({ chapters });
  writeFileSync(line.path("05-two-generals"), "{");
  const { exitCode, out, error } = await line.type("list");
  expect(exitCode).toBe(0);
  expect(out).toContain("05");
  expect(error).toContain("warning: notebooks/05-two-generals.ipynb");
});

test("a course without chapters says so, and is an empty list to programs", async () => {
  expect((await commandLine().type("list")).out).toContain("no chapters");
  expect((await commandLine().type("list", "--json")).out).toBe("[]\n");
});
