/** The committed chapters: the course's kernel reproduces every output, and stock tslab shows the same. */
import { expect, test } from "vitest";
import { allNotebooks } from "../../../app/cli/run/notebooks";
import { courseRoot } from "../../../app/course/paths";
import { CachedChapter } from "../../../app/kernel/compiler/cached-chapter";
import { cacheFolder, CellCache, courseCacheFolder } from "../../../app/kernel/compiler/cell-cache";
import { readCompilerInputs } from "../../../app/kernel/compiler/compiler-inputs";
import { runDistlab } from "./run-distlab";

// One compiler for all notebooks takes half the time of one for each. The next tests, and later jobs, use its cache.
test("distlab compile stores every cell of every notebook", async () => {
  const { isOk, text } = await runDistlab("compile");
  expect([isOk, text]).toEqual([true, expect.stringMatching(/^[\d,]+ compiled cells in .*\n$/)]);
  const courseFolder = courseCacheFolder(courseRoot());
  const cache = new CellCache(cacheFolder(), readCompilerInputs().fingerprint, { courseFolder });
  // A name that is declared twice, or code that is repeated, would make a reader of that chapter load the compiler.
  expect(allNotebooks(courseRoot()).filter((path) => !new CachedChapter(cache, path).isWhole)).toEqual([]);
});

test("distlab run --all --check reproduces every committed output", { timeout: 1_800_000 }, async () => {
  const { isOk, text } = await runDistlab("run", "--all", "--check");
  expect(isOk, text).toBe(true);
});

// The audit runs all notebooks there.
test("on stock tslab every cell of a short answer shows the same drawings and text", async () => {
  const { isOk, text } = await runDistlab("run", "q-conditional-write", "--check", "--kernel", "stock");
  expect(isOk, text).toBe(true);
});
