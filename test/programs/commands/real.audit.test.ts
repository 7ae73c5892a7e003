/** The built command line with real kernels: what a person gets who types `distlab run`. */
import { spawn, spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { formatNotebook } from "../../../app/notebook/nbformat";
import { fromText } from "../../../app/notebook/text-form";
import { gone, isAlive } from "../../support/processes";

const main = fileURLToPath(new URL("../../../app/dist/cli/main.js", import.meta.url));

function notebookFile(text: string): { readonly folder: string; readonly path: string } {
  const folder = mkdtempSync(join(tmpdir(), "distlab-real-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, "chapter.ipynb");
  writeFileSync(path, formatNotebook(fromText(text)));
  return { folder, path };
}

const type = (...args: string[]) => typeWith({}, ...args);
const typeWith = (environment: NodeJS.ProcessEnv, ...args: string[]) =>
  spawnSync(process.execPath, [main, ...args], { encoding: "utf8", env: { ...process.env, ...environment } });

const chapter = `---
---
%% md title
# A chapter

%% ts import
import { nodeNames } from "distlab";

%% ts stream-drawing-value
console.log("first");
nodeNames(2).join()

%% ts fails raises-exception
throw new RangeError("loss is 1.5");

%% ts after-it
[1, { a: 2 }]
`;

test("what the course's kernel has written, a new one reproduces, and stock tslab shows the same", () => {
  const { path } = notebookFile(chapter);
  // On another Node than 20 this warns on standard error.
  expect(type("run", path, "--write")).toMatchObject({ status: 0 });
  const written = readFileSync(path, "utf8");
  expect(written).toContain('"ename": "RangeError"');
  expect(type("run", path, "--check")).toMatchObject({ status: 0, stderr: "" });
  expect(type("run", path, "--check", "--kernel", "stock")).toMatchObject({ status: 0, stderr: "" });
  writeFileSync(path, written.replace("first\\n", "second\\n"));
  const { status, stdout } = type("run", path, "--check");
  expect(status).toBe(1);
  expect(stdout).toMatch(/- second\n +\+ first/);
});

test.each([
  [
    "an exception in a timer",
    'setTimeout(() => { throw new Error("too late"); }, 200);',
    "Uncaught error, after cell [1]",
  ],
  ["a rejection", 'void Promise.reject(new Error("too late"));\nconst after = 1;', "Unhandled rejection"],
])("%s that no code catches fails the notebook", (_what, code, words) => {
  const { status, stdout } = type("run", notebookFile(`---\n---\n%% ts left\n${code}`).path);
  expect(status).toBe(1);
  expect(stdout).toContain("cell left [1] failed");
  expect(stdout).toContain(words);
  expect(stdout).toContain("Error: too late");
});

test("a cell that uses up the memory says so, and what to do", () => {
  const code = "const all: number[][] = [];\nfor (;;) all.push(new Array<number>(100_000).fill(1.5));";
  const { path } = notebookFile(`---\n---\n%% ts fills\n${code}`);
  const { status, stdout } = typeWith({ NODE_OPTIONS: "--max-old-space-size=400" }, "run", path);
  expect(status).toBe(1);
  expect(stdout).toContain("KernelDied: the cell ran out of memory");
  expect(stdout).toContain("NODE_OPTIONS=--max-old-space-size=8000");
  expect(stdout).not.toContain("SIGABRT");
});

test("a notebook outside of the course imports the file beside it, and checks the learner's answer", () => {
  const id = "05-two-generals/idempotent-receiver";
  const code = `import { beside } from "./beside";\nimport { check } from "distlab";\nconsole.log(beside);\nawait check("${id}");`;
  const { folder, path } = notebookFile(`---\n---\n%% ts a\n${code}`);
  writeFileSync(join(folder, "beside.ts"), "export const beside: number = 42;");
  const home = join(folder, "home");
  mkdirSync(join(home, "exercises/05-two-generals"), { recursive: true });
  copyFileSync(join(import.meta.dirname, "../../../solutions", `${id}.ts`), join(home, "exercises", `${id}.ts`));
  expect(typeWith({ DISTLAB_HOME: home }, "run", path, "--write")).toMatchObject({ status: 0 });
  const written = readFileSync(path, "utf8");
  expect(written).toContain('"42\\n"');
  expect(written).toContain("11 of 11 points");
});

test("Ctrl-C in an endless cell has exit code 130 and leaves no kernel behind", async () => {
  const { folder, path } = notebookFile("---\n---\n%% ts a\n1");
  const pidFile = join(folder, "pid");
  const loop = `---\n---\n%% ts a\nrequire("fs").writeFileSync(${JSON.stringify(pidFile)}, String(process.pid));\nwhile (true) {}`;
  writeFileSync(path, formatNotebook(fromText(loop)));
  const child = spawn(process.execPath, [main, "run", path], { stdio: "ignore" });
  const ended = new Promise<number | null>((resolve) => child.once("exit", (code) => resolve(code)));
  while (!existsSync(pidFile) || readFileSync(pidFile, "utf8") === "") await delay(20);
  const kernel = Number(readFileSync(pidFile, "utf8"));
  expect(isAlive(kernel)).toBe(true);
  child.kill("SIGINT");
  expect(await ended).toBe(130);
  await gone(kernel);
});
