/** The grader's files, put together where the programs for Linux are not installed: on Windows and on a Mac. */
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { graderFiles } from "../../../../app/classroom/portable/grader-files";
import { root } from "../submissions/class";

const folder = realpathSync(mkdtempSync(join(tmpdir(), "distlab grader-")));

/** A course like this one, whose packages lack one folder. */
function courseWithout(missing: string): string {
  const course = join(folder, "course");
  mkdirSync(join(course, "node_modules"), { recursive: true });
  const link = (name: string): void => symlinkSync(join(root, name), join(course, name));
  for (const name of readdirSync(root)) if (name !== "node_modules") link(name);
  for (const name of readdirSync(join(root, "node_modules"))) if (name !== missing) link(`node_modules/${name}`);
  return course;
}

/** An npm that has only this package. */
function npmWith(name: string): void {
  const place = `node_modules/${name}`;
  const script = `#!/bin/sh
mkdir -p "${place}" && cp -R "${join(root, place)}/." "${place}"
`;
  mkdirSync(join(folder, "bin"));
  writeFileSync(join(folder, "bin/npm"), script);
  chmodSync(join(folder, "bin/npm"), 0o755);
  vi.stubEnv("PATH", `${join(folder, "bin")}${delimiter}${process.env["PATH"]}`);
}

test("a program for Linux that is not installed is fetched, and read before its folder is removed", () => {
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true, force: true });
  });
  npmWith("@esbuild/linux-x64");
  const named = (files: ReturnType<typeof graderFiles>) => files.map(({ name, bytes }) => [name, bytes.length]);
  expect(named(graderFiles(courseWithout("@esbuild"), []))).toEqual(named(graderFiles(root, [])));
});
