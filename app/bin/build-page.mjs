// Builds the page into app/dist/page: ES modules that are loaded when needed, with content hashes in their names so
// that browsers can cache them for ever, with compressed copies beside them that the server sends as they are.
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";
import { protocolModules } from "./count-protocols.mjs";
import { removeOthers, replaceFile } from "./replace-files.mjs";
import { root } from "./setup.mjs";

const source = join(root, "app/page");
const output = join(root, "app/dist/page");

/**
 * Jupyter's kernel client imports two names from its package's index, and so pulls in terminals, settings and more:
 * half of the package, which the page never uses.
 */
const leanServices = {
  name: "lean-services",
  setup({ onLoad, onResolve }) {
    const { resolve } = createRequire(import.meta.url);
    const index = resolve("@jupyterlab/services/lib/index.js");
    onResolve({ filter: /^\.\.$/ }, ({ importer }) =>
      /@jupyterlab[\\/]services[\\/]lib[\\/]kernel[\\/]/.test(importer)
        ? // A virtual path: with the real one, the output's hashes would depend on the clone's location.
          { path: "services", namespace: "lean" }
        : undefined,
    );
    onResolve({ filter: /^@jupyterlab\/coreutils$/ }, () => ({ path: "coreutils", namespace: "lean" }));
    // Reads the command line of a process, which a browser does not have.
    onResolve({ filter: /^minimist$/ }, () => ({ path: "minimist", namespace: "none" }));
    onLoad({ filter: /.*/, namespace: "none" }, () => ({ contents: "module.exports = () => ({});" }));
    onLoad({ filter: /^coreutils$/, namespace: "lean" }, () => ({
      contents: ["url", "pageconfig"].map((file) => `export * from "@jupyterlab/coreutils/lib/${file}";`).join(""),
      resolveDir: dirname(index),
    }));
    onLoad({ filter: /^services$/, namespace: "lean" }, () => ({
      contents:
        'export { ServerConnection } from "./serverconnection"; export { CommsOverSubshells } from "./kernel/comm";',
      resolveDir: dirname(index),
    }));
  },
};

/** Temml's own sources lack the extensions that its built files contain: see app/page/prose/rare-math.ts. */
const leanTemml = {
  name: "lean-temml",
  setup({ onResolve }) {
    onResolve({ filter: /^temml$/ }, () => ({ path: createRequire(import.meta.url).resolve("temml/temml.js") }));
  },
};

/** Vega is loaded before vega-embed, from another file on a site than on a server: see app/page/output/load-vega.ts. */
const sharedVega = {
  name: "shared-vega",
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^vega(?:-lite)?$/ }, ({ path, importer }) =>
      /[\\/]vega-embed[\\/]/.test(importer) ? { path, namespace: "shared-vega" } : undefined,
    );
    onLoad({ filter: /./, namespace: "shared-vega" }, ({ path }) => ({
      contents: `module.exports = globalThis.distlabVega.${path === "vega" ? "vega" : "vegaLite"};`,
    }));
  },
};

/**
 * Makes lazy modules import start.ts, so that esbuild knows that it is already loaded. Otherwise each set of lazy
 * modules with a shared file gets its own chunk: thirty small files, loaded one after another.
 */
const afterStart = {
  name: "after-start",
  setup({ onLoad }) {
    const beginning = `import ${JSON.stringify(join(source, "start.ts"))};\n`;
    const later = [
      "client/(?:server|site/(?:chapters|offline|readers-work|work))",
      "editor/(?:difference|find)",
      "lines/(?:beside|panel|reader)",
      "model/earlier-chapters",
      "player/(?:page-player|picture)",
      "state/(?:copy-link|linked)",
      "views/(?:evening|summaries|exercise-measures|first-run|notes|questions|report|search|stage|stepped-case)",
      "workbench/workbench",
    ];
    onLoad(
      { filter: new RegExp(`[\\\\/]app[\\\\/]page[\\\\/](?:${later.join("|").replaceAll("/", "[\\\\/]")})\\.tsx?$`) },
      async ({ path }) => ({
        contents: beginning + (await readFile(path, "utf8")),
        loader: path.endsWith("x") ? "tsx" : "ts",
      }),
    );
  },
};

