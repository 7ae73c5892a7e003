/** Real nbgrader and `distlab grade` give the same notebooks the same points, and nbgrader's feedback has the reason. */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { formatNotebook, parseNotebook } from "../../../app/notebook/nbformat";
import type { SubmissionResult } from "../../../lib/course/grading/result";
import { hasTools, toolsBin } from "./tools";
import { needs } from "../../support/needs";

const root = join(import.meta.dirname, "../../..");
const chapter = "05-two-generals";
const ids = ["idempotent-receiver", "find-disagreement", "exactly-once-effect"].map((name) => `${chapter}/${name}`);
const [receiver = "", proof = "", payment = ""] = ids.map((id) =>
  readFileSync(join(root, `solutions/${id}.ts`), "utf8"),
);
const importing = (source: string, name: string, from: string): string =>
  `import { ${name} } from "${from}";\nconst borrowed = ${name};\n${source.replace(/(export .*\{\n)/, "$1  void borrowed;\n")}`;

/** Each learner's three answers, with what they earn. Without a source, the stub stays. */
const learners: Readonly<Record<string, readonly (readonly [earns: "all" | "some" | "none", source?: string])[]>> = {
  ada: [
    ["all", receiver],
    ["all", proof],
    ["all", payment],
  ],
  bob: [
    ["some", readMutant(root, ids[0]!, "id-alone").source],
    ["none", importing(proof, "simulate", "distlab")],
    ["none"],
  ],
  cy: [
    ["all", receiver.replace(" as number | undefined", "")],
    ["none", "function findDisagreement(): number[] { for (;;); }"],
    ["all", `${payment}\nconst mistyped: number = "one";`],
  ],
  dee: [
    ["none", importing(receiver, "join", "node:path")],
    ["none", "function findDisagreement( { return [; }"],
    ["none", ""],
  ],
};

let folder: string;
async function run(program: string, ...args: string[]): Promise<string> {
  const env = {
    PATH: `${dirname(process.execPath)}:${toolsBin}:/usr/bin:/bin`,
    HOME: folder,
    DISTLAB_HOME: folder,
    JUPYTER_PATH: join(folder, "data"),
  };
  return (await promisify(execFile)(program, args, { cwd: folder, env, maxBuffer: 1e8 })).stdout;
}
const distlab = (...args: string[]): Promise<string> =>
  run(process.execPath, join(root, "app/bin/distlab.mjs"), ...args);

/** Copies a notebook, with other sources for some cells, by the cells' ids. */
function edit(from: string, to: string, sources: Readonly<Record<string, string | undefined>>): void {
  const notebook = parseNotebook(readFileSync(join(folder, from), "utf8"));
  const cells = notebook.cells.map((cell) => ({ ...cell, source: sources[String(cell.id)] ?? cell.source }));
  mkdirSync(dirname(join(folder, to)), { recursive: true });
  writeFileSync(join(folder, to), formatNotebook({ ...notebook, cells }));
}
const cellId = (id: string, kind: string): string => `${id.replace("/", "--")}--${kind}`;

/** By learner and cell: the score in nbgrader's database, and whether it needs a manual grade. */
async function autograde(assignment: string): Promise<Readonly<Record<string, readonly [number | null, boolean]>>> {
  await run("nbgrader", "autograde", assignment);
  const script = `import json
from nbgrader.api import Grade, Gradebook
grades = Gradebook("sqlite:///gradebook.db").db.query(Grade)
print(json.dumps({f"{g.student.id} {g.name}": [g.auto_score, g.needs_manual_grade] for g in grades}))`;
  return JSON.parse(await run("python", "-c", script)) as Record<string, [number | null, boolean]>;
}

/** Only letters and digits, so that HTML and plain text can be compared. */
const letters = (text: string): string => text.replaceAll(/&#?\w+;|\W/g, "");

describe("with nbgrader", needs("the hub's programs", hasTools), () => {
  const file = `${chapter}/${chapter}.ipynb`;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "distlab-nbgrader-"));
    await distlab("jupyter", "install", "--dir", join(folder, "data"));
    await distlab("nbgrader", ...ids.toSorted(), "--out", ".");
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  test("exercises are in the chapter's order, and a title stands once", () => {
    const { cells } = parseNotebook(readFileSync(join(folder, "source", file), "utf8"));
    expect(cells.flatMap(({ metadata }) => metadata["tags"] ?? [])).toEqual(ids);
    expect(String(cells[1]!.source).match(/An idempotent receiver/g)).toHaveLength(1);
  });

  test("twelve answers get the same points as from distlab grade, with the same reason", async () => {
    await run("nbgrader", "generate_assignment", chapter);
    for (const [learner, answers] of Object.entries(learners)) {
      const sources = answers.map(([, source], at) => [
        cellId(ids[at]!, "answer"),
        source?.replaceAll(/^export /gm, ""),
      ]);
      edit(`release/${file}`, `submitted/${learner}/${file}`, Object.fromEntries(sources));
    }
    const grades = await autograde(chapter);
    await run("nbgrader", "generate_feedback", chapter);
    const json = await distlab(
      "grade",
      "submitted",
      "--out",
      "reports",
      "--allow-weak-sandbox",
      "--json",
      "--exercise",
      ...ids,
    );
    const { submissions } = JSON.parse(json) as { submissions: readonly SubmissionResult[] };
    expect(submissions.flatMap(({ exercises }) => exercises)).toHaveLength(12);
    for (const { learner, exercises } of submissions) {
      const feedback = letters(readFileSync(join(folder, `feedback/${learner}/${chapter}/${chapter}.html`), "utf8"));
      for (const { id, score, passed, checks } of exercises) {
        const key = `${learner} ${cellId(id, "points")}`;
        expect.soft(grades[key], key).toEqual([score, false]);
        expect.soft(passed ? "all" : score > 0 ? "some" : "none", key).toBe(learners[learner]![ids.indexOf(id)]![0]);
        // The two graders have different names for the answer's file.
        const reasons = passed
          ? [checks[0]!.name]
          : checks.filter((check) => !check.passed).map(({ message }) => message.split(`tagged ${id}`).at(-1)!);
        expect
          .soft(
            reasons.some((reason) => feedback.includes(letters(reason))),
            `${key}: ${reasons[0]}`,
          )
          .toBe(true);
      }
    }
  });

  test("a check that the clock ends gets no score, and a cell of an earlier release still grades", async () => {
    const [old = "", slow = ""] = ids;
    const library = 'import { grading } from "distlab";\n';
    edit(`source/${file}`, "source/other/other.ipynb", {
      [cellId(old, "points")]: `${library}grading.points("${old}", { receive })`,
      [cellId(slow, "points")]: `${library}await grading.notebookPoints("${slow}", { timeMsMax: 1500 })`,
    });
    await run("nbgrader", "generate_assignment", "other");
    edit("release/other/other.ipynb", "submitted/eve/other/other.ipynb", {
      [cellId(old, "answer")]: receiver,
      [cellId(slow, "answer")]: 'const findDisagreement = () => (/(a+)+$/.test("a".repeat(60) + "b") ? [] : [1]);',
    });
    const grades = await autograde("other");
    expect([old, slow].map((id) => grades[`eve ${cellId(id, "points")}`])).toEqual([
      [11, false],
      [null, true],
    ]);
  });
});
