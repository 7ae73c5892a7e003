/**
 * What a newcomer does: saves the programs of the README, the tutorial and docs/kafka.md wherever the terminal happens
 * to be, and types their commands. The clone is a copy, so that no other test sees these files.
 */
import { spawnSync } from "node:child_process";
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
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { env, root } from "./built";
import { blocksOf, patched } from "./manual-steps";

const outside = realpathSync(mkdtempSync(join(tmpdir(), "distlab-newcomer-")));
const clone = join(outside, "distlab");
const read = (path: string): string => readFileSync(join(root, path), "utf8").replaceAll("\r\n", "\n");

beforeAll(() => {
  for (const path of ["package.json", "tsconfig.json", "app/dist/cli", "app/dist/chunks"])
    cpSync(join(root, path), join(clone, path), { recursive: true });
  for (const path of ["lib", "node_modules"]) symlinkSync(join(root, path), join(clone, path), "junction");
  mkdirSync(join(clone, "test"));
});
afterAll(() => rmSync(outside, { recursive: true, force: true, maxRetries: 5 }));

describe.each([
  ["the clone's root", clone],
  ["a folder of the clone", join(clone, "test")],
  ["a folder outside the clone", outside],
])("in %s", (_place, cwd) => {
  /** Runs a command, which must neither complain nor warn. */
  function type(line: string): { status: number | null; stdout: string } {
    const args = [join(clone, "app/dist/cli/main.js"), ...line.split(" ")];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: "utf8" });
    expect(stdout + stderr).not.toMatch(/never began|TypeScript says|^error: |^! /m);
    return { status, stdout };
  }

  /**
   * Follows a page: applies each diff, types each command, and compares what the page shows.
   * @param isCumulative whether a diff changes the last version, and not the first
   * @returns the exit codes
   */
  function follow(name: string, first: string, steps: ReturnType<typeof blocksOf>, isCumulative: boolean) {
    const results: ReturnType<typeof type>[] = [];
    let text = first;
    for (const step of steps) {
      if (step.kind === "diff") text = patched(isCumulative ? text : first, step.text);
      writeFileSync(join(cwd, name), text);
      for (const [, line] of step.text.matchAll(/^npx distlab (.*)/gm)) {
        // The type check takes most of the time. The root has it for each version, and each other place for the first.
        const checksTypes = cwd === clone || results.length === 0;
        results.push(type(checksTypes ? line! : `${line} --no-types`));
      }
      if (step.kind === "text")
        for (const part of step.text.split("…")) expect(results.at(-1)!.stdout).toContain(part.trim());
    }
    return results.map(({ status }) => status);
  }

  test("the README's program draws the run that goes wrong", () => {
    const [, program, shown] = /```ts\n([^]*?)```\s*```text\n([^]*?)```/.exec(read("README.md"))!;
    writeFileSync(join(cwd, "generals.ts"), program!);
    expect(type("run generals.ts")).toEqual({ status: 0, stdout: shown });
  });

  test("the tutorial's election holds, and fails after each of its changes", () => {
    const [, file, ...steps] = blocksOf(read("docs/tutorial.md").split("## Write your own")[0]!);
    expect(file!.text).toBe(read("app/cli/template/protocol.ts"));
    expect(follow("protocol.ts", file!.text, steps, false)).toEqual([0, 0, 1, 1, 1]);
  });

  test("the commands for Kafka print what its page shows", () => {
    const steps = blocksOf(read("docs/kafka.md"));
    expect(follow("kafka.ts", steps.pop()!.text, steps, true)).toEqual([1, 1, 1, 0]);
  });
});
