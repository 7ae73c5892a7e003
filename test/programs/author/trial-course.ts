/** Importing this gives a test file a copy of the course, in which `npm run author` has made the chapter 90-trial. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect } from "vitest";
import { courseRoot } from "../../../app/course/paths";

export const root = mkdtempSync(join(tmpdir(), "distlab-author-"));
export const [text, notebook, checks] = [
  ".distlab/author/90-trial.txt",
  "notebooks/90-trial.ipynb",
  "test/exercises/90-trial/on-trial.checks.ts",
];
export const git = (...args: string[]): string => execFileSync("git", args, { cwd: root, encoding: "utf8" });
export const read = (path: string): string => readFileSync(join(root, path), "utf8");

/** What the command prints, and its exit code. */
export function author(...args: string[]): string {
  const { stdout, stderr, status } = spawnSync(process.execPath, ["app/bin/author.mjs", ...args], { cwd: root });
  expect(`${stdout}${stderr}`).not.toMatch(/^\s+at .*:\d+/m);
  return `${stdout}${stderr}exit ${status}`;
}

/** Finishes the chapter with one edit, which is then taken back. */
export function afterEdit(path: string, from: string | RegExp, to: string): string {
  const before = read(path);
  writeFileSync(join(root, path), before.replace(from, to));
  const printed = author("90");
  writeFileSync(join(root, path), before);
  return printed;
}

beforeAll(() => {
  const settings = [
    "package.json",
    "package-lock.json",
    "tsconfig.json",
    "vitest.config.ts",
    ".oxfmtrc.json",
    ".oxlintrc.json",
    ".gitattributes",
  ];
  for (const name of ["README.md", "app", "docs", "notebooks", "test", ...settings])
    cpSync(join(courseRoot(), name), join(root, name), { recursive: true });
  // With a library of its own, a command would point the shared node_modules/distlab at this copy.
  for (const name of ["lib", "node_modules"]) symlinkSync(join(courseRoot(), name), join(root, name), "junction");
  // Without its build script, a course uses the build that it has.
  rmSync(join(root, "app/bin/build.mjs"));
  git("init", "--quiet");
  expect(author("90-trial", "--new-chapter", "--new-exercise", "on-trial")).toMatch(
    /^Set diff\.notebook\.textconv [^]*exit 0$/,
  );
});
afterAll(() => rmSync(root, { recursive: true, force: true }));
