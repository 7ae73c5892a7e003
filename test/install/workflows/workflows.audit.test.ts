/** actionlint finds no fault in the workflows for GitHub. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import { expect, test } from "vitest";
import { needs } from "../../support/needs";

const root = join(import.meta.dirname, "../../..");
const programs = join(homedir(), ".cache/distlab-actionlint/bin");
const actionlint = join(programs, "actionlint");
const env = { ...process.env, PATH: programs + delimiter + process.env["PATH"] };

test("the workflows pass, and one with a misspelt key does not", needs("actionlint", existsSync(actionlint)), () => {
  expect(spawnSync(actionlint, { cwd: root, env, encoding: "utf8" })).toMatchObject({ status: 0, stdout: "" });
  const input = readFileSync(join(root, ".github/workflows/pull-request.yml"), "utf8").replace("jobs:", "job:");
  expect(spawnSync(actionlint, ["-"], { cwd: root, env, input }).status).toBe(1);
});
