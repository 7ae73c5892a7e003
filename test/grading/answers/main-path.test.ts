/** In every command, a chapter stands for its main exercises. Verdicts are scripted. */
import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import type { grading } from "distlab";
import { commandLine } from "../../programs/cli/fakes";
import { lab, labResult } from "../class/small-lab";
import { write } from "../class/submissions/class";

vi.mock("distlab", async (original) => {
  const library = await original<{ grading: typeof grading }>();
  const checkFile = async ({ id, path }: grading.CheckFileOptions) => ({
    ...labResult(readFileSync(path!, "utf8") === "right" ? [4, 4, 4] : [4, 1]),
    id,
  });
  return { ...library, grading: { ...library.grading, loadExercise: () => lab, checkFile } };
});

const names = ["main", "repair", "deeper"];
const taskCells = (name: string) => [
  {
    cell_type: "markdown",
    id: name,
    source: `### ${name}`,
    metadata: { distlab: name === "deeper" ? { deeper: "Why?" } : {} },
  },
  { cell_type: "code", id: `check-${name}`, source: `await check("01-a/${name}");`, metadata: {}, outputs: [] },
];
const header = {
  id: "01-a",
  exercises: names.map((name) => ({ id: `01-a/${name}`, points: 12 })),
  exerciseFacts: { repair: { optional: true } },
};

function learner(answers: Readonly<Record<string, string>>) {
  const line = commandLine();
  const notebook = { nbformat: 4, cells: names.flatMap(taskCells), metadata: { distlab: header } };
  write(line.root, { "notebooks/01-a.ipynb": JSON.stringify(notebook) });
  for (const name of names)
    write(line.root, {
      [`exercises/01-a/${name}.ts`]: answers[name] ?? "stub",
      [`solutions/01-a/${name}.ts`]: "right",
      [`test/exercises/01-a/${name}.ts`]: "stub",
      [`test/exercises/01-a/${name}.checks.ts`]: "",
    });
  return line;
}

const lastLines = (text: string, count: number): readonly string[] => text.trimEnd().split("\n").slice(-count);

test("a solved main path has its total, and an untouched deeper exercise takes one line", async () => {
  const { type } = learner({ main: "right", repair: "right" });
  const { out, exitCode } = await type("check", "01");
  expect(lastLines(out, 5)).toEqual([
    "Main path: 2 of 2 exercises passed, 24 of 24 points",
    "  ✓ 01-a/main    12 of 12 points",
    "  ✓ 01-a/repair  12 of 12 points",
    "Going deeper:",
    "    01-a/deeper  not started",
  ]);
  expect(out).not.toContain("✗");
  expect(exitCode).toBe(0);
  expect((await type("list")).out).toMatch(/^✓ .* 2 main exercises, 24 of 24 points/);
  const alone = await type("check", "01-a/main", "01-a/repair");
  expect([alone.exitCode, ...lastLines(alone.out, 1)]).toEqual([0, "24 of 24 points"]);
});

test.each([
  [["01"], "repair", 1],
  [["01"], "deeper", 0],
  [["01", "deeper"], "deeper", 1],
  [[], "repair", 1],
  [[], "deeper", 1],
])("check %j with a wrong %s exits with %i", async (args, name, code) => {
  const { type } = learner({ main: "right", repair: "right", deeper: "right", [name]: "wrong" });
  expect((await type("check", ...args)).exitCode).toBe(code);
});

test("an untouched deeper exercise is judged if it is named", async () => {
  expect((await learner({}).type("check", "01", "deeper")).out).toContain("✗ 01-a/deeper");
});

test.each(["--json", "--solutions"])("with %s, a chapter has its repair and no deeper exercise", async (flag) => {
  const { out } = await learner({}).type("check", "01", flag);
  expect(new Set(out.match(/01-a\/\w+/g))).toEqual(new Set(["01-a/main", "01-a/repair"]));
});

test("watch mode keeps the main path's total, and judges a deeper exercise once it is saved", async () => {
  const { root, start } = learner({ main: "right" });
  const { out, ended, interrupt } = start("check", "01", "--watch");
  const shows = (text: string) => expect.poll(() => out.text).toContain(text);
  try {
    await shows("01-a/deeper  not started");
    for (const name of ["repair", "deeper"]) write(root, { [`exercises/01-a/${name}.ts`]: Buffer.from("right") });
    await shows("Main path: 2 of 2 exercises passed, 24 of 24 points");
    await shows("12 of 12 points  exercises/01-a/deeper.ts");
  } finally {
    interrupt();
    await ended;
  }
});
