/** Vitest tests the present source, `npm test` runs what its command line means, and every test belongs to a job. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, posix } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { parseCLI } from "vitest/node";
import { ownFiles } from "./tidy/source";

const root = join(import.meta.dirname, "../..");
const read = (path: string): string => readFileSync(join(root, path), "utf8");
const { noteOnAnswers, vitestArguments, vitestRuns } = await import(join(root, "app/bin/test-arguments.mjs"));
// The template's test and the one in docs/ are copied into a reader's own project.
const testFiles = ownFiles(root).filter((path) =>
  /^(?!app\/cli\/template|docs|test\/formats).*\.(?:test|spec)\.\w+$/.test(path),
);

function filesOf(line: string): string[] {
  const { filter, options } = parseCLI(["vitest", ...vitestArguments(line.split(" "))]);
  return testFiles
    .filter((path) => filter.some((part) => path.includes(part)))
    .filter((path) => !options.exclude?.some((glob) => posix.matchesGlob(path, glob)));
}

describe("npm test", () => {
  const crashes = "test/library/sim/crashes.test.ts";

  test.each([
    ["sim/crashes.test.ts", crashes],
    ["--retry 2 Sim/Crashes", crashes],
    ["-u sim/crashes", crashes],
    ["--silent browser", "test/browser/"],
    ["--project=library sim/crashes", crashes],
    ["--project search", "test/search/"],
  ])("-- %s runs only %s", (line, start) => {
    expect(new Set(filesOf(line).map((path) => path.slice(0, start.length)))).toEqual(new Set([start]));
  });

  const acceptor = "exercises/13-paxos/acceptor.ts";

  test.each([
    [".", "13-paxos/acceptor", acceptor],
    [".", "acceptor.ts", acceptor],
    ["exercises/13-paxos", "acceptor.ts", acceptor],
    ["exercises/13-paxos", acceptor, acceptor],
    ["exercises/18-sagas", "../13-paxos/acceptor.ts", acceptor],
    ["exercises/13-paxos", ".", "exercises/13-paxos"],
    ["exercises", "13-paxos", "exercises/13-paxos"],
    ["exercises", ".", "exercises/"],
    ["test/library/sim", ".", "test/library/sim"],
    ["exercises", "sim/crashes", "sim/crashes"],
  ])("in %s, -- %s selects %s without a note", (folder, name, filter) => {
    expect(vitestArguments([name], join(root, folder)).slice(0, -1)).toEqual([filter]);
    expect(noteOnAnswers([name], join(root, folder))).toBeUndefined();
  });

  test.each([
    [".", ["outbox"], "exercises/18-sagas/outbox.ts"],
    ["exercises/18-sagas", ["outbox"], "exercises/18-sagas/outbox.ts"],
    [".", ["exercises"], "exercises/"],
    ["exercises/13-paxos", [], "exercises/13-paxos/"],
  ])("in %s, -- %j selects the course's tests, and gives the command for %s", (folder, args, path) => {
    expect(vitestArguments(args, join(root, folder)).slice(0, -1)).toEqual(args);
    expect(noteOnAnswers(args, join(root, folder)).split("npm test -- ")[1]).toBe(path);
  });

  test("a chapter needs no leading zero, and a path from the root works in any folder", () => {
    expect(vitestArguments(["7"])[0]).toBe("exercises/07-clocks/");
    expect(vitestArguments(["./test/library/verify"], join(root, "test"))[0]).toBe("test/library/verify");
  });

  test("--help ends without a note on answers", () => {
    expect(noteOnAnswers(["outbox", "--help"], root)).toBeUndefined();
  });

  test("passes on a pattern that equals a path, and --update", () => {
    const { filter, options } = parseCLI(["vitest", ...vitestArguments("-t raft --bail 1 -u raft".split(" "))]);
    expect({ filter, ...options }).toMatchObject({ filter: ["raft"], testNamePattern: "raft", update: true });
  });

  test("takes the word after --changed for a revision, if it is one", () => {
    expect(vitestArguments(["--changed", "HEAD"])).toEqual(["--changed=HEAD"]);
    expect(vitestArguments(["--changed", "sim/crashes"])).toEqual(expect.arrayContaining(["sim/crashes", "--changed"]));
  });

  describe("with --changed", () => {
    const list = "test/programs/cli/list.test.ts";
    const whole = [list];
    const runsOf = (line: string, changes: string[]) => vitestRuns(vitestArguments(line.split(" ")), () => changes);

    test("runs a changed test file of any suite", () => {
      expect(runsOf("--changed", [list])).toEqual([whole]);
      expect(runsOf("programs --changed -t lists", [list, crashes])).toEqual([[...whole, "-t", "lists"]]);
    });

    test("then runs the selection, if the source has changed too", () => {
      expect(runsOf("--changed", [list, "lib/base/protocol.ts"])).toEqual([whole, ["--changed"]]);
    });
  });

  test("refuses a path outside the suite, also beside one inside it", () => {
    expect(() => filesOf("library sim/crashes programs/work")).toThrow('matches "programs/work"');
  });

  test("takes an absolute path with a line", () => {
    expect(vitestArguments([`${join(root, crashes)}:12`])[0]).toBe(`${crashes}:12`);
  });

  test("refuses an unknown suite, and lists the suites", () => {
    const { status, stderr } = spawnSync(process.execPath, [join(root, "app/bin/test.mjs"), "libary"]);
    expect([status, String(stderr)]).toEqual([2, expect.stringMatching(/"libary".*repository, library/)]);
  });

  test("selects files for every npm script that names some", () => {
    const lines = read("package.json").match(/(?<=test\.mjs )[^"]+/g)!;
    for (const line of lines) expect(filesOf(line.replace(/ -t$/, "")), line).not.toEqual([]);
  });

  test.each(["gate", "audit"])("loads each file of the tier %s in exactly one job of that group", (tier) => {
    const lines = read(".ci/jobs").match(new RegExp(`(?<=^${tier} .* test -- ).+`, "gm"))!;
    const ofTier = testFiles.filter((path) => path.endsWith(`.${tier}.test.ts`));
    expect(lines.flatMap(filesOf).toSorted()).toEqual(ofTier.toSorted());
  });

  test("takes a suite without the audit, and a file's name in all its tiers", () => {
    const tiersOf = (line: string) =>
      new Set(filesOf(line).map((path) => /\.(gate|audit)\./.exec(path)?.[1] ?? "quick"));
    expect(tiersOf("library")).toEqual(new Set(["quick", "gate"]));
    expect(tiersOf("library --tier=quick")).toEqual(new Set(["quick"]));
    expect(tiersOf("--tier audit")).toEqual(new Set(["audit"]));
    expect(tiersOf("invited-edits.test.ts")).toEqual(new Set(["gate", "audit"]));
  });

  test("refuses an unknown tier, and lists the tiers", () => {
    expect(() => filesOf("library --tier slow")).toThrow(/"slow".*quick, gate, audit, all/);
  });
});

test("only those tests of the library that get a fresh build load it through Node", () => {
  const files = testFiles.filter((path) => /^test\/library\/(?!lines|interface)/.test(path));
  expect(files.filter((path) => /require\("distlab|"distlab\/dist/.test(read(path)))).toEqual([]);
});

test("a test that installs a DOM or adapts tslab has a process of its own", () => {
  const files = testFiles.filter(
    (path) =>
      path.startsWith("test/programs/") &&
      /\/(?:browser-stubs|exercise-page|dom|compiler\/compiler)";/.test(read(path)),
  );
  expect(files.length).toBeGreaterThan(0);
  expect(files.filter((path) => !read(path).includes(`"ownProcess": "${posix.basename(path).split(".")[0]}"`))).toEqual(
    [],
  );
});

/** A course with our configuration, whose library is one line and whose build copies that line. */
function smallCourse(files: Record<string, string>) {
  const cwd = realpathSync(mkdtempSync(join(tmpdir(), "distlab-runner-")));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  function write(path: string, text: string) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  for (const path of [
    "package.json",
    "vitest.config.ts",
    "app/tools/vitest",
    "app/bin/answer-paths.mjs",
    "test/support/runner.ts",
  ])
    cpSync(join(root, path), join(cwd, path), { recursive: true });
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(join(root, "node_modules/vitest"), join(cwd, "node_modules/vitest"), "junction");
  for (const path of ["lib/index.ts", "lib/dist/index.js"]) write(path, "export const value = 1;");
  write("app/bin/setup.mjs", 'export const isStale = (targets) => targets.join() !== "charts";');
  write("app/bin/build.mjs", 'import { cpSync } from "node:fs"; cpSync("lib/index.ts", "lib/dist/index.js");');
  for (const [path, text] of Object.entries(files))
    write(`test/${path}.test.ts`, `import { expect, test } from "vitest"; import { value } from "distlab"; ${text}`);
  const env = { ...process.env, CI: "", NO_COLOR: "1", DISTLAB_TEST_BUILD: "", DISTLAB_TEST_REPORT: "report.json" };
  const script = join(root, "node_modules/vitest/vitest.mjs");
  return {
    write,
    env: env as NodeJS.ProcessEnv,
    git: (...args: string[]) =>
      spawnSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.org", ...args], { cwd }),
    report: () => JSON.parse(readFileSync(join(cwd, "report.json"), "utf8")),
    vitest: (...args: string[]) => spawnSync(process.execPath, [script, ...args], { cwd, env, encoding: "utf8" }),
    watch: (path: string) => spawn(process.execPath, [script, "watch", path], { cwd, env }),
  };
}

