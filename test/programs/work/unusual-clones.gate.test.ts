/** An update keeps what is in unusual places: git's index, a chapter's metadata, another branch, or a new file's way. */
// @vitest-environment-options { "ownProcess": "unusual-clones" }
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { parseChapter } from "../../../app/work/disk/chapter-file";
import { updateCourse } from "../../../app/work/disk/unfinished-update";
import type { Source } from "../../../app/work/disk/update/source";
import { disableGitMaintenance } from "./git-maintenance";
import { write } from "./term/teacher";

let top: string;
const identity = ["-c", "user.name=x", "-c", "user.email=x@example.org"];
const git = (folder: string, ...args: string[]): string =>
  execFileSync("git", [...identity, ...args], { cwd: join(top, folder), encoding: "utf8", stdio: "pipe" });
const read = (path: string): string => readFileSync(join(top, "mine", path), "utf8");
const edit = (path: string, text: string): void => write(join(top, "mine", path), text);

function commit(folder: string, files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) write(join(top, folder, path), text);
  git(folder, "add", "-A");
  git(folder, "commit", "-qm", "A change");
}

/** Updates twice; the second time must change nothing. @returns what the first said */
async function update(source: Source | null = null): Promise<string> {
  const said: string[] = [];
  await updateCourse(join(top, "mine"), source, (line) => said.push(line));
  expect(await updateCourse(join(top, "mine"), null, (line) => expect.unreachable(line))).toMatchObject({ changed: 0 });
  return said.join("\n");
}

const lines = (first: string, last: string): string => `${first}\n2\n3\n4\n${last}\n`;
const chapterPath = "notebooks/01-a.ipynb";
function chapter({ source = "f();\ng();\nh();", why = "old", right = "yes", minutes = 5 } = {}): string {
  const metadata = { distlab: { prediction: { right, why } } };
  const cells = [{ id: "a", cell_type: "code", source, metadata, outputs: [], execution_count: null }];
  return JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: { distlab: { id: "01-a", minutes } }, cells });
}

beforeEach(disableGitMaintenance);
beforeEach(() => {
  top = realpathSync(mkdtempSync(join(tmpdir(), "distlab-clones-")));
  mkdirSync(join(top, "course"));
  git("course", "init", "-q", "-b", "main");
  commit("course", {
    ".gitignore": ".distlab/\n",
    "lib/a.ts": lines("1", "5"),
    "exercises/a.ts": "stub",
    "test/exercises/a.ts": "stub",
    [chapterPath]: chapter(),
  });
  git(".", "clone", "-q", "course", "mine");
  return () => rmSync(top, { recursive: true });
});

test("a sparse checkout stays clean when a hidden file changes", async () => {
  git("mine", "sparse-checkout", "set", "lib", "exercises", "test");
  commit("course", { "lib/a.ts": lines("1", "new"), [chapterPath]: chapter({ minutes: 10 }) });
  expect(await update()).not.toContain(chapterPath);
  expect([read("lib/a.ts"), git("mine", "status", "--porcelain")]).toEqual([lines("1", "new"), ""]);
  expect((await updateCourse(join(top, "mine"), null, () => {})).differences).toEqual([]);
});

test("what was staged stays staged, with the course's changes", async () => {
  edit("exercises/a.ts", "first try");
  edit("lib/a.ts", lines("staged", "5"));
  git("mine", "add", "-A");
  edit("exercises/a.ts", "second try");
  commit("course", { "exercises/a.ts": "new stub", "lib/a.ts": lines("1", "new") });
  await update();
  expect([git("mine", "show", ":exercises/a.ts"), read("exercises/a.ts")]).toEqual(["first try", "second try"]);
  expect(git("mine", "show", ":lib/a.ts")).toBe(lines("staged", "new"));
});

test("a staged program that cannot be merged is backed up", async () => {
  edit("lib/a.ts", "staged");
  git("mine", "add", "-A");
  edit("lib/a.ts", lines("1", "5"));
  commit("course", { "lib/a.ts": "new" });
  expect(read(/that you had staged is in (\S+)/.exec(await update())![1]!)).toBe("staged");
});

