/** A course with only the exercise of tally.ts, which is removed after the tests of the file that imports this. */
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";
import type { grading as types } from "distlab";
import { grading, root as course } from "./both-ways";
import { addTally, id } from "./tally";

export const root = mkdtempSync(join(tmpdir(), "distlab-stages-"));
for (const name of ["lib", "node_modules"]) symlinkSync(join(course, name), join(root, name), "junction");
cpSync(join(course, "package.json"), join(root, "package.json"));
addTally(root);
afterAll(() => rmSync(root, { recursive: true, force: true }));

export const check = (source: string, how: Partial<types.CheckFileOptions> = {}) =>
  grading.checkFile({ root, id, source, types: false, ...how });
export const rare = "the sum survives a rare crash";
