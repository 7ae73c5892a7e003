/** The committed chapters: the course's kernel reproduces every output, and stock tslab shows the same. */
import { expect, test } from "vitest";
import { allNotebooks } from "../../../app/cli/run/notebooks";
import { courseRoot } from "../../../app/course/paths";
import { CachedChapter } from "../../../app/kernel/compiler/cached-chapter";
import { cacheFolder, CellCache, courseCacheFolder } from "../../../app/kernel/compiler/cell-cache";
import { readCompilerInputs } from "../../../app/kernel/compiler/compiler-inputs";
import { runChapters, runDistlab } from "./run-chapters";

// One compiler for all notebooks takes half the time of one for each. The next tests, and later jobs, use its cache.
test("distlab compile stores every cell of every notebook", { timeout: 600_000 }, () => {
  const { status, text } = runDistlab("compile");
  expect([status, text]).toEqual([0, expect.stringMatching(/^[\d,]+ compiled cells in .*\n$/)]);
  const courseFolder = courseCacheFolder(courseRoot());
  const cache = new CellCache(cacheFolder(), readCompilerInputs().fingerprint, { courseFolder });
  // A name that is declared twice, or code that is repeated, would make a reader of that chapter load the compiler.
  expect(allNotebooks(courseRoot()).filter((path) => !new CachedChapter(cache, path).isWhole)).toEqual([]);
});

test("distlab run --all --check reproduces every committed output", { timeout: 1_800_000 }, () => {
  const { status, text } = runChapters("--all", "--check");
  expect(status, text).toBe(0);
});

// The audit runs more notebooks there, and compiles all of them.
test("on stock tslab every cell of a short answer shows the same drawings and text", () => {
  const { status, text } = runChapters("q-conditional-write", "--check", "--kernel", "stock");
  expect(status, text).toBe(0);
});
