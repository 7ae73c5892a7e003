/** The commands name a file that cannot be read, and `reset` restores a chapter. */
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { DiskStore } from "../../../app/work/disk/disk-store";
import { versionOf } from "../../../app/work/disk/safe-overwrite";
import { ProgressRecords } from "../../../app/work/progress-records";
import { commandLine } from "./fakes";

const repository = join(import.meta.dirname, "../../..");
const chapter = "01-why-distribute";
const path = `notebooks/${chapter}.ipynb`;
const original = readFileSync(join(repository, path), "utf8");
const conflict = "<<<<<<< HEAD\n=======\n>>>>>>> laptop\n";
const conflicted = original.replace("\n", `\n${conflict}`);
const edited = original.replace('"source": [', '"source": [\n    "Mine. ",');

/** A course with one chapter. */
function course() {
  const { root, type } = commandLine();
  const write = (name: string, text: string): void => {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  };
  write(path, original);
  write("notebooks/mine.ipynb", '{ "cells": [], "nbformat": 4 }');
  cpSync(join(repository, "test/exercises", chapter), join(root, "test/exercises", chapter), { recursive: true });
  mkdirSync(join(root, "exercises", chapter));
  symlinkSync(join(repository, "node_modules"), join(root, "node_modules"), "junction");
  const git = (...args: string[]): string =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@localhost", ...args], {
      cwd: root,
      stdio: "pipe",
    }).toString();
  const commit = (): void => {
    git("add", "--all", "notebooks");
    git("commit", "--message", "Work");
  };
  return { root, type, write, git, commit, read: (name: string) => readFileSync(join(root, name), "utf8") };
}

const countOf = (text: string, part: string): number => text.split(part).length - 1;

describe("a file that cannot be read", () => {
  test.each(["next", "list", "list --json", "predictions"])("%s names a chapter in conflict, once", async (command) => {
    const { type, write } = course();
    write(path, conflicted);
    const { out, error } = await type(...command.split(" "));
    expect(countOf(error, `warning: ${path} cannot be read. A merge left two`)).toBe(1);
    expect(out).not.toContain("cannot be read");
  });

  test("a missing chapter, and a damaged copy, are named with a command that works", async () => {
    const { root, type, write, git, commit, read } = course();
    git("init");
    commit();
    rmSync(join(root, path));
    write(`.distlab/${path}`, conflicted);
    const commands = [...(await type("list")).error.matchAll(/npx distlab (reset \S+)/g)].map(
      ([, command]) => command!,
    );
    expect(commands).toEqual([`reset .distlab/${path}`, `reset ${path}`]);
    for (const command of commands) expect((await type(...command.split(" "))).exitCode).toBe(0);
    expect([(await type("list")).error, read(path)]).toEqual(["", original]);
  });

  test("several missing chapters share one warning", async () => {
    const { root, type } = course();
    for (const id of ["02-eight-fallacies", "03-building-blocks"]) mkdirSync(join(root, "test/exercises", id));
    // Without their exercises, the teacher holds them back.
    expect((await type("list")).error).toBe("");
    for (const id of ["02-eight-fallacies", "03-building-blocks"]) mkdirSync(join(root, "exercises", id));
    const { error } = await type("list");
    expect(countOf(error, "is missing")).toBe(1);
    expect(error).toMatch(/02-eight-fallacies.ipynb is missing, like chapter 03,/);
  });

  test.each(["exercises", "predictions", "progress", "done", "practice"])(
    "list names %s.json, and writes nothing",
    async (name) => {
      const { root, type, write, read } = course();
      write(`.distlab/${name}.json`, conflict);
      const { error } = await type("list");
      expect(countOf(error, "warning:")).toBe(1);
      expect(error).toContain(`.distlab/${name}.json cannot be read: it has a merge conflict in line 1.`);
      expect([readdirSync(join(root, ".distlab")), read(`.distlab/${name}.json`)]).toEqual([
        [`${name}.json`],
        conflict,
      ]);
    },
  );

  test("a record is replaced only after a backup, which the command and the page name", async () => {
    const { root, type, write, read } = course();
    write(".distlab/progress.json", "{");
    const records = new ProgressRecords(new DiskStore({ course: root, learner: root }));
    expect(await records.warnings()).toEqual([expect.stringContaining(".distlab/progress.json cannot be read")]);
    const [, backup = ""] = /record is in (\S+)/.exec((await type("next", "01")).error) ?? [];
    expect(read(backup)).toBe("{");
    expect(await records.warnings()).toEqual([
      expect.stringMatching(`^.distlab/progress.json could not .* ${backup}$`),
    ]);
  });

  test("an entry that cannot be read is named, and backed up before it is dropped", async () => {
    const { type, write, read } = course();
    const text = '{ "chapters": { "02-eight-fallacies": 5 } }';
    write(".distlab/progress.json", text);
    const { error } = await type("next", "01");
    expect(error).toContain("progress.json cannot be read completely: chapters > 02-eight-fallacies is 5; it must be");
    expect(read(/record is in (\S+)/.exec(error)![1]!)).toBe(text);
  });

  test("a byte order mark does no harm", async () => {
    const { type, write } = course();
    write(".distlab/exercises.json", `\uFEFF{ "${chapter}/availability": { "best": 3 } }`);
    expect(await type("list")).toMatchObject({ out: expect.stringContaining("3 of "), error: "" });
  });
});