const range = (from, to) => Array.from({ length: to - from + 1 }, (_, at) => String.fromCodePoint(from + at)).join("");
/** The characters in the font subsets; other characters come from the system's fonts. */
const characters =
  range(0x20, 0x7e) + range(0xa0, 0xff) + "ŁłŠšŽžŒœ–—‘’‚“”„…•·←↑→↓↔⇒⇔≤≥≠≈×÷∞√∑∏∈∉∧∨¬∅⊂⊆∪∩∀∃′″†‡‰€™−⌘⇧αβγδεθλμπρσφωΔΣΩ";

/** Kerning and ligatures for prose, figures of one width for tables and times; code goes without ligatures. */
function featuresOf(path) {
  if (path.includes("mono")) return ["mark", "mkmk"];
  return path.includes("serif") ? ["kern", "liga", "mark"] : ["kern", "mark", "tnum"];
}

/** Italics have one weight: browsers make the few bold ones themselves. */
const weightsOf = (path) => (path.includes("italic") ? 400 : { min: 400, max: 700, default: 400 });

/** Compressing a font is slow, so the result is cached by everything that it depends on. */
async function subset(path) {
  const font = await readFile(path);
  const options = { targetFormat: "woff2", variationAxes: { wght: weightsOf(path) }, keepFeatures: featuresOf(path) };
  const { version } = createRequire(import.meta.url)("subset-font/package.json");
  const key = createHash("sha256")
    .update(font)
    .update(JSON.stringify([characters, options, version]))
    .digest("hex");
  const cached = join(root, `app/dist/vendor/${key.slice(0, 16)}.woff2`);
  if (!existsSync(cached)) replaceFile(cached, await (await import("subset-font")).default(font, characters, options));
  return readFile(cached);
}

/** Fonts with the weights and characters that the page uses: half their size. */
const smallFonts = {
  name: "small-fonts",
  setup({ onLoad }) {
    onLoad({ filter: /\.woff2$/ }, async ({ path }) => ({
      contents: await subset(path),
      loader: "file",
    }));
  },
};

const common = {
  bundle: true,
  minify: true,
  jsx: "automatic",
  jsxImportSource: "preact",
  define: {
    "process.env.NODE_ENV": '"production"',
    courseVersion: JSON.stringify(JSON.parse(readFileSync(join(root, "package.json"), "utf8")).version ?? "unknown"),
  },
  legalComments: "none",
  metafile: true,
  logLevel: "warning",
};

const browsers = JSON.parse(readFileSync(join(root, "app/site/browsers.json"), "utf8"));

const forBrowsers = {
  ...common,
  outdir: output,
  write: false,
  target: ["es2023", ...Object.entries(browsers).map(([name, version]) => name + version)],
  entryNames: "[name]-[hash]",
};

async function bundle() {
  const inPage = (paths) => paths.map((path) => join(source, path));
  const modules = await build({
    ...forBrowsers,
    entryPoints: inPage(["main.ts", "style/main.css", "icon.svg"]),
    splitting: true,
    format: "esm",
    chunkNames: "[name]-[hash]",
    assetNames: "[name]-[hash]",
    loader: { ".svg": "copy" },
    plugins: [afterStart, leanServices, leanTemml, protocolModules, sharedVega, smallFonts],
    alias: { entities: join(source, "prose/entities.ts") },
  });
  // Classic scripts, which unlike modules run during HTML parsing. The low target lets an old browser report that it is
  // unsupported.
  const scripts = await build({
    ...forBrowsers,
    entryPoints: inPage(["early.ts", "arrive.ts"]),
    format: "iife",
    target: "es2018",
  });
  return [modules, scripts];
}

/**
 * For prerendering: leaves dynamic imports out of the bundle, and stubs linkedom's event listeners, which take half of
 * the time.
 */
const withoutBrowser = {
  name: "without-browser",
  setup({ onLoad, onResolve }) {
    const silent = "addEventListener() {} removeEventListener() {} dispatchEvent() { return true; }";
    onLoad({ filter: /linkedom[\\/]esm[\\/]interface[\\/]event-target\.js$/ }, () => ({
      contents: `export class DOMEventTarget { ${silent} } export { DOMEventTarget as EventTarget };`,
    }));
    onResolve({ filter: /^\./ }, ({ path, kind }) =>
      kind === "dynamic-import" ? { path, external: true, sideEffects: false } : undefined,
    );
  },
};

