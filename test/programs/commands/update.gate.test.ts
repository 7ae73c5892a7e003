/** `distlab update`: a newer course comes, and what the learner wrote stays, however the update goes. */
import { execFileSync, spawnSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { buildSync } from "esbuild";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";

const source = join(import.meta.dirname, "../../../app");
const tools = realpathSync(mkdtempSync(join(tmpdir(), "distlab-update-tools-")));
const program = join(tools, "distlab.mjs");
beforeAll(() => {
  // The command line alone, in a process of its own, so that it can be killed.
  const contents = `
    import { define } from ${JSON.stringify(join(source, "cli/commands/update.ts"))};
    import { repair } from ${JSON.stringify(join(source, "work/disk/unfinished-update.ts"))};
    import { Command } from ${JSON.stringify(import.meta.resolve("commander").replace("file://", ""))};
    const root = process.cwd();
    const writer = { line: (text = "") => console.log(text) };
    await repair(root);
    if (process.argv[2] === "update") {
      const command = new Command();
      define(command, { root, learner: root, cwd: root, environment: {}, out: writer, error: writer });
      await command.parseAsync([], { from: "user" }).catch((error) => {
        console.log(error.message + "\\n" + error.remedy);
        process.exitCode = 1;
      });
    }`;
  buildSync({
    stdin: { contents, resolveDir: source, loader: "ts" },
    outfile: program,
    bundle: true,
    platform: "node",
    format: "esm",
    banner: { js: 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url);' },
  });
});
afterAll(() => rmSync(tools, { recursive: true }));

let top: string;
const at = (...path: string[]): string => join(top, ...path);
const write = (path: string, text: string): void => {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text);
};
const read = (path: string): string => readFileSync(at(path), "utf8");
function git(folder: string, ...args: string[]): string {
  const who = ["-c", "user.name=x", "-c", "user.email=x@example.org", "-c", "init.defaultBranch=main"];
  return execFileSync("git", [...who, ...args], { cwd: at(folder), encoding: "utf8", stdio: "pipe" });
}
const cell = (id: string, text: string) => ({ id, cell_type: "markdown", metadata: {}, source: text });
const chapter = (...cells: object[]): string =>
  JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: { distlab: { id: "05-x" } }, cells });

/** A version of the course: stubs, a chapter and a file that is nobody's but the course's. */
function publish(version: string, stubs: readonly string[]): void {
  rmSync(at("origin/exercises"), { recursive: true, force: true });
  rmSync(at("origin/test"), { recursive: true, force: true });
  for (const name of stubs) {
    for (const folder of ["exercises", "test/exercises"]) write(`origin/${folder}/05-x/${name}.ts`, `stub ${version}`);
  }
  write("origin/notebooks/05-x.ipynb", chapter(cell("one", version), cell("two", "the same")));
  write("origin/lib/a.txt", `${version}\n`.repeat(1000));
  write("origin/.gitignore", "/.distlab/\n");
  git("origin", "add", "-A");
  git("origin", "commit", "-qm", version);
}

beforeEach(() => {
  top = realpathSync(mkdtempSync(join(tmpdir(), "distlab-update-")));
  mkdirSync(at("origin"));
  git("origin", "init", "-q");
  publish("old", ["solved", "untouched", "dropped"]);
  git(".", "clone", "-q", "origin", "clone");
  for (const name of ["solved", "dropped"]) write(`clone/exercises/05-x/${name}.ts`, "my answer");
  return () => rmSync(top, { recursive: true });
});

const newer = (): void => publish("new", ["solved", "untouched", "added"]);
const run = (command: string, path = ""): { status: number | null; out: string } => {
  const PATH = `${path}${delimiter}${process.env["PATH"]}`;
  const options = { cwd: at("clone"), encoding: "utf8" as const, env: { ...process.env, PATH } };
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, command], options);
  return { status, out: stdout + stderr };
};
/** All that the learner and the course have in the clone. */
const state = (): string[] =>
  ["exercises/05-x/solved.ts", "exercises/05-x/dropped.ts", "exercises/05-x/untouched.ts", "lib/a.txt"].map((path) =>
    read(`clone/${path}`),
  );

