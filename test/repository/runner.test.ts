/** `npm test` runs what its command line means, and its reports hide no failure. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const root = join(import.meta.dirname, "../..");
const { planOf } = await import(join(root, "app/bin/test-sets.mjs"));
const crashes = "test/library/sim/crashes.test.ts";

test.each([
  ["test/sim/crashes.test.ts", crashes],
  ["--retry 2 Sim/Crashes", crashes],
  ["--project=library sim/crashes", crashes],
  ["--project jupyter classroom50", "test/programs/jupyter/classroom50"],
  ["--project processes test/app/grade/", "test/grading/class/"],
  ["--project full test/full/site/", "test/browser/site/"],
  ["--project full/widening -t 13-", "test/notebooks/widening/"],
  ["--project soak", "test/search/"],
])("npm test -- %s runs only %s", (line, start) => {
  const { files } = planOf(line.split(" "));
  expect(new Set(files.map((path: string) => path.slice(0, start.length)))).toEqual(new Set([start]));
});

test("a path may be absolute, and name a line", () => {
  expect(planOf([`${join(root, crashes)}:12`])).toMatchObject({ selection: "all", vitestArgs: [`${crashes}:12`] });
});

test("a part of a path starts no search beside the tests", () => {
  expect(planOf(["labs"]).files.join()).not.toContain("test/search/");
});

test("the longest list of files leaves room in Windows' command line of 32,767 characters", () => {
  expect(planOf(["--all"]).vitestArgs.join(" ").length).toBeLessThan(31_000);
});

/** Runs these files with the runner's reporters. `again` has the files that a piece would run again. */
function run(files: Record<string, string>, ...args: string[]) {
  const cwd = realpathSync(mkdtempSync(join(tmpdir(), "distlab-runner-")));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const config = 'export default { test: { globals: true, tags: [{ name: "release" }] } };';
  for (const [name, text] of Object.entries({ ...files, "vitest.config.mjs": config }))
    writeFileSync(join(cwd, name), text);
  const env = { ...process.env, DISTLAB_TEST_REPORT: "report.json" };
  const node = (script: string, ...rest: string[]) =>
    spawnSync(process.execPath, [join(root, script), ...rest], { cwd, env, encoding: "utf8" });
  const reporters = ["progress", "json-report"].map((name) => `--reporter=${join(root, `test/support/${name}.mjs`)}`);
  const { status, stderr } = node("node_modules/vitest/vitest.mjs", "run", ...reporters, ...args);
  return { status, stderr, again: node(".ci/failed-files.mjs", "report.json").stdout.match(/.+/g)?.toSorted() };
}

const passing = { "good.test.ts": 'test("good", () => {});' };
const failing = { "bad.test.ts": 'test("bad", () => expect(1).toBe(2));' };

test("a pattern that matches no case fails", () => {
  expect(run(passing, "-t", "god")).toMatchObject({ status: 1, stderr: expect.stringContaining("No case was") });
});

test("a file with an unhandled error runs again with the failed ones", () => {
  const stray = 'test("stray", () => new Promise((end) => { Promise.reject(new Error()); setTimeout(end, 20); }));';
  expect(run({ ...passing, ...failing, "stray.test.ts": stray }).again).toEqual(["bad.test.ts", "stray.test.ts"]);
});

test("after the death of a worker, the failed files are not enough", () => {
  const dying = 'test("dies", () => process.kill(process.pid, "SIGKILL"));';
  expect(run({ ...failing, "dies.test.ts": dying })).toMatchObject({ status: 1, again: undefined });
});

test("a case whose tag is in another file fails, since no piece would load it", () => {
  const files = { "a.test.ts": 'import "./cases";', "cases.ts": 'test("far", { tags: "release" }, () => {});' };
  expect(run(files)).toMatchObject({ status: 1, stderr: expect.stringContaining('--release would miss "far"') });
});
