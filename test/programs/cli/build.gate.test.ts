/** The build runs exactly the steps whose inputs have changed, and one build at a time. */
import { execFile } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { beforeEach, expect, test } from "vitest";

const root = join(import.meta.dirname, "../../..");

/** Each step prints its name, copies a file, and then runs the code in the variable DURING. */
const steps = `import fs from "node:fs";
const copy = (name, from, more, bundled = {}) => ({ after: [], inputs: [], ...more, async run() {
  console.log(name);
  fs.copyFileSync(from, "app/dist/" + name);
  await eval(process.env.DURING);
  return { outputs: ["app/dist/" + name], metafiles: [{ inputs: bundled }] };
} });
export const steps = {
  first: copy("first", "lib/a.ts", { inputs: ["lib"] }),
  second: copy("second", "app/dist/first", { after: ["first"], inputs: ["app/dist/first"] }),
  bundle: copy("bundle", "app/b.ts", {}, { "app/b.ts": {}, "node_modules/p/index.js": {}, "<stdin>": {} }),
};
export const targets = { all: Object.keys(steps) };`;

let course: string;

function write(path: string, text: string): void {
  mkdirSync(dirname(join(course, path)), { recursive: true });
  writeFileSync(join(course, path), text);
}

/** @returns the names that the build printed, sorted */
async function build(args: readonly string[] = [], during = ""): Promise<string[]> {
  const env = { ...process.env, DURING: during };
  const { stdout } = await promisify(execFile)(process.execPath, [join(course, "app/bin/build.mjs"), ...args], { env });
  return (stdout.match(/[\w-]+/g) ?? []).toSorted();
}

beforeEach(() => {
  course = mkdtempSync(join(tmpdir(), "distlab-build-"));
  for (const folder of ["app/bin", "app/tools/build"])
    cpSync(join(root, folder), join(course, folder), { recursive: true });
  write("app/tools/build/build-steps.mjs", steps);
  write("package.json", '{ "devDependencies": {} }');
  write("node_modules/p/package.json", '{ "name": "p", "version": "1", "license": "MIT" }');
  write("lib/a.ts", "a");
  write("app/b.ts", "b");
  return () => rmSync(course, { recursive: true });
});

test.each<[string, () => void, string[]]>([
  ["a new timestamp", () => utimesSync(join(course, "lib/a.ts"), 1, 1), []],
  ["a file that no step reads", () => write("app/unused.ts", ""), []],
  ["an edit", () => write("lib/a.ts", "A"), ["first", "second"]],
  ["a new file that changes no output", () => write("lib/new.ts", ""), ["first"]],
  ["an edit of a bundled file", () => write("app/b.ts", "B"), ["bundle"]],
  ["a package's update", () => write("node_modules/p/package.json", '{ "version": "2" }'), ["bundle"]],
  ["the loss of an output", () => rmSync(join(course, "app/dist/second")), ["second"]],
  ["an earlier release's build", () => write("app/dist/.built", ""), ["bundle", "first", "second"]],
])("the steps that run after %s", async (_, change, expected) => {
  await build();
  change();
  expect(await build()).toEqual(expected);
});

test("a target builds only its steps, and the licences of the others stay", async () => {
  expect(await build(["bundle"])).toEqual(["bundle"]);
  expect(await build(["second"])).toEqual(["first", "second"]);
  expect(readFileSync(join(course, "app/dist/licences.txt"), "utf8")).toBe("p 1 (MIT)\n");
  await expect(build(["third"])).rejects.toThrow('no target "third". Its targets are: all, first, second, bundle.');
});

test.each([
  ["first", 'fs.writeFileSync("lib/a.ts", "edited")'],
  ["first", 'fs.writeFileSync("lib/new.ts", "")'],
  ["first", 'fs.rmSync("lib/a.ts")'],
  ["bundle", 'fs.writeFileSync("app/b.ts", "edited")'],
])("an edit during a build leaves %s stale: %s", async (step, edit) => {
  await build([step], edit);
  expect(await build(["--stale", step])).toEqual([step]);
});

test.each(['throw new Error("failed")', 'process.kill(process.pid, "SIGKILL")'])(
  "a step that did not finish runs again, even if the edit is undone: %s",
  async (failure) => {
    await build(["first"]);
    write("lib/a.ts", "wrong");
    await expect(build(["first"], failure)).rejects.toThrow("Command failed");
    write("lib/a.ts", "a");
    expect(await build(["first"])).toEqual(["first"]);
  },
);

test("of three builds at once, one does the work", async () => {
  const builds = [1, 2, 3].map(() => build(["first"], "new Promise((go) => setTimeout(go, 500))"));
  expect((await Promise.all(builds)).flat()).toEqual(["first"]);
});

test.each(["test/exercises/05-mine/a.checks.ts", "solutions/05-mine/a.ts"])(
  "the course's own steps rebuild a site's exercises after an edit of %s",
  async (path) => {
    const idle =
      "for (const [name, one] of Object.entries(steps)) one.run = () => (console.log(name), { outputs: [] });";
    write(
      "app/tools/build/build-steps.mjs",
      readFileSync(join(root, "app/tools/build/build-steps.mjs"), "utf8") + idle,
    );
    write(path, "points: 3");
    await build();
    write(path, "points: 30");
    expect(await build()).toEqual(["tab-exercises"]);
  },
);
