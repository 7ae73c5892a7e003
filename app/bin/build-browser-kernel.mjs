// Builds the kernel that runs in a browser's tab into app/dist/browser-kernel: one script for each of its two workers,
// the types that cells are checked with, and the parts that few cells need.
import { existsSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import { dirname, join, relative } from "node:path";
import { build } from "esbuild";
import { libraryScripts } from "./browser-library.mjs";
import { replaceFile } from "./replace-files.mjs";
import { root } from "./setup.mjs";

const require = createRequire(import.meta.url);
const source = join(root, "app/browser-kernel");
const output = join(root, "app/dist/browser-kernel");
const vendorTypesFile = join(root, "app/dist/vendor/types.json");

const write = (name, contents) => replaceFile(join(output, name), contents);

/** Replacements for modules that tslab imports. */
const insideTslab = { "./jupyter": "display-writer.cjs", "@tslab/typescript-for-tslab": "seen-compiler.cjs" };

/** Patches to the compiler's source. */
const inCompiler = [
  // The kernel tells the compiler's timers apart by this function's name, which minifying would take away.
  [
    "host.setTimeout(updateProgramWithWatchStatus, 250)",
    'host.setTimeout(Object.defineProperty(updateProgramWithWatchStatus, "name", { value: "updateProgramWithWatchStatus" }), 250)',
  ],
  // The compiler tries to load an optional tracing module. When that throws, a browser may reparse the whole compiler
  // to find the line, which takes half a second.
  ["require(etwModulePath)", "undefined"],
];

/** Resolves Node's modules to polyfills (app/browser-kernel/node), or to stubs that explain why they are missing. */
const forBrowsers = {
  name: "for-browsers",
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^(\.\/jupyter|@tslab\/typescript-for-tslab)$/ }, ({ path, importer }) =>
      /[\\/]tslab[\\/]dist[\\/]/.test(importer) ? { path: join(source, insideTslab[path]) } : undefined,
    );
    onResolve({ filter: /^tslab\/dist\/jupyter\.js$/ }, () => ({ path: join(source, insideTslab["./jupyter"]) }));
    onResolve({ filter: /^node-inspect-extracted$/ }, () => ({ path: require.resolve("node-inspect-extracted") }));
    onResolve({ filter: /^[\w:/]+$/ }, ({ path }) => {
      const name = path.replace("node:", "");
      if (!isBuiltin(name)) return undefined;
      if (name === "buffer") return { path: require.resolve("buffer/") };
      if (name === "path") return { path: require.resolve("path-browserify") };
      const own = join(source, `node/${name.replace("/", "-")}.ts`);
      return existsSync(own) ? { path: own } : { path: name, namespace: "absent" };
    });
    onLoad({ filter: /typescript-for-tslab[\\/]lib[\\/]typescript\.js$/ }, ({ path }) => ({
      contents: inCompiler.reduce(
        (text, [there, instead]) => {
          if (!text.includes(there)) throw new Error(`${path} has changed: ${there} is not in it`);
          return text.replace(there, instead);
        },
        readFileSync(path, "utf8"),
      ),
    }));
    onLoad({ filter: /.*/, namespace: "absent" }, ({ path }) => ({
      contents: `module.exports = require("./absent").absent(${JSON.stringify(path)});`,
      resolveDir: join(source, "node"),
    }));
  },
};

const common = {
  bundle: true,
  minify: true,
  format: "iife",
  platform: "browser",
  target: ["es2022"],
  plugins: [forBrowsers],
  nodePaths: [join(root, "node_modules")],
  legalComments: "none",
  logOverride: { "empty-import-meta": "silent" },
  logLevel: "warning",
  metafile: true,
  write: false,
};

/** A clone on Windows may have other line ends; the build is the same everywhere. */
const textOf = (path) => readFileSync(path, "utf8").replaceAll("\r\n", "\n");

/** The absolute paths of the files below a folder that have this suffix. */
function filesBelow(folder, ending) {
  const names = readdirSync(folder, { recursive: true }).map(String);
  return names.filter((name) => name.endsWith(ending)).map((name) => join(folder, name));
}

/** A declaration file without its comments, which are most of it; triple-slash references stay. */
function withoutComments(path) {
  const ts = require("typescript");
  const file = ts.createSourceFile(path, readFileSync(path, "utf8"), ts.ScriptTarget.Latest);
  const references = file.text.match(/^\/\/\/ <reference .*$/gm) ?? [];
  const printer = ts.createPrinter({ removeComments: true });
  const text = printer.printFile(file).replace(/^\s*\/\/\/ <reference .*\n/gm, "");
  return [...references, text.replace(/^ +/gm, (spaces) => " ".repeat(spaces.length / 4))].join("\n");
}

