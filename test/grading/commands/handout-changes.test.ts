/** `distlab handout` during a term: it says what changes for the class. */
// @module-tag release
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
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
  write(at("course/notebooks/01-x.ipynb"), JSON.stringify({ cells, metadata: {}, nbformat: 4, nbformat_minor: 5 }));
}
async function handout(...flags: string[]): Promise<string[]> {
  const lines: string[] = [];
  const [command, out] = [new Command(), { line: (line: string) => lines.push(line.trim()) }];
  define(command, { root: at("course"), cwd: top, out, error: out } as unknown as Context, () => {});
  await command.parseAsync(["--out", "class", ...flags], { from: "user" });
  return lines;
}

beforeEach(() => {
  top = mkdtempSync(join(tmpdir(), "distlab-handout-changes-"));
  git(top, "init", "-q", "course");
  for (const name of ["a", "a.checks", "b", "b.checks"]) write(at(`course/test/exercises/01-x/${name}.ts`), "");
  for (const path of ["course/old.md", "course/solutions/01-x/a.ts", "class/.DS_Store"]) write(at(path), "text");
  writeChapter("many clients");
  commit();
  return () => rmSync(top, { recursive: true });
});

test(
  "a dry run lists every change and writes nothing; the real one names what it removes",
  { tags: "sample" },
  async () => {
    await handout();
    const state = () => ["old.md", "new.md", "solutions"].filter((path) => existsSync(at(`class/${path}`)));
    const manifest = readFileSync(at("class/handout.json"), "utf8");
    git(at("course"), "mv", "old.md", "new.md");
    writeChapter("at most two clients");
    commit();
    expect((await handout("--dry-run")).slice(1, -2)).toEqual([
      "01-x/a: task",
      "Would add new.md",
      "Would update notebooks/01-x.ipynb",
      "Would remove old.md",
    ]);
    expect([state(), readFileSync(at("class/handout.json"), "utf8")]).toEqual([["old.md"], manifest]);
    expect(await handout()).toContain("Removed old.md");
    expect(state()).toEqual(["new.md"]);
  },
);

test("a teacher's file that an update by version 0.2.0 left untracked is still handed out", async () => {
  write(at("course/SYLLABUS.md"), "mine");
  commit();
  git(at("course"), "branch", "my-work");
  git(at("course"), "reset", "-q", "HEAD^");
  write(at("course/grades.csv"), "private");
  await handout();
  expect(["SYLLABUS.md", "grades.csv"].map((path) => existsSync(at(`class/${path}`)))).toEqual([true, false]);
});
