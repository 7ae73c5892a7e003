/** One folder may be written in several ways. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { isSamePath } from "../../../app/course/same-path";

/**
 * A system that takes `course` for `Course`, as Windows does. Its own function tells how the folder is written; Node's keeps
 * what was typed.
 */
vi.mock(import("node:fs"), async (original) => {
  const fs = await original();
  const native = (path: string): string => fs.realpathSync.native(path.replace(/course$/, "Course"));
  const existsSync = (path: string): boolean => fs.existsSync(path.replace(/course$/, "Course"));
  return { ...fs, existsSync, realpathSync: Object.assign(fs.realpathSync.bind(fs), { native }) } as typeof fs;
});

function folderWithLink(): readonly [folder: string, link: string] {
  const base = mkdtempSync(join(tmpdir(), "distlab-place-"));
  onTestFinished(() => rmSync(base, { recursive: true }));
  mkdirSync(join(base, "Course"));
  symlinkSync(join(base, "Course"), join(base, "link"), "junction");
  return [join(base, "Course"), join(base, "link")];
}

test("a link and its folder are one place, a folder and its neighbour are not", () => {
  const [folder, link] = folderWithLink();
  expect(isSamePath(folder, link)).toBe(true);
  expect(isSamePath(folder, join(folder, ".."))).toBe(false);
  expect(isSamePath(join(folder, "missing"), folder)).toBe(false);
});

test("on Windows a name may be typed in other letters than it has", () => {
  const [folder] = folderWithLink();
  const typed = join(folder, "../course");
  expect(realpathSync.native(typed)).toBe(realpathSync.native(folder));
  expect(isSamePath(typed, folder)).toBe(true);
});