test("conflicts that git has left are not marked as resolved", async () => {
  edit("lib/a.ts", "stashed");
  git("mine", "stash");
  commit("mine", { "lib/a.ts": "committed" });
  expect(() => git("mine", "stash", "pop")).toThrow("stash pop");
  commit("course", { "lib/a.ts": "new" });
  await expect(update()).rejects.toThrow("git has unresolved conflicts in lib/a.ts");
});

test.each([
  ["notes", "notes/week/1.md"],
  ["notes", "notes/1.md"],
  ["notes/1.md", "notes"],
])("%s stays, and stays tracked, when the course adds %s", async (mine, theirs) => {
  commit("mine", { [mine]: "mine" });
  commit("course", { [theirs]: "new" });
  expect(await update()).toContain(`.distlab/originals/${theirs}`);
  expect([read(mine), git("mine", "status", "--porcelain")]).toEqual(["mine", ""]);
});

test("commits that were moved to a branch that follows a local one stay", async () => {
  commit("mine", { "notes.md": "mine" });
  git("mine", "switch", "-c", "work", "--track", "main");
  git("mine", "branch", "-f", "main", "origin/main");
  await update();
  expect(read("notes.md")).toBe("mine");
});

test("a clone of a fork that is pointed at the course keeps its answers, and names its earlier commit", async () => {
  git(".", "clone", "-q", "course", "fork");
  commit("fork", { "exercises/a.ts": "my answer", "notes.md": "mine" });
  rmSync(join(top, "mine"), { recursive: true });
  git(".", "clone", "-q", "fork", "mine");
  git("mine", "remote", "set-url", "origin", join(top, "course"));
  const said = await update({ address: join(top, "course"), namedBy: "person" });
  expect(read("exercises/a.ts")).toBe("my answer");
  expect(git("mine", "show", `${/refs\/\S+/.exec(said)![0]}:notes.md`)).toBe("mine");
});

test("a teacher's edits of a chapter's metadata are merged, or else named and backed up", async () => {
  edit(chapterPath, chapter({ why: "my reason", minutes: 9 }));
  commit("course", { [chapterPath]: chapter({ right: "no" }) });
  await update();
  const { cells, metadata } = JSON.parse(read(chapterPath));
  expect(cells.find(({ id }: { id: string }) => id === "a").metadata.distlab.prediction).toEqual({
    right: "no",
    why: "my reason",
  });
  expect(metadata.distlab.minutes).toBe(9);
  commit("course", { [chapterPath]: chapter({ right: "no", why: "new" }) });
  const said = await update();
  expect(said).toContain("distlab.prediction.why in the metadata of the cell a");
  expect(read(/version is in (\S+)/.exec(said)![1]!)).toContain("my reason");
});

test("lines are not merged if that declares a name twice", async () => {
  edit(chapterPath, chapter({ source: "const run = 1;\nf();\ng();\nh();" }));
  commit("course", { [chapterPath]: chapter({ source: "f();\ng();\nh();\nconst run = 2;" }) });
  expect(await update()).toContain("You both changed the cell a");
});

test("a cell's conflict closes when the course takes its changes back", async () => {
  const sources = (): string[] => parseChapter(Buffer.from(read(chapterPath))).cells.map(({ source }) => source);
  edit(chapterPath, chapter({ source: "mine();", minutes: 9 }));
  for (const source of ["first();", "second();"]) {
    commit("course", { [chapterPath]: chapter({ source }) });
    await update();
    expect(sources()).toEqual(["mine();", source]);
  }
  commit("course", { [chapterPath]: chapter() });
  expect(await update()).toContain("only your version remains of the cell a.");
  expect(sources()).toEqual(["mine();"]);
});

test("a merged file keeps its CRLF", async () => {
  edit("lib/a.ts", lines("mine", "5").replaceAll("\n", "\r\n"));
  commit("course", { "lib/a.ts": lines("1", "new") });
  await update();
  expect(read("lib/a.ts")).toBe(lines("mine", "new").replaceAll("\n", "\r\n"));
});

