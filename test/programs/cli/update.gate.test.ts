/** What `distlab update` says in a clone, a handout and an installed package, and where it fetches from. */
import { cpSync, existsSync, readFileSync, rmSync, statSync, chmodSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Learner } from "../work/term/learner";
import { git, Teacher, write } from "../work/term/teacher";
import { commandLine } from "./fakes";

const match = "The course's files match the source, apart from your answers and notes.\n";
const restart = "If the course is running (npm start, or Jupyter), stop it and start it again.\n";

const versionAt = (folder: string, commit = "HEAD"): string =>
  git(folder, "log", "-1", "--abbrev=8", "--format=%h of %cs", commit);

async function copyOfHandout(kind: "clone" | "archive", others: Record<string, string> = {}) {
  const { root: top } = commandLine();
  const teacher = new Teacher(top);
  Object.assign(teacher.course.others, others);
  await teacher.publish("commit");
  const { folder } = new Learner(top, kind, teacher);
  const at = (path: string): string => join(folder, path);
  write(at("package.json"), "{}");
  const { type } = commandLine({ course: folder });
  const update = (...args: string[]) => type("update", ...args);
  return { teacher, at, update, read: (path: string) => readFileSync(at(path), "utf8") };
}

test.each(["clone", "archive"] as const)(
  "%s: each file that both changed is named, and the written ones are counted",
  async (kind) => {
    const lines = "1\n2\n3\n4\n5\n";
    const edited = [
      "app/a.ts",
      "docs/lib/a.md",
      "lib/gone.ts",
      "package-lock.json",
      "test/exercises/a.ts",
      "test/exercises/merged.ts",
    ];
    const { teacher, at, read, update } = await copyOfHandout(
      kind,
      Object.fromEntries(edited.map((path) => [path, lines])),
    );
    for (const path of edited) {
      write(at(path), lines.replace("1", "mine"));
      teacher.course.others[path] = lines.replace(/lock|merged/.test(path) ? "5" : "1", "new");
    }
    delete teacher.course.others["lib/gone.ts"];
    teacher.course.others["app/bin/distlab.mjs"] =
      'import fs from "node:fs"; fs.writeFileSync(process.argv[1] + ".ran", "");';
    teacher.course.chapters = {};
    teacher.course.stubs = { one: "new", two: "new" };
    write(at(".distlab/notebooks/01-a.ipynb"), "mine");
    write(at("exercises/01-a/one.ts"), "mine");
    rmSync(at("exercises/01-a/two.ts"));
    await teacher.publish("commit");
    const { exitCode, out, error } = await update();
    expect([exitCode, error]).toEqual([0, `Fetching from ${teacher.repository} …\n`]);
    const backup = /\.distlab\/kept\/\S+/g;
    expect(out.replaceAll(backup, "BACKUP")).toBe(
      [
        "  lib/gone.ts: the course no longer has this file; yours is in BACKUP",
        "  app/a.ts: the course needs its own version; yours is in BACKUP",
        "  docs/lib/a.md: your version stays. The incoming version is in .distlab/originals/docs/lib/a.md",
        "  exercises/01-a/one.ts: your answer is in its place; the new stub is test/exercises/01-a/one.ts",
        "  exercises/01-a/two.ts: stays deleted. The incoming version is in .distlab/originals/exercises/01-a/two.ts",
        "  package-lock.json: the course needs its own version; yours is in BACKUP",
        "  test/exercises/a.ts: the course needs its own version; yours is in BACKUP",
        "  test/exercises/merged.ts: has your edits and the incoming ones. Your earlier version is in BACKUP",
        "  notebooks/01-a.ipynb: the course no longer has this chapter; what you saved in the page is in .distlab/notebooks/01-a.ipynb",
        `Version: ${versionAt(teacher.repository)} (before: ${versionAt(teacher.repository, "HEAD^")})`,
        // Five with a backup, the chapter, the program and two stubs; in a clone also handout.json.
        `Updated from ${teacher.repository}: ${kind === "clone" ? 10 : 9} files changed.`,
        "These files differ from the source (its versions are in .distlab/originals/):",
        "  docs/lib/a.md (modified)",
        "  exercises/01-a/two.ts (missing)",
        "  test/exercises/merged.ts (modified)",
        "To take the source's version and keep a backup of yours: npx distlab update --restore PATH (or . for all of these)",
        restart,
      ].join("\n"),
    );
    expect(new Set(out.match(backup)!.map(read))).toEqual(new Set([lines.replace("1", "mine")]));
    expect(read("test/exercises/merged.ts")).toBe("mine\n2\n3\n4\nnew\n");
    expect(["app/bin/distlab.mjs.ran", "lib/gone.ts"].map((path) => existsSync(at(path)))).toEqual([true, false]);
  },
);

