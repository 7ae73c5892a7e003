// Builds the library (CommonJS and declarations, for notebooks), the app (ES modules for Node), the page, and the kernel
// that runs in a tab.
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, posix } from "node:path";
import { build } from "esbuild";
import { buildBrowserKernel } from "./build-browser-kernel.mjs";
import { buildPage, buildPrerender } from "./build-page.mjs";
import { countProtocols } from "./count-protocols.mjs";
import { writeLicences } from "./licences.mjs";
import { addMissing, root } from "./setup.mjs";

const at = (path) => join(root, path);

function buildLibrary() {
  const compiler = join(dirname(createRequire(import.meta.url).resolve("typescript-native/package.json")), "bin/tsc");
  const tsc = spawnSync(process.execPath, [compiler, "-p", at("lib/tsconfig.json")], { stdio: "inherit" });
  if (tsc.status !== 0) throw new Error("the library does not compile");
  // The compiler leaves what it once made of files that are gone.
  for (const built of readdirSync(at("lib/dist"), { recursive: true })) {
    const source = built.replace(/\.(?:d\.ts|js)(?:\.map)?$/, ".ts");
    if (source !== built && !existsSync(at(`lib/${source}`))) rmSync(at(`lib/dist/${built}`));
  }
}

/** Programs that import a file of the library by its path find it where an earlier release had it. */
function forwardMovedFiles() {
  const { movedFiles } = createRequire(import.meta.url)(at("lib/dist/aliases/files.js"));
  for (const [former, present] of Object.entries(movedFiles)) {
    const path = JSON.stringify(`./${posix.relative(posix.dirname(former), present)}`);
    mkdirSync(dirname(at(`lib/dist/${former}`)), { recursive: true });
    writeFileSync(at(`lib/dist/${former}.js`), `module.exports = require(${path});\n`);
    writeFileSync(at(`lib/dist/${former}.d.ts`), `export * from ${path};\n`);
  }
}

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

addMissing();
try {
  mkdirSync(at("app/dist"), { recursive: true });
  rmSync(at("app/dist/.built"), { force: true });
  buildLibrary();
  forwardMovedFiles();
  countProtocols();
  const inNode = [await buildApp(), await buildPrerender(at("app/dist/prerender/main.js"))];
  const inBrowsers = [await buildPage(), ...(await buildBrowserKernel())];
  writeLicences([...inNode, ...inBrowsers], at("app/dist/licences.txt"));
  writeFileSync(at("app/dist/.built"), "");
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}
