// Translates the arguments of `npm test` into Vitest's: a suite becomes its folder, and `--tier` excludes the other tiers' files.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { isAbsolute, join, posix, relative, resolve } from "node:path";
import { parseCLI } from "vitest/node";
import { answerPathsNamed, answersAt } from "./answer-paths.mjs";
import { root } from "./setup.mjs";

const suites = ["repository", "library", "smoke", "notebooks", "programs", "grading", "browser", "install"];

/** A file's name gives its tier, as in `raft.gate.test.ts`. Each value of `--tier` leaves out the files of its glob. */
const excludedByTier = {
  quick: "**/*.{gate,audit}.test.ts",
  gate: "**/!(*.gate).test.ts",
  audit: "**/!(*.audit).test.ts",
  all: undefined,
};
const auditFiles = "**/*.audit.test.ts";

const withoutTier = (path) => path.replace(/\.(?:gate|audit)(?=\.test\.ts$)/, "");

/** Takes `--tier NAME` out of `args`, since Vitest does not know it. */
function splitTier(args) {
  const words = args.flatMap((arg) => (arg.startsWith("--tier=") ? arg.split("=") : arg));
  const at = words.indexOf("--tier");
  if (at < 0) return { tier: undefined, others: words };
  const tier = words[at + 1] ?? "";
  if (!Object.hasOwn(excludedByTier, tier))
    throw new RangeError(`Unknown tier "${tier}". It must be one of: ${Object.keys(excludedByTier).join(", ")}.`);
  return { tier, others: words.toSpliced(at, 2) };
}

/** Vitest would take the path in `-u PATH` for the option's value, and run the quick tests instead. */
const hasOptionalValue = (arg) => ["-u", "--update", "--silent", "--changed"].includes(arg);

/** In `--changed main`, the word is a revision if git knows it, and otherwise a suite or a path. */
function withRevisionJoined(args) {
  const at = args.indexOf("--changed");
  const revision = at < 0 ? undefined : args[at + 1];
  if (revision === undefined || revision.startsWith("-")) return args;
  const { status } = spawnSync("git", ["rev-parse", "--verify", "--quiet", `${revision}^{commit}`], { cwd: root });
  return status === 0 ? args.toSpliced(at, 2, `--changed=${revision}`) : args;
}

const testFiles = readdirSync(join(root, "test"), { recursive: true })
  .map((path) => `test/${path.replaceAll("\\", "/")}`)
  .filter((path) => path.endsWith(".test.ts") && !path.startsWith("test/formats/"));

/** The test files whose path contains `part`. "raft.test.ts" also finds raft.gate.test.ts and raft.audit.test.ts. */
const filesWith = (part) =>
  testFiles.filter((path) =>
    [path, withoutTier(path)].some((name) => name.toLowerCase().includes(part.replace(/:\d+$/, ""))),
  );

const isFileName = (name) => /\.test\.ts(?::\d+)?$/.test(name);

const isInTestPath = (part) => filesWith(part).length > 0;

const normalised = (name) =>
  posix.normalize((isAbsolute(name) ? relative(root, name) : name).replaceAll("\\", "/")).toLowerCase();

/**
 * Resolves `name` against `cwd` if it is a path to answers or tests, as "./raft.test.ts" is when typed in that file's
 * folder. Any other name is returned unchanged, to serve as a filter.
 */
function fromFolder(name, cwd) {
  const path = resolve(cwd, name.replaceAll("\\", "/"));
  const isPath = name.startsWith(".") || !isInTestPath(normalised(name));
  if (answersAt(name, cwd).length > 0) return isPath || existsSync(path) ? path : name;
  const leadsToTests = /^test(?:\/|$)/.test(normalised(path)) && isInTestPath(normalised(path));
  return name.startsWith(".") && leadsToTests ? path : name;
}