test("--from comes before the handout's own address, and is remembered once it has worked", async () => {
  const { teacher, at, update } = await copyOfHandout("archive");
  const moved = `${teacher.repository}-moved`;
  cpSync(teacher.repository, moved, { recursive: true });
  write(join(moved, "run.sh"), "new");
  chmodSync(join(moved, "run.sh"), 0o755);
  git(moved, "add", "-A");
  git(moved, "commit", "-qm", "A script");
  expect((await update("--from", moved)).out).toContain(`Updated from ${moved}: 1 file changed.\n${match}${restart}`);
  expect(statSync(at("run.sh")).mode & 0o100).toBe(0o100);
  expect(await update("--from", at("nowhere"))).toMatchObject({
    exitCode: 1,
    error: expect.stringMatching(/could not be updated: [^]*Nothing has changed\. Try again later\.\n$/),
  });
  expect(await update()).toEqual({
    exitCode: 0,
    error: `Fetching from ${moved} …\n`,
    out: `Version: ${versionAt(moved)}\nThere is nothing new at ${moved}.\n${match}`,
  });
});

test("a handout's edited chapter is merged after the teacher has rewritten the history", async () => {
  const { teacher, at, read, update } = await copyOfHandout("archive");
  const path = "notebooks/01-a.ipynb";
  write(at(path), read(path).replace("end 0", "mine"));
  teacher.change("cell", 0);
  await teacher.publish("new history");
  await update();
  expect(JSON.parse(read(path)).cells).toMatchObject(["intro 1", "code 0", "mine"].map((text) => ({ source: [text] })));
});

test("another process's update is waited for, for ten minutes, and is finished only on its branch", async () => {
  const { at, update } = await copyOfHandout("clone");
  const journal = at(".distlab/update/journal.json");
  write(journal, JSON.stringify({ pid: process.ppid, branch: "work" }));
  const errorAfter = async (minutes: number): Promise<string> => {
    utimesSync(journal, 0, Date.now() / 1000 - 60 * minutes);
    return (await update()).error;
  };
  expect(await errorAfter(9)).toContain("another update of this course is running");
  expect(await errorAfter(11)).toMatch(
    /began on the branch work\n.*git switch work\nThe next distlab command tries again/,
  );
});

test.each([
  [null, ["--from", "elsewhere"], "neither a git commit nor handout.json"],
  ["{}", [], "this handout names no repository for updates\n  Ask your teacher"],
  ["{", [], "handout.json is not valid JSON"],
])("with the manifest %s, update %j is refused", async (manifest, args, message) => {
  const { root, type } = commandLine();
  if (manifest !== null) write(join(root, "handout.json"), manifest);
  expect(await type("update", ...args)).toEqual({ exitCode: 1, out: "", error: expect.stringContaining(message) });
});

test.each([
  [{}, "--global PACKAGE, or as you installed it the first time"],
  [{ dependencies: { "distlab-course": "^1.2.0" } }, "distlab-course@latest"],
  [{ dependencies: { "distlab-course": "1.2.0" } }, "distlab-course@latest"],
  [{ devDependencies: { distlab: "github:ada/ds-2027" } }, "--allow-git=all distlab@github:ada/ds-2027"],
  [{ dependencies: { distlab: "git+https://x.test/ds" } }, "--allow-git=all distlab@git+https://x.test/ds"],
  [{ dependencies: { distlab: "https://x.test/ds.tgz" } }, "--allow-remote=all distlab@https://x.test/ds.tgz"],
  [{ dependencies: { distlab: "file:old.tgz" } }, "distlab@file:PACKAGE    (the newer package's file)"],
])("a package that was installed with %j names the command that renews it", async (manifest, target) => {
  const course = join(commandLine().root, "node_modules/distlab-course");
  write(join(course, "package.json"), "{}");
  const { root, type } = commandLine({ course });
  write(join(root, "package.json"), JSON.stringify(manifest));
  expect((await type("update")).out).toBe(
    `A newer course comes with the package:\n  npm install ${target}\nYour answers and notebooks stay: they are in ${root}\n`,
  );
});
