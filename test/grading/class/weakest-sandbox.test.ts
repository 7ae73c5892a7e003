/** What every machine's sandbox holds, with only Node's permissions. escaped.gate.test.ts tries the strongest one. */
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { gradeBatch, WeakSandbox, type BatchOptions } from "../../../app/classroom/batch";
import { runJudge } from "../../../app/classroom/process";
import { createScratchFolder, defaultLimits, findSandbox, type Limits } from "../../../app/classroom/sandbox";
import { handedIn, root } from "./submissions/class";

const folder = createScratchFolder();
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const sandbox = findSandbox(folder, "node permissions");

/** Runs a program in the judge's place, as if an answer had got out of its realm. */
function run(program: string, limits: Partial<Limits> = {}) {
  const entry = join(folder, "program.cjs");
  writeFileSync(entry, `const fs = require("node:fs"); ${program}`);
  return runJudge({ sandbox, limits: { ...defaultLimits, ...limits }, entry, task: "", folder });
}

test("a program reads and writes no file, starts no process, and makes no code of text", async () => {
  const [secret, trace] = [join(folder, "solution.ts"), join(folder, "was-here")];
  writeFileSync(secret, "42");
  const { report } = await run(`for (const attempt of [
    () => fs.readFileSync(${JSON.stringify(secret)}),
    () => fs.writeFileSync(${JSON.stringify(trace)}, ""),
    () => require("node:child_process").execFileSync(process.execPath, ["--version"]),
    () => new Function("return 1"),
  ]) try { attempt(); fs.writeSync(3, "done "); } catch (error) { fs.writeSync(3, (error.code ?? error.name) + " "); }`);
  expect(report).toBe("ERR_ACCESS_DENIED ERR_ACCESS_DENIED ERR_ACCESS_DENIED EvalError ");
  expect(existsSync(trace)).toBe(false);
});

test("a program is ended at the limits on time and on its report", async () => {
  expect((await run("for (;;);", { wallMs: 100 })).ending).toEqual({ kind: "stopped", why: "time" });
  const { ending, report } = await run('for (;;) try { fs.writeSync(3, "x".repeat(10_000)); } catch {}', {
    reportMb: 1,
  });
  expect([ending, report.length]).toEqual([{ kind: "stopped", why: "report" }, 2 ** 20]);
});

test("a class is graded in it only if the teacher allows that", async () => {
  const add = "export const add = (a: number, b: number) => a + b;";
  const answers = {
    "Ann.ts": `export const greet = (who: string) => "hello " + who;\n${add}`,
    "Bob.ts": `export const greet = () => "hello";\n${add}`,
    "Eve.ts": "no program",
  };
  const options: BatchOptions = {
    root,
    paths: [handedIn(answers)],
    out: handedIn({}),
    exercises: ["00-hostile/greeter"],
    checksOf: () => join(root, "test/grading/hostile/greeter.checks.ts"),
    mutantsOf: () => join(folder, "none"),
    jobs: 1,
    level: "node permissions",
  };
  await expect(gradeBatch(options)).rejects.toThrow(WeakSandbox);
  await expect(gradeBatch(options)).rejects.toThrow("--allow-weak-sandbox");
  const { results } = await gradeBatch({ ...options, allowWeakSandbox: true });
  expect(results).toMatchObject([
    { learner: "Ann", score: 10, sandbox: "node permissions" },
    { learner: "Bob", score: 8 },
    { learner: "Eve", score: 0, exercises: [{ problems: [expect.stringContaining("Eve.ts")] }] },
  ]);
});