test("list says what is left of a chapter that has all its points", async () => {
  const { root, type, write } = course();
  const ids = readdirSync(join(root, "test/exercises", chapter)).flatMap(
    (name) => /^(.+)\.checks\.ts$/.exec(name)?.[1] ?? [],
  );
  write(
    ".distlab/exercises.json",
    JSON.stringify(Object.fromEntries(ids.map((id) => [`${chapter}/${id}`, { best: 99 }]))),
  );
  expect((await type("list")).out).toMatch(/ (\d+) of \1 points +\d+% done, \d+ predictions left$/m);
});

test("an answer to a retired prediction still counts", async () => {
  const { root, type } = commandLine({ course: repository });
  const id = "09-sharding/ranges-of-time";
  const answer = { id, answer: "All of them", confidence: 0.9, at: "2027-01-03T16:34:29.107Z" };
  mkdirSync(join(root, ".distlab"));
  writeFileSync(join(root, ".distlab/predictions.json"), JSON.stringify({ [id]: answer }));
  expect((await type("predictions")).out).toMatch(
    /✓ .*no longer asks this.*You said: All of them.*1 of 1 answer was right/s,
  );
});

describe("reset of a chapter", () => {
  test.each([
    ["in conflict", conflicted, false],
    ["committed in conflict", conflicted, true],
    ["deleted", null, false],
    ["deleted in a commit", null, true],
  ])("restores one that is %s", async (_state, text, isCommitted) => {
    const { root, type, write, git, commit, read } = course();
    git("init");
    commit();
    const first = git("rev-parse", "HEAD").slice(0, 8);
    if (text === null) rmSync(join(root, path));
    else write(path, text);
    if (isCommitted) commit();
    const { out } = await type("reset", "01");
    expect(out).toContain(`the chapter is restored from commit ${first}`);
    expect(read(path)).toBe(original);
    const [, backup] = /yours is in (\S+)/.exec(out) ?? [];
    expect(backup === undefined ? null : read(backup)).toBe(text);
  });

  test("undoes no commit, and says how to take the source's version", async () => {
    const { root, type, write, git, commit, read } = course();
    git("init");
    commit();
    git("clone", "--bare", ".", "source.git");
    git("remote", "add", "origin", join(root, "source.git"));
    git("fetch", "origin");
    expect((await type("reset", path)).out).toMatch(/^\S+ the chapter is the same as in commit \w+ of \S+\n$/);
    write(path, edited);
    commit();
    expect((await type("reset", path)).out).toContain(`npx distlab update --restore ${path}`);
    expect(read(path)).toBe(edited);
  });

  test("removes a damaged copy of a chapter that the course no longer has, with a backup", async () => {
    const { type, write, read } = course();
    write(".distlab/notebooks/09-sharding.ipynb", "{");
    const [, command = ""] = /npx distlab (reset \S+)/.exec((await type("list")).error) ?? [];
    const [, backup = ""] = /a backup is in (\S+)/.exec((await type(...command.split(" "))).out) ?? [];
    expect([read(backup), (await type("list")).error]).toEqual(["{", ""]);
  });

  test("refuses the path of a chapter in another folder", async () => {
    const { root, type, write, git, commit, read } = course();
    git("init");
    commit();
    write(path, edited);
    expect([(await type("reset", `../old-folder/${path}`)).exitCode, read(path)]).toEqual([2, edited]);
    expect([(await type("reset", join(root, path))).exitCode, read(path)]).toEqual([0, original]);
  });

  test("refuses a mistyped chapter", async () => {
    const { exitCode, error } = await course().type("reset", "notebooks/01-why-distribut.ipynb");
    expect([exitCode, error]).toEqual([2, expect.stringContaining("is not a chapter of the course")]);
  });

  test("refuses a learner's file that has the path of a chapter", async () => {
    const { root, type } = commandLine({ course: course().root });
    writeFileSync(join(root, path), edited);
    const { exitCode, error } = await type("reset", path);
    expect([exitCode, readFileSync(join(root, path), "utf8")]).toEqual([2, edited]);
    expect(error).toContain("so it is left as it is");
  });

  test("takes a handout's version from where an update has left it", async () => {
    const { root, type, write, read } = course();
    write("handout.json", JSON.stringify({ files: { [path]: versionOf(Buffer.from(original)) } }));
    write(`.distlab/originals/${path}`, original);
    rmSync(join(root, path));
    expect((await type("reset", path)).out).toContain("restored from the handout's version");
    expect(read(path)).toBe(original);
  });

  test.each([edited, conflicted])("in a plain archive, says how to get the original", async (text) => {
    const { root, type, write, read } = course();
    write(path, text);
    const { out } = await type("reset", path);
    expect(out).toMatch(/no original .*\n {2}To get the original, copy /);
    expect([read(path), existsSync(join(root, ".distlab/kept"))]).toEqual([text, false]);
  });
});