test("hooks do not run, a renamed file stays so, and a detached HEAD is refused", async () => {
  git("mine", "mv", "lib/a.ts", "lib/b.ts");
  commit("mine", {});
  edit(".git/hooks/reference-transaction", "#!/bin/sh\nexit 1\n");
  execFileSync("chmod", ["+x", join(top, "mine/.git/hooks/reference-transaction")]);
  commit("course", { "lib/a.ts": "new" });
  expect(await update()).toContain("lib/a.ts: stays deleted");
  expect(git("mine", "status", "--porcelain")).toBe("");
  edit(".git/HEAD", git("mine", "rev-parse", "HEAD"));
  await expect(update()).rejects.toThrow("git is not on a branch");
});

test("a commit that was pushed, and that the course has dropped since, stays", async () => {
  git("course", "config", "receive.denyCurrentBranch", "updateInstead");
  commit("mine", { "notes.md": "mine" });
  git("mine", "push", "-q");
  git("course", "reset", "-q", "--hard", "HEAD^");
  commit("course", { "lib/a.ts": "new" });
  expect(await update()).toBe("Your own commits stay on main, and a new commit merges the course into them.");
  expect([read("notes.md"), read("lib/a.ts")]).toEqual(["mine", "new"]);
});

test("an answer is never merged with a new stub", async () => {
  commit("course", { "exercises/a.ts": lines("1", "5") });
  expect(await update()).toBe("");
  edit("exercises/a.ts", lines("mine", "5"));
  commit("course", { "exercises/a.ts": lines("1", "new") });
  await update();
  expect(read("exercises/a.ts")).toBe(lines("mine", "5"));
});

test("a chapter that JupyterLab has only run is replaced; tags and slides stay, and the course's value wins a conflict", async () => {
  const saveWith = (metadata: object): void => {
    const notebook = JSON.parse(read(chapterPath));
    notebook.cells[0].outputs = [{ output_type: "stream", name: "stdout", text: "run" }];
    Object.assign(notebook.cells[0].metadata, metadata);
    edit(chapterPath, JSON.stringify(notebook));
  };
  saveWith({ tags: [], slideshow: { slide_type: "" }, editable: true });
  commit("course", { [chapterPath]: chapter({ minutes: 6 }) });
  expect([await update(), read(chapterPath)]).toEqual(["", chapter({ minutes: 6 })]);
  const marks = { tags: ["mine"], slideshow: { slide_type: "slide" } };
  edit(chapterPath, chapter({ minutes: 9 }));
  saveWith(marks);
  commit("course", { [chapterPath]: chapter({ source: "new();", minutes: 7 }) });
  expect(await update()).toContain("You both changed distlab.minutes in the metadata of the chapter");
  expect(parseChapter(Buffer.from(read(chapterPath)))).toMatchObject({
    cells: [{ source: "new();", metadata: marks }],
    metadata: { distlab: { minutes: 7 } },
  });
});

test("unknown metadata is a person's, and a teacher's exercise keeps its entry beside the course's new one", async () => {
  const withExercises = (ids: readonly string[], more = {}): string => {
    const notebook = JSON.parse(chapter());
    notebook.metadata.distlab.exercises = ids.map((id) => ({ id }));
    for (const { metadata } of [notebook, notebook.cells[0]]) Object.assign(metadata, more);
    return JSON.stringify(notebook);
  };
  const rise = { rise: { footer: "mine" } };
  edit(chapterPath, withExercises([], rise).replace(',"exercises":[]', ""));
  commit("course", { [chapterPath]: withExercises(["old"]) });
  await update();
  expect(parseChapter(Buffer.from(read(chapterPath)))).toMatchObject({ metadata: rise, cells: [{ metadata: rise }] });
  edit(chapterPath, withExercises(["old", "ours"]));
  commit("course", { [chapterPath]: withExercises(["new", "old"]) });
  await update();
  expect(JSON.parse(read(chapterPath)).metadata.distlab.exercises).toEqual([
    { id: "new" },
    { id: "old" },
    { id: "ours" },
  ]);
});
