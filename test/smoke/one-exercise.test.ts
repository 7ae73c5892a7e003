/** One exercise from end to end, for `npm test`. */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { check } from "distlab";
import { expect, onTestFinished, test, vi } from "vitest";
import { courseRoot } from "../../app/course/paths";
import { runDistlab } from "../notebooks/runs/run-distlab";

const id = "05-two-generals/idempotent-receiver";

function beginWithFileIn(folder: string): void {
  const home = mkdtempSync(join(tmpdir(), "distlab-one-exercise-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  vi.stubEnv("DISTLAB_HOME", home);
  cpSync(join(courseRoot(), folder, `${id}.ts`), join(home, "exercises", `${id}.ts`));
}

test.each([
  ["test/exercises", false, "0 of 11"],
  ["solutions", true, "11 of 11"],
])("distlab check of the file in %s succeeds: %s, and gives %s points", async (folder, isOk, points) => {
  beginWithFileIn(folder);
  expect(await runDistlab("check", id)).toEqual({ isOk, text: expect.stringContaining(points) });
});

test.each([
  ["test/exercises", "", /0 of 11/],
  ["test/exercises", "1", /^$/],
  ["solutions", "1", /11 of 11/],
])("a cell's check of the file in %s, with DISTLAB_SKIPS_STUBS=%j, shows %s", async (folder, skipsStubs, shown) => {
  beginWithFileIn(folder);
  // `check` would prefer the answer in the working directory.
  const cwd = vi.spyOn(process, "cwd").mockReturnValue(process.env["DISTLAB_HOME"]!);
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  onTestFinished(() => [cwd, log].forEach((spy) => spy.mockRestore()));
  vi.stubEnv("DISTLAB_SKIPS_STUBS", skipsStubs);
  await check(id);
  expect(log.mock.calls.flat().join("\n")).toMatch(shown);
});
