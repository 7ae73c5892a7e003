/** The command of VS Code's task checks the open exercise, and on any other file says what to open. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const root = join(import.meta.dirname, "../../..");
const answer = "05-two-generals/idempotent-receiver.ts";

/** Presses the key while `path` is open, in a learner's folder where it is a copy of the course's file `source`. */
function runTask(source: string, path: string) {
  const home = mkdtempSync(join(tmpdir(), "distlab-task-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  cpSync(join(root, source), join(home, path));
  const [{ command, args }] = JSON.parse(readFileSync(join(root, ".vscode/tasks.json"), "utf8")).tasks;
  const filled = args.map((arg: string) => arg.replace(/\$\{file\}/, () => join(home, path)));
  const env = { ...process.env, DISTLAB_HOME: home };
  const { status, stdout, stderr } = spawnSync(command, filled, { cwd: root, env, encoding: "utf8" });
  return [status, stdout + stderr];
}

test("a stub fails, and a solution gets its points", () => {
  const open = `exercises/${answer}`;
  expect(runTask(`test/exercises/${answer}`, open)).toEqual([1, expect.stringMatching(/ 0 of \d+ points/)]);
  expect(runTask(`solutions/${answer}`, open)).toEqual([0, expect.stringMatching(/ (\d+) of \1 points/)]);
});

test.each(["LICENSE", `solutions/${answer}`])("with %s open, it says what to open", (path) => {
  expect(runTask(path, path)).toEqual([2, expect.stringContaining("Open or name a file in exercises/")]);
});
