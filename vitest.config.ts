/** The test suites, each a folder of test/, the quick tests among them, and a learner's answers. See docs/testing.md. */
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { defineConfig, type TestProjectConfiguration } from "vitest/config";
import { parseCLI } from "vitest/node";
import { answersAt, answersProject } from "./app/tools/vitest/answers.ts";
import { filesWithoutWork } from "./app/tools/vitest/files-without-work.ts";
import { pluginsOf, withSlashes } from "./app/tools/vitest/plugins.ts";
import { SlowFilesFirst } from "./app/tools/vitest/slow-files-first.ts";

interface Suite {
  /** The time limit of a case. */
  readonly minutes: number;
  readonly sharesProcesses?: boolean;
  /** The files whose cases without a tag are the quick tests. */
  readonly quick?: readonly string[];
  /** Runs only if a command names it. */
  readonly isManual?: boolean;
}

const scoring = [
  "answers/{cases,exhaustive,generated,measure,predict,pure,reason,score,stages,system,unjudged}",
  "answers/{points,points-by-kind,recorded-points}",
  "class/{batch-scores,contents,feedback,formats,frequent-mistakes,scores,similar,written-points}",
  "class/roster/*",
  "class/submissions/{cells,from-a-site,names,read,support-files,times}",
  "commands/{exporters,term}",
  "labs/{earned-points,judge,verdicts}",
];
const savedWork = [
  "work/!(make-samples|sources|term|unusual-clones)",
  "site/reader/!(clipboard|offline)",
  "page/{edits,merge,restore-original}",
  "page/state/{drafts,exercise,tabs,views-agree}",
  "server/copies",
  "kernel/kernelspec",
];
const standing = ["course/{completion,optional-exercises,prediction-questions}"];
const published = ["course/{publication,published-solutions}"];
const deadlines = ["course/{chapter-exercises,plan,times}"];

const suites: Record<string, Suite> = {
  repository: { minutes: 2, sharesProcesses: true },
  library: { minutes: 2, sharesProcesses: true, quick: ["**/*"] },
  smoke: { minutes: 10, quick: ["**/*"] },
  notebooks: { minutes: 10 },
  programs: {
    minutes: 2,
    sharesProcesses: true,
    quick: [...savedWork, ...deadlines, ...standing, ...published],
  },
  grading: { minutes: 10, sharesProcesses: true, quick: [...scoring, "commands/releases"] },
  browser: { minutes: 4, sharesProcesses: true },
  install: { minutes: 10 },
  search: { minutes: 10, isManual: true },
  "support/pictures": { minutes: 10, isManual: true },
  // A teacher's own tests, in any other folder.
  own: { minutes: 10, quick: ["**/*"] },
};

const tags = [
  { name: "long", description: "Runs in the gate, but not among the quick tests." },
  { name: "release", description: "Runs only in a release's audit.", timeout: 600_000 },
  { name: "sample", description: "Runs in the gate, although its file or group is tagged `release`." },
];

// An editor starts Vitest without a command line, and sees all cases.
const hasCommandLine = /vitest(?:\.mjs)?$/.test(process.argv[1] ?? "");
const { filter, options } = parseCLI(["vitest", ...(hasCommandLine ? process.argv.slice(2) : [])]);
const namedSuites = [options.project ?? []].flat().map((name) => `test/${name}`);
const named = [...filter, ...namedSuites].join(" ").replaceAll("\\", "/");
const isQuick = hasCommandLine && named === "" && !options.tagsFilter;
const selection = isQuick ? { tagsFilter: ["!long && !sample && !release"], update: "none" as const } : {};
const isAfterQuick = process.env["DISTLAB_TEST_AFTER_QUICK"] === "1";
// A test that starts Vitest must not inherit this.
delete process.env["DISTLAB_TEST_AFTER_QUICK"];
const answersByFilter = filter.map((argument) => answersAt(argument, process.cwd()));
const answers = answersByFilter.flat();
const namesOnlyAnswers = answers.length > 0 && answersByFilter.every(({ length }) => length > 0);

function projectOf(
  name: string,
  { minutes, sharesProcesses, quick = [], isManual }: Suite,
): TestProjectConfiguration[] {
  const files = isQuick ? quick : ["**/*"];
  if (files.length === 0 || (isManual && !named.includes(`test/${name}`))) return [];
  const isOwn = name === "own";
  // Each project takes time to start, and only a test of your own can have an answer's folder in its path.
  if (namesOnlyAnswers && !isOwn) return [];
  const otherFolders = isOwn ? [...Object.keys(suites), "formats"].filter((folder) => folder !== name) : [];
  const idleFiles = isAfterQuick && named.includes(`test/${name}/`) ? filesWithoutWork(name, quick) : [];
  const timeoutMs = (process.env["DISTLAB_SOAK"] === "1" ? 10 : minutes) * 60_000;
  const test = {
    name,
    include: files.map((file) => `${isOwn ? "test" : `test/${name}`}/${file}.test.ts`),
    exclude: [
      "**/node_modules/**",
      ...otherFolders.map((folder) => `test/${folder}/**`),
      ...idleFiles,
      ...(options.exclude ?? []),
    ],
    tags,
    ...selection,
    isolate: !sharesProcesses,
    testTimeout: timeoutMs,
    hookTimeout: timeoutMs,
    maxConcurrency: availableParallelism(),
    ...(!isOwn && !isManual && { runner: "test/support/runner.ts" }),
    globalSetup: "app/tools/vitest/shared-folder.ts",
    setupFiles: "app/tools/vitest/require-build.ts",
    // resvg can be initialised only once, so it is loaded anew with each file, as the code that uses it is.
    server: { deps: { external: [/\/(?:lib|app)\/dist\//], inline: [/@resvg\/resvg-wasm/] } },
    // `npm run author` prints only the message of a failure, so that has to show the values.
    chaiConfig: { truncateThreshold: process.env["DISTLAB_AUTHOR"] === "1" ? 600 : 40 },
    // Each Node process that a test starts would spend 0.1 s on these certificates, which only downloads need.
    env: isOwn || name === "install" ? {} : { NODE_EXTRA_CA_CERTS: "" },
  };
  return [{ extends: false, plugins: pluginsOf(name), test }];
}

const rootPattern = withSlashes(import.meta.dirname).replaceAll(/[()[\]{}*?!+@|]/g, "\\$&");
const changeTriggers = ["**", ".*/**"].map((folders) => `${rootPattern}/${folders}/!(*.test.ts)`);

export default defineConfig({
  // By default, a run in a chapter's folder makes a node_modules there, and npm then takes that folder for the project.
  cacheDir: join(import.meta.dirname, "node_modules/.vite"),
  test: {
    tags,
    ...selection,
    // Tests load the build, start programs and read files, so imports show only what a changed test file can break.
    ...(options.changed && { forceRerunTriggers: changeTriggers }),
    sequence: { sequencer: SlowFilesFirst },
    fsModuleCache: true,
    coverage: { include: ["lib/**/*.ts"], exclude: ["lib/dist/**"], reporter: ["text-summary", "html", "json"] },
    projects: [
      ...Object.entries(suites).flatMap(([name, suite]) => projectOf(name, suite)),
      ...(answers.length > 0 ? [await answersProject(answers)] : []),
    ],
  },
});
