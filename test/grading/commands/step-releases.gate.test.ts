/** A step's code is published with its stage, and the source of all steps only with the whole lab. */
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, onTestFinished, test } from "vitest";
import { readStepCode, stepSourcePath } from "../../../app/course/lab-step-code";
import { writeHandout } from "../../../app/classroom/portable/handout";
import { addSiteAssets } from "../../../app/site/assets";
import { exercisesFile } from "../../../app/site/formats";
import { assembleSingleFile } from "../../../app/site/single-file";
import { readPublication } from "../../../app/course/read-publication";
import { id, root } from "../labs/stores";

const chapter = "24-build-a-store";
const codesIn = (course: string) => Array.from({ length: 16 }, (_, index) => readStepCode(course, id, index + 1));
const codesUpTo = (last: number) => codesIn(root).map((code, index) => (index < last ? code : null));

/** Code that is first written in steps 5 and 11. */
const fragments = [
  { step: 5, code: "const granted = request.term === state.term && isFree" },
  { step: 11, code: "const isFarBehind = lastIndex(state)" },
];

describe.each([
  { name: "without solutions", releases: new Map<string, number>(), lastStep: 0, fileCount: 0 },
  { name: "with store:2", releases: new Map([[id, 2]]), lastStep: 7, fileCount: 2 + 7 },
  { name: "with the whole lab", releases: new Map([[id, Infinity]]), lastStep: 16, fileCount: 6 + 1 },
])("$name", ({ releases, lastStep, fileCount }) => {
  test(`a handout has ${lastStep} steps`, async () => {
    const folder = mkdtempSync(join(tmpdir(), "distlab-steps-"));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    for (const path of [`solutions/${chapter}`, `test/exercises/${chapter}`, "package.json"])
      cpSync(join(root, path), join(folder, "course", path), { recursive: true });
    symlinkSync(join(root, "node_modules"), join(folder, "course/node_modules"), "junction");
    const out = join(folder, "out");
    await writeHandout(join(folder, "course"), out, readPublication(join(folder, "course"), { solutions: releases }));
    expect(codesIn(out)).toEqual(codesUpTo(lastStep));
    expect(existsSync(join(out, stepSourcePath(id)))).toBe(lastStep === 16);
    const solutions = join(out, "solutions", chapter);
    expect(existsSync(solutions) ? readdirSync(solutions) : []).toHaveLength(fileCount);
  });

  test(`a site and its single file have ${lastStep} steps`, async () => {
    const files = new Map<string, Buffer>();
    const site = {
      add: async (name: string, content: string | Buffer) => void files.set(name, Buffer.from(content)),
      text: async (name: string) => String(files.get(name)),
      bytes: async (name: string) => new Uint8Array(files.get(name)!).buffer,
    };
    await addSiteAssets(site, root, readPublication(root, { only: [chapter], solutions: releases }));
    expect(JSON.parse(await site.text(exercisesFile(chapter)))[id].stepCodes).toEqual(codesUpTo(lastStep));

    const html = await assembleSingleFile({ source: site, chapter });
    const embedded = html
      .split(/[<>"]/)
      .filter((part) => part.startsWith("H4sI"))
      .map((part) => gunzipSync(Buffer.from(part, "base64")));
    for (const { step, code } of fragments) {
      const hasCode = (file: Buffer): boolean => file.includes(code);
      expect([...files.values()].some(hasCode), `step ${step} in the site`).toBe(step <= lastStep);
      expect(embedded.some(hasCode), `step ${step} in the single file`).toBe(step <= lastStep);
    }
  });
});
