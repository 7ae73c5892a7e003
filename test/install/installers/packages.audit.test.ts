/** The course's tarball, installed by npx and for all users of a machine. Needs the npm registry. */
import { chmodSync, existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { expectCourseWorks } from "../packages/installed";
import { expectProgramRuns, packedCourse, run, temporaryFolder } from "../packages/support";

const packed = temporaryFolder();
let tarball = "";
beforeAll(async () => {
  tarball = await packedCourse(packed);
});

describe("the course", () => {
  test("with npx, without an installation", () => {
    expectCourseWorks(temporaryFolder(), "npx", "--yes", `file:${tarball}`);
  });

  test("for everybody on a machine: a learner who may not write there has a folder of their own", () => {
    const prefix = temporaryFolder();
    run(prefix, "npm", "install", "--global", "--prefix", prefix, tarball);
    const learner = join(temporaryFolder(), "mine");
    mkdirSync(learner);
    const isRoot = process.getuid?.() === 0;
    for (const folder of isRoot ? [prefix, join(learner, "..")] : []) chmodSync(folder, 0o755);
    if (isRoot) run(learner, "chown", "nobody", ".");
    else run(prefix, "chmod", "-R", "a-w", ".");
    const as = isRoot ? ["runuser", "-u", "nobody", "--"] : [];
    const distlab = (...args: string[]): string => {
      const [command = "", ...rest] = [...as, "env", `HOME=${learner}`, join(prefix, "bin/distlab"), ...args];
      return run(learner, command, ...rest);
    };
    distlab("next");
    expect(JSON.parse(distlab("run", "q-canary", "--json"))).toMatchObject([{ ok: true }]);
    expect(existsSync(join(learner, ".distlab"))).toBe(true);
    expectProgramRuns(learner);
    if (!isRoot) run(prefix, "chmod", "-R", "u+w", ".");
  });
});
