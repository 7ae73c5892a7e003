/** The copy for learners: complete, and without answers. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { expect, test } from "vitest";
import { writeHandout } from "../../../app/classroom/portable/handout";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { exercisesAnsweredBy } from "../../../app/notebook/summary-section";
import { readPublication } from "../../../app/course/read-publication";
import { exerciseIds } from "../../../lib/course/grading/loader";
import { root } from "../class/submissions/class";
import { leaksIn } from "./every-kind";
import { folder, out } from "./whole-handout";

/** As paths below the place. */
const filesIn = (place: string): readonly string[] =>
  readdirSync(place, { recursive: true, withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? [relative(place, join(entry.parentPath, entry.name))] : [],
  );

test("it has every exercise as it was, every chapter, and no solution, known mistake or git history", () => {
  const ids = exerciseIds(root);
  expect(ids.length).toBeGreaterThan(50);
  for (const id of ids) {
    const stub = readFileSync(join(root, `test/exercises/${id}.ts`), "utf8");
    expect([id, readFileSync(join(out, `exercises/${id}.ts`), "utf8")]).toEqual([id, stub]);
  }
  expect(filesIn(join(out, "notebooks")).length).toBeGreaterThanOrEqual(20);
  const telling = filesIn(out).filter((path) =>
    /^(solutions|test\/(mutants|variants)|\.git|\.github\/workflows)\//.test(path),
  );
  expect(telling).toEqual([]);
  // The teacher's guide has the answers to predictions.
  expect(readFileSync(join(out, "docs/instructor.md"), "utf8")).toMatch(
    /The guide for teachers is in the complete course\.\n$/,
  );
});

test("it has each exercise's checks, and no design that passes a brief", () => {
  expect(exerciseIds(out)).toEqual(exerciseIds(root));
  expect(leaksIn(join(root, "solutions")), "the search finds the designs among the solutions").toHaveLength(7);
  expect(leaksIn(out)).toEqual([]);
});

test("its chapters have every cell but those that answer an exercise", () => {
  const cellsIn = (course: string) =>
    filesIn(join(out, "notebooks"))
      .filter((name) => name.endsWith(".ipynb"))
      .flatMap((name) => parseNotebook(readFileSync(join(course, "notebooks", name), "utf8")).cells);
  const all = cellsIn(root);
  const others = all.filter((cell) => exercisesAnsweredBy(cell).length === 0);
  expect(others.length).toBeLessThan(all.length);
  expect(cellsIn(out).map(({ source }) => source)).toEqual(others.map(({ source }) => source));
});

test("a teacher's own chapters are in it and a class's grades are not, with or without git", async () => {
  const own = join(folder, "own");
  const handedOut = [
    "exercises/01-new/a.ts",
    "handout.json",
    "notebooks/01-new.ipynb",
    "notebooks/02-no-exercises.ipynb",
    "notebooks/02-pictures/ring.svg",
    "package.json",
    "test/exercises/01-new/a.checks.ts",
    "test/exercises/01-new/a.ts",
    "test/exercises/histories.ts",
  ];
  const others = [
    "class.csv",
    "docs/exam.md",
    "exercises/01-new/a-mine.ts",
    "notebooks/01-grades.csv",
    "notebooks/01-new-solved.ipynb",
    "notebooks/01-notes.ipynb",
    "notebooks/02-pictures/grades.csv",
    "notebooks/02-pictures/key.png",
    "notebooks/grades.ipynb",
    "reports/a.csv",
    "solutions/01-new/a.ts",
  ];
  const picture = { cell_type: "markdown", id: "a", metadata: {}, source: "![](02-pictures/ring.svg)" };
  const notebook = (distlab?: object): string =>
    JSON.stringify({ cells: [picture], metadata: { distlab }, nbformat: 4, nbformat_minor: 5 });
  const texts: Readonly<Record<string, string>> = {
    "notebooks/01-new.ipynb": notebook({ id: "01-new" }),
    "notebooks/01-new-solved.ipynb": notebook({ id: "01-new" }),
    "notebooks/01-notes.ipynb": notebook(),
    "test/exercises/01-new/a.checks.ts": 'import "../histories";',
    "notebooks/02-no-exercises.ipynb": notebook({ title: "No exercises" }),
  };
  for (const path of [...handedOut, ...others]) {
    mkdirSync(dirname(join(own, path)), { recursive: true });
    writeFileSync(join(own, path), texts[path] ?? path);
  }
  for (const args of [[], ["init", "-q"], ["add", "package.json"], ["add", "-A"]]) {
    if (args.length > 0) spawnSync("git", ["-C", own, ...args]);
    rmSync(join(folder, "own-out"), { recursive: true, force: true });
    const { leftOut } = await writeHandout(own, join(folder, "own-out"), readPublication(own));
    expect(filesIn(join(folder, "own-out")).toSorted()).toEqual(handedOut);
    expect(leftOut).toEqual(["handout.json", ...others.slice(0, -2), "reports"].toSorted());
  }
  expect(readFileSync(join(folder, "own-out/exercises/01-new/a.ts"), "utf8")).toBe("test/exercises/01-new/a.ts");
});

test("an installed package is handed out without the solutions that its page was built with", async () => {
  const [installed, copy] = [join(folder, "installed"), join(folder, "installed-out")];
  const built = "app/dist/browser-kernel/solutions.json";
  const files = {
    [built]: '{"solutions/01-new/a.ts":"42"}',
    "app/dist/cli/main.js": "1",
    "solutions/01-new/a.ts": "42",
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(installed, path)), { recursive: true });
    writeFileSync(join(installed, path), text);
  }
  await writeHandout(installed, copy, readPublication(installed));
  expect(filesIn(copy).toSorted()).toEqual([built, "app/dist/cli/main.js", "handout.json"]);
  // Without the file, the page could not run cells that ask for it.
  expect(readFileSync(join(copy, built), "utf8")).toBe("{}");
});

test("a folder with something in it is left alone", async () => {
  const full = join(folder, "full/inner.txt");
  mkdirSync(dirname(full), { recursive: true });
  writeFileSync(full, "mine");
  await expect(writeHandout(root, dirname(full), readPublication(root))).rejects.toThrow(
    "is not empty; name a new folder",
  );
  expect(existsSync(join(dirname(full), "package.json"))).toBe(false);
});
