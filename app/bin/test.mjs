// `npm test`: makes the clone ready, checks style and types, then runs the tests without those tagged "long".
// `--long` runs only those, and `--project browser` only that set; other arguments go to vitest.
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { root, setUp } from "./setup.mjs";
import { targetsOf } from "./test-targets.mjs";

const given = process.argv.slice(2);
setUp(targetsOf(given));
const expanded = (word) => (word === "--long" ? ["--tagsFilter=long", ...filesWithLongTests()] : [word]);
// The project "full" stands for all sets in test/full/.
const args = given.flatMap((word, at) =>
  word === "full" && given[at - 1] === "--project" ? "full/*" : expanded(word),
);
// A file that is named runs whichever set it belongs to.
const slow = ["processes", "browser", "jupyter", "packages", "windows", "full/*", "soak"];
const named = given.some((word) => word.endsWith(".test.ts")) ? slow : ["processes"];
const quick = ["library", "unit", "isolated"];
const sets = args.length === 0 || given.includes("--long") ? quick : [...quick, ...named];
const filter = args.length === 0 ? ["--tagsFilter=!long"] : [];
const project = args.includes("--project") ? [] : sets.flatMap((name) => ["--project", name]);

/** The files with tests tagged "long". Vitest itself would load every file to find them. */
function filesWithLongTests() {
  const paths = readdirSync(join(root, "test"), { recursive: true }).map((path) => join("test", path));
  return paths.filter((path) => path.endsWith(".test.ts") && readFileSync(join(root, path), "utf8").includes('"long"'));
}

/** The script behind a package's program. The wrapper in node_modules/.bin is for a shell, and differs on Windows. */
function scriptOf(name) {
  const folder = join(root, "node_modules", name);
  const { bin } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return join(folder, typeof bin === "string" ? bin : bin[name]);
}

function step(name, script, scriptArgs) {
  const result = spawnSync(process.execPath, [script, ...scriptArgs], { cwd: root, stdio: "inherit" });
  if (result.status === 0) return;
  console.error(`\n${name} failed.`);
  process.exit(result.status ?? 1);
}

// The learner's files in exercises/ are not checked for style; only the original stubs under test/ are.
if (project.length > 0 && args.length === 0) {
  const tsc = join(root, "node_modules/typescript-native/bin/tsc");
  console.log("Checking format, lint and types (about ten seconds), then running the tests …");
  step("The format check (npm run format fixes it)", scriptOf("oxfmt"), ["--check", ".", "!exercises/**"]);
  step("The lint check", scriptOf("oxlint"), ["--deny-warnings", "--ignore-pattern=exercises/**"]);
  step("The type check", tsc, ["--noEmit", "-p", "tsconfig.json"]);
  step("The page's type check", tsc, ["--noEmit", "-p", "app/page/tsconfig.json"]);
}
const report = process.env.DISTLAB_TEST_REPORT;
const reporters = ["--reporter=./test/progress.ts"];
if (report) reporters.push("--reporter=json", `--outputFile.json=${report}`);
// Vitest would leave one core free, which is half of a machine with two. Tests of processes and pages spend part of
// their time waiting, and one more worker fills those pauses.
const count = availableParallelism() + (args.includes("processes") || args.includes("browser") ? 1 : 0);
const workers = args.some((word) => word.startsWith("--maxWorkers")) ? [] : [`--maxWorkers=${count}`];
step("The tests", scriptOf("vitest"), ["run", ...project, ...filter, ...workers, ...reporters, ...args]);
