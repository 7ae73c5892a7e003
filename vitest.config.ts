/** The test suites, each a folder of test/, and a learner's answers. See docs/testing.md. */
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { defineConfig, type TestProjectConfiguration } from "vitest/config";
import { parseCLI } from "vitest/node";
import { answersAt, answersProject } from "./app/tools/vitest/answers.ts";
import { pluginsOf, withSlashes } from "./app/tools/vitest/plugins.ts";
import { SlowFilesFirst } from "./app/tools/vitest/slow-files-first.ts";

interface Suite {
  readonly sharesProcesses?: boolean;
  /** Runs only if a command names it. */
  readonly isManual?: boolean;
}

const suites: Record<string, Suite> = {
  repository: { sharesProcesses: true },
  library: { sharesProcesses: true },
  smoke: {},
  notebooks: {},
  programs: { sharesProcesses: true },
  grading: { sharesProcesses: true },
  browser: { sharesProcesses: true },
  install: {},
  search: { isManual: true },
  "support/pictures": { isManual: true },
  // A teacher's own tests, in any other folder.
  own: {},
};

/** The limit only ends a case that hangs, so it is far above the time of the slowest one. */
const timeoutMs = 600_000;

// An editor starts Vitest without a command line, and sees all cases.
const hasCommandLine = /vitest(?:\.mjs)?$/.test(process.argv[1] ?? "");
const { filter, options } = parseCLI(["vitest", ...(hasCommandLine ? process.argv.slice(2) : [])]);
const namedSuites = [options.project ?? []].flat().map((name) => `test/${name}`);
const named = [...filter, ...namedSuites].join(" ").replaceAll("\\", "/");
const isQuick = hasCommandLine && named === "";
const selection = isQuick ? { update: "none" as const } : {};
const answersByFilter = filter.map((argument) => answersAt(argument, process.cwd()));
const answers = answersByFilter.flat();
const namesOnlyAnswers = answers.length > 0 && answersByFilter.every(({ length }) => length > 0);

function projectOf(name: string, { sharesProcesses, isManual }: Suite): TestProjectConfiguration[] {
  if (isManual && !named.includes(`test/${name}`)) return [];
  const isOwn = name === "own";
  // Each project takes time to start, and only a test of your own can have an answer's folder in its path.
  if (namesOnlyAnswers && !isOwn) return [];
  const otherFolders = isOwn ? [...Object.keys(suites), "formats"].filter((folder) => folder !== name) : [];
  const test = {
    name,
    include: [`${isOwn ? "test" : `test/${name}`}/**/*.test.ts`],
    exclude: [
      "**/node_modules/**",
      ...otherFolders.map((folder) => `test/${folder}/**`),
      ...(isQuick ? ["**/*.{gate,audit}.test.ts"] : []),
      ...(options.exclude ?? []),
    ],
    ...selection,
    isolate: !sharesProcesses,
    testTimeout: timeoutMs,
    hookTimeout: timeoutMs,
    expect: { poll: { timeout: 120_000 } },
    maxConcurrency: availableParallelism(),
    ...(sharesProcesses && { runner: "test/support/runner.ts" }),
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