export async function buildPrerender() {
  const outfile = join(root, "app/dist/prerender/main.js");
  const { metafile, outputFiles } = await build({
    ...common,
    write: false,
    minify: false,
    entryPoints: [join(source, "prerender/main.tsx")],
    outfile,
    platform: "node",
    format: "esm",
    target: "node20.19",
    plugins: [withoutBrowser],
  });
  return { metafiles: [metafile], outputs: [replaceFile(outfile, outputFiles[0].contents)] };
}

/** The name of the built file with this prefix and suffix. */
function builtFrom(outputs, beginning, ending) {
  const found = Object.keys(outputs).map((path) => basename(path));
  const name = found.find((file) => file.startsWith(beginning) && file.endsWith(ending));
  if (name === undefined) throw new Error(`the page's build made no ${beginning}*${ending}`);
  return name;
}

/** A script's imports of one kind, with their transitive static imports. */
function scriptsBehind(outputs, script, kind) {
  const entry = Object.entries(outputs).find(([path]) => basename(path) === script)[1];
  const next = entry.imports.filter((one) => one.kind === kind).map(({ path }) => basename(path));
  return new Set(next.flatMap((name) => [name, ...scriptsBehind(outputs, name, "import-statement")]));
}

/**
 * Preload links for the entry's dynamic imports. A static site drops the links marked for the server, and uncomments
 * those of their replacements.
 */
function scriptLinks(outputs, script) {
  const scripts = scriptsBehind(outputs, script, "dynamic-import");
  const server = builtFrom(outputs, "server-", ".js");
  const forServer = [server, ...scriptsBehind(outputs, server, "import-statement")].filter(
    (name) => !scripts.has(name),
  );
  const answering = ["readers-work-", "needs-"].map((beginning) => builtFrom(outputs, beginning, ".js"));
  const behind = answering.flatMap((name) => [...scriptsBehind(outputs, name, "import-statement")]);
  const forSite = [...new Set([...answering, ...behind])].filter((name) => !scripts.has(name));
  return [
    ...[...scripts].map((name) => `<link rel="modulepreload" href="${name}" />`),
    ...forServer.map((name) => `<link rel="modulepreload" href="${name}" data-for="server" />`),
    `<!--site ${forSite.map((name) => `<link rel="modulepreload" href="${name}" />`).join(" ")} site-->`,
  ].join("\n      ");
}

/** The fonts of the first screen. */
const fontLinks = (outputs) =>
  ["source-serif-4-latin-wght-normal", "inter-latin-wght-normal"]
    .map((name) => builtFrom(outputs, name, ".woff2"))
    .map((name) => `<link rel="preload" href="${name}" as="font" type="font/woff2" crossorigin />`)
    .join("\n    ");

function indexHtml(outputs) {
  const script = builtFrom(outputs, "main-", ".js");
  const names = {
    script,
    style: builtFrom(outputs, "main-", ".css"),
    icon: builtFrom(outputs, "icon-", ".svg"),
    early: builtFrom(outputs, "early-", ".js"),
    arrive: builtFrom(outputs, "arrive-", ".js"),
    fonts: fontLinks(outputs),
    scripts: scriptLinks(outputs, script),
  };
  const html = readFileSync(join(source, "index.html"), "utf8");
  return html.replaceAll(/\{\{(\w+)\}\}/g, (_, name) => names[name]);
}

/** Writes a file, and a `.gz` beside it if it is text. An unchanged file is not compressed again. */
function writeCompressed({ path, contents }) {
  if (!/\.(?:js|css|html|svg)$/.test(path)) return [replaceFile(path, contents)];
  const isUnchanged = [path, `${path}.gz`].every(existsSync) && readFileSync(path).equals(contents);
  if (!isUnchanged) replaceFile(`${path}.gz`, gzipSync(contents, { level: 9 }));
  return [replaceFile(path, contents), `${path}.gz`];
}

export async function buildPage() {
  const results = await bundle();
  const metafiles = results.map(({ metafile }) => metafile);
  const html = indexHtml(Object.assign({}, ...metafiles.map(({ outputs }) => outputs)));
  // The index comes last, so that a server that runs meanwhile finds every file that it names.
  const index = { path: join(output, "index.html"), contents: Buffer.from(html) };
  const outputs = [...results.flatMap(({ outputFiles }) => outputFiles), index].flatMap(writeCompressed);
  removeOthers(output, outputs);
  return { metafiles, outputs };
}
