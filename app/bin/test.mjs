// `npm test [-- SET or PATH … [--release | --all] [vitest's options]]`: installs, builds and runs tests. Without
// arguments, it checks style and types, and runs the quick tests. See docs/testing.md.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { root, setUp } from "./setup.mjs";
import { filesNamed, filesWith, quickPaths, selections, sets, targetsOf } from "./test-sets.mjs";

// `--project browser` means the same as `browser`.
const args = process.argv.slice(2).filter((arg) => arg !== "--project");
const selectionFlags = Object.keys(selections).map((name) => `--${name}`);
const takesValue = /^(?:-t|--(?:testNamePattern|exclude|maxWorkers|reporter|shard|bail|testTimeout))$/;
const isName = (arg, index) => !arg.startsWith("-") && !takesValue.test(args[index - 1] ?? "");
const names = args.filter(isName);
const vitestArgs = args.filter((arg, index) => !isName(arg, index) && ![...selectionFlags, "--search"].includes(arg));
// Tests with fixed seeds then search for failing ones: test/search/search.ts.
if (args.includes("--search")) process.env.DISTLAB_SOAK = "1";

function chooseSelection() {
  const flag = args.findLast((arg) => selectionFlags.includes(arg));
  if (flag !== undefined) return flag.slice(2);
  if (names.length === 0) return "quick";
  return names.every((name) => name.endsWith(".test.ts")) ? "all" : "change";
}

function refuse(message) {
  console.error(message);
  process.exit(2);
}

function chooseFiles(selection) {
  const unknown = names.find((name) => filesNamed(name).length === 0);
  if (unknown !== undefined)
    refuse(`"${unknown}" is no set, and no part of a test file's path. The sets are: ${sets.join(", ")}.`);
  const defaults = selection === "quick" ? quickPaths : sets;
  // Paths narrow a set, so that `npm run test:browser -- practice` runs only those files.
  const [ofSets, ofPaths] = [true, false].map((isSet) =>
    names.filter((name) => sets.includes(name) === isSet).flatMap(filesNamed),
  );
  const named =
    ofSets.length > 0 && ofPaths.length > 0 ? ofPaths.filter((path) => ofSets.includes(path)) : [...ofSets, ...ofPaths];
  const files = filesWith(selection, [...new Set(names.length > 0 ? named : defaults.flatMap(filesNamed))]);
  if (files.length === 0) refuse(`No case of ${names.join(", ")} is selected. Add --all to run every case.`);
  return files;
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

/** The learner's files in exercises/ are not checked for style; only the original stubs under test/ are. */
function checkStyleAndTypes() {
  const tsc = join(root, "node_modules/typescript-native/bin/tsc");
  console.log("Checking format, lint and types (about ten seconds), then running the tests …");
  runStep("The format check (npm run format fixes it)", scriptOf("oxfmt"), ["--check", ".", "!exercises/**"]);
  runStep("The lint check", scriptOf("oxlint"), ["--deny-warnings", "--ignore-pattern=exercises/**"]);
  runStep("The type check", tsc, ["--noEmit", "-p", "tsconfig.json"]);
  runStep("The page's type check", tsc, ["--noEmit", "-p", "app/page/tsconfig.json"]);
}

function optionsFor(selection, files) {
  const options = ["--reporter=./test/support/progress.mjs"];
  const [report, { filter }] = [process.env.DISTLAB_TEST_REPORT, selections[selection]];
  if (report) options.push("--reporter=json", `--outputFile.json=${report}`);
  if (filter) options.push(`--tagsFilter=${filter}`);
  // Vitest would leave one core free, which is half of a machine with two. Tests of programs and pages spend part of
  // their time waiting, and one more worker fills those pauses.
  const waits = files.every((path) => /^test\/(?:programs|browser)\//.test(path));
  if (!args.some((arg) => arg.startsWith("--maxWorkers")))
    options.push(`--maxWorkers=${availableParallelism() + (waits ? 1 : 0)}`);
  return options;
}

const selection = chooseSelection();
const files = chooseFiles(selection);
setUp(targetsOf(files));
if (args.length === 0) checkStyleAndTypes();
runStep("The tests", scriptOf("vitest"), ["run", ...files, ...optionsFor(selection, files), ...vitestArgs]);