/** Vitest's filter for a suite or a part of a path. Vitest itself would ignore a mistyped name beside a right one. */
function filtersFor(name) {
  if (suites.includes(name)) return [`test/${name}/`];
  const given = normalised(name);
  if (answersAt(name, root).length > 0) return [given === "exercises" ? "exercises/" : given];
  const part = isInTestPath(given) ? given : undefined;
  const answers = part === undefined ? answerPathsNamed(given) : [];
  if (answers.length > 0) return answers;
  if (part === undefined && given.startsWith("exercises/"))
    throw new RangeError(`There is no exercise at "${name}". Name a chapter's folder in exercises/, or a file in it.`);
  if (part === undefined)
    throw new RangeError(
      `Unknown exercise, test suite or path "${name}". npx distlab list shows the exercises. The suites are: ${suites.join(", ")}.`,
    );
  // Vitest needs whole paths before `:LINE` and for the tiers of a file, and vitest.config.ts for a suite that is run by hand.
  const line = /:\d+$/.exec(part)?.[0] ?? "";
  const files = filesWith(part);
  const isManual = files.every((path) => /^test\/(?:search|support)\//.test(path));
  return isFileName(part) || isManual ? files.map((path) => path + line) : [part];
}

/** Without `--tier`, the audit's files run only if all `paths` name files. */
function tierOptions(tier, paths) {
  const byDefault = paths.length > 0 && paths.every(isFileName) ? undefined : auditFiles;
  const glob = tier === undefined ? byDefault : excludedByTier[tier];
  return glob === undefined ? [] : [`--exclude=${glob}`];
}

/**
 * For example, `browser --tier audit` becomes `test/browser/`, and an `--exclude` for the other tiers.
 * @param {string[]} givenArgs
 * @param {string} cwd the folder in which the command was typed
 * @returns {string[]}
 * @throws RangeError if a name matches no test file, or the tier is unknown
 */
export function vitestArguments(givenArgs, cwd = root) {
  const { tier, others: args } = splitTier(withRevisionJoined(givenArgs));
  const rest = args.filter((arg) => !hasOptionalValue(arg));
  const { filter: names, options } = parseCLI(["vitest", "run", ...rest]);
  const paths = names.filter((name) => !suites.includes(name)).map((name) => fromFolder(name, cwd));
  const projects = [...names.filter((name) => suites.includes(name)), ...(options.project ?? [])];
  for (const name of [...names, ...(options.project ?? [])]) {
    // In `-t raft --bail 1 raft`, the path is the second "raft".
    const index = rest.findIndex((arg, at) => arg === name && !["-t", "--testNamePattern"].includes(rest[at - 1]));
    if (index >= 0) rest.splice(index, 1);
  }
  const passedOn = [...rest.filter((arg) => !/^--project\b/.test(arg)), ...args.filter(hasOptionalValue)];
  // Without a name, vitest.config.ts takes the quick tests.
  if (paths.length + projects.length === 0)
    return (tier ?? "quick") === "quick" ? passedOn : ["test/", ...tierOptions(tier, paths), ...passedOn];

  const ofProjects = projects.flatMap((name) => filtersFor(`test/${name}/`));
  const ofPaths = paths.flatMap(filtersFor);
  let filters = [...ofProjects, ...ofPaths];
  // A path narrows a suite, so that `npm test -- browser practice` runs only those files.
  if (projects.length > 0 && paths.length > 0) {
    const allowed = ofProjects.flatMap(filesWith);
    const isAllowed = (name) =>
      filtersFor(name)
        .flatMap(filesWith)
        .some((path) => allowed.includes(path));
    const outside = paths.find((name) => !isAllowed(name));
    if (outside !== undefined)
      throw new RangeError(`No test file of ${projects.join(", ")} matches "${outside}". A path narrows a suite.`);
    filters = ofPaths.flatMap((part) =>
      filesWith(part).flatMap((path) => (allowed.includes(path) ? (part.includes(":") ? part : path) : [])),
    );
  }
  return [...filters, ...tierOptions(tier, paths), ...passedOn];
}

/** The files that differ from the last commit, and those changed in commits since `revision`, as Vitest finds them. */
function changedFiles(revision) {
  const commands = [
    ["diff", "--name-only", "--relative", "-z", "HEAD"],
    ["ls-files", "--others", "--exclude-standard", "-z"],
    ...(revision === undefined ? [] : [["diff", "--name-only", "--relative", "-z", `${revision}...HEAD`]]),
  ];
  const outputs = commands.map((words) => spawnSync("git", words, { cwd: root, encoding: "utf8" }).stdout ?? "");
  return [...new Set(outputs.flatMap((text) => text.split("\0")))].filter(Boolean);
}

/**
 * The arguments of each Vitest run: usually just `args`. With `--changed`, the changed test files first get a run,
 * whatever their tier. A run with `args` follows only if other files have changed too.
 * @param {string[]} args from `vitestArguments`
 * @param {(revision: string | undefined) => string[]} findChanges
 * @returns {string[][]}
 */
export function vitestRuns(args, findChanges = changedFiles) {
  const option = args.find((arg) => /^--changed(?:=|$)/.test(arg));
  if (option === undefined) return [args];
  const changes = findChanges(option.split("=")[1]);
  const { filter } = parseCLI(["vitest", "run", ...args.filter((arg) => !hasOptionalValue(arg))]);
  const selected = filter.length === 0 ? testFiles : filter.flatMap(filesWith);
  const tests = changes.filter((path) => selected.includes(path));
  if (tests.length === 0) return [args];
  const options = args.slice(filter.length).filter((arg) => arg !== option && !arg.startsWith("--exclude="));
  const wholeFiles = [...tests, ...options];
  return changes.every((path) => path.endsWith(".test.ts")) ? [wholeFiles] : [wholeFiles, args];
}

/**
 * The line that ends a run of the course's own tests, if a learner may have meant answers by it.
 * @param {string[]} args as they were typed
 * @param {string} cwd the folder in which they were typed
 * @returns {string | undefined}
 */
export function noteOnAnswers(args, cwd) {
  // Each call of parseCLI would print the help again.
  if (args.includes("--help") || args.includes("-h")) return undefined;
  const namesIn = (words) => parseCLI(["vitest", "run", ...words]).filter;
  const filters = namesIn(vitestArguments(args, cwd));
  const names = namesIn(splitTier(args).others.filter((arg) => !hasOptionalValue(arg)));
  const isInExercises = filters.length === 0 && answersAt(".", cwd).length > 0;
  const meant = isInExercises ? [`${normalised(cwd)}/`] : names.map(normalised).flatMap(answerPathsNamed);
  const unchecked = meant.filter(
    (path) => !filters.some((part) => part.startsWith("exercises/") && path.startsWith(part)),
  );
  if (unchecked.length === 0) return undefined;
  return `This selected the course's own tests. To check your own work: npm test -- ${unchecked.join(" ")}`;
}