test("answers stay in their places, unedited stubs are renewed, and new exercises come", () => {
  newer();
  const { status, out } = run("update");
  expect(status).toBe(0);
  expect(read("clone/exercises/05-x/solved.ts")).toBe("my answer");
  expect(read("clone/exercises/05-x/untouched.ts")).toBe("stub new");
  expect(read("clone/exercises/05-x/added.ts")).toBe("stub new");
  expect(out).toContain(
    "exercises/05-x/solved.ts: your answer is in its place; the new stub is test/exercises/05-x/solved.ts",
  );
  expect(out).toContain("exercises/05-x/dropped.ts: the course no longer has this file; yours stays");
  expect(read("clone/exercises/05-x/dropped.ts")).toBe("my answer");
  expect(git("clone", "status", "--porcelain")).toBe("AM exercises/05-x/dropped.ts\n M exercises/05-x/solved.ts\n");
  expect(run("update").out).toContain("There is nothing new at");
});

test("a chapter that was edited in its place gets the course's changes there", () => {
  write("clone/notebooks/05-x.ipynb", chapter(cell("one", "old"), cell("two", "mine")));
  newer();
  expect(run("update").out).toContain("notebooks/05-x.ipynb: has your edits and the incoming ones.");
  const { cells } = JSON.parse(read("clone/notebooks/05-x.ipynb")) as { cells: { source: string[] }[] };
  expect(cells.map(({ source: text }) => text.join(""))).toEqual(["new", "mine"]);
});

test("an edited program is merged, or else backed up, and links and permissions arrive", () => {
  write("origin/lib/b.txt", "1\n2\n3\n4\n");
  git("origin", "add", "-A");
  git("origin", "commit", "-qm", "b");
  git("clone", "pull", "-q");
  write("clone/lib/a.txt", "mine");
  write("clone/lib/b.txt", "mine\n2\n3\n4\n");
  write("origin/lib/b.txt", "1\n2\n3\nnew\n");
  symlinkSync("a.txt", at("origin/lib/link"));
  chmodSync(at("origin/.gitignore"), 0o755);
  newer();
  const backup = /lib\/a\.txt: the course needs its own version; yours is in (\S+)/.exec(run("update").out)?.[1];
  expect([read(`clone/${backup}`), read("clone/lib/b.txt")]).toEqual(["mine", "mine\n2\n3\nnew\n"]);
  expect(git("clone", "status", "--porcelain", "lib", ".gitignore")).toBe(" M lib/b.txt\n");
});

describe("a learner's own commits", () => {
  const commit = (): void => {
    write("clone/notebooks/05-x.ipynb", chapter(cell("one", "old"), cell("two", "mine")));
    write("clone/exercises/05-x/notes.md", "my notes");
    git("clone", "add", "-A");
    git("clone", "commit", "-qm", "my work");
  };

  test("stay on their branch, and what was not committed stays out of the merge", () => {
    commit();
    write("clone/exercises/05-x/solved.ts", "my better answer");
    newer();
    const { status, out } = run("update");
    expect([status, read("clone/lib/a.txt")]).toEqual([0, read("origin/lib/a.txt")]);
    expect(read("clone/exercises/05-x/solved.ts")).toBe("my better answer");
    expect(read("clone/exercises/05-x/notes.md")).toBe("my notes");
    expect(read("clone/notebooks/05-x.ipynb")).toContain("mine");
    expect(out).toContain("Your own commits stay on main");
    expect(git("clone", "show", "HEAD:exercises/05-x/solved.ts")).toBe("my answer");
    expect(git("clone", "status", "--porcelain")).toBe(" M exercises/05-x/solved.ts\n");
    // The next time, too.
    git("clone", "commit", "-qam", "more");
    publish("newest", ["solved", "untouched"]);
    expect(run("update").out).toContain("stay on main");
    expect(read("clone/exercises/05-x/solved.ts")).toBe("my better answer");
  });
});

test("a commit that the teacher takes back goes, once, also from a branch with commits of its own", () => {
  git("clone", "commit", "-qam", "my work");
  newer();
  run("update");
  git("origin", "reset", "-q", "--hard", "HEAD^");
  run("update");
  const head = git("clone", "rev-parse", "HEAD");
  expect(state()).toEqual(["my answer", "my answer", "stub old", read("origin/lib/a.txt")]);
  expect([run("update").status, git("clone", "rev-parse", "HEAD")]).toEqual([0, head]);
});

test("the executable updates a course that does not start, and says when git is missing", () => {
  for (const path of ["bin/distlab.mjs", "dist/updater/main.mjs"]) cpSync(join(source, path), at("clone/app", path));
  write("clone/app/bin/setup.mjs", "this does not compile");
  newer();
  const update = (env: NodeJS.ProcessEnv) =>
    spawnSync(process.execPath, [at("clone/app/bin/distlab.mjs"), "update"], { encoding: "utf8", env });
  expect(update({ PATH: top })).toMatchObject({ status: 1, stderr: expect.stringContaining("git is not installed") });
  expect(update(process.env).status).toBe(0);
  expect(state()).toEqual(["my answer", "my answer", "stub new", read("origin/lib/a.txt")]);
});

