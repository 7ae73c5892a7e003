// Builds the programs of app/ as ES modules for Node: the command line, the server, the kernel and their threads.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { build } from "esbuild";
import { removeOthers, replaceFile } from "./replace-files.mjs";
import { root } from "./setup.mjs";

const at = (path) => join(root, path);

/**
 * The app imports the library by a relative path: in an installed package, the name `distlab` may resolve to nothing,
 * or to another version. Everything built lies one folder below app/dist.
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
  "kernel/compiler-thread": "kernel/compiler-thread",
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

export async function buildApp() {
  const entries = Object.entries(programs).map(([out, source]) => ({ in: at(`app/${source}.ts`), out }));
  const { metafile, outputFiles } = await build({
    write: false,
    entryPoints: entries,
    chunkNames: "chunks/[name]-[hash]",
    outdir: at("app/dist"),
    bundle: true,
    splitting: true,
    platform: "node",
    format: "esm",
    target: "node20.19",
    // The package's dependencies and the optional playwright-core stay external; everything else is bundled.
    external: [...Object.keys(JSON.parse(readFileSync(at("package.json"), "utf8")).dependencies), "playwright-core"],
    // CommonJS packages call `require`, which an ES module lacks.
    banner: { js: requireForPackages },
    plugins: [library],
    legalComments: "none",
    sourcemap: true,
    metafile: true,
    logLevel: "warning",
  });
  // New chunks first, then the programs that import them; only then do the old chunks go.
  const chunks = at("app/dist/chunks");
  const rank = ({ path }) => (dirname(path) === chunks ? 0 : 1);
  const outputs = outputFiles
    .toSorted((a, b) => rank(a) - rank(b))
    .map(({ path, contents }) => replaceFile(path, contents));
  removeOthers(chunks, outputs);
  // resvg renders a site's preview images.
  const resvg = readFileSync(createRequire(import.meta.url).resolve("@resvg/resvg-wasm/index_bg.wasm"));
  return { metafiles: [metafile], outputs: [...outputs, replaceFile(at("app/dist/resvg.wasm"), resvg)] };
}