/** Node modules that a browser lacks, and on whose types no global and no other module depends. */
const absentParts =
  /^(?:child_process|cluster|dgram|diagnostics_channel|domain|http|http2|https|inspector|punycode|readline|repl|sea|sqlite|test|tls|trace_events|wasi|zlib)[./]/;

/** Reduces types to shorthand `declare module` lines: cells may import the module, but full types load slowly. */
const onlyNamed = (types) => types.match(/^declare module "[^"]+"/gm).join(";\n");

/** The library's declaration files that are reachable from its entry points. */
function libraryTypes() {
  const entries = ["index", "core"].map((name) => join(root, `lib/dist/${name}.d.ts`));
  const program = require("typescript").createProgram(entries, { noLib: true, types: [] });
  const library = join(root, "lib/dist");
  const own = program.getSourceFiles().filter(({ fileName }) => !relative(library, fileName).startsWith(".."));
  return own.map(({ fileName, text }) => [relative(library, fileName).replaceAll("\\", "/"), text]);
}

/** The declarations of the language, of Node and of tslab, by their paths in a tab. */
function vendorTypes() {
  const files = {};
  const compiler = join(dirname(require.resolve("@tslab/typescript-for-tslab/package.json")), "lib");
  for (const path of filesBelow(compiler, ".d.ts")) {
    const name = relative(compiler, path);
    if (/^lib\.(?:es|decorators)/.test(name) && !/full|esnext/.test(name)) {
      files[`/ts/${name}`] = withoutComments(path);
    }
  }
  const node = dirname(require.resolve("@types/node/package.json"));
  for (const path of filesBelow(node, ".d.ts")) {
    const name = relative(node, path).replaceAll("\\", "/");
    if (/^(?:ts\d|compatibility\/ts)/.test(name)) continue;
    const types = withoutComments(path);
    files[`/types/node/${name}`] = absentParts.test(name) ? onlyNamed(types) : types;
  }
  files["/types/node/package.json"] = JSON.stringify({ name: "@types/node", types: "index.d.ts" });
  // The types of the module "tslab", at tslab's path in the worker.
  files["/tslab/dist/public.d.ts"] = withoutComments(require.resolve("tslab/dist/public.d.ts"));
  files["/tslab/package.json"] = JSON.stringify({ name: "tslab", types: "dist/public.d.ts" });
  return files;
}

/** All declarations that a tab's compiler reads. Those of the library keep their comments, for the editor. */
function writeTypes() {
  const files = JSON.parse(readFileSync(vendorTypesFile, "utf8"));
  for (const [name, types] of libraryTypes()) files[`/course/lib/dist/${name}`] = types;
  const { name, types, typesVersions } = require(join(root, "lib/package.json"));
  files["/course/lib/package.json"] = JSON.stringify({ name, types, typesVersions });
  return write("types.json", JSON.stringify(files));
}

/** Bundles the checks of all exercises in one build, with the library's own module template. */
async function exerciseModules(loader) {
  const { exerciseModule } = require(join(root, "lib/dist/grade/modules.js"));
  const exercises = {
    name: "exercises",
    setup({ onLoad, onResolve }) {
      onResolve({ filter: /./ }, ({ kind, path }) =>
        kind === "entry-point" ? { path, namespace: "exercise" } : undefined,
      );
      onLoad({ filter: /./, namespace: "exercise" }, ({ path: id }) => ({
        contents: exerciseModule(loader.exerciseFiles(root, id).checks),
        resolveDir: root,
        loader: "ts",
      }));
    },
  };
  const outdir = join(output, "exercises");
  const { outputFiles, metafile } = await build({
    entryPoints: loader.exerciseIds(root).map((id) => ({ in: id, out: id })),
    plugins: [exercises],
    outdir,
    bundle: true,
    write: false,
    platform: "node",
    format: "cjs",
    target: "node20.19",
    external: ["distlab"],
    tsconfigRaw: {},
    metafile: true,
    logLevel: "warning",
  });
  const idOf = (path) => relative(outdir, path).replaceAll("\\", "/").replace(/\.js$/, "");
  return { metafile, modules: outputFiles.map(({ path, text }) => ({ id: idOf(path), text })) };
}