describe("an update that cannot be made says why and changes nothing", () => {
  test.each([
    ["no network", () => rmSync(at("origin"), { recursive: true }), /could not be fetched/],
    ["a running git", () => write("clone/.git/index.lock", ""), /git has locked this folder: .git\/index.lock/],
    ["a merge", () => write("clone/.git/MERGE_HEAD", ""), /a git merge is unfinished\nFinish it with git commit/],
    ["a git that refuses", () => write("clone/.git/config", "["), /bad config line/],
    ["no history", () => rmSync(at("clone/.git"), { recursive: true }), /neither a git commit nor[^]*distlab import/],
  ])("%s", (_, spoil, message) => {
    newer();
    spoil();
    const before = state();
    const { status, out } = run("update");
    expect([status, state()]).toEqual([1, before]);
    expect(out).toMatch(message);
    expect(existsSync(at("clone/.distlab/update"))).toBe(false);
  });
});

/** A git that does something else when it is to move the branch. */
function otherGit(reset: string): string {
  const real = execFileSync("sh", ["-c", "command -v git"], { encoding: "utf8" }).trim();
  const folder = at("bin");
  const script = `#!/bin/sh\nfor word; do if [ "$word" = update-ref ]; then ${reset.replaceAll("GIT", real)}; fi; done\nexec ${real} "$@"\n`;
  write("bin/git", script);
  chmodSync(join(folder, "git"), 0o755);
  return folder;
}

const isAtTeachersCommit = (): boolean => git("clone", "rev-parse", "HEAD") === git("origin", "rev-parse", "HEAD");

describe("an update that is cut off", () => {
  test.each([
    ["killed before git has begun", "kill -9 $PPID; exit 1"],
    ["killed when git had finished", 'GIT "$@"; kill -9 $PPID; exit 1'],
    ["by a full disk", 'echo "No space left on device" >&2; exit 128'],
  ])("%s: the next command finishes it", (_, reset) => {
    newer();
    expect(run("update", otherGit(reset)).status).not.toBe(0);
    write("clone/exercises/05-x/untouched.ts", "an evening of work");
    const halfWritten = ["", "exercises/05-x/"].map((folder) => `clone/${folder}.distlab-0123456789ab.tmp`);
    for (const path of halfWritten) write(path, "");
    expect(run("list").out).toContain("finishing an update that was cut off");
    expect(halfWritten.filter((path) => existsSync(at(path)))).toEqual([]);
    expect(state()).toEqual(["my answer", "my answer", "an evening of work", read("origin/lib/a.txt")]);
    expect([isAtTeachersCommit(), run("list").out]).toEqual([true, ""]);
  });

  test("never removes git's lock, and goes on once that is gone", () => {
    newer();
    run("update", otherGit("touch .git/index.lock; kill -9 $PPID; exit 1"));
    expect(run("list").out).toContain("the update is not finished: git has locked this folder");
    rmSync(at("clone/.git/index.lock"));
    run("list");
    expect(isAtTeachersCommit()).toBe(true);
  });

  test.each([false, true])("in an earlier release is repaired (git had finished: %s)", (hasMerged) => {
    newer();
    const from = git("clone", "rev-parse", "HEAD").trim();
    const moved = ["exercises/05-x/dropped.ts", "exercises/05-x/solved.ts"];
    const journal = { pid: 2 ** 30, from, to: git("origin", "rev-parse", "HEAD").trim(), moved, changed: [] };
    write("clone/.distlab/update/journal.json", JSON.stringify(journal));
    for (const path of moved) {
      write(`clone/.distlab/update/files/${path}`, "my answer");
      rmSync(at(`clone/${path}`));
    }
    git("clone", hasMerged ? "pull" : "fetch", "-q");
    if (!hasMerged) write("clone/lib/a.txt", "new\nne");
    write("clone/exercises/05-x/untouched.ts", "an evening of work");
    expect(run("list").out).toContain("your answers have been restored");
    const library = (hasMerged ? "new\n" : "old\n").repeat(1000);
    expect(state()).toEqual(["my answer", "my answer", "an evening of work", library]);
    expect([run("update").status, isAtTeachersCommit()]).toEqual([0, true]);
  });
});
