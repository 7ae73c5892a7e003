/** A site is the same wherever it is written, also from a clone with Windows' line ends. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { collectCourseData } from "../../../app/site/course";
import { readPublication } from "../../../app/course/read-publication";

const repository = join(import.meta.dirname, "../../..");
const chapter = "05-two-generals";

/** The course with one chapter, whose files have these line ends. */
function courseWith(lineEnd: string): string {
  const root = mkdtempSync(join(tmpdir(), "distlab-line-ends-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const name of ["lib", "node_modules"]) symlinkSync(join(repository, name), join(root, name), "junction");
  cpSync(join(repository, "package.json"), join(root, "package.json"));
  for (const folder of [`test/exercises/${chapter}`, `solutions/${chapter}`]) {
    cpSync(join(repository, folder), join(root, folder), { recursive: true });
    for (const name of readdirSync(join(root, folder))) {
      const path = join(root, folder, name);
      writeFileSync(path, readFileSync(path, "utf8").replaceAll("\n", lineEnd));
    }
  }
  for (const name of ["repairs.ts", "repair-hints.ts", "repair-script.ts"])
    cpSync(join(repository, "test/exercises", name), join(root, "test/exercises", name));
  const notebook = join(root, `notebooks/${chapter}.ipynb`);
  mkdirSync(dirname(notebook));
  writeFileSync(notebook, readFileSync(join(repository, `notebooks/${chapter}.ipynb`), "utf8"));
  return root;
}

test("stubs, tasks and solutions have the line ends of a browser", async () => {
  const [unix, windows] = await Promise.all(
    ["\n", "\r\n"]
      .map(courseWith)
      .map((course) => collectCourseData(course, readPublication(course, { solutions: "all" }))),
  );
  expect(Object.keys(unix!.exercises).length).toBeGreaterThan(2);
  expect(windows!.exercises).toEqual(unix!.exercises);
});