/**
 * Writes exercises.json for the browser: the exercises' checks as modules, their stubs, their outlines, and what
 * answers may import.
 */
async function writeExercises(loader, modules) {
  const { libraryValues } = require(join(root, "lib/dist/grade/compiler/bundle.js"));
  const entries = modules.map(async ({ id, text }) => {
    const { checks: path, stub } = loader.exerciseFiles(root, id);
    const { hints: _hints, checks, ...about } = loader.exerciseOf({ id, path, text });
    const outline = {
      ...about,
      checks: checks.map(({ name, kind, points, stage }) => ({ name, kind, points, stage })),
    };
    const { imports = [] } = outline;
    const values = imports.length === 0 ? null : await libraryValues(root, imports);
    return [id, { checks: text, stub: textOf(stub), outline, values }];
  });
  return write("exercises.json", JSON.stringify(Object.fromEntries(await Promise.all(entries))));
}

/**
 * Writes solutions.json, keyed by path. The capstone is built from them; a site that was published without solutions
 * has none.
 */
function writeSolutions() {
  const { exerciseFiles, exerciseIds } = require(join(root, "lib/dist/grade/loader.js"));
  const paths = exerciseIds(root).map((id) => [`solutions/${id}.ts`, exerciseFiles(root, id).solution]);
  const texts = paths.filter(([, path]) => existsSync(path)).map(([name, path]) => [name, textOf(path)]);
  return write("solutions.json", JSON.stringify(Object.fromEntries(texts)));
}

/** The player's view script, prebuilt because the library needs esbuild to bundle it. */
const playerView = () => require(join(root, "lib/dist/draw/player/html.js")).viewScript();

const worker = (name, file, options) =>
  build({ ...common, ...options, entryPoints: [join(source, file)], outfile: join(output, `${name}.js`) });

const part = (name, contents) =>
  build({
    ...common,
    stdin: { contents, resolveDir: root },
    globalName: "part",
    // PGlite would take a tab with a `process` for Node.
    define: { "import.meta.url": '"https://nowhere.invalid/"', process: "undefined" },
    outfile: join(output, `${name}.js`),
  });

/** Writes esbuild's results. @param {string[]} others the step's other outputs */
const stepResult = (results, others = []) => ({
  metafiles: results.map(({ metafile }) => metafile),
  outputs: [...results.map(({ outputFiles: [{ path, contents }] }) => replaceFile(path, contents)), ...others],
});

/** Third-party code and declarations: no edit of the library changes them. */
export async function buildPackages() {
  const postgres = dirname(require.resolve("@electric-sql/pglite"));
  const results = await Promise.all([
    part("vega", 'export * as vega from "vega"; export * as vegaLite from "vega-lite";'),
    part("pglite", `export { PGlite } from ${JSON.stringify(join(postgres, "index.js"))};`),
  ]);
  return stepResult(results, [
    ...["pglite.wasm", "initdb.wasm", "pglite.data"].map((name) => write(name, readFileSync(join(postgres, name)))),
    replaceFile(vendorTypesFile, JSON.stringify(vendorTypes())),
  ]);
}

export async function buildCompiler() {
  const define = { __filename: '"/ts/typescript.js"', __dirname: '"/tslab/dist"' };
  return stepResult([await worker("compile", "compile-worker.ts", { define })]);
}

export async function buildExercises() {
  const loader = require(join(root, "lib/dist/grade/loader.js"));
  const { metafile, modules } = await exerciseModules(loader);
  return { metafiles: [metafile], outputs: [await writeExercises(loader, modules), writeSolutions()] };
}

/** The worker that runs cells, with the library's code and declarations. */
export async function buildCellsWorker() {
  const library = await libraryScripts();
  const results = await Promise.all([
    worker("cells", "cells-worker.ts", {
      define: { PLAYER_VIEW: JSON.stringify(playerView()) },
      banner: { js: library.first },
    }),
    build({ ...common, entryPoints: [join(root, "app/page/client/headless.ts")], outfile: join(output, "tab.js") }),
  ]);
  const parts = library.parts.map(({ part: name, script }) => write(`${name}.js`, script));
  for (const name of readdirSync(output)) {
    if (name.startsWith("protocols-") && !parts.includes(join(output, name))) rmSync(join(output, name));
  }
  const exportsByPart = Object.fromEntries(library.parts.map(({ part: name, names }) => [name, names]));
  return stepResult(results, [...parts, write("library-parts.json", JSON.stringify(exportsByPart)), writeTypes()]);
}
