/** The cache of a large file's compiled code is reused, and never gives code other than the file's. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { preload } from "../../../lib/course/grading/compile-cache";

let root: string;
let file: string;
const cacheFolder = (): string => join(root, "node_modules/.cache/distlab");
const cachePath = (): string => join(cacheFolder(), readdirSync(cacheFolder())[0]!);
const writeAnswer = (answer: number): void => writeFileSync(file, `exports.answer = () => ${answer};`);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "distlab-compile-cache-"));
  file = join(root, "large.cjs");
  mkdirSync(join(root, "app/bin"), { recursive: true });
  writeFileSync(join(root, "app/bin/build.mjs"), "");
  writeAnswer(1);
});
afterEach(() => rmSync(root, { recursive: true, force: true, maxRetries: 5 }));

/** Loads and uses the file, as a new thread would. */
function answerOfFile(): number {
  const load = createRequire(file);
  delete load.cache[load.resolve(file)];
  const saveCache = preload(root, file, "large");
  const answer = (load(file) as { answer(): number }).answer();
  saveCache();
  return answer;
}

test("a valid cache is not written again", () => {
  expect(answerOfFile()).toBe(1);
  const { ino } = statSync(cachePath());
  expect(answerOfFile()).toBe(1);
  expect(statSync(cachePath()).ino).toBe(ino);
});

test("an edit that keeps the file's length is noticed", () => {
  answerOfFile();
  writeAnswer(2);
  expect(answerOfFile()).toBe(2);
  expect(readdirSync(cacheFolder())).toHaveLength(1);
});

test("a stack names the file's new place after it has moved", () => {
  const source = "exports.answer = () => Number(new Error().stack.split('\\n')[1].includes('moved.cjs'));";
  writeFileSync(file, source);
  expect(answerOfFile()).toBe(0);
  file = join(root, "moved.cjs");
  writeFileSync(file, source);
  expect(answerOfFile()).toBe(1);
});

test.each<[what: string, damage: (bytes: Buffer) => Buffer]>([
  ["an empty", () => Buffer.alloc(0)],
  ["a half zeroed", (bytes) => bytes.fill(0, bytes.length >> 1)],
])("%s cache is replaced", (_, damage) => {
  answerOfFile();
  const damaged = damage(readFileSync(cachePath()));
  writeFileSync(cachePath(), damaged);
  expect(answerOfFile()).toBe(1);
  expect(readFileSync(cachePath())).not.toEqual(damaged);
});

test("the file loads where no cache can be written", () => {
  writeFileSync(join(root, "node_modules"), "");
  expect(answerOfFile()).toBe(1);
});

test("nothing is written into an installed package", () => {
  rmSync(join(root, "app"), { recursive: true, maxRetries: 5 });
  expect(answerOfFile()).toBe(1);
  expect(readdirSync(root)).toEqual(["large.cjs"]);
});
