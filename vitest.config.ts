/**
 * The sets of tests. A file's folder says which set it belongs to, and each folder in test/full/ is a set of its own.
 * `.ci/sets` says when each runs, and docs/testing.md what each needs.
 */
import { readdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import type { TestUserConfig } from "vitest/config";

const alias = { distlab: fileURLToPath(new URL("./lib/index.ts", import.meta.url)) };

const within = (ms: number) => ({ testTimeout: ms, hookTimeout: ms });
const quick = within(60_000);
/** Browsers, kernels and servers are real processes on a machine that does other things too. */
const slow = within(120_000);
/** An installation may have to fetch 50 MB. */
const installing = within(600_000);

const folders = (...names: string[]): string[] => names.map((name) => `test/${name}/**/*.test.ts`);
const files = (...names: string[]): string[] => names.map((name) => `test/${name}.test.ts`);

const computing = folders(
  "protocols",
  "verify",
  "sim",
  "draw",
  "figures",
  "structures",
  "trace",
  "what-if",
  "seeds",
  "adversary",
  "labs",
);

/** Files that replace modules or globals (`vi.mock`, `vi.stubGlobal`). The others of `npm test` share their modules. */
const mocking = [
  ...folders("app/page/state", "app/site/reader", "app/work"),
  ...files("app/site/line-ends", "app/site/packed", "app/course/same-path"),
];

/** What runs programs of its own, and mostly waits for them. */
const starting = [
  ...folders("app/cli", "app/kernel", "app/server", "app/cluster", "app/browser-kernel", "app/etcd", "app/grade"),
  ...folders("real"),
  ...files("grade/replay"),
];

const elsewhere = [
  ...folders("browser", "notebooks", "jupyter", "packages", "windows", "full", "soak", "pictures"),
  ...computing,
  ...mocking,
  ...starting,
];

/** Makes the folder for what several test files need, so that it is made once. */
const globalSetup = "test/browser/shared-folder.ts";

type TestSet = TestUserConfig & { readonly name: string; readonly include: string[] };

/** These take `distlab` from the library's sources. */
const onSources: TestSet[] = [
  { name: "library", include: computing, isolate: false, ...quick },
  { name: "unit", include: ["test/**/*.test.ts"], exclude: elsewhere, isolate: false, ...quick },
  { name: "isolated", include: mocking, ...quick },
  { name: "processes", include: starting, ...quick },
  { name: "browser", include: folders("browser"), globalSetup, ...slow },
  { name: "notebooks", include: folders("notebooks"), ...slow },
  { name: "jupyter", include: folders("jupyter"), ...slow },
  {
    name: "seeds",
    include: [
      ...files("protocols/under-attack", "protocols/raft-hour"),
      ...files("app/page/state/exercise", "app/page/state/runs", "app/page/state/tabs"),
      ...files("app/work/term"),
    ],
    env: { DISTLAB_SOAK: "1" },
    testTimeout: 600_000,
  },
];

const fullSets = readdirSync(new URL("test/full", import.meta.url));

/** These use the built library, as a site does. */
const onBuild: TestSet[] = [
  { name: "packages", include: folders("packages"), ...installing },
  { name: "windows", include: folders("windows"), ...installing },
  { name: "pictures", include: folders("pictures"), ...installing },
  { name: "soak", include: folders("soak"), globalSetup, ...installing },
  ...fullSets.map((name) => ({ name: `full/${name}`, include: folders(`full/${name}`), globalSetup, ...installing })),
];

export const testSets: readonly TestSet[] = [...onSources, ...onBuild];

const tags = [{ name: "long", description: "Takes more than a second: left out of npm test, run by test:long." }];

export default defineConfig({
  test: {
    tags,
    // Keeps the transformed library between runs, which halves the start of a single test file.
    experimental: { fsModuleCache: true },
    projects: [
      ...onSources.map((test) => ({ resolve: { alias }, test: { ...test, tags } })),
      ...onBuild.map((test) => ({ test: { ...test, tags, maxConcurrency: availableParallelism() } })),
    ],
  },
});
