/** CI runs the jobs that it is asked for, and counts every way in which they can fail. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { needs } from "../support/needs";

const root = join(import.meta.dirname, "../..");
const read = (path: string): string => readFileSync(join(root, path), "utf8");
const onLinux = needs("Linux", process.platform === "linux");

test("a pull request runs the gate, and the night runs every group", () => {
  expect(parse(read(".github/workflows/pull-request.yml")).jobs.tests.with.jobs).toBe("gate");
  const { group } = parse(read(".github/workflows/nightly.yml")).jobs.tests.strategy.matrix;
  expect(new Set(group)).toEqual(new Set(read(".ci/jobs").match(/^\w+/gm)));
});

test("the workflows get a group's jobs from .ci/run, and one run of the night has slow pages", onLinux, () => {
  const listed = execFileSync(join(root, ".ci/run"), ["--list", "search", "lint"], { encoding: "utf8" });
  expect(listed.trim().split("\n")).toEqual(["lint", ...read(".ci/jobs").match(/(?<=^search +)\S+/gm)!]);
  expect(parse(read(".github/workflows/nightly.yml")).jobs["slow-pages"].with.slower).toBe(4);
});

const reports = (report: object): string => `echo '${JSON.stringify(report)}' >"$DISTLAB_TEST_REPORT"`;
const passes = reports({ numPassedTests: 1 });

/** Runs CI's scripts with jobs that are these shell commands. The job "slow" is in the audit. */
function run(jobs: Record<string, string>, ...args: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), "distlab-ci-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const write = (path: string, text: string) => writeFileSync(join(cwd, path), text, { mode: 0o755 });
  for (const path of [".ci/run", ".ci/results.mjs", ".ci/select.mjs"]) cpSync(join(root, path), join(cwd, path));
  const rows = Object.keys(jobs).map((name) => `${name === "slow" ? "audit" : "gate"} ${name} sh ${name}.sh\n`);
  write(".ci/jobs", rows.join(""));
  for (const [name, script] of Object.entries(jobs)) write(`${name}.sh`, `echo ran ${name}; ${script}`);
  write("dpkg", "#!/bin/sh\n");
  const env = { ...process.env, PATH: `${cwd}:${process.env["PATH"]}` };
  const { stdout, stderr, status } = spawnSync(join(cwd, ".ci/run"), args, { cwd, env, encoding: "utf8" });
  return {
    ran: stdout.match(/(?<=^ran ).+/gm) ?? [],
    lastLine: stdout.trim().split("\n").at(-1),
    stdout,
    stderr,
    status,
  };
}

describe("the count", onLinux, () => {
  test("has a failed test, a failed set-up, a dead worker, a missing report and an exit code once each", () => {
    const failed = { status: "failed", failureMessages: [] };
    const { lastLine, status } = run({
      a: `${reports({ numFailedTests: 1, testResults: [{ ...failed, assertionResults: [failed] }] })}; exit 1`,
      b: reports({ testResults: [{ ...failed, assertionResults: [] }] }),
      c: reports({ unhandled: [{ message: "a worker died" }] }),
      d: "exit 0",
      e: `${passes}; exit 1`,
    });
    expect(lastLine).toBe("1 passed, 5 failed");
    expect(status).toBe(1);
  });

  test("follows the twenty slowest files", () => {
    const testResults = Array.from({ length: 22 }, (_, n) => ({
      name: `f${n}`,
      startTime: 0,
      endTime: n * 1000,
      assertionResults: [],
    }));
    const listed = run({ a: reports({ testResults }) }).stdout.match(/\d+ s {2}f\d+/g)!;
    expect([listed.length, listed[0], listed.at(-1)]).toEqual([20, "21 s  f21", "2 s  f2"]);
  });

  test.each([0, 1])("has lint as one test, with the exit code %i", (code) => {
    const { lastLine, status } = run({ lint: `exit ${code}` });
    expect(lastLine).toBe(`${1 - code} passed, ${code} failed`);
    expect(status).toBe(code);
  });
});

describe("the choice of jobs", onLinux, () => {
  const jobs = { fast: passes, slow: passes };

  test("is the gate by default", () => {
    expect(run(jobs).ran).toEqual(["fast"]);
  });

  test.each(["audit", "slow"])("is the audit's job for %s", (word) => {
    expect(run(jobs, word).ran).toEqual(["slow"]);
  });

  test("refuses an unknown name before any job runs", () => {
    const { ran, stderr, status } = run(jobs, "fast", "slwo");
    expect(ran).toEqual([]);
    expect(stderr).toContain('"slwo"; it must be one of: gate, fast, audit, slow');
    expect(status).toBe(2);
  });
});
