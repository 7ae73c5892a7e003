// `npm test`: installs and builds, checks style and types, then runs the tests that are not tagged "long". `--long`
// runs only the long tests, and `--project browser` only that vitest project. Other arguments go to vitest.
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { root, setUp } from "./setup.mjs";
import { targetsOf } from "./test-targets.mjs";

const userArgs = process.argv.slice(2);
setUp(targetsOf(userArgs));
const expandLongFlag = (arg) => (arg === "--long" ? ["--tagsFilter=long", ...filesWithLongTests()] : [arg]);
// `--project full` stands for all projects in test/full/.
const args = userArgs.flatMap((arg, index) =>
  arg === "full" && userArgs[index - 1] === "--project" ? "full/*" : expandLongFlag(arg),
);
// If a test file is named, the slow projects are enabled too, since the file may belong to any project.
const slowProjects = ["processes", "browser", "notebooks", "jupyter", "packages", "windows", "full/*", "soak"];
const extraProjects = userArgs.some((arg) => arg.endsWith(".test.ts")) ? slowProjects : ["processes"];
/** The vitest projects that run by default. test/automation.test.ts reads this declaration by its name. */
const quick = ["library", "unit", "isolated"];
const projects = args.length === 0 || userArgs.includes("--long") ? quick : [...quick, ...extraProjects];
const filterArgs = args.length === 0 ? ["--tagsFilter=!long"] : [];
const projectArgs = args.includes("--project") ? [] : projects.flatMap((name) => ["--project", name]);

/** The files that may tag a test, also with a value from another file. Vitest itself would load every file to find them. */
function filesWithLongTests() {
  const paths = readdirSync(join(root, "test"), { recursive: true }).map((path) => join("test", path));
  return paths.filter((path) => path.endsWith(".test.ts") && readFileSync(join(root, path), "utf8").includes("tags"));
}

/** The script of a package's executable. The wrapper in node_modules/.bin needs a shell, and differs on Windows. */
function scriptOf(name) {
  const folder = join(root, "node_modules", name);
  const { bin } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return join(folder, typeof bin === "string" ? bin : bin[name]);
}

function runStep(name, script, scriptArgs) {
  const result = spawnSync(process.execPath, [script, ...scriptArgs], { cwd: root, stdio: "inherit" });
  if (result.status === 0) return;
  console.error(`\n${name} failed.`);
  process.exit(result.status ?? 1);
}

// The learner's files in exercises/ are not checked for style; only the original stubs under test/ are.
if (projectArgs.length > 0 && args.length === 0) {
  const tsc = join(root, "node_modules/typescript-native/bin/tsc");
  console.log("Checking format, lint and types (about ten seconds), then running the tests …");
  runStep("The format check (npm run format fixes it)", scriptOf("oxfmt"), ["--check", ".", "!exercises/**"]);
  runStep("The lint check", scriptOf("oxlint"), ["--deny-warnings", "--ignore-pattern=exercises/**"]);
  runStep("The type check", tsc, ["--noEmit", "-p", "tsconfig.json"]);
  runStep("The page's type check", tsc, ["--noEmit", "-p", "app/page/tsconfig.json"]);
}
const report = process.env.DISTLAB_TEST_REPORT;
const reporters = ["--reporter=./test/progress.ts"];
if (report) reporters.push("--reporter=json", `--outputFile.json=${report}`);
// Vitest would leave one core free, which is half of a machine with two. Tests of processes and pages spend part of
// their time waiting, and one more worker fills those pauses.
const workerCount = availableParallelism() + (args.includes("processes") || args.includes("browser") ? 1 : 0);
const workerArgs = args.some((arg) => arg.startsWith("--maxWorkers")) ? [] : [`--maxWorkers=${workerCount}`];
runStep("The tests", scriptOf("vitest"), ["run", ...projectArgs, ...filterArgs, ...workerArgs, ...reporters, ...args]);
