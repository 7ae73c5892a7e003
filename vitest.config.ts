/**
 * Sets of tests: `library` and `unit` are `npm test`; `processes` starts kernels, servers, sandboxes and commands; `browser` needs
 * Chromium, `jupyter` Debian's nbclient and notebook, `packages` the npm registry, `windows` Wine; `seeds` runs each
 * protocol through 1,000 storms instead of 200; `full` is what takes too long for every change;
 * `pictures` writes those of the README.
 */
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

const alias = { distlab: fileURLToPath(new URL("./lib/index.ts", import.meta.url)) };
/** Browsers, kernels and servers are real processes on a machine that does other things too: one more try each. */
const slow = { testTimeout: 120_000, hookTimeout: 120_000, retry: 1 };
/** An installation may have to fetch 50 MB. */
const installing = { testTimeout: 600_000, hookTimeout: 600_000 };

/** What only computes: these files need no modules of their own, and loading them again for each takes a third longer. */
const computing = [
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
].map((folder) => `test/${folder}/**/*.test.ts`);

/** What runs programs of its own, and mostly waits for them. */
const starting = ["cli", "kernel", "server", "cluster", "browser-kernel", "etcd", "grade"].map(
  (folder) => `test/app/${folder}/**/*.test.ts`,
);
starting.push("test/real/**/*.test.ts");

/** Tests of the page that take a minute or more, and run with `full`. The others have a quick case of each part. */
const longInBrowser = [
  "access",
  "any-cell",
  "both-places",
  "chapter",
  "controls",
  "cost",
  "links",
  "missing-parts",
  "needs",
  "newer-site",
  "one-file",
  "opening",
  "phone",
  "readers",
  "real-chapters",
  "search-and-restore",
  "site",
  "site-places",
  "solving",
  "two-places",
  "what-if",
].map((name) => `test/browser/${name}.test.ts`);

/** The same among those that start programs. */
const longStarting = ["cli/real", "cli/update", "grade/killed", "grade/load", "grade/nbgrader", "server/lifecycle"].map(
  (name) => `test/app/${name}.test.ts`,
);

/** Makes the folder for what several test files need, so that it is made once. */
const shared = "test/browser/shared-folder.ts";

const unit = { testTimeout: 60_000, hookTimeout: 60_000 };

export default defineConfig({
  test: {
    projects: [
      {
        resolve: { alias },
        test: { name: "library", include: computing, isolate: false, ...unit },
      },
      {
        resolve: { alias },
        test: {
          name: "unit",
          include: ["test/**/*.test.ts"],
          exclude: [
            "test/browser/**",
            "test/jupyter/**",
            "test/packages/**",
            "test/windows/**",
            "test/full/**",
            ...computing,
            ...starting,
          ],
          ...unit,
        },
      },
      { resolve: { alias }, test: { name: "processes", include: starting, exclude: longStarting, ...unit } },
      {
        resolve: { alias },
        test: {
          name: "browser",
          include: ["test/browser/**/*.test.ts"],
          exclude: longInBrowser,
          globalSetup: shared,
          ...slow,
        },
      },
      { resolve: { alias }, test: { name: "jupyter", include: ["test/jupyter/**/*.test.ts"], ...slow } },
      { test: { name: "packages", include: ["test/packages/**/*.test.ts"], ...installing } },
      { test: { name: "windows", include: ["test/windows/**/*.test.ts"], ...installing } },
      {
        resolve: { alias },
        test: {
          name: "seeds",
          include: ["test/protocols/**/*.test.ts"],
          env: { DISTLAB_SEEDS: "1000" },
          testTimeout: 300_000,
        },
      },
      {
        test: {
          name: "pictures",
          include: ["test/full/pictures.test.ts"],
          env: { DISTLAB_PICTURES: "write" },
          ...installing,
        },
      },
      {
        test: {
          name: "full",
          include: ["test/full/**/*.test.ts", ...longInBrowser, ...longStarting],
          globalSetup: shared,
          ...installing,
        },
      },
    ],
  },
});
