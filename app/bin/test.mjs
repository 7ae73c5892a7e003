// `npm test [-- SUITE, PATH or EXERCISE … [--tier quick|gate|audit|all] [vitest's options]]`: installs packages and starts
// Vitest. Without arguments, it runs the quick tests. See docs/testing.md.
import { spawnSync } from "node:child_process";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { root, setUp } from "./setup.mjs";

const args = process.argv.slice(2);

async function selectionOrExit() {
  const { noteOnAnswers, vitestArguments, vitestRuns } = await import("./test-arguments.mjs");
  // npm runs a script in the package's folder.
  const cwd = process.env.INIT_CWD ?? process.cwd();
  try {
    return { runs: vitestRuns(vitestArguments(args, cwd)), note: noteOnAnswers(args, cwd) };
  } catch (error) {
    console.error(error.message);
    return process.exit(2);
  }
}

function defaultOptions(selection) {
  // A report on answers may be read by a program, so nothing is added to it.
  const hasOwnReport = args.some((arg) => arg.startsWith("--reporter")) && selection[0].startsWith("exercises/");
  const options = hasOwnReport ? [] : ["--reporter=./app/tools/vitest/progress.mjs"];
  if (process.env.DISTLAB_TEST_REPORT) options.push("--reporter=./test/support/json-report.mjs");
  // Vitest would leave one core free, which is half of a machine with two.
  if (!args.some((arg) => arg.startsWith("--maxWorkers"))) options.push(`--maxWorkers=${availableParallelism()}`);
  return options;
}

setUp(args.length === 0 ? ["commands"] : []);
const { runs, note } = await selectionOrExit();
// app/tools/vitest/plugins.ts reads this.
process.env.DISTLAB_TEST_BUILD = args.includes("--coverage") ? "0" : "1";
let status = 0;
for (const selection of runs) {
  const vitest = [join(root, "node_modules/vitest/vitest.mjs"), "run", ...selection, ...defaultOptions(selection)];
  const run = spawnSync(process.execPath, vitest, { cwd: root, stdio: "inherit" });
  status ||= run.status ?? 1;
}
if (note !== undefined) console.error(note);
process.exit(status);
