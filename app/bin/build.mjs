// Builds the library (CommonJS and declarations, for notebooks), the app (ES modules for Node), the page, and the kernel
// that runs in a tab.
import { once } from "node:events";
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { build } from "esbuild";
import { buildLibrary } from "./build-library.mjs";
import { buildPage, buildPrerender } from "./build-page.mjs";
import { countProtocols } from "./count-protocols.mjs";
import { writeLicences } from "./licences.mjs";
import { addMissing, root } from "./setup.mjs";

const at = (path) => join(root, path);

/**
 * The app finds the library beside itself, not by its name: where the course is installed as a package, the name may
 * stand for nothing, or for another version. Everything built lies one folder below app/dist.
 */
const library = {
  name: "library",
  setup({ onResolve }) {
    onResolve({ filter: /^distlab$/ }, () => ({ path: "../../../lib/dist/index.js", external: true }));
  },
};

const requireForPackages =
  'import { createRequire as requireFrom } from "node:module"; var require = requireFrom(import.meta.url);';

/** Each program by the name of its built file. */
const programs = {
  "cli/main": "cli/main",
  "cli/seeds-thread": "cli/seeds-thread",
  "course/grader": "work/disk/grader",
  "course/prerender-thread": "course/prerender-thread",
  // After an update that was cut off, a newer distlab.mjs looks for this file in an older build: its name must stay.
  "course/unfinished-update": "work/disk/unfinished-update",
  "kernel/launcher": "kernel/launcher",
  "site/compile-thread": "site/compile-thread",
  "server/main": "server/main",
  "server/large-thread": "server/large-thread",
  "grade/mutants-main": "grade/mutants-main",
  "cluster/process": "cluster/process",
  "cluster/nemesis-main": "cluster/nemesis-main",
  "cluster/throughput": "cluster/throughput",
  "cluster/for-cells": "cluster/for-cells",
  "etcd/main": "etcd/main",
};

async function buildApp() {
  const entries = Object.entries(programs).map(([out, source]) => ({ in: at(`app/${source}.ts`), out }));
  // Chunks are named by their contents: those of earlier builds would stay for ever.
  rmSync(at("app/dist/chunks"), { recursive: true, force: true, maxRetries: 5 });
  const { metafile } = await build({
    entryPoints: entries,
    chunkNames: "chunks/[name]-[hash]",
    outdir: at("app/dist"),
    bundle: true,
    splitting: true,
    platform: "node",
    format: "esm",
    target: "node20.19",
    // What package.json names as dependencies is installed beside the course; everything else becomes part of it.
    // So is what drives a browser, for those who want that.
    external: [...Object.keys(JSON.parse(readFileSync(at("package.json"), "utf8")).dependencies), "playwright-core"],
    // Packages that are CommonJS call `require`, which a module does not have by itself.
    banner: { js: requireForPackages },
    plugins: [library],
    legalComments: "none",
    sourcemap: true,
    metafile: true,
    logLevel: "warning",
  });
  // Draws the previews of a site.
  copyFileSync(createRequire(import.meta.url).resolve("@resvg/resvg-wasm/index_bg.wasm"), at("app/dist/resvg.wasm"));
  return metafile;
}

/** On a core of its own. */
async function buildBrowserKernel() {
  const [metafiles] = await once(new Worker(at("app/bin/build-browser-kernel.mjs")), "message");
  return metafiles;
}

/** A server can start with these. `setUpToServe` waits for the message. */
async function buildWhatServes() {
  const metafiles = await Promise.all([buildPage(), buildApp(), buildPrerender(at("app/dist/prerender/main.js"))]);
  if (process.connected) process.send("serves");
  return metafiles;
}

addMissing();
try {
  mkdirSync(at("app/dist"), { recursive: true });
  rmSync(at("app/dist/.built"), { force: true });
  await buildLibrary();
  countProtocols();
  const builds = await Promise.all([buildBrowserKernel(), buildWhatServes()]);
  writeLicences(builds.flat(), at("app/dist/licences.txt"));
  writeFileSync(at("app/dist/.built"), "");
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}
