/** Writes the whole course's handout to `out`, for the tests of the file that imports this. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll } from "vitest";
import { writeHandout } from "../../../app/classroom/portable/handout";
import { readPublication } from "../../../app/course/read-publication";
import { root } from "../class/submissions/class";

export const folder = mkdtempSync(join(tmpdir(), "distlab-handout-"));
export const out = join(folder, "course");
beforeAll(async () => void (await writeHandout(root, out, readPublication(root))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
