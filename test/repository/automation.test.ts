/** Every test runs somewhere, and CI counts what ran. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";

const root = join(import.meta.dirname, "../..");

describe("the count of CI", () => {
  function report(tests: Record<string, string>, status = "passed"): object {
    const results = Object.entries(tests).map(([fullName, end]) => ({ fullName, status: end, failureMessages: [] }));
    const count = (end: string): number => results.filter((one) => one.status === end).length;
    const file = { name: "a.test.ts", status, message: "", assertionResults: results };
    return { numPassedTests: count("passed"), numFailedTests: count("failed"), testResults: [file] };
  }

  function counted(reports: Record<string, object>, ...ends: string[]): string {
    const folder = mkdtempSync(join(tmpdir(), "distlab-count-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    for (const [name, one] of Object.entries(reports)) writeFileSync(join(folder, `${name}.json`), JSON.stringify(one));
    const { stdout, status } = spawnSync(process.execPath, [join(root, ".ci/count.mjs"), folder, ...ends]);
    return [...String(stdout).trim().split("\n").slice(-2), `exit ${status}`].join("; ");
  }

  test("a test that ran in no set is skipped, and so is a set that cannot run", () => {
    const quick = report({ one: "passed", long: "skipped", linux: "skipped" });
    const long = report({ one: "skipped", long: "passed", linux: "skipped" });
    expect(counted({ quick, long }, "quick=0", "long=0", "wine=skipped")).toBe("2 skipped; 2 passed, 0 failed; exit 0");
  });

  test("a failed test, a failed set-up, a missing report and an unexplained exit code each count once", () => {
    const reports = { a: report({ a: "failed" }, "failed"), b: report({}, "failed"), d: report({ d: "passed" }) };
    expect(counted(reports, "a=1", "b=1", "c=124", "d=1")).toBe("0 skipped; 1 passed, 4 failed; exit 1");
  });
});

describe.runIf(process.platform === "linux")("a run of CI that was cut short", () => {
  /** Three sets, with a stand-in for npm: "one" fails, and "two" ends the whole run the first time. */
  function cutShort() {
    const folder = mkdtempSync(join(tmpdir(), "distlab-ci-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const write = (path: string, text: string) => writeFileSync(join(folder, path), text, { mode: 0o755 });
    for (const path of [".ci/run", ".ci/count.mjs", ".gitignore"]) cpSync(join(root, path), join(folder, path));
    write(".ci/sets", "change one one\nchange two two\nchange three three\n");
    write("dpkg", "#!/bin/sh\n");
    write(
      "npm",
      `#!/bin/sh
echo "ran $3"
if [ $3 = two ] && [ ! -f cut.log ]; then touch cut.log; kill -9 $RUN; fi
echo '{ "numPassedTests": 1, "numFailedTests": 0, "testResults": [] }' >"$DISTLAB_TEST_REPORT"
[ $3 != one ]`,
    );
    const commit = "git init -q && git add . && git -c user.name=a -c user.email=a@b commit -qm a";
    execFileSync("sh", ["-c", commit], { cwd: folder });
    const run = () => {
      const { stdout } = spawnSync("sh", ["-c", 'export RUN=$$ PATH="$PWD:$PATH" TMPDIR="$PWD"; exec .ci/run'], {
        cwd: folder,
      });
      return String(stdout).match(/(?<=^ran )\w+|^\d+ passed.*/gm);
    };
    expect(run()).toEqual(["one", "two"]);
    return { run, write };
  }

  test("goes on where it was, with its failures; the run after that starts afresh", () => {
    const { run } = cutShort();
    expect(run()).toEqual(["two", "three", "3 passed, 1 failed"]);
    expect(run()).toContain("one");
  });

  test.each(["dpkg", "new-file"])("starts afresh after a change to %s", (file) => {
    const { run, write } = cutShort();
    write(file, "#!/bin/sh\n# changed\n");
    expect(run()).toContain("one");
  });
});
