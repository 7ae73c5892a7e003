/**
 * The grader as Gradescope runs it. Its `setup.sh` runs once, when the machine's image is made; `run_autograder` runs
 * for each submission, as root, in /autograder, where `submission/` is what was handed in and `results/` is empty.
 * Source: Gradescope, "Autograder Specifications".
 */
import type { Packed } from "../zip";
import { graderFiles, nodeProgram } from "./course";

export interface GradescopeOptions {
  /** A secret text from which the seeds are derived. Default: the seeds of the learners' own checks. */
  readonly seedFrom?: string;
  /** When learners see their points and the checks. Default: at once. */
  readonly showResults?: "after-due-date" | "after-published";
}

/** @param ids the exercises that count @param stage the last one that counts, where they have stages */
export function gradescopeFiles(
  root: string,
  ids: readonly string[],
  node: Packed = nodeProgram(root),
  stage?: number,
  options: GradescopeOptions = {},
): readonly Packed[] {
  return [
    { name: "setup.sh", bytes: setup, isProgram: true },
    { name: "run_autograder", bytes: runAutograder(ids, stage, options), isProgram: true },
    node,
    ...graderFiles(root),
  ];
}

const setup = `#!/usr/bin/env bash
# The grader brings its own Node, which starts where the image has the libraries that it needs.
set -eu
cd "$(dirname "$0")"
chmod +x node/bin/node course/node_modules/@esbuild/linux-x64/bin/esbuild
node/bin/node --version || { apt-get update && apt-get install -y libatomic1; } || true
node/bin/node --version || { echo "Choose a newer base image: Ubuntu 22.04 or later." >&2; exit 1; }
`;

/** A placeholder result: Gradescope may kill the grader at any time without explaining that to the learner. */
const unfinished = JSON.stringify({
  score: 0,
  output:
    "The grader was stopped before it had finished. Submit again. If it happens again, ask your teacher for more memory " +
    "or time (in the assignment's settings, Autograder).",
  output_format: "text",
  visibility: "visible",
  stdout_visibility: "hidden",
});

const shellQuoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Gradescope hides the total while tests are hidden. The text above them stays: it says if a file could not be read. */
const copyResults = `
const [, path, visibility] = process.argv;
const results = require(path);
for (const test of results.tests) test.visibility = visibility;
require("node:fs").writeFileSync("results/results.json", JSON.stringify(results));
`;

/**
 * Containers forbid the namespaces of a strong sandbox. An answer then runs as an unprivileged user under Node's
 * permission model; the score is calculated outside, by root, whose results nobody else may open.
 */
const runAutograder = (
  ids: readonly string[],
  stage: number | undefined,
  { seedFrom, showResults }: GradescopeOptions,
): string => `#!/usr/bin/env bash
set -eu
cd "$(dirname "$0")"
chmod 700 results submission
cat > results/results.json <<'END'
${unfinished}
END
reports=$(mktemp -d)
source/node/bin/node source/course/app/bin/distlab.mjs grade submission --one-learner --out "$reports" \\
  --exercise ${ids.join(" ")} --jobs 1 --allow-weak-sandbox${stage === undefined ? "" : ` --stage ${stage}`}${seedFrom === undefined ? "" : ` --seed-from=${shellQuoted(seedFrom)}`}
source/node/bin/node -e ${shellQuoted(copyResults)} "$reports"/learners/*/gradescope.json ${showResults?.replaceAll("-", "_") ?? "visible"}
rm -rf "$reports"
`;
