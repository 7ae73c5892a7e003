/** `distlab handout` during a term: it says what changes for the class. */
import { chmodSync, existsSync, mkdtempSync, readFileSync, renameSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Command } from "commander";
import { beforeEach, expect, test } from "vitest";
import { define } from "../../../app/cli/commands/handout";
import type { Context } from "../../../app/cli/context";
import { git, write } from "../../programs/work/term/teacher";

let top: string;
const at = (path: string): string => join(top, path);
function commit(): void {
  git(at("course"), "add", "-A");
  git(at("course"), "commit", "-qm", "a change");
}
function writeChapter(task: string): void {
  const cells = Object.entries({ a: task, b: "the same" }).flatMap(([name, text]) => [
    { id: `task-${name}`, cell_type: "markdown", metadata: {}, source: `### Task\n${text}` },
    { id: name, cell_type: "code", metadata: {}, outputs: [], source: `await check("01-x/${name}");` },
  ]);
  write(
    at("course/notebooks/01-x.ipynb"),
    JSON.stringify({ cells, metadata: { distlab: {} }, nbformat: 4, nbformat_minor: 5 }),
  );
}
async function handout(...flags: string[]): Promise<string[]> {
  const lines: string[] = [];
  const [command, out] = [new Command(), { line: (line: string) => lines.push(line.trim()) }];
  define(
    command,
    { root: at("course"), learner: at("course"), cwd: top, out, error: out } as unknown as Context,
    () => {},
  );
  await command.parseAsync(["--out", "class", ...flags], { from: "user" });
  return lines;
}

beforeEach(() => {
  top = mkdtempSync(join(tmpdir(), "distlab-handout-changes-"));
  git(top, "init", "-q", "course");
  for (const name of ["a", "a.checks", "b", "b.checks"]) write(at(`course/test/exercises/01-x/${name}.ts`), "");
  for (const path of ["course/LICENSE", "course/solutions/01-x/a.ts", "class/.DS_Store"]) write(at(path), "text");
  writeChapter("many clients");
  commit();
  return () => rmSync(top, { recursive: true });
});

test("a dry run lists every change and writes nothing; the real one names what it removes", async () => {
  await handout();
  const state = () => ["LICENSE", "README.md", "solutions"].filter((path) => existsSync(at(`class/${path}`)));
  const manifest = readFileSync(at("class/handout.json"), "utf8");
  git(at("course"), "mv", "LICENSE", "README.md");
  writeChapter("at most two clients");
  commit();
  expect((await handout("--dry-run")).slice(0, -1)).toEqual([
    "These exercises differ from those in class, which the class may have begun:",
    "01-x/a: task",
    "Would add README.md",
    "Would update notebooks/01-x.ipynb",
    "Would remove LICENSE",
    "3 files would be updated in class, without solutions, known mistakes or git history.",
  ]);
  expect([state(), readFileSync(at("class/handout.json"), "utf8")]).toEqual([["LICENSE"], manifest]);
  expect(await handout()).toContain("Removed LICENSE");
  expect(state()).toEqual(["README.md"]);
});

test("the files that a new version moves get one line", async () => {
  for (let index = 0; index < 9; index += 1) write(at(`course/lib/old/${index}.ts`), `import "./${index + 1}";`);
  write(at("course/lib/index.ts"), 'import "./old/0";');
  await handout();
  renameSync(at("course/lib/old"), at("course/lib/new"));
  write(at("course/lib/index.ts"), 'import "./new/0";');
  expect((await handout()).filter((line) => line.startsWith("Removed"))).toEqual([
    "Removed 9 files in app/, lib/, test/ and docs/",
  ]);
});

test("a solution is there while it is released, and the address for updates stays until another is given", async () => {
  const address = () => JSON.parse(readFileSync(at("class/handout.json"), "utf8")).updatesFrom;
  await handout("--updates-from", "../first.git");
  // This solution is not committed.
  write(at("course/solutions/01-x/b.ts"), "solved");
  write(at("course/LICENSE"), "newer");
  write(at("class/LICENSE"), "edited");
  expect(await handout("--release", "b", "--dry-run")).toContain("Would release: 01-x/b");
  expect((await handout("--release", "b")).slice(0, -1)).toEqual([
    "1 file updated in class, without unreleased solutions, known mistakes or git history.",
    "Released: 01-x/b",
    "LICENSE was edited in the handout, and stays as it is.",
  ]);
  expect([readFileSync(at("class/solutions/01-x/b.ts"), "utf8"), address()]).toEqual(["solved", "../first.git"]);
  expect(await handout("--updates-from", "../second.git")).toContain("Removed solutions/01-x/b.ts");
  expect(address()).toBe("../second.git");
});

test("a teacher's scripts and workflows are handed out once they are included, and the course's tests and deleted files are not", async () => {
  const paths = [
    "start.sh",
    ".github/workflows/grade.yml",
    "docs/test/a.md",
    "test/library/a.ts",
    "bench/a.ts",
    ".ci/run",
  ];
  for (const path of paths) write(at(`course/${path}`), "");
  chmodSync(at("course/start.sh"), 0o755);
  commit();
  rmSync(at("course/LICENSE"));
  expect(await handout()).toContain(
    "Left out, as no part of the course: .github/workflows/grade.yml, docs/test/a.md, start.sh",
  );
  expect(existsSync(at("class/start.sh"))).toBe(false);
  await handout("--include", "start.sh", ".github", "docs/test/");
  expect([...paths, "LICENSE"].filter((path) => existsSync(at(`class/${path}`)))).toEqual(paths.slice(0, 3));
  expect(statSync(at("class/start.sh")).mode & 0o100).toBe(0o100);
});

test("a change to the labs' rules is listed for labs alone", async () => {
  write(at("course/test/exercises/01-x/b.checks.ts"), "export default { stages: [] };");
  for (const name of ["rules", "faults"]) write(at(`course/lib/course/labs/${name}.ts`), "");
  write(at("course/lib/index.ts"), 'import "./course/labs/rules"; import "./course/labs/faults";');
  commit();
  await handout();
  write(at("course/lib/course/labs/rules.ts"), "stricter");
  expect((await handout()).slice(1, -2)).toEqual(["01-x/b: checks"]);
});

test("an edit of a chapter that is not committed is refused, and nothing is written", async () => {
  writeChapter("tried out");
  await expect(handout()).rejects.toThrow("notebooks/01-x.ipynb: an edit that is not committed (cell task-a)");
  expect(existsSync(at("class/notebooks"))).toBe(false);
});

test("the tasks of a chapter that was held back do not count as changed", async () => {
  await handout();
  rmSync(at("class/notebooks/01-x.ipynb"));
  expect((await handout("--dry-run"))[0]).toBe("Would add notebooks/01-x.ipynb");
});
