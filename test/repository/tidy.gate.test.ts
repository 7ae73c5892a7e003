/** The project's rules of form, held against its own files. The rules are in tidy/, each tried there on bad samples. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { commands } from "../../app/cli/commands";
import { asynchrony, bannedCalls, idleExceptions } from "./tidy/banned";
import { exerciseParts, unnamedExercises } from "./tidy/exercises";
import { appLayers, learnerLayers, libraryLayers, upwardPermissions } from "./tidy/layers";
import { oldForms } from "./tidy/old-forms";
import { machinePaths, registryHosts } from "./tidy/repository";
import { describeProblem, isScript, ownFiles, readFile, stagedFiles } from "./tidy/source";
import type { Problem, TextFile } from "./tidy/source";
import {
  bareCommands,
  hastyRemovals,
  openingComment,
  packedDeclarations,
  silencedLinter,
  unmarkedRaces,
} from "./tidy/style";

const root = fileURLToPath(new URL("../..", import.meta.url)).replace(/\/$/, "");
const paths = ownFiles(root);

/** A learner's own files are not the project's: of these folders the committed state counts, and of samples none. */
const learners = ["exercises", "notebooks"].flatMap((folder) => stagedFiles(root, folder));
const isLearners = (path: string): boolean => /^(?:exercises|notebooks|test\/formats)\//.test(path);

const scripts = [
  ...paths.filter((path) => isScript(path) && !isLearners(path)).map((path) => readFile(root, path)),
  ...learners.filter(({ path }) => isScript(path)),
];
const below = (...folders: string[]): TextFile[] =>
  scripts.filter(({ path }) => folders.some((folder) => path.startsWith(`${folder}/`)));
const notebooks = learners.filter(({ path }) => path.endsWith(".ipynb"));

const told = (problems: readonly Problem[]): string[] => problems.map(describeProblem);

test("lib/ has files to look at, so that no rule holds of nothing", () => {
  expect(below("lib").length).toBeGreaterThan(5);
  expect(below("app").length).toBeGreaterThan(20);
  expect(below("test").length).toBeGreaterThan(20);
});

test("lib/ imports downwards only, and only the packages that it may", () => {
  expect(told(below("lib").flatMap(libraryLayers))).toEqual([]);
  expect(upwardPermissions()).toEqual([]);
});

test("app/ imports downwards only and the library by its name, the page nothing of Node", () => {
  expect(told(below("app").flatMap(appLayers))).toEqual([]);
});

test("exercises, solutions and variants import only the library", () => {
  const files = below("exercises", "solutions", "test/variants", "test/exercises");
  // The files directly in test/exercises, and those in its shared/, are parts of checks.
  const ofChecks = /\.checks\.ts$|^test\/exercises\/(?:shared\/)?[^/]+$/;
  expect(told(files.filter(({ path }) => !ofChecks.test(path)).flatMap(learnerLayers))).toEqual([]);
});

test("lib/ calls nothing whose result depends on the machine, the language, the version or the moment", () => {
  const library = below("lib");
  expect(told(library.filter(({ path }) => path !== "lib/sim/random.ts").flatMap((file) => bannedCalls(file)))).toEqual(
    [],
  );
  expect(idleExceptions(library)).toEqual([]);
});

test("a suggested command can be pasted", () => {
  const names = commands.map(({ name }) => name);
  const problems = below("app", "lib", "test/exercises").flatMap((file) => bareCommands(file, names));
  // These suggest nothing: the marks of two generated pages, a package's script, and two messages in git.
  expect(problems.map(({ path }) => path).toSorted()).toEqual([
    "app/classroom/problem-sheets.ts",
    "app/classroom/reports/markup.ts",
    "app/cli/commands/new.ts",
    "app/work/disk/update/commits.ts",
    "app/work/disk/update/update-clone.ts",
  ]);
});

test("protocols and structures are synchronous", () => {
  expect(told(below("lib").flatMap(asynchrony))).toEqual([]);
});

test("every script opens with a comment that says what it is for", () => {
  // The lists of edits are data, named after their notebooks.
  const programs = scripts.filter(({ path }) => !path.startsWith("test/notebooks/edits/"));
  expect(told(programs.flatMap(openingComment))).toEqual([]);
});

test("a browser test waits for what it asserts, or marks a single read", () => {
  const sample = "expect(await a()).toBe(1);\nexpectOnce(await a()).toBe(1);\nawait page.waitForTimeout(1);";
  expect(unmarkedRaces({ path: "a.test.ts", text: sample }).map(({ line }) => line)).toEqual([1, 3]);
  expect(told(below("test/browser").flatMap(unmarkedRaces))).toEqual([]);
});

test("a property of fast-check is awaited, since its test would otherwise end before it fails", () => {
  const unawaited = below("test").filter(
    ({ text }) => text.includes('"fast-check"') && /^\s+(?:fc\.)?assert\(/m.test(text),
  );
  expect(unawaited.map(({ path }) => path)).toEqual([]);
});

test("the source does not pack several declarations into one", () => {
  const sample = "const [a, b] = [1, 2];\nconst [c, d] = pair;\nconst [e] = [...set];\nlet [f, g] = [1, 2] as const;";
  expect(packedDeclarations({ path: "a.ts", text: sample }).map(({ line }) => line)).toEqual([1, 4]);
  expect(told(below("app", "lib").flatMap(packedDeclarations))).toEqual([]);
});

test("only a migration names a release or an old form of data", () => {
  const text = '// Up to 0.12.0.\nlisten("0.0.0.0");\nconst legacyKey = 1;\nentry.stageHints;\nconst loss = 0.1;';
  expect(oldForms({ path: "app/work/a.ts", text }).map(({ line }) => line)).toEqual([1, 3, 4]);
  expect(oldForms({ path: "app/work/migrations/a.ts", text })).toEqual([]);
  expect(told(below("app", "lib").flatMap(oldForms))).toEqual([]);
});

test("the linter is silenced only with a reason", () => {
  expect(told(scripts.filter(({ path }) => !path.startsWith("test/repository/tidy/")).flatMap(silencedLinter))).toEqual(
    [],
  );
});

test("folders are removed with patience", () => {
  expect(told(below("app", "lib").flatMap(hastyRemovals))).toEqual([]);
});

test("every exercise has its stub, checks and solution, and a chapter that names it", () => {
  const named = notebooks.flatMap(({ text }) => [...text.matchAll(/"id": "(\d\d-[a-z0-9-]+\/[a-z0-9-]+)"/g)]);
  expect(told(exerciseParts(paths))).toEqual([]);
  expect(told(unnamedExercises(paths, new Set(named.map(([, id]) => id!))))).toEqual([]);
});

test("what learners edit begins as the stub (npm run mutants -- NN-slug/name copies it)", () => {
  const answers = learners.filter(({ path }) => path.startsWith("exercises/") && isScript(path));
  expect(answers.length).toBeGreaterThan(50);
  const others = answers.filter(({ path, text }) => readFile(root, `test/${path}`).text !== text);
  expect(others.map(({ path }) => path)).toEqual([]);
});

test("no file holds a path of somebody's machine", () => {
  const binary = /\.(?:png|jpe?g|gif|woff2?|ico|zip|gz|pdf)$/;
  const files = paths.filter((path) => !binary.test(path) && !isLearners(path)).map((path) => readFile(root, path));
  expect(told([...files, ...learners].flatMap((file) => machinePaths(file, root)))).toEqual([]);
});

test("neither the lock file nor npm's settings name a registry", () => {
  expect(told(["package-lock.json", ".npmrc"].flatMap((path) => registryHosts(readFile(root, path))))).toEqual([]);
});
