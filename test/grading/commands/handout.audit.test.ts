/** Checks and released stages work in the copy for learners. */
import { spawnSync } from "node:child_process";
import { cpSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { right, root } from "../class/submissions/class";
import { out } from "./whole-handout";

describe("with the course's build", () => {
  beforeAll(() => {
    for (const built of ["lib/dist", "app/dist"]) cpSync(join(root, built), join(out, built), { recursive: true });
    symlinkSync(join(root, "node_modules"), join(out, "node_modules"));
  });
  const distlab = (...words: string[]) =>
    spawnSync(process.execPath, [join(out, "app/dist/cli/main.js"), ...words], {
      encoding: "utf8",
      cwd: out,
      env: { ...process.env, DISTLAB_HOME: out },
    });

  test("checks work in it", () => {
    const id = "05-two-generals/find-disagreement";
    writeFileSync(join(out, `exercises/${id}.ts`), right);
    const ran = distlab("check", id, "--json");
    expect([ran.stderr, (JSON.parse(ran.stdout) as { score: number }).score]).toEqual(["", 11]);
  });

  test("a learner goes on from a stage's solution once the teacher has sent it", () => {
    const id = "24-build-a-store/store";
    expect(distlab("solution", id, "--continue").stderr).toContain("has no solution for stage 1");
    cpSync(join(root, `solutions/${id}.stage-1.ts`), join(out, `solutions/${id}.stage-1.ts`));
    expect(distlab("solution", id, "--continue").status).toBe(0);
    const { stdout, status } = distlab("check", id, "--stage", "1", "--no-types");
    expect([stdout, status]).toEqual([expect.stringContaining("goes on from the course's solution of stage 1"), 0]);
  });
});
