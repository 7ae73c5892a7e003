/** Each command and each request of the page that could replace or delete a person's file keeps it, or backs it up. */
import { existsSync, readFileSync, symlinkSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { Workspace } from "../../../app/tools/author/chapter-files";
import { copyStub } from "../../../app/tools/author/exercises";
import { readDraft, refreshText, saveDraft } from "../../../app/tools/author/merge-edits";
import { writeNotebook } from "../../../app/cli/user-file/notebook";
import { Checkout } from "../../../app/course/git";
import { linkLibrary } from "../../../app/course/library-symlink";
import { writeHandout } from "../../../app/classroom/portable/handout";
import { fromText } from "../../../app/notebook/text-form";
import { prepareAnswers } from "../../../app/work/disk/answers";
import { ChapterCopies } from "../../../app/work/disk/chapter-copies";
import { chapterDigestsOf } from "../../../app/work/disk/chapter-file";
import { backUpContent, listFilesBelow, removeTemporaryFiles } from "../../../app/work/disk/files";
import { openLearnersWork } from "../../../app/work/disk/grader";
import { replaceHandoutFiles } from "../../../app/work/disk/handout-files";
import { importLearnerWork } from "../../../app/work/disk/import-work";
import { replaceFile } from "../../../app/work/disk/safe-overwrite";
import { repair, updateCourse } from "../../../app/work/disk/unfinished-update";
import { unpackWork } from "../../../app/work/disk/unpack-work";
import { applyChanges } from "../../../app/work/disk/update/apply";
import { writeJournal } from "../../../app/work/disk/update/journal";
import { compareWithSource, restoreFiles } from "../../../app/work/disk/update/remaining-differences";
import { baseOf } from "../../../app/work/disk/update/merge-file";
import { unmergeable } from "../../../app/work/disk/update/protect-partner-work";
import { fetchIntoClone } from "../../../app/work/disk/update/update-clone";
import { readPublication } from "../../../app/course/read-publication";
import { commandLine, FakeKernel } from "../cli/fakes";
import { git, write as writeAt } from "./term/teacher";

const answer = "exercises/01-a/one.ts";
const chapter = "notebooks/01-a.ipynb";
const chapters = { "01-a": "---\nid: 01-a\n---\n%% ts one\nprint 1\n" };

let line: ReturnType<typeof commandLine>;
beforeEach(() => {
  line = commandLine({ chapters });
});

const at = (path: string): string => join(line.root, path);
const folders = () => ({ course: line.root, learner: line.root });
const read = (path: string): string | null => (existsSync(at(path)) ? readFileSync(at(path), "utf8") : null);
const write = (path: string, text: string): void => writeAt(at(path), text);
const backups = async (folder = "."): Promise<(string | null)[]> =>
  (await listFilesBelow(line.root, `${folder}/.distlab/kept`)).map(read);
const bytesOf = (text: string | null): Buffer | null => (text === null ? null : Buffer.from(text));
const say = (): void => {};

function commit(files: Record<string, string>): string {
  if (!existsSync(at(".git"))) git(line.root, "init", "-q");
  for (const [path, text] of Object.entries(files)) write(path, text);
  git(line.root, "add", ...Object.keys(files));
  git(line.root, "commit", "-qm", "A version");
  return git(line.root, "rev-parse", "HEAD");
}

test("the server removes only its own temporary files", async () => {
  const paths = [".distlab-0123456789ab.tmp", ".distlab-notes.tmp", "a.tmp"].map((name) => `notebooks/${name}`);
  for (const file of paths) write(file, "text");
  await removeTemporaryFiles(line.root);
  expect(paths.map(read)).toEqual([null, "text", "text"]);
});

test("each different text of a file gets one backup", async () => {
  for (const [ms, text] of ["a", "b", "a"].entries())
    await backUpContent(line.root, answer, Buffer.from(text), new Date(ms));
  expect(await backups()).toEqual(["a", "b"]);
});

test("a folder in a file's place stays", async () => {
  write("notes/a", "mine");
  expect(await replaceFile(line.root, "notes", { content: null, isUnedited: () => true })).toBe("kept");
});

describe("an update", () => {
  test.each([
    ["replaces an unedited answer", answer, "old", "new", "new", []],
    ["keeps an edited answer", answer, "mine", "new", "mine", []],
    ["keeps the answer to a removed exercise", answer, "mine", null, "mine", []],
    ["removes an unedited file", "a.md", "old", null, null, []],
    ["keeps an edited file that the course has removed", "a.md", "mine", null, "mine", []],
    ["leaves a deleted file deleted", "a.md", null, "new", null, []],
    ["backs up an edited program that it removes", "lib/a.ts", "mine", null, null, ["mine"]],
    ["backs up an edited lock file that it replaces", "package-lock.json", "mine", "new", "new", ["mine"]],
  ])("%s", async (_claim, path, mine, theirs, expected, expectedBackups) => {
    write(`test/${answer}`, "old");
    if (mine !== null) write(path, mine);
    await applyChanges(line.root, [{ path, base: baseOf(bytesOf("old")), content: bytesOf(theirs), mode: 0o644 }], say);
    expect(read(path)).toBe(expected);
    expect(await backups()).toEqual(expectedBackups);
  });

  test("keeps a person's file that has the name of a new one", async () => {
    write("a.md", "mine");
    await applyChanges(line.root, [{ path: "a.md", base: null, content: bytesOf("new"), mode: 0o644 }], say);
    expect(read("a.md")).toBe("mine");
    expect(read(".distlab/originals/a.md")).toBe("new");
  });

  test.each([true, false])("backs up an answer that the source has reset (shared: %s)", async (isShared) => {
    write(`test/${answer}`, "stub");
    write(answer, "ours");
    const change = { path: answer, base: baseOf(bytesOf("ours")), content: bytesOf("stub"), mode: 0o644 };
    await applyChanges(line.root, [{ ...change, isShared, isStub: true }], say);
    expect(await backups()).toEqual(["ours"]);
  });

  test("keeps a tag that a person has given to a cell", async () => {
    const old = read(chapter)!;
    const notebook = JSON.parse(old);
    notebook.cells[0].metadata.tags = ["mine"];
    write(chapter, JSON.stringify(notebook));
    const content = bytesOf(old.replace("print 1", "print 2"));
    await applyChanges(line.root, [{ path: chapter, base: baseOf(bytesOf(old)), content, mode: 0o644 }], say);
    expect(JSON.parse(read(chapter)!).cells).toMatchObject([{ source: ["print 2"], metadata: { tags: ["mine"] } }]);
  });

  test("leaves a partner's change to git if it conflicts with the folder, the index or the last commit", async () => {
    commit({ committed: "mine", edited: "old", staged: "old", unedited: "old" });
    write("committed", "old");
    write("staged", "mine");
    git(line.root, "add", "committed", "staged");
    write("staged", "old");
    write("edited", "mine");
    write(".distlab/update/journal.json", "{}");
    const change = { base: baseOf(bytesOf("old")), content: bytesOf("theirs"), mode: 0o644, isShared: true };
    const changes = ["committed", "edited", "staged", "unedited"].map((path) => ({ ...change, path }));
    expect(await unmergeable(new Checkout(line.root), changes)).toEqual(["edited", "staged", "committed"]);
  });

  test("does not start while another one runs", async () => {
    write(".distlab/update/journal.json", JSON.stringify({ pid: process.ppid }));
    await expect(updateCourse(line.root, null, say)).rejects.toThrow("another update of this course is running");
  });

  test("keeps a committed answer, and backs up a version that was only staged", async () => {
    commit({ [answer]: "old", [`test/${answer}`]: "old", "lib/a.ts": "old" });
    git(line.root, "clone", "-q", ".", "copy");
    write(`copy/${answer}`, "mine");
    git(at("copy"), "commit", "-qam", "My answer");
    write("copy/lib/a.ts", "staged");
    git(at("copy"), "add", "lib");
    write("copy/lib/a.ts", "old");
    commit({ [answer]: "new", [`test/${answer}`]: "new", "lib/a.ts": "new" });
    await updateCourse(at("copy"), null, say);
    expect(read(`copy/${answer}`)).toBe("mine");
    expect(git(at("copy"), "show", `HEAD:${answer}`)).toBe("mine");
    expect(await backups("copy")).toEqual(["staged"]);
  });

  test("merges metadata that both sides edited, and backs up a value that loses to the course's", async () => {
    const notebook = JSON.parse(read(chapter)!);
    const withPlan = (title: string, weeks: readonly object[]): string =>
      JSON.stringify({ ...notebook, metadata: { ...notebook.metadata, plan: { title, weeks } } });
    const mine = withPlan("mine", [{ id: "mine" }]);
    write(chapter, mine);
    const base = baseOf(bytesOf(withPlan("old", [])));
    const content = bytesOf(withPlan("new", [{ id: "new" }]));
    await applyChanges(line.root, [{ path: chapter, base, content, mode: 0o644 }], say);
    expect(JSON.parse(read(chapter)!).metadata.plan).toEqual({ title: "new", weeks: [{ id: "new" }, { id: "mine" }] });
    expect(await backups()).toEqual([mine]);
  });

  test("after a force-push removes only unedited files, and merges an edited one when it returns", async () => {
    commit({ "a.md": "old" });
    const withdrawn = commit({ "exam.md": "questions", "plan.md": "1\n2\n3\n" });
    git(line.root, "clone", "-q", ".", "copy");
    write("copy/plan.md", "mine\n2\n3\n");
    git(line.root, "reset", "-q", "--hard", "HEAD^");
    await updateCourse(at("copy"), null, say);
    expect(read("copy/exam.md")).toBeNull();
    expect(read("copy/plan.md")).toBe("mine\n2\n3\n");
    expect(git(at("copy"), "rev-parse", `refs/distlab/before-${withdrawn.slice(0, 8)}`)).toBe(withdrawn);
    commit({ "plan.md": "1\n2\nnew\n" });
    await updateCourse(at("copy"), null, say);
    expect(read("copy/plan.md")).toBe("mine\n2\nnew\n");
  });

  test("merges a chapter by its digests if a force-push has removed its base", async () => {
    const old = read(chapter)!;
    const notebook = JSON.parse(old);
    notebook.cells.push({ id: "note", cell_type: "markdown", metadata: {}, source: "mine" });
    write(chapter, JSON.stringify(notebook));
    const base = { version: "gone", cells: chapterDigestsOf(Buffer.from(old)).cells };
    const content = bytesOf(old.replace("print 1", "print 2"));
    await applyChanges(line.root, [{ path: chapter, base, content, mode: 0o644 }], say);
    expect(JSON.parse(read(chapter)!).cells).toMatchObject([{ source: ["print 2"] }, { id: "note" }]);
  });

  test("keeps the work from a fork when the source becomes the course", async () => {
    commit({ [answer]: "stub", [`test/${answer}`]: "stub", "notes.md": "old" });
    git(line.root, "clone", "-q", ".", "fork");
    for (const path of [answer, "notes.md"]) write(`fork/${path}`, "mine");
    git(at("fork"), "commit", "-qam", "My work");
    git(line.root, "clone", "-q", "fork", "copy");
    git(at("copy"), "remote", "set-url", "origin", line.root);
    commit({ "news.md": "new" });
    await updateCourse(at("copy"), { address: line.root, namedBy: "person" }, say);
    expect([answer, "notes.md", "news.md"].map((path) => read(`copy/${path}`))).toEqual(["mine", "mine", "new"]);
  });

  test("that was cut off is finished, and keeps an answer that was written since", async () => {
    const log = vi.spyOn(console, "error").mockImplementation(say);
    onTestFinished(() => log.mockRestore());
    const paths = [answer, `test/${answer}`, "lib/a.ts"];
    commit(Object.fromEntries(paths.map((path) => [path, "old"])));
    git(line.root, "clone", "-q", ".", "copy");
    const newest = commit(Object.fromEntries(paths.map((path) => [path, "new"])));
    await writeJournal(at("copy"), await fetchIntoClone(at("copy"), null));
    const halfWritten = "copy/lib/.distlab-0123456789ab.tmp";
    write(halfWritten, "ne");
    write(`copy/test/${answer}`, "new");
    write(`copy/${answer}`, "mine");
    await repair(at("copy"));
    expect(paths.map((path) => read(`copy/${path}`))).toEqual(["mine", "new", "new"]);
    expect(git(at("copy"), "rev-parse", "HEAD")).toBe(newest);
    expect(read(halfWritten)).toBeNull();
    expect(read("copy/.distlab/update/journal.json")).toBeNull();
  });

  test("that an earlier release left unfinished loses neither the moved answer nor a later one", async () => {
    const from = commit({ [answer]: "stub" });
    const repairOlder = async (): Promise<void> => {
      write(`.distlab/update/files/${answer}`, "moved");
      write(".distlab/update/journal.json", JSON.stringify({ pid: process.pid, from, to: from, moved: [answer] }));
      await expect(updateCourse(line.root, at("nowhere"), say)).rejects.toThrow("could not be updated");
    };
    await repairOlder();
    expect(read(answer)).toBe("moved");
    write(answer, "later");
    await repairOlder();
    expect(read(answer)).toBe("later");
    expect(await backups()).toEqual(["moved"]);
  });

  test("with --restore backs up what it replaces, and replaces own work only by its own path", async () => {
    const withCells = (...sources: string[]): string =>
      JSON.stringify({
        nbformat: 4,
        metadata: {},
        cells: sources.map((source, index) => ({ id: `c${index}`, cell_type: "markdown", metadata: {}, source })),
      });
    const ownWork = {
      [answer]: "my answer",
      "notebooks/02-edited.ipynb": withCells("new", "mine"),
      "notebooks/03-outdated.ipynb": withCells("old", "mine"),
      "notebooks/04-damaged.ipynb": "mine",
      "notebooks/05-removed.ipynb": withCells("mine"),
    };
    const mine = { ...ownWork, "docs/a.md": "inside", "docs.md": "beside" };
    for (const text of ["old", "new"])
      commit(Object.fromEntries(Object.keys(mine).map((path) => [path, withCells(text)])));
    git(line.root, "rm", "-q", "notebooks/05-removed.ipynb");
    git(line.root, "commit", "-qm", "A removal");
    for (const [path, text] of Object.entries(mine)) write(path, text);
    write(".distlab/update/journal.json", "{}");
    const differences = await compareWithSource(line.root, new Checkout(line.root), "HEAD");

    await restoreFiles(line.root, differences, ["", "docs"], say);
    expect(await backups()).toEqual(["inside"]);
    await restoreFiles(line.root, differences, ["."], say);
    expect(Object.keys(ownWork).map(read)).toEqual(Object.values(ownWork));
    await restoreFiles(line.root, differences, [answer], say);
    expect((await backups()).toSorted()).toEqual(["beside", "inside", "my answer"]);
  });
});

test("an installed course renews only the answers that nobody has edited, and keeps the editor's rules", async () => {
  const ids = ["01-a/earlier", "01-a/edited", "01-a/untouched"];
  const install = async (stub: string): Promise<void> => {
    for (const id of ids) write(`test/exercises/${id}.ts`, stub);
    await prepareAnswers({ course: line.root, learner: at("mine") }, ids);
  };
  write("mine/exercises/01-a/earlier.ts", "mine");
  write("mine/exercises/tsconfig.json", "my rules");
  await install("old");
  write("mine/exercises/01-a/edited.ts", "mine");
  await install("new");
  expect(ids.map((id) => read(`mine/exercises/${id}.ts`))).toEqual(["mine", "mine", "new"]);
  expect(read("mine/exercises/tsconfig.json")).toBe("my rules");
});

test("a handout that is written again changes only its unedited files, and none in a dry run", async () => {
  const paths = ["renewed", "edited", "removed", "edited and removed"];
  const handOut = (names: readonly string[], text: string, isDryRun = false) => {
    const files = names.map((path) => ({ path, bytes: Buffer.from(text), mode: 0o644 }));
    return replaceHandoutFiles(line.root, files, undefined, isDryRun);
  };
  await handOut(paths, "old");
  write("edited", "mine");
  write("edited and removed", "mine");
  await handOut(paths.slice(0, 2), "new", true);
  expect(paths.map(read)).toEqual(["old", "mine", "old", "mine"]);
  await handOut(paths.slice(0, 2), "new");
  expect(paths.map(read)).toEqual(["new", "mine", null, "mine"]);
});

describe("an import", () => {
  const copy = `.distlab/${chapter}`;

  test.each([answer, ".distlab/author/01-a.txt"])("keeps %s if the other one is just as old", async (path) => {
    write(path, "mine");
    write(`other/${path}`, "theirs");
    for (const file of [path, `other/${path}`]) utimesSync(at(file), 1000, 1000);
    await importLearnerWork(at("other"), folders());
    expect(read(path)).toBe("mine");
    expect(await backups()).toEqual(["theirs"]);
  });

  test("of a browser's file goes by the time of the edit, not of the unpacking", async () => {
    write(answer, "mine");
    utimesSync(at(answer), 1000, 1000);
    write("work.json", JSON.stringify({ distlabWork: 1, files: { [answer]: { text: "older", at: new Date(0) } } }));
    await unpackWork(at("work.json"), async (folder) => void (await importLearnerWork(folder, folders())));
    expect(read(answer)).toBe("mine");
    expect(await backups()).toEqual(["older"]);
  });

  test("backs up an edited chapter that a newer one replaces", async () => {
    write(`other/${chapter}`, read(chapter)!);
    for (const folder of [".", "other"]) {
      await new ChapterCopies({ course: at(folder), learner: at(folder) }).ensureCopy("01-a.ipynb");
      write(`${folder}/${copy}`, read(chapter)!.replace("print 1", `print ${folder}`));
    }
    const mine = read(copy);
    utimesSync(at(copy), 1000, 1000);
    await importLearnerWork(at("other"), folders());
    expect(read(copy)).toContain("print other");
    expect(await backups()).toEqual([mine]);
  });

  test("brings the other copy's backups, and replaces none", async () => {
    write(".distlab/kept/a.ts", "mine");
    for (const name of ["a.ts", "b.ts"]) write(`other/.distlab/kept/${name}`, "theirs");
    await importLearnerWork(at("other"), folders());
    expect(await backups()).toEqual(["mine", "theirs"]);
  });
});

describe("a reset", () => {
  const otherAnswer = "exercises/02-b/two.ts";
  const copy = `.distlab/${chapter}`;
  const edited = (): string => read(chapter)!.replace("print 1", "print mine");
  beforeEach(async () => {
    for (const path of [answer, otherAnswer]) {
      write(path, "mine");
      write(`test/${path}`, "stub");
      write(`test/${path.replace(".ts", ".checks.ts")}`, "");
    }
    await new ChapterCopies(folders()).ensureCopy("01-a.ipynb");
    write(copy, edited());
  });

  test.each([
    [[], ["mine", "mine"]],
    [["01-a/one"], ["stub", "mine"]],
    [["--all"], ["stub", "stub"]],
  ])("of %j leaves the answers %j, and the chapter", async (args, answers) => {
    await line.type("reset", ...args);
    expect([answer, otherAnswer].map(read)).toEqual(answers);
    expect(read(copy)).toBe(edited());
  });

  test("of a chapter backs up its text and its answer", async () => {
    await line.type("reset", "01");
    expect([copy, answer, otherAnswer].map(read)).toEqual([null, "stub", "mine"]);
    expect(await backups()).toEqual(["mine", edited()]);
  });

  test("of a chapter's predictions backs them up, and leaves the others", async () => {
    const { records } = openLearnersWork(folders());
    for (const id of ["01-a/x", "02-b/x"]) await records.predict(id, { answer: "yes", confidence: 0.5 });
    await line.type("reset", "01", "--predictions");
    expect(await records.predictions()).toMatchObject([{ id: "02-b/x" }]);
    expect(await backups()).toEqual([expect.stringContaining("01-a/x")]);
  });
});

describe("distlab run", () => {
  test("writes a notebook only with --write", async () => {
    const before = read(chapter);
    await line.type("run", "01");
    expect(read(chapter)).toBe(before);
    await line.type("run", "01", "--write");
    expect(read(chapter)).toContain("stdout");
  });

  test("writes nothing after a failure", async () => {
    const failing = read(chapter)!.replace("print 1", "fail Error");
    write(chapter, failing);
    expect((await line.type("run", "01", "--write")).exitCode).toBe(1);
    expect(read(chapter)).toBe(failing);
  });

  test("keeps what was saved during the run", async () => {
    const startKernel = async (): Promise<FakeKernel> => {
      write(chapter, "mine");
      return new FakeKernel(() => {});
    };
    line = commandLine({ chapters, startKernel });
    await line.type("run", "01", "--write");
    expect(read(chapter)).toBe("mine");
  });

  test("keeps the notebook of a person's own protocol", async () => {
    write("own/protocol.ts", "");
    const create = () =>
      writeNotebook(at("own/protocol.ts"), { canExplore: true, canSimulate: true, runExport: undefined });
    await create();
    const [notebook] = await listFilesBelow(line.root, "own/notebooks");
    write(notebook!, "mine");
    await create();
    expect(read(notebook!)).toBe("mine");
  });
});

describe("a folder with a person's file", () => {
  beforeEach(() => write("mine/index.html", "mine"));

  test.each([
    [["new"], "is not an empty folder"],
    [["site", "--out"], "do not belong to a distlab site"],
  ])("is refused by %j", async (args, message) => {
    expect((await line.type(...args, "mine")).error).toContain(message);
    expect(read("mine/index.html")).toBe("mine");
  });

  test.each([
    ["key.html", ["sheets", "retries"], "exists, with other contents"],
    ["01-a.html", ["site", "--one-file", "01"], "is not a saved chapter"],
  ])("keeps its %s from %j", async (name, args, message) => {
    write(`mine/${name}`, "mine");
    expect((await line.type(...args, "--out", "mine")).error).toContain(message);
    expect(read(`mine/${name}`)).toBe("mine");
  });

  test("gets no handout", async () => {
    await expect(writeHandout(line.root, at("mine"), readPublication(line.root))).rejects.toThrow("is not empty");
  });
});

test.each([
  ["replaces a link to another course's", "other/lib", "mine", "course"],
  ["leaves an installed package of its name", "packages/distlab", "mine", "other"],
  ["leaves packages that are shared with another copy", "other/lib", "shared", "other"],
])("the link to the library %s", (_claim, target, owner, expected) => {
  write("lib/index.js", "course");
  write(`${target}/index.js`, "other");
  write("mine/.distlab/progress.json", "{}");
  write(`${owner}/node_modules/.package-lock.json`, "{}");
  symlinkSync(at(target), at(`${owner}/node_modules/distlab`), "junction");
  if (owner === "shared") symlinkSync(at("shared/node_modules"), at("mine/node_modules"), "junction");
  linkLibrary({ course: line.root, learner: at("mine") });
  expect(read("mine/node_modules/distlab/index.js")).toBe(expected);
});

describe("npm run author", () => {
  const text = ".distlab/author/01-a.txt";
  const workspace = (): Workspace => new Workspace(line.root, "01-a", say);
  const copies = (): ChapterCopies => new ChapterCopies(folders());
  const edit = (path: string): void => write(path, read(path)!.replace("print 1", "print 2"));
  beforeEach(() => refreshText(workspace(), fromText(chapters["01-a"])));

  test.each([
    ["the notebook that it replaces", text, "print 1"],
    ["the text that it replaces", chapter, "print 1"],
    ["the page's copy", `.distlab/${chapter}`, '"print 2"'],
  ])("backs up %s", async (_what, edited, backedUp) => {
    await copies().ensureCopy("01-a.ipynb");
    edit(edited);
    await saveDraft(workspace(), copies(), await readDraft(workspace(), copies()));
    for (const path of [text, chapter]) expect(read(path)).toContain("print 2");
    expect((await backups()).join()).toContain(backedUp);
  });

  test.each([text, chapter])("keeps %s if it was saved meanwhile", async (path) => {
    const draft = await readDraft(workspace(), copies(), false);
    edit(path);
    await expect(saveDraft(workspace(), copies(), draft)).rejects.toThrow("was saved while this command ran");
    expect(read(path)).toContain("print 2");
  });

  test("copies no stub over an answer", async () => {
    write(`test/${answer}`, "stub");
    await copyStub(workspace(), "01-a/one");
    write(answer, "mine");
    await expect(copyStub(workspace(), "01-a/one")).rejects.toThrow("npx distlab reset 01-a/one");
    expect(read(answer)).toBe("mine");
  });
});