describe("Vitest", () => {
  const probe = 'test("probe", () => expect(value).toBe(1));';
  const reporters = ["app/tools/vitest/progress.mjs", "test/support/json-report.mjs"].map(
    (path) => `--reporter=${join(root, path)}`,
  );

  test.each(["library/a", "programs/a"])("sees each edit of the library in %s, also in watch mode", async (path) => {
    const { write, watch } = smallCourse({ [path]: probe });
    write("lib/index.ts", "export const value = 2;");
    const child = watch(path);
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
    try {
      for (const text of ["expected 2 to be 1", "for file changes"]) await expect.poll(() => output).toContain(text);
      write("lib/index.ts", "export const value = 3;");
      await expect.poll(() => output).toContain("expected 3 to be 1");
    } finally {
      if (child.kill()) await once(child, "exit");
    }
  });

  test("takes every entry point from the source", () => {
    const { write, vitest } = smallCourse({
      "library/a": `import core from "distlab/core"; import protocols from "distlab/protocols";
        test("probe", () => expect([core, protocols]).toEqual([2, 2]));`,
    });
    for (const path of ["lib/core.ts", "lib/protocols/index.ts"]) write(path, "export default 2;");
    expect(vitest("run")).toMatchObject({ status: 0 });
  });

  test("does not test the earlier build after a failed one", () => {
    const { write, vitest } = smallCourse({ "programs/a": probe });
    write("app/bin/build.mjs", "process.exit(1);");
    expect(vitest("run", "programs")).toMatchObject({ status: 1, stderr: expect.stringContaining("The build failed") });
  });

  test("without arguments runs the quick tests and a teacher's, and writes no snapshot", () => {
    const { vitest, report } = smallCourse({
      "library/a": probe,
      "library/a.audit": probe,
      "library/b": 'test("new", () => expect(value).toMatchInlineSnapshot());',
      "programs/a.gate": probe,
      "support/pictures/a": probe,
      OurLab: probe,
    });
    vitest("run", ...reporters);
    expect(report()).toMatchObject({ numTotalTests: 3, numPassedTests: 2, numFailedTests: 1 });
  });

  test("takes a search or the pictures only by name, and leaves out what is excluded", () => {
    const { vitest } = smallCourse({
      "programs/lab": "",
      "grading/lab": "",
      "search/lab": "",
      "support/pictures/lab": "",
    });
    const listed = (...args: string[]) => vitest("list", ...args, "--filesOnly").stdout.match(/test\/\S+/g);
    expect(listed("lab", "--exclude", "**/grading/**")).toEqual(["test/programs/lab.test.ts"]);
    expect(listed("test/search")).toEqual(["test/search/lab.test.ts"]);
  });

  test("with --changed, takes a changed test alone, and all tests after a change of the source", () => {
    const { write, git, vitest } = smallCourse({ "programs/a": probe });
    write(".gitignore", "node_modules\ndist");
    for (const command of ["init", "add .", "commit -m Start"]) git(...command.split(" "));
    const listed = () =>
      vitest("list", "programs", "--changed", "--filesOnly")
        .stdout.match(/\w(?=\.test)/g)
        ?.toSorted();
    write("test/programs/b.test.ts", "");
    expect(listed()).toEqual(["b"]);
    write("lib/structures/quorum.ts", "");
    expect(listed()).toEqual(["a", "b"]);
  });

  test("fails if a pattern matches no case", () => {
    const { status, stderr } = smallCourse({ "library/a": probe }).vitest("run", ...reporters, "-t", "prove");
    expect([status, stderr]).toEqual([1, expect.stringContaining("No case was")]);
  });

  test("reports the death of a worker", () => {
    const { vitest, report } = smallCourse({ a: 'test("dies", () => process.kill(process.pid, "SIGKILL"));' });
    vitest("run", ...reporters);
    expect(report().unhandled).toHaveLength(1);
  });
});
