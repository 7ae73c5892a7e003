// Which test files a command line of `npm test` means, and what must be built for them.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "./setup.mjs";

/** Each set is a folder of test/. */
export const sets = ["repository", "library", "notebooks", "programs", "grading", "browser", "install"];

/** What `npm test` runs without arguments, apart from the cases that are tagged "long". */
export const quickPaths = [
  "test/library/",
  "test/notebooks/runs/one-notebook.test.ts",
  "test/grading/commands/one-exercise.test.ts",
];

/** Whether a file's text can hold a case that runs for each change. */
const mayRunForChange = (text) => !text.includes("@module-tag release") || /\bsample(?:dIf)?\b/.test(text);
const isForRelease = (tags) => tags.includes("release") && !tags.includes("sample");

/**
 * The cases that a run takes: `filter` says it to vitest, and `takes` to the report. `mayHave` tells from a file's text
 * whether it can hold such a case, because vitest would load every file to find out.
 */
export const selections = {
  quick: {
    filter: "!long && !sample && !release",
    takes: (tags) => tags.length === 0,
    mayHave: (text) => !text.includes("@module-tag"),
  },
  long: {
    filter: "sample || (long && !release)",
    takes: (tags) => tags.length > 0 && !isForRelease(tags),
    mayHave: (text) => mayRunForChange(text) && /tag|sampledIf/.test(text),
  },
  change: { filter: "!release || sample", takes: (tags) => !isForRelease(tags), mayHave: mayRunForChange },
  release: {
    filter: "release && !sample",
    takes: isForRelease,
    mayHave: (text) => /@module-tag release|"release"|sampledIf/.test(text),
  },
  all: { filter: undefined, takes: () => true, mayHave: () => true },
};

/** @returns {string[]} paths from the course's folder, with forward slashes */
export const testFiles = () =>
  readdirSync(join(root, "test"), { recursive: true })
    .map((path) => `test/${path.replaceAll("\\", "/")}`)
    .filter((path) => path.endsWith(".test.ts") && !path.startsWith("test/formats/"))
    .toSorted();

/** The files of a set, or else those whose path contains `name`. */
export function filesNamed(name) {
  const part = sets.includes(name) ? `test/${name}/` : name.replaceAll("\\", "/").replace(/^\.\//, "");
  return testFiles().filter((path) => path.includes(part));
}

export const filesWith = (selection, files) =>
  files.filter((path) => selections[selection].mayHave(readFileSync(join(root, path), "utf8")));

/** The build target for a test file. The first matching pattern wins; other files need the whole build. */
const targetsByPattern = [
  [/^test\/(?:library\/(?!lines|interface)|grading\/labs\/)/, "library"],
  [/^test\/grading\/class\/(?:portable|handed-out)/, "all"],
  [/^test\/(?:library|repository|notebooks|grading\/(?:answers|class|commands\/one-exercise))\b/, "commands"],
  [/^test\/programs\/(?:real|kernel|cluster|etcd|notebook|work|page)\//, "commands"],
];

export const targetsOf = (files) => [
  ...new Set(files.map((path) => targetsByPattern.find(([pattern]) => pattern.test(path))?.[1] ?? "all")),
];
